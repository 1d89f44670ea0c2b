// Formats state records for display, as table rows for `list` or field by field. Each record kind's schema defines its
// columns. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/terminal/table.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

/// A column of a table of records.
struct RecordColumn {
  std::string header;  ///< heading for Table; a leading '>' aligns the column right
  std::string field;   ///< the field's JSON name; empty for the id in the record's key
};

/// The table layout of a record kind that `kimberlite list` can show.
struct RecordList {
  const RecordKind* kind{};
  std::string_view plural;  ///< the argument of `list` that selects this kind
  std::string_view singular;
  std::string_view rows;  ///< repeated field that gets one row per entry; empty for one row per record
  std::vector<RecordColumn> columns;
};

/// Returns the list of origins in the JSON form of a record or event as text, such as "BW, NA, unknown". Returns "" if
/// it has no list.
std::string listed_origins_text(const boost::json::object& record);

/// Returns all listable record kinds, sorted by `plural`.
std::span<const RecordList> record_lists();

/// Returns the table rows for one record. `record` is the value stored under `key`, converted by message_to_json. If
/// the layout has one row per list entry, a cell shows the entry's field, or the record's field if the entry lacks it.
/// Amounts get thousands separators. A boolean field shows the column's header if it is true, and is empty otherwise.
std::vector<std::vector<std::string>> rows_of(const RecordList& list, std::string_view key,
                                              const boost::json::object& record);

/// Returns the labelled fields of one record (message_fields.h). Omits a list named "history", which is printed as a
/// separate table.
FieldList record_fields(boost::json::object record);

}  // namespace kimberlite::cli
