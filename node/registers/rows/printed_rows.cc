#include "node/registers/rows/printed_rows.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/recording.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

struct NecessaryCell {
  std::string_view key;
  std::string_view name;
};

constexpr std::array<NecessaryCell, 6> kNecessaryCells{{{kIssueDateKey, "the date of issue"},
                                                        {"carats", "the weight"},
                                                        {"usd", "the value"},
                                                        {"parcels", "the number of parcels"},
                                                        {"hs", "the HS code"},
                                                        {kOriginKey, "the countries of origin"}}};
/// The fields of a receipt that a record has too.
constexpr std::array<std::string_view, 6> kSharedKeys{"body", "exporter", "late_cause", "carats", "usd", "parcels"};
constexpr std::string_view kMustRecord = "the certificate must be recorded from paper, but ";

/// Returns the key of the column that holds the printed value of the record's field `key`.
std::string printed_key_of(const RegisterMap& map, std::string_view key) {
  const std::string declared = std::string(kDeclaredPrefix).append(key);
  return map.supplies(declared) ? declared : std::string(key);
}

}  // namespace

PrintedRows::PrintedRows(const RegisterMap& map) : map_(map) {
  std::vector<std::string> missing;
  std::string first;
  for (const auto& [key, name] : kNecessaryCells) {
    if (map.supplies(printed_key_of(map, key))) continue;
    if (missing.empty()) first = key;
    missing.push_back(std::string(name).append(" (").append(key).append(")"));
  }
  if (missing.empty()) return;
  missing_columns_ = std::make_shared<PrintedLine>();
  missing_columns_->fault =
      Error{Reason::BAD_REQUEST, first,
            std::string(kMustRecord) + "the register has no column for " + absl::StrJoin(missing, ", "),
            "Add what is missing, or assign an ignored column to the field."};
}

void PrintedRows::share_fields(const ImportLine& receipt, ImportLine& printed) const {
  printed.number = printed.last = receipt.number;
  printed.action = kRecordEvent;
  printed.fields["action"] = kRecordEvent;
  if (const std::string number = text_at(receipt.fields, kNumberKey); !number.empty())
    printed.fields[kNumberKey] = printed_number_of(number);
  for (const std::string_view key : kSharedKeys)
    if (const auto* value = receipt.fields.if_contains(key); value != nullptr && printed_key_of(map_, key) == key)
      printed.fields[key] = *value;
}

void PrintedRows::share_marks(const ValueMarks& receipt, ValueMarks& printed) const {
  for (const auto& mark : receipt)
    if (mark.first == kNumberKey ||
        (std::ranges::count(kSharedKeys, mark.first) > 0 && printed_key_of(map_, mark.first) == mark.first))
      printed.insert(mark);
}

void PrintedRows::check_filled(ImportLine& printed) const {
  if (!printed.event) return;
  const boost::json::object& filled = *printed.filled_fields;
  for (const auto& [key, name] : kNecessaryCells) {
    const bool is_origin = key == kOriginKey;
    if (is_origin ? filled.contains("origins") || filled.contains("unknown_origin") : filled.contains(key)) continue;
    return reject_line(printed, {Reason::BAD_REQUEST, printed_key_of(map_, key),
                                 absl::StrCat(std::string(kMustRecord), "the row does not state ", std::string(name)),
                                 absl::StrCat("Copy what the printed certificate states",
                                              is_origin ? ", or write \"unknown\"." : ".")});
  }
}

Result<v1::CertificateRecord> parse_stated(boost::json::object fields, const Notations& notations,
                                           const ParticipantNames& participants) {
  const auto take = [&](std::string_view key) {
    std::string text = text_at(fields, key);
    fields.erase(key);
    return text;
  };
  const auto take_country = [&](std::string_view key) {
    return country_of(take(key), participants).value_or(Country()).code;
  };
  v1::CertificateRecord stated;
  stated.set_importer(take_country("importer"));
  stated.set_exporter(take_country("exporter"));
  stated.set_exporter_trader(take("exporter_trader"));
  stated.set_importer_trader(take("importer_trader"));
  // The event's fields have the options that normalize what users type, which the record's fields lack.
  v1::CertificateRecordPrinted printed;
  TRY(message_from_json(fields, printed, {}, notations));
  for (const auto& [key, figure] : {std::pair{"carats", printed.weight_centicarats()},
                                    {"usd", printed.value_cents()},
                                    {"parcels", printed.parcels()}})
    if (figure == 0 && fields.contains(key))
      return fail(Reason::BAD_AMOUNT, key, "a certificate cannot state 0", "Copy the figure from the certificate.");
  stated.set_weight_centicarats(printed.weight_centicarats());
  stated.set_value_cents(printed.value_cents());
  stated.set_parcels(printed.parcels());
  stated.set_issue_day(printed.issue_day());
  stated.set_expiry_day(printed.expiry_day());
  stated.set_unknown_origin(printed.unknown_origin());
  stated.mutable_origins()->Swap(printed.mutable_origins());
  stated.mutable_seals()->Swap(printed.mutable_seals());
  stated.mutable_hs_lines()->Swap(printed.mutable_hs_lines());
  return stated;
}

}  // namespace kimberlite::registers
