#include "node/registers/mapping/columns.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <set>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"
#include "proto/text/nearest.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kAction = "action";

/// Returns true for a field that is newer than release 0.4.0, whose sheets may have a column of that name.
bool is_later_field(const EventKind& event, const google::protobuf::FieldDescriptor& field) {
  return has_feature(std::max(event.option->since(), field_option(field).since()), RulesFeature::kCorrections);
}

/// Adds the JSON keys of either the later or the other fields of the event, if columns can hold them.
void add_keys(const EventKind& event, bool later, std::uint32_t rules_version, std::set<std::string>& keys) {
  for (const auto* field : fields_in(*event.type))
    if (is_later_field(event, *field) == later && can_be_column(*field, rules_version)) keys.insert(json_name(*field));
}

/// Returns the keys of the later fields of the events that the table names.
std::set<std::string> later_keys_in(const Table& table, std::uint32_t rules_version) {
  const std::size_t column = index_of(table.names, kAction, column_key);
  std::set<const EventKind*> events;
  for (const Row& row : table.rows)
    if (column < row.cells.size()) events.insert(event_kind_named(trimmed(row.cells[column])));
  std::set<std::string> keys;
  for (const EventKind* event : events)
    if (event != nullptr) add_keys(*event, true, rules_version, keys);
  return keys;
}

/// Returns the JSON keys that every event sheet may have.
std::set<std::string> known_keys(std::uint32_t rules_version) {
  std::set<std::string> keys{std::string(kAction), "actor",        "t", "expect", "reason", "seq",
                             "exporter_name",      "importer_name"};
  for (const EventKind& kind : event_kinds()) add_keys(kind, false, rules_version, keys);
  return keys;
}

}  // namespace

bool can_be_column(const google::protobuf::FieldDescriptor& field, std::uint32_t rules_version) {
  if (!is_typed_by_users(field)) return false;
  // Released programs read the fields that are older than the dates of shipment and receipt under every version.
  const std::uint32_t since = field_option(field).since();
  return since <= rules_version || !has_feature(since, RulesFeature::kShipAndReceiptDays);
}

std::string column_key(std::string_view name) {
  const std::string key =
      absl::StrReplaceAll(absl::AsciiStrToLower(std::string(trimmed(name))), {{" ", "_"}, {"-", "_"}});
  return key == "event" ? std::string(kAction) : key;
}

bool is_known_heading(std::string_view name) {
  // The header must be found in the same row before and after an upgrade of the rules.
  static const std::set<std::string> kKeys = known_keys(kFirstRulesVersion);
  return kKeys.contains(column_key(name)) || !meaning_of_heading(name).keys.empty() || !statistics_key_of(name).empty();
}

bool is_number_heading(std::string_view name) {
  return meaning_of_heading(name).is(kNumberKey);
}

bool has_event_column(const std::vector<std::string>& cells) {
  return std::ranges::any_of(cells, [](const std::string& cell) { return column_key(cell) == kAction; });
}

std::size_t problem_column(const std::vector<std::string>& names) {
  return index_of(names, kProblemKey, column_key);
}

bool has_place_in_map(const Table& table, std::size_t column) {
  if (!table.names[column].empty()) return column_key(table.names[column]) != kProblemKey;
  return std::ranges::any_of(
      table.rows, [&](const Row& row) { return column < row.cells.size() && !trimmed(row.cells[column]).empty(); });
}

Result<std::vector<std::string>> event_columns(const Table& table, std::uint32_t rules_version) {
  const std::set<std::string> line_keys = known_keys(rules_version);
  const std::set<std::string> later_keys = later_keys_in(table, rules_version);
  std::vector<std::string> keys;
  for (const std::string& name : table.names) {
    const std::string key = column_key(name);
    const bool known = key != kProblemKey && (line_keys.contains(key) || later_keys.contains(key));
    if (known && std::ranges::contains(keys, key))
      return fail(Reason::BAD_REQUEST, "header", "the column \"" + key + "\" appears twice",
                  "Remove or rename one of the two columns.");
    keys.push_back(known ? key : std::string());
    if (known || name.empty() || key == kProblemKey) continue;
    if (const std::string suggestion = nearest_name(key, line_keys); !suggestion.empty()) {
      return fail(
          Reason::BAD_REQUEST, "header", "no event has a field \"" + name + "\"",
          "Did you mean \"" + suggestion +
              "\"? Correct the heading. If you want the column to be ignored, give it a clearly different name.");
    }
  }
  return keys;
}

RegisterMap map_with_columns(RegisterMap known, std::string_view event, const Table& table,
                             const std::vector<std::string>& keys) {
  known.event = event;
  known.columns.clear();
  for (std::size_t at = 0; at < table.labels.size(); ++at)
    if (has_place_in_map(table, at)) known.columns.emplace_back(table.labels[at], keys[at]);
  return known;
}

}  // namespace kimberlite::registers
