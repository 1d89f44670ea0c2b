// Shows records to people: many as the rows of `list`, or one field by field. The schema of each kind names the
// columns. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/terminal/table.h"
#include "proto/schema.h"

namespace kimberlite::cli {

/// A column of a table of records.
struct RecordColumn {
  std::string header;  ///< as Table takes it
  std::string field;   ///< JSON name (message_json.h); empty: the record's own part of its key
};

/// A kind of records that can be listed.
struct RecordList {
  const RecordKind* kind{};
  std::string_view plural;  ///< what people type after `list`
  std::string_view singular;
  std::string_view rows;  ///< repeated field with a row for each entry; empty: one row for the record
  std::vector<RecordColumn> columns;
};

/// All of them, in alphabetical order of `plural`.
std::span<const RecordList> record_lists();

/// The rows of one record, with a cell for each column. `record` is message_to_json of the value under `key`. A cell
/// shows the field of the entry, or else that of the record. Amounts are grouped by thousands. A flag that is set shows
/// the column's header, any other an empty cell.
std::vector<std::vector<std::string>> rows_of(const RecordList& list, std::string_view key,
                                              const boost::json::object& record);

/// Returns the labelled fields of one record (message_fields.h), without a list named "history", which has a table of
/// its own.
FieldList record_fields(boost::json::object record);

}  // namespace kimberlite::cli
