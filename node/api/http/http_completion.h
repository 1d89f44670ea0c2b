// Handles POST /v1/complete: fills in the missing fields of events that a user typed, and returns the events as they
// would be signed, with warnings. Signs and appends nothing. Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/warnings/trader_directory.h"

namespace kimberlite::api {

inline constexpr std::string_view kCompletePath = "/v1/complete";

/// Handles a request as node/prepare/request/completion_request.h describes it. Access is checked as for a dry run, and
/// the response contains only data that the caller may read. The node neither logs nor stores the request.
Result<ApiResponse> handle_completion(const HttpBackend& backend, const ApiRequest& request);

/// Returns the searches that the reader may make. REQUIRES: all arguments outlive the result.
prepare::Lookups lookups_for(const HttpBackend& backend, const storage::Snapshot& snapshot,
                             const access::Reader& reader);
/// Returns a function that lists the records that the reader may list. REQUIRES: both arguments outlive it.
prepare::RecordLister record_lister(const storage::Snapshot& snapshot, const access::Reader& reader);

}  // namespace kimberlite::api
