#include "node/registers/rows/printed_rows.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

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
            absl::StrCat(std::string(kMustRecord), "the register has no column for ", absl::StrJoin(missing, ", ")),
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

}  // namespace kimberlite::registers
