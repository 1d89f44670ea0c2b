// Builds the workbook of certificates, for queries with format=xlsx. Its first columns are those of the register
// template, so that it can be imported again. Thread-safe, except for the database argument.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>

#include "node/access/reader.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "node/tables/search.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::api {

/// The maximum number of certificates in a workbook. The node writes all of it before it responds, and clients wait
/// only for seconds.
inline constexpr std::size_t kWorkbookCertificatesMax = 20'000;

struct WorkbookRequest {
  access::Reader reader;
  tables::Query query;
  tables::NameMatches matches = {};
  /// Appends the names that the reader may see, like CompanyColumns::add_to(). May be null.
  std::function<Result<void>(tables::QueryResult&)> add_companies = {};
  std::filesystem::path scratch_folder;  ///< see registers::write_typed_sheet()
};

struct CertificateWorkbook {
  std::string bytes;
  tables::QueryResult as_of;  ///< has the block height and the time, but no rows
};

/// Returns all certificates that the query selects, in its order, from one snapshot. Fails with BAD_REQUEST if it
/// selects too many, or anything but a whole list of certificates. Also fails like tables::open_rows_as() and
/// registers::write_typed_sheet(). REQUIRES: tables::apply_row_filter() was called for the reader on the connection.
Result<CertificateWorkbook> certificate_workbook(tables::Database& database, const WorkbookRequest& request);

}  // namespace kimberlite::api
