// Finds certificates by number, seal, trader, company, country or state: the virtual table `search`. Not thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "node/tables/query.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// A search returns at most this many certificates for each kind of match, and prefers the newest. Exports and imports
/// count separately.
inline constexpr std::size_t kSearchResultsMax = 500;
/// A search examines at most this many matching seals or foreign parties. If more match, it may miss the newest. This
/// also replaces kSearchResultsMax for the condition `text` of the view `parcels`, which is filtered further.
inline constexpr std::size_t kSearchCandidatesMax = 20'000;

/// What a search text matches in an office's private records, which are not in the tables. The caller must include only
/// the companies whose names the reader may see.
struct NameMatches {
  std::string participant = {};           ///< The participant that keeps the records.
  std::vector<std::string> traders = {};  ///< The pseudonyms of the companies whose name matches.
  std::vector<std::string> numbers = {};  ///< The certificates whose foreign party matches.
  /// If not empty, only those of `numbers` count that name this trader of `participant`.
  std::string only_trader = {};
};

/// Returns the condition `text` of a query of `search` or `parcels`, or null if it has none.
const std::string* search_text(const Query& query);

/// Returns a statement with one row for each certificate found: exact matches first, and then the newest first. It
/// finds only certificates that the connection's row filter shows. Fails with BAD_REQUEST if the query has no text, is
/// sorted or has another condition, and like Statement::step().
Result<Statement> search_rows(Database& database, const Query& query, const NameMatches& names);

/// Returns the numbers of the certificates that `text` finds, as a JSON list. Fails like Statement::step().
Result<std::string> numbers_found(Database& database, const std::string& text, const NameMatches& names);

}  // namespace kimberlite::tables
