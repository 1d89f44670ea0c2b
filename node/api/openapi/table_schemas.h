// The JSON schemas of the query tables' rows and conditions, for the OpenAPI document. Thread-safe.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <vector>

namespace kimberlite::api {

struct TableSchema {
  std::string name;
  boost::json::object columns;     ///< the schema of each column's values, by column name
  boost::json::object conditions;  ///< the schema of each query parameter that selects rows, by parameter name
  bool is_computed{};              ///< true if the table needs its one condition, and cannot be sorted or summed
};

/// Returns every table that a participant can query. It builds the empty tables in memory, so call it only once.
std::vector<TableSchema> table_schemas();

}  // namespace kimberlite::api
