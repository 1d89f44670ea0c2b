#include "cli/terminal/record_table.h"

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

std::string cell(const RecordColumn& column, std::string_view id, const json::object& entry,
                 const json::object& record) {
  if (column.field.empty()) return std::string(id);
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
std::vector<RecordColumn> columns_of(std::string_view text) {
  constexpr std::string_view kNext = ", ";
  constexpr std::string_view kHeading = ": ";
  std::vector<RecordColumn> columns;
  while (!text.empty()) {
    const std::string_view column = text.substr(0, text.find(kNext));
    text.remove_prefix(std::min(text.size(), column.size() + kNext.size()));
    const std::size_t colon = column.find(kHeading);
    const std::string_view field = column.substr(0, colon);
    const std::string_view heading = colon == std::string_view::npos ? field : column.substr(colon + kHeading.size());
    columns.push_back({header_of(field, heading), field.starts_with('{') ? "" : std::string(field)});
  }
  return columns;
}

}  // namespace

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
  const json::value* entries = list.rows.empty() ? nullptr : record.if_contains(list.rows);
  if (entries == nullptr) return {row(record)};
  std::vector<std::vector<std::string>> rows;
  for (const json::value& entry : entries->get_array()) rows.push_back(row(entry.get_object()));
  return rows;
}

FieldList record_fields(json::object record) {
  if (const auto history = record.find("history"); history != record.end() && history->value().is_array())
    record.stable_erase(history);
  FieldList list;
  for (const FlatField& field : flatten_fields(record)) list.add(display_label(field.label), field.value);
  return list;
}

}  // namespace kimberlite::cli
