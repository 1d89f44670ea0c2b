// Finds traders, offices, mining areas and records by name, and selects the events about one of them. Thread-safe,
// except for the use of a connection.
#pragma once

#include <cstddef>
#include <string_view>

#include "node/tables/columns.h"
#include "node/tables/query.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// A virtual table with what the condition `text` names: the records with that id, as typed or in capitals, and the
/// traders, offices and mining areas whose name contains the text.
inline constexpr std::string_view kLookup = "lookup";

/// Returns a statement with the rows of `lookup` that the connection's row filter shows, exact matches first. Fails
/// with BAD_REQUEST if the query has no text, is sorted or has another condition, and with NOT_FOUND if an earlier
/// release wrote the tables.
Result<Statement> lookup_rows(Database& database, const Query& query);

/// Returns true for the condition `subject` of the view `activity`, which has one of these forms:
/// - `participant/CODE` selects the events that any key of this participant or observer signed.
/// - `office/CODE/NAME` selects the events that any key of this participant's office signed.
/// - `trader/CODE/NAME` selects the events about its keys, certificates, licences, notes, write-offs and convictions.
/// - `area/CODE/NAME` selects the events about its closures, measures, licences, notes and certificates.
/// - `licence/ID` selects the events about the licence and its notes.
/// A record also counts if it named the subject before a correction, so that a correction cannot hide it.
bool is_subject_condition(const Query& query, const Condition& condition);

/// Translates such a condition into SQL with the parameter number `parameter`. Fails with BAD_REQUEST if the value has
/// none of these forms.
Result<Comparison> compare_subject(const Condition& condition, std::size_t parameter);

}  // namespace kimberlite::tables
