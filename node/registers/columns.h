// Maps the column headings of an event sheet to the JSON keys of events. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::registers {

/// The heading of the column in which failed_rows() writes each row's error. An import ignores this column.
inline constexpr std::string_view kProblemKey = "problem";

struct Columns {
  std::vector<std::string> keys;    ///< the JSON key of each column; empty if the column is ignored
  std::vector<std::string> unread;  ///< headings that match no field of any event
};

/// Normalizes a heading to a JSON key: "issue_date" for "Issue date ", and "action" for "Event".
std::string column_key(std::string_view name);
/// Returns true if the heading is a field name, or a known synonym from headings.json.
bool is_known_heading(std::string_view name);
/// Returns true if one of the headings is "event" or "action", the column that holds each row's event name.
bool has_event_column(const std::vector<std::string>& cells);
/// Maps each heading to its key. Fails with BAD_REQUEST if a column appears twice, or if a heading looks like a
/// misspelled field name, because its data would otherwise be ignored.
Result<Columns> event_columns(const std::vector<std::string>& names);

}  // namespace kimberlite::registers
