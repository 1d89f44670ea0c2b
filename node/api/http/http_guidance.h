// Handles GET /v1/check?number=NUMBER&carats=WEIGHT&revision=REVISION: whether goods may travel on this certificate
// now. The optional weight and revision are those on the printed certificate. Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/facts/concerns/concern.h"
#include "node/facts/verdicts/revisions.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::api {

struct CheckResult {
  tables::QueryResult table;      ///< One row, with the verdict.
  facts::Concerns concerns;       ///< Those that the reader may see.
  facts::PrintedChanges changes;  ///< Those since the stated revision, or else the first, that the reader may know.
};

/// Returns a result that states whether goods may travel on a certificate. Reads the ledger state instead of
/// the SQL tables, because the state is checksummed and never lags. Fails with BAD_REQUEST, MALFORMED_NUMBER or
/// BAD_AMOUNT for invalid parameters.
Result<CheckResult> check_certificate(const HttpBackend& backend, const access::Reader& reader,
                                      const tables::Query& query);

}  // namespace kimberlite::api
