// A query on the tables, and its URL form: a table or view, conditions on columns, an order and a page. Queries come
// from untrusted clients. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::tables {

/// The maximum number of rows in one page.
inline constexpr std::size_t kRowsMax = 1'000;
inline constexpr std::size_t kRowsDefault = 100;
/// The limit that requests all rows, which are then streamed in chunks.
inline constexpr std::size_t kAllRows = std::numeric_limits<std::size_t>::max();

/// The output format. `kSheet` is CSV formatted for people. `kAtom` is a feed of the view `today`. `kXlsx` is a
/// workbook of certificates.
enum class Format { kJson, kCsv, kSheet, kHtml, kAtom, kXlsx };
/// Returns the row limit for a query that specifies none.
constexpr std::size_t default_limit(Format format) {
  return format == Format::kJson || format == Format::kHtml ? kRowsDefault : kAllRows;
}

struct Condition {
  std::string column;
  std::string value;
  enum class Kind { kEquals, kFrom, kTo } kind = Kind::kEquals;  ///< Ranges include both ends.
};

struct Query {
  std::string table;
  std::vector<Condition> conditions;
  std::string order;  ///< The column to sort by, with a leading '-' for descending order. Empty for the table's order.
  std::size_t limit = kRowsDefault;
  std::size_t offset = 0;
  Format format = Format::kJson;
  /// If set, the query returns row counts and totals of the amount columns instead of rows. The value lists the columns
  /// to group by, separated by commas. An empty value gives one row for all matches.
  std::optional<std::string> sums = {};
  std::string after = {};      ///< A cursor from QueryResult::next. Only the rows after it are returned.
  std::uint64_t wait_for = 0;  ///< A block height. The node delays its response until its tables include that block.
};

/// Parses a query such as "certificates?exporter=BW&issued.from=2007-02-01&order=-issued&limit=50&format=csv". Fails
/// with BAD_REQUEST.
Result<Query> parse_query(std::string_view target);
/// Returns the URL form of a query, which parse_query() accepts.
std::string to_target(const Query& query);

/// A virtual table that traces the carats of one certificate, which the condition `number` selects. The certificate's
/// direct and indirect sources have a negative `depth`, and the re-exports of its goods have a positive one.
inline constexpr std::string_view kTrace = "trace";

/// A virtual table that divides the weight of the certificate `number` in four ways, which the column `kind` names: by
/// origin, by who vouches for the carats where they entered the ledger, by mining zone, and by how far back their
/// records reach. The shares of each kind add up to the certificate's weight exactly.
inline constexpr std::string_view kShares = "shares";

/// A virtual table with the whole chain of custody of the certificate `number` as a graph: one row for the certificate,
/// and one for each link, back to the mine and forward to every re-export.
inline constexpr std::string_view kCustodyLinks = "custody_links";

/// A virtual table with the applied corrections of all certificates, notes and licences in that chain.
inline constexpr std::string_view kCustodyCorrections = "custody_corrections";

/// A virtual table that follows the production in the certificate `number` back through export notes and purchase notes
/// to production notes and their licences. Each row's share is rounded on its own, to the nearest centicarat.
inline constexpr std::string_view kMiningTrace = "mining_trace";

/// A virtual table that searches for certificates. The condition `text` gives a certificate number or its last digits,
/// a part of a seal number, pseudonym or company name, a country or a state. The view `parcels` accepts the same
/// condition.
inline constexpr std::string_view kSearch = "search";

/// A virtual table that shows whether a certificate exists, and its state. The condition `number` selects the
/// certificate. The table is public, because the number is printed on the certificate. It is queried only in files that
/// an audit wrote. A node answers the same query from its state instead, and adds a verdict
/// (node/api/http/http_guidance.h).
inline constexpr std::string_view kCheck = "check";

}  // namespace kimberlite::tables
