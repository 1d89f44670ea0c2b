// Streams a file to a node with an HTTP PUT request. Memory use does not depend on the file's size. Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "cli/home/home.h"
#include "cli/http/http_client.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

struct PutRequest {
  std::string target;
  std::string authorization;  ///< the Authorization header; empty for none
  std::uint64_t bytes{};      ///< the size of the body
  /// Returns the next piece of the body. REQUIRES: no piece is empty, and the sizes add up to `bytes`.
  std::function<Result<std::string>()> next_piece;
};

/// Sends the request on a new connection, and returns the node's final response. Sends the body only after the node has
/// accepted the headers. `timeout_ms` limits the time without progress, as in HttpClient. Fails with UNAVAILABLE if the
/// node sends no readable response, or with the error of `next_piece`.
Result<HttpResponse> http_put(const NodeAddress& node, std::int64_t timeout_ms, const PutRequest& request);

}  // namespace kimberlite::cli
