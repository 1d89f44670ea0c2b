// Clearer wording for the names and values that the terminal shows. JSON, CSV and SQL keep the released wording.
// Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::cli {

/// Returns the label to show for a record's field, given a label such as "objections 1: concerned".
std::string display_label(std::string_view label);

/// Returns the heading to show for a column of `table`. `name` is the result of tables::readable_name().
std::string display_heading(std::string_view table, std::string_view name);

/// Returns the text to show for a cell in the given table and column.
std::string display_cell(std::string_view table, std::string_view column, std::string text);

}  // namespace kimberlite::cli
