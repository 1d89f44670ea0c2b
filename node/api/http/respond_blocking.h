// Limits the number of HTTP requests that block while waiting for consensus or for the core thread. Thread-safe.
#pragma once

#include <absl/cleanup/cleanup.h>

#include <semaphore>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

/// Calls the blocking function `fetch` and formats its result with the function `write`. Each call site of this
/// template allows `CallsMax` concurrent calls; further calls get an OVERLOADED response.
template <std::ptrdiff_t CallsMax = kBlockingRequestsMax, typename Fetch, typename Write>
ApiResponse respond_blocking(const Fetch& fetch, const Write& write) {
  static std::counting_semaphore<CallsMax> permits(CallsMax);
  if (!permits.try_acquire())
    return error_response({Reason::OVERLOADED, "node", "too many requests are waiting on this node"});
  const absl::Cleanup release_permit = [] { permits.release(); };
  const auto result = fetch();
  return result ? write(*result) : error_response(result.error());
}

}  // namespace kimberlite::api
