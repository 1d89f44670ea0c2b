// Decides where the local console may send a browser's request on a network with confidential values, so that no price
// and no seed reaches the node of another government. Thread-safe: pure.
#pragma once

#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

enum class PriceRoute {
  kAnyNode,     ///< The request has no price.
  kOwnNode,     ///< It can contain a price or a seed, or only the user's own node can answer it.
  kCompletion,  ///< The local console completes its events.
  kOpening,     ///< The local console opens the certificate's values.
};

inline constexpr std::string_view kOpeningPathPrefix = "/v1/opening/";

/// Returns the route of a request. `target` is its path and query. An unknown request with a body goes to the own node
/// only. Fails with VALUE_NOT_ENCRYPTED if an envelope has a plaintext price, or with BAD_REQUEST if an envelope cannot
/// be checked; no node may then receive the request.
Result<PriceRoute> route_of_request(std::string_view target, std::string_view body);

/// Checks that a serialized v1::Envelope has no plaintext price. Fails as route_of_request() does.
Result<void> check_no_plaintext_price(std::string_view payload);

}  // namespace kimberlite::cli
