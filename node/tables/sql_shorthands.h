// Lets SQL name a fact in place of spelling it out. A function of the connection would do the same, but then only this
// program could read the views. Thread-safe: a pure function.
#pragma once

#include <string>

namespace kimberlite::tables {

/// Replaces these shorthands with plain SQL:
/// - `states_in(PHASE, ...)`: the list of the states in those phases of node/facts/phase.h, for use after IN.
/// - `quarter_of(X)`: the quarter of a date or time, like ledger::quarter_of().
/// - `end_of_quarter(X)`: the first day after a quarter, like ledger::end_of_period().
/// - `received_on(ALIAS)`: the date that a receipt's event or a supplement states, or else its time of entry `at`. No
///   record keeps those of older rules versions, so they have no fact column.
/// - `capped(X)`: centicarats or cents as they count in a total, which is at most ten billion carats or dollars. A few
///   hundred certificates with the maximum amount would overflow a sum.
///
/// REQUIRES: `sql` contains no user's text, its parentheses match, and its phases exist.
std::string expand_shorthands(std::string sql);

}  // namespace kimberlite::tables
