// HTTP handlers that give guidance to officers:
// - GET /v1/check?number=NUMBER&carats=WEIGHT: whether goods may travel on this certificate now. The optional weight is
//   the one on the printed certificate.
// - GET /v1/actions?record=KEY&key=HEX: the events that the key may sign on a record now, and which party acts next.
//
// Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/guidance/concerns/concern.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::api {

inline constexpr std::string_view kActionsPath = "/v1/actions";

struct CheckResult {
  tables::QueryResult table;    ///< One row, with the verdict.
  guidance::Concerns concerns;  ///< Those that the reader may see.
};

/// Returns a result that states whether goods may travel on a certificate. Reads the ledger state instead of
/// the SQL tables, because the state is checksummed and never lags. Fails with BAD_REQUEST, MALFORMED_NUMBER or
/// BAD_AMOUNT for invalid parameters.
Result<CheckResult> check_certificate(const HttpBackend& backend, const access::Reader& reader,
                                      const tables::Query& query);

ApiResponse handle_actions(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api
