// Computes the virtual tables `trace`, `shares`, `mining_trace`, `custody_links` and `custody_corrections` (query.h)
// from the rows that the connection's reader may see. Thread-safe, except for the database argument.
#pragma once

#include <string>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// Returns a typed number or id with the leading zeros that it has in the tables, or "" if facts::whole_number() would
/// refuse it. A file of tables has no state from which that function could read. Fails with the database's errors.
Result<std::string> stored_number(Database& database, const std::string& typed);

/// Returns the id of the certificate that `number` names, which is an id or the printed number of a recorded
/// certificate. Voided certificates count only if the number has no others. Fails with NOT_FOUND, or with
/// BAD_REQUEST, listing the ids, if the printed number has several records.
Result<std::string> certificate_id_of(Database& database, const std::string& number);

/// Each function returns a statement with the rows of one table. Fails like certificate_id_of() and read_ancestry().
Result<Statement> trace_rows(Database& database, const std::string& number);
Result<Statement> share_rows(Database& database, const std::string& number);
Result<Statement> mining_rows(Database& database, const std::string& number);
Result<Statement> custody_link_rows(Database& database, const std::string& number);
Result<Statement> custody_correction_rows(Database& database, const std::string& number);

}  // namespace kimberlite::tables
