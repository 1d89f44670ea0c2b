// Serves the confidential values that this node can decrypt, to the readers that pass access::may_open_values().
// Thread-safe if the backend is.
#pragma once

#include <boost/json.hpp>
#include <string_view>

#include "node/api/http/http_handler.h"
#include "proto/confidential/value.h"

namespace kimberlite::api {

inline constexpr std::string_view kOpeningPrefix = "/v1/opening/";

/// Returns a function that opens values with the node's current keys. The caller must check who may see the result.
ValueOpener node_opener(const HttpBackend& backend);

/// Handles GET /v1/opening/NUMBER, where NUMBER is a certificate's id or its printed number. The response is {"number":
/// ID, "values": [{"commitment": HEX, "seed": HEX, "usd": "20524.27", "lines": ["20524.27"]}, ...]}, with each of the
/// certificate's declared, received and earlier values that opens. The node's own government also gets the values of
/// the latest corrections, and can give a correction's id as NUMBER.
///
/// A reader that fails the gate gets the same 403 whether or not the certificate exists. The node's own government
/// gets 404 for an unknown certificate, and 400 for a printed number that fits several.
Result<ApiResponse> handle_opening(const HttpBackend& backend, const ApiRequest& request, std::string_view number);

/// Adds "confidential_values" and "value_access" to the JSON of /v1/status, if the network has confidential values.
/// "value_access" is "all" for the node's own government, "own" for its traders, and otherwise "none".
void add_value_access(const HttpBackend& backend, const access::Caller& caller, boost::json::object& status);

}  // namespace kimberlite::api
