#include "cli/terminal/record_table.h"

#include <absl/strings/str_split.h>

#include <algorithm>

#include "cli/terminal/display_names.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/decimal.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

/// Formats "1234567.50" as "1,234,567.50". Returns other text unchanged.
std::string amount(const std::string& text) {
  const auto hundredths = parse_hundredths(text);
  return hundredths ? format_hundredths_grouped(*hundredths) : text;
}

/// Replaces the three fields that state the origins of a certificate or lot with one, in front of its weight.
json::object with_one_origin_field(const json::object& record) {
  const std::string origins = listed_origins_text(record);
  if (origins.empty() || !record.contains("carats")) return record;
  json::object shown;
  for (const auto& [name, value] : record) {
    if (name == "carats") shown["origin"] = origins;
    if (name != "origin" && name != "origins" && name != "unknown_origin") shown[name] = value;
  }
  return shown;
}

/// Renames or omits the fields whose usual names would mislead on a certificate or receipt that was entered from paper.
json::object with_recording_labels(const json::object& record) {
  const bool is_recorded = record.contains("printed_number");
  const bool has_recorded_receipt = text_at(record, "receipt_vouched_by") == "exporter_only";
  json::object shown;
  for (const auto& [name, value] : record) {
    // The rules derive these two from the issue date, because a printed certificate states no date of shipment.
    if (is_recorded && (name == "shipped" || name == "ship_date")) continue;
    if (is_recorded && name == "number")
      shown["id"] = value;
    else if (is_recorded && name == "issued")
      shown["recorded"] = value;
    else if (has_recorded_receipt && name == "receiving_body")
      shown["receipt_recorded_by"] = value;
    else
      shown[name] = value;
  }
  return shown;
}

std::string cell(const RecordColumn& column, std::string_view id, const json::object& entry,
                 const json::object& record) {
  if (column.field.empty()) return std::string(id);
  if (column.field == "origin")
    if (std::string origins = listed_origins_text(record); !origins.empty()) return origins;
  const json::value* value = entry.if_contains(column.field);
  if (value == nullptr) value = record.if_contains(column.field);
  if (value == nullptr) return column.field == "origin" ? "mixed" : "";
  if (value->is_bool()) return value->get_bool() ? std::string(column.header) : "";
  const std::string text = json_text(*value);
  return column.header.starts_with('>') && value->is_string() ? amount(text) : text;
}

/// Returns the Table header for a column, right-aligned if the field is an amount.
std::string header_of(std::string_view field, std::string_view heading) {
  const bool amount = field.ends_with("carats") || field.ends_with("usd");
  return (amount ? ">" : "") + std::string(heading);
}

/// Parses a column list such as "exporter: from, carats", whose items are "field" or "field: heading". A field in
/// braces selects the id in the record's key.
std::vector<RecordColumn> columns_of(const std::string& text) {
  std::vector<RecordColumn> columns;
  for (const auto column : absl::StrSplit(text, ", ", absl::SkipEmpty())) {
    const std::vector<std::string> parts = absl::StrSplit(column, absl::MaxSplits(": ", 1));
    const std::string& field = parts.front();
    columns.push_back({header_of(field, parts.back()), field.starts_with('{') ? "" : field});
  }
  return columns;
}

}  // namespace

std::string listed_origins_text(const json::object& record) {
  std::string text = record.contains("origins") ? json_text(record.at("origins")) : "";
  if (record.contains("unknown_origin")) text += text.empty() ? "unknown" : ", unknown";
  return text;
}

std::span<const RecordList> record_lists() {
  static const std::vector<RecordList> kLists = [] {
    std::vector<RecordList> lists;
    for (const RecordKind& kind : record_kinds()) {
      const v1::RecordOption& option = *kind.option;
      if (!option.list().empty())
        lists.push_back({&kind, option.list(), option.one(), option.rows(), columns_of(option.columns())});
    }
    std::ranges::sort(lists, {}, &RecordList::plural);
    return lists;
  }();
  return kLists;
}

std::vector<std::vector<std::string>> rows_of(const RecordList& list, std::string_view key,
                                              const json::object& record) {
  const std::string_view id = key.substr(list.kind->prefix.size());
  const auto row = [&](const json::object& entry) {
    std::vector<std::string> cells;
    for (const RecordColumn& column : list.columns) cells.push_back(cell(column, id, entry, record));
    return cells;
  };
  if (list.rows.empty()) return {row(record)};
  const json::value* entries = record.if_contains(list.rows);
  if (entries == nullptr) return {};
  std::vector<std::vector<std::string>> rows;
  for (const json::value& entry : entries->get_array()) rows.push_back(row(entry.get_object()));
  return rows;
}

FieldList record_fields(json::object record) {
  if (const auto history = record.find("history"); history != record.end() && history->value().is_array())
    record.stable_erase(history);
  FieldList list;
  for (const FlatField& field : flatten_fields(with_recording_labels(with_one_origin_field(record))))
    list.add(display_label(field.label), field.value);
  return list;
}

}  // namespace kimberlite::cli
