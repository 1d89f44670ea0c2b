#include "node/registers/columns.h"

#include <algorithm>
#include <set>

#include "node/registers/headings.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/nearest.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kAction = "action";

/// Returns every JSON key that an import line may have.
const std::set<std::string>& known_keys() {
  static const std::set<std::string> kKeys = [] {
    std::set<std::string> keys{std::string(kAction), "actor",        "t", "expect", "reason", "seq",
                               "exporter_name",      "importer_name"};
    for (const EventKind& kind : event_kinds())
      for (int index = 0; index < kind.type->field_count(); ++index) keys.insert(json_name(*kind.type->field(index)));
    return keys;
  }();
  return kKeys;
}

}  // namespace

std::string column_key(std::string_view name) {
  std::string key(trimmed(name));
  std::ranges::transform(key, key.begin(), [](char c) {
    return c == ' ' || c == '-' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return key == "event" ? std::string(kAction) : key;
}

bool is_known_heading(std::string_view name) {
  return known_keys().contains(column_key(name)) || !meaning_of_heading(name).keys.empty();
}

bool has_event_column(const std::vector<std::string>& cells) {
  return std::ranges::any_of(cells, [](const std::string& cell) { return column_key(cell) == kAction; });
}

Result<Columns> event_columns(const std::vector<std::string>& names) {
  Columns columns;
  for (const std::string& name : names) {
    const std::string key = column_key(name);
    if (key == kProblemKey) {
      columns.keys.emplace_back();
      continue;
    }
    const bool known = known_keys().contains(key);
    if (known && std::ranges::find(columns.keys, key) != columns.keys.end())
      return fail(Reason::BAD_REQUEST, "header",
                  "the column \"" + key + "\" appears twice. Remove or rename one of the two columns.");
    columns.keys.push_back(known ? key : std::string());
    if (known || name.empty()) continue;
    if (const std::string suggestion = nearest_name(key, known_keys()); !suggestion.empty()) {
      return fail(
          Reason::BAD_REQUEST, "header",
          std::string("no event has a field \"").append(name).append("\". Did you mean \"").append(suggestion) +
              "\"? Correct the heading. If you want the column to be ignored, give it a clearly different name.");
    }
    columns.unread.push_back(name);
  }
  return columns;
}

}  // namespace kimberlite::registers
