// Serves /v1/trade-draft: the events with which the node's participant publishes a quarter's totals on a network with
// confidential values (node/guidance/totals/trade_draft.h). Thread-safe.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kTradeDraftPath = "/v1/trade-draft";

/// Responds with the draft. The reader must be allowed to open all of the node's values.
Result<ApiResponse> handle_trade_draft(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api
