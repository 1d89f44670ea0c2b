// Handles POST /v1/complete: fills in the missing fields of events that a user typed, and returns the events as they
// would be signed, with warnings. Signs and appends nothing. Thread-safe if the backend is.
#pragma once

#include <cstddef>
#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kCompletePath = "/v1/complete";
/// Maximum number of events in one request.
inline constexpr std::size_t kCompletedEventsMax = 1'000;

/// Handles a request of the form {"key": KEY, "day": "2007-01-31", "events": [{"action": ...}, ...], "try": true},
/// where KEY is the signer's public key in hex or a party code such as BW. The response is {"events": [{"event": {...},
/// "filled": ["usd"], "doubts": [...]}, ...]}. "filled" names the fields that the node filled in, and "doubts" lists
/// warnings.
///
/// The optional "try" dry-runs the events in order. An event that the ledger would refuse then also has "refusal":
/// {"reason": ..., "field": "carats", "message": ...}. An event that is already on the ledger has "on_ledger": true
/// instead.
///
/// Access is checked as for a dry run, and the response contains only data that the caller may read.
ApiResponse handle_completion(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api
