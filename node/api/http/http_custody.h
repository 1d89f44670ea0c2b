// Serves /v1/custody/NUMBER: the evidence file for a certificate's chain of custody (node/custody/README.md).
// Thread-safe.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kCustodyPrefix = "/v1/custody/";

/// Returns true if a request for a proof or an evidence file has "?related=1". Other parameters are ignored, as they
/// were in earlier releases. Fails with BAD_REQUEST if `related` is neither 0 nor 1.
Result<bool> wants_related_records(const ApiRequest& request);

/// Responds with the file. `number` is an id or a printed number. The reader must be allowed to read the log, because
/// the file holds whole records of other parties.
Result<ApiResponse> handle_custody(const HttpBackend& backend, const ApiRequest& request, std::string_view number);

}  // namespace kimberlite::api
