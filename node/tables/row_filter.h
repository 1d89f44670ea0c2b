// Enforces the access declarations of table_policy.h. It filters rows with temporary views that shadow the tables, so
// every query on the connection is restricted in the same way. Thread-safe, except for the database argument.
#pragma once

#include <filesystem>

#include "node/access/reader.h"
#include "node/tables/query.h"
#include "node/tables/rows.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// Fails with NOT_A_PARTICIPANT, naming the kind of key required, if the reader may not query the table.
Result<void> may_query(const access::Reader& reader, const Query& query);

/// Restricts a connection to the rows and values that `reader` may see. Call it once for each connection. Tables that
/// the reader may not query at all can stay unfiltered, so each query must also pass may_query().
///
/// `opened` may name the copy of the tables with decrypted values. A trader of the node's own participant then also
/// sees the prices of its own certificates, and nothing else from that file. It has no effect for other readers.
Result<void> apply_row_filter(Database& database, const access::Reader& reader,
                              const std::filesystem::path& opened = {});

/// Starts a query on behalf of `reader`. REQUIRES: apply_row_filter() was called for this reader on the connection.
/// Fails like may_query() and Rows::open().
Result<Rows> open_rows_as(Database& database, const access::Reader& reader, const Query& query,
                          const NameMatches& names = {});

}  // namespace kimberlite::tables
