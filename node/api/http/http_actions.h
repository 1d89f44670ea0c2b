// GET /v1/actions?record=KEY&key=HEX: the events that the key may sign on a record now, which party acts next, and the
// record's corrections. Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kActionsPath = "/v1/actions";

Result<ApiResponse> handle_actions(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api
