// Reads what an office has stated about goods that its opening stock may include. The frozen events have no field for
// this, so an office signs an exact phrase or a certificate's number. No other code may draw a conclusion from a note
// or from a write-off's cause. Thread-safe: pure.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace kimberlite::facts {

/// Returns the statement that the whole text of a `cert.note` makes, as the tables store it:
/// - "included" for "in opening stock";
/// - "excluded" for "not in opening stock";
/// - "written_off:ID" for "written off as ID", where ID has the form of a write-off's id;
/// - "" for any other text.
/// Extra spaces, a final full stop and the letter case of the phrase do not matter. Signed notes depend on these
/// phrases, so never change one.
std::string stock_statement_in(std::string_view note);

/// Returns the printed certificate numbers in a write-off's cause, in capitals. The write-off counts for a certificate
/// without confirmation only if there is exactly one.
std::set<std::string> numbers_in_cause(std::string_view cause);

}  // namespace kimberlite::facts
