// Queries the ledger's tables (node/tables/), either on a node over HTTP or in a file written by `kimberlite audit
// --sqlite`. Thread-safe.
#pragma once

#include <string>

#include "cli/terminal/context.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Runs the query on `file`, or if that is empty, on the default node with failover to the others. Fails with the
/// query's errors, with BAD_REQUEST if no HTTP address is configured, or with UNAVAILABLE if no node responds.
Result<tables::QueryResult> query_tables(const Context& context, const tables::Query& query,
                                         const std::string& file = "");
/// Like query_tables, but fetches all pages of the result, up to 100,000 rows.
Result<tables::QueryResult> query_all_rows(const Context& context, tables::Query query, const std::string& file = "");
struct DownloadedWorkbook {
  std::string bytes;
  std::string stale_reason;  ///< see tables::QueryResult
};

/// Downloads all certificates that the query selects as an .xlsx workbook. Fails like query_tables().
Result<DownloadedWorkbook> download_workbook(const Context& context, tables::Query query);

/// Streams all rows of the result to standard output as CSV. The rows come from a single state of the ledger. Warns
/// on standard error if that state may be out of date.
Result<void> write_csv(const Context& context, tables::Query query, const std::string& file);
/// Returns the body of a GET request for something that a node computes from its tables. Fails like query_tables().
Result<std::string> download_from_nodes(const Context& context, const std::string& target);
/// Fails with NOT_FOUND unless `code` belongs to a participant or an observer.
Result<void> check_party(const Context& context, const std::string& code, const std::string& file = "");
/// Returns whether the error means that the node is still building its tables.
bool tables_are_building(const Error& refusal);

}  // namespace kimberlite::cli
