// Makes a long series of small gRPC calls over one connection, with many in flight. Thread-safe.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <span>
#include <string>
#include <vector>

#include "cli/nodes/any_node.h"

namespace kimberlite::cli {

inline constexpr std::size_t kParallelCallsMax = 32;
/// Each call has its own deadline, however many share the link. The batches of calls therefore start with one, and grow
/// only while a whole batch is so quick that this many would fit into the timeout.
inline constexpr std::int64_t kQuickBatchesPerTimeout = 8;

/// Runs `call` for each key, on several threads, and passes the results to `visit` on this thread and in order, until
/// it returns false. Fails over as call_any_node() does, and continues with the key that failed.
template <typename T>
Result<void> call_for_each_key(const ClientConfig& config, std::int64_t timeout_ms, std::span<const std::string> keys,
                               const std::function<Result<T>(NodeClient&, const std::string& key)>& call,
                               const std::function<bool(const std::string& key, T result)>& visit) {
  if (keys.empty()) return {};
  return call_any_node(config, timeout_ms, [&](NodeClient& node) -> Result<void> {
    for (std::size_t width = 1; !keys.empty();) {
      const auto started = std::chrono::steady_clock::now();
      std::vector<std::future<Result<T>>> batch;
      for (const std::string& key : keys.first(std::min(width, keys.size())))
        batch.push_back(std::async(std::launch::async, [&call, &node, &key] { return call(node, key); }));
      for (const auto& pending : batch) pending.wait();
      const bool was_quick =
          std::chrono::steady_clock::now() - started < std::chrono::milliseconds(timeout_ms / kQuickBatchesPerTimeout);
      width = was_quick ? std::min(2 * width, kParallelCallsMax) : std::max<std::size_t>(width / 2, 1);
      for (auto& pending : batch) {
        Result<T> result = pending.get();
        if (!result && batch.size() == 1) return std::unexpected(result.error());
        if (!result) {  // The other calls may have caused the failure, so repeat this one alone.
          width = 1;
          break;
        }
        if (!visit(keys.front(), *std::move(result))) return {};
        keys = keys.subspan(1);
      }
    }
    return {};
  });
}

}  // namespace kimberlite::cli
