#include "node/prepare/rows/comparison.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/prepare/empty_field.h"
#include "proto/base/decimal.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

struct ReceivedFigures {
  std::int64_t weight_centicarats{};
  std::int64_t value_cents{};
};

std::optional<ReceivedFigures> figures_received_in(const v1::Event& event) {
  const auto figures = [](const auto& receipt) {
    return ReceivedFigures{receipt.weight_centicarats(), receipt.value_cents()};
  };
  if (event.has_receipt_confirm()) return figures(event.receipt_confirm());
  if (event.has_receipt_acknowledge()) return figures(event.receipt_acknowledge());
  if (v1::ReceiptRecordPrinted printed; event.other().UnpackTo(&printed)) return figures(printed);
  return std::nullopt;
}

std::string unordered_text(const boost::json::value& value) {
  if (!value.is_array()) return json_text(value);
  std::multiset<std::string> entries;
  for (const boost::json::value& entry : value.get_array()) entries.insert(json_text(entry));
  return absl::StrJoin(entries, ", ");
}

void compare_stated_origins(const v1::CertificateRecord& stated, const v1::CertificateRecord& record,
                            bool is_own_record, Comparison& result) {
  if (stated.origin().empty() && ledger::listed_origins(stated).empty()) return;
  const ledger::OriginSet row = ledger::origins_of(stated);
  const ledger::OriginSet kept = ledger::origins_of(record);
  const bool are_both_mixed = row.single().empty() && kept.single().empty();
  // The bare word "mixed" is true of any mixture that the exporter lists.
  if (are_both_mixed && row.known.empty() && !is_own_record) return;
  // Older rules versions stored no list for a mixture.
  if (are_both_mixed && ledger::listed_origins(record).empty())
    result.uncompared.insert("origin");
  else
    result.compare("origin", row.to_string(), kept.to_string());
}

/// Removes the amounts of the goods lines that split up what was received, if that is not what was declared.
void drop_received_goods(v1::CertificateRecord& stated, const ReceivedFigures& received,
                         const v1::CertificateRecord& record) {
  ReceivedFigures sum;
  for (const v1::HsLine& line : stated.hs_lines()) {
    sum.weight_centicarats = checked_add(sum.weight_centicarats, line.weight_centicarats()).value_or(0);
    sum.value_cents = checked_add(sum.value_cents, line.value_cents()).value_or(0);
  }
  for (v1::HsLine& line : *stated.mutable_hs_lines()) {
    if (sum.weight_centicarats == received.weight_centicarats && sum.weight_centicarats != record.weight_centicarats())
      line.clear_weight_centicarats();
    if (sum.value_cents == received.value_cents && sum.value_cents != record.value_cents()) line.clear_value_cents();
  }
}

/// Leaves only those amounts in the goods lines that both sides have.
void keep_common_amounts(v1::CertificateRecord& stated, v1::CertificateRecord& kept, Comparison& result) {
  for (v1::HsLine& line : *stated.mutable_hs_lines()) {
    if (kept.value_cents() != 0 || line.value_cents() == 0) continue;
    result.uncompared.insert("usd");
    line.clear_value_cents();
  }
  for (v1::HsLine& line : *kept.mutable_hs_lines()) {
    const auto same = std::ranges::find(stated.hs_lines(), line.code(), &v1::HsLine::code);
    const bool is_absent = same == stated.hs_lines().end();
    if (is_absent || same->weight_centicarats() == 0) line.clear_weight_centicarats();
    if (is_absent || same->value_cents() == 0) line.clear_value_cents();
  }
}

void keep_stated_fields(const v1::CertificateRecord& stated, v1::CertificateRecord& kept) {
  const google::protobuf::Reflection& reflection = *v1::CertificateRecord::GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  reflection.ListFields(kept, &fields);
  for (const google::protobuf::FieldDescriptor* field : fields)
    if (is_empty(stated, *field)) reflection.ClearField(&kept, field);
}

std::string value_in_words(const std::string& field, const std::string& value) {
  if (field == "origin" && value == "unknown") return "mixed or unknown, with no country named";
  return value.empty() ? "none" : value;
}

}  // namespace

void Comparison::compare(std::string field, std::string row, std::string ledger) {
  if (row != ledger) differences.push_back({std::move(field), std::move(row), std::move(ledger)});
}

std::string Comparison::describe() const {
  std::string text;
  for (std::size_t at = 0; at < differences.size(); ++at) {
    const Difference& one = differences[at];
    if (at > 0) text += at + 1 == differences.size() ? " and " : ", ";
    absl::StrAppend(&text, one.field, " (row: ", value_in_words(one.field, one.row),
                    "; ledger: ", value_in_words(one.field, one.ledger), ")");
  }
  return text;
}

void Comparison::add_to(boost::json::object& plan) const {
  boost::json::array list;
  for (const Difference& one : differences)
    list.push_back(boost::json::object{{"field", one.field}, {"row", one.row}, {"ledger", one.ledger}});
  if (!list.empty()) plan["differences"] = std::move(list);
  if (!uncompared.empty()) plan["uncompared"] = boost::json::array(uncompared.begin(), uncompared.end());
}

Comparison compare_stated(v1::CertificateRecord stated, const v1::Event& event, const v1::CertificateRecord& record,
                          bool is_own_record) {
  Comparison result;
  compare_stated_origins(stated, record, is_own_record, result);
  ledger::set_origins(stated, {});
  const std::optional<ReceivedFigures> received = figures_received_in(event);
  if (received) drop_received_goods(stated, *received, record);
  v1::CertificateRecord kept = record;
  keep_common_amounts(stated, kept, result);
  keep_stated_fields(stated, kept);
  // Most rows agree, and need no texts.
  if (kept.SerializeAsString() == stated.SerializeAsString()) return result;

  const boost::json::object kept_fields = message_to_json(kept);
  for (const auto& [key, value] : message_to_json(stated)) {
    const std::string name(key);
    const boost::json::value* other = kept_fields.if_contains(name);
    const bool is_comparable =
        other != nullptr ||
        (is_own_record && name != "usd" && field_named(*v1::CertificateAmendRecord::descriptor(), name) != nullptr);
    const bool is_declared_figure = received && (name == "carats" || name == "usd" || name == "parcels");
    if (is_comparable)
      result.compare((is_declared_figure ? "declared_" : "") + name, unordered_text(value),
                     other == nullptr ? "" : unordered_text(*other));
    else
      result.uncompared.insert(name);
  }
  return result;
}

std::string advice_to_correct(std::string_view remedy, const std::string& id) {
  return absl::StrCat("Correct the row. If the ledger is wrong, run `kimberlite correct ",
                      std::string(remedy.substr(remedy.find('.') + 1)), " ", id,
                      " --cause REASON` with the right details.");
}

std::string note_on_corrections(const v1::CertificateRecord& record) {
  if (!record.proposals().pending().empty())
    return absl::StrCat(
        "The correction ", record.proposals().pending(0).id(),
        " has not taken effect. If it covers this difference, wait for its signatures, which `kimberlite correct ",
        record.number(), "` lists. ");
  if (record.last_correction().empty()) return {};
  return absl::StrCat("The row may be older than the correction ", record.last_correction(), ". ");
}

}  // namespace kimberlite::prepare
