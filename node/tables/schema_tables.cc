#include "node/tables/schema_tables.h"

#include <algorithm>
#include <string_view>

#include "kimberlite/v1/options.pb.h"

namespace kimberlite::tables {
namespace {

std::string table_name(std::string_view words) {
  std::string name(words);
  std::ranges::replace(name, '-', '_');
  std::ranges::replace(name, '.', '_');
  return name;
}

/// Returns the table name for a kind of record: its list name in the schema, or else the prefix of its state keys.
std::string name_of(const RecordKind& kind) {
  const std::string& list = kind.option->list();
  if (!list.empty() && !kind.key_suffix.empty()) return table_name(list);
  return table_name(kind.prefix.ends_with('/') ? kind.prefix.substr(0, kind.prefix.size() - 1) : kind.prefix);
}

}  // namespace

std::vector<MessageTable> record_tables(const RecordKind& kind) {
  return tables_of(*kind.type, name_of(kind), {"key"});
}

std::vector<MessageTable> event_tables(const EventKind& kind) {
  return tables_of(*kind.type, "event_" + table_name(kind.name), {"log_index", "position"});
}

}  // namespace kimberlite::tables
