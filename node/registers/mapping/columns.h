// Converts column headings to labels, and to the JSON keys of events. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/mapping/register_map.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace google::protobuf {
class FieldDescriptor;
}

namespace kimberlite::registers {

/// The heading of the column in which failed_rows() writes each row's error. An import ignores this column.
inline constexpr std::string_view kProblemKey = "problem";

/// Returns true if a column can hold the event's field on a network with this rules version.
bool can_be_column(const google::protobuf::FieldDescriptor& field, std::uint32_t rules_version);
/// Normalizes a heading to a JSON key: "issue_date" for "Issue date ", and "action" for "Event".
std::string column_key(std::string_view name);
/// Returns true if the heading is a field name, or a known synonym from headings.json.
bool is_known_heading(std::string_view name);
/// Returns true if the heading stands only for certificate numbers.
bool is_number_heading(std::string_view name);
/// Returns true if one of the headings is "event" or "action", the column that holds each row's event name.
bool has_event_column(const std::vector<std::string>& cells);
/// Returns the index of the column in which failed_rows() wrote the errors, or the number of columns.
std::size_t problem_column(const std::vector<std::string>& names);
/// Returns false for the columns that a map omits: the errors of failed rows, and columns without heading and content.
bool has_place_in_map(const Table& table, std::size_t column);
/// Maps each heading of an event sheet to its key, which is empty if the heading names no field. Fails with BAD_REQUEST
/// if a column appears twice, or if a heading looks like a misspelled field name, because its data would otherwise be
/// ignored. A field of rules version 5 or later counts only if a row has its event.
Result<std::vector<std::string>> event_columns(const Table& table, std::uint32_t rules_version);

/// Returns the answers `known` as the map of a table whose rows are `event`. `keys` has the key of each of its columns.
RegisterMap map_with_columns(RegisterMap known, std::string_view event, const Table& table,
                             const std::vector<std::string>& keys);

}  // namespace kimberlite::registers
