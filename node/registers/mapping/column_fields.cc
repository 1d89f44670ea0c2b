#include "node/registers/mapping/column_fields.h"

#include <algorithm>
#include <functional>
#include <map>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

constexpr std::array<std::string_view, 4> kCompanyKeys{"exporter_name", "exporter_address", "importer_name",
                                                       "importer_address"};

std::vector<std::string> find_printed_keys(const EventKind& event) {
  std::vector<std::string> keys;
  // An event with goods of its own corrects the certificate, so its row is meant to differ from the ledger.
  if (event.option->on() != "certificate/{number}" || field_named(*event.type, "hs") != nullptr) return keys;
  for (const char* key : {"issue_date", "expiry_date", "hs", "origin", "seals", "importer_trader", "exporter_trader",
                          "importer", "exporter"})
    if (field_named(*event.type, key) == nullptr) keys.emplace_back(key);
  for (const char* key : {"carats", "usd", "parcels"})
    keys.push_back(std::string(field_named(*event.type, key) == nullptr ? "" : kDeclaredPrefix) + key);
  return keys;
}

const google::protobuf::FieldDescriptor* own_field(const EventKind& event, std::string_view key) {
  const auto* field = field_named(*event.type, key);
  return field == nullptr && key == kOriginKey ? field_named(*event.type, "origins") : field;
}

}  // namespace

std::int64_t figure_in(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field) {
  using Field = google::protobuf::FieldDescriptor;
  if (field.cpp_type() == Field::CPPTYPE_INT64) return message.GetReflection()->GetInt64(message, &field);
  return field.cpp_type() == Field::CPPTYPE_UINT32 ? message.GetReflection()->GetUInt32(message, &field) : 0;
}

bool records_printed_certificates(std::string_view event, std::uint32_t rules_version) {
  return event == kReceiptEvent && has_feature(rules_version, RulesFeature::kUnconnectedParticipants);
}

const std::vector<std::string>& printed_keys(std::string_view event) {
  static const std::vector<std::string> kNone;
  static const auto kByEvent = [] {
    std::map<std::string, std::vector<std::string>, std::less<>> all;
    for (const EventKind& kind : event_kinds()) all.emplace(kind.name, find_printed_keys(kind));
    return all;
  }();
  const auto found = kByEvent.find(event);
  return found == kByEvent.end() ? kNone : found->second;
}

bool is_printed_key(std::string_view event, std::string_view key) {
  return std::ranges::count(printed_keys(event), is_goods_key(key) ? "hs" : key) > 0;
}

bool is_shipment_key(std::string_view event, std::string_view key) {
  return event == kIssueEvent && (key == kShipDateKey || key == kSealsKey);
}

bool defaults_to_today(const EventKind& event, std::string_view key) {
  // A correction states only what changes.
  const auto* field = event.name.starts_with("correct.") ? nullptr : field_named(*event.type, key);
  return field != nullptr && (key == kShipDateKey || key == kReceiptDateKey ||
                              field_option(*field).default_() == v1::FieldOption::OFFICE_DAY);
}

std::vector<std::string> extra_keys(const EventKind& event) {
  std::vector<std::string> keys;
  if (column_field(event, kSourcesKey) != nullptr) keys.emplace_back(kDrawnKey);
  if (const auto* goods = column_field(event, "hs"); goods != nullptr && goods->is_repeated())
    for (const std::string_view code : kRoughCodes)
      keys.insert(keys.end(), {goods_key("carats", code), goods_key("usd", code)});
  if (column_field(event, "importer_trader") != nullptr)
    keys.insert(keys.end(), kCompanyKeys.begin(), kCompanyKeys.end());
  return keys;
}

std::string goods_key(std::string_view figure, std::string_view code) {
  return std::string(figure).append("_").append(code);
}

bool is_goods_key(std::string_view key) {
  return std::ranges::any_of(kRoughCodes, [&](std::string_view code) { return key.ends_with(code); });
}

bool is_part_key(std::string_view key) {
  return key == kDrawnKey || is_goods_key(key);
}

bool is_company_key(std::string_view key) {
  return std::ranges::count(kCompanyKeys, key) > 0;
}

bool is_trader_key(std::string_view key) {
  return key == "exporter_trader" || key == "importer_trader";
}

bool is_repeatable_key(std::string_view key) {
  return key == kOriginKey || (is_company_key(key) && key.ends_with("_address"));
}

const google::protobuf::FieldDescriptor* column_field(const EventKind& event, std::string_view key) {
  if (is_shipment_key(event.name, key)) return own_field(*event_kind_named(kShipEvent), key);
  if (key == kDrawnKey) return field_named(*v1::Source::descriptor(), "carats");
  if (is_goods_key(key)) return field_named(*v1::HsLine::descriptor(), key.substr(0, key.find('_')));
  if (!is_printed_key(event.name, key)) return own_field(event, key);
  if (key.starts_with(kDeclaredPrefix)) key.remove_prefix(kDeclaredPrefix.size());
  const auto* field = own_field(*event_kind_named(kRecordEvent), key);
  return field != nullptr ? field : own_field(*event_kind_named(kIssueEvent), key);
}

std::string key_of_field(const EventKind& event, const google::protobuf::FieldDescriptor& field) {
  const std::string name = json_name(field);
  if (name == "origins") return std::string(kOriginKey);
  const bool is_printed_figure = field.containing_type() != event.type && field_named(*event.type, name) != nullptr;
  return (is_printed_figure ? std::string(kDeclaredPrefix) : std::string()) + name;
}

}  // namespace kimberlite::registers
