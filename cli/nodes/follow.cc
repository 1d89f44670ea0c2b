#include "cli/nodes/follow.h"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

#include "cli/nodes/any_node.h"

namespace kimberlite::cli {
namespace {

/// Returns the index of the first ready node, starting at `from` and wrapping around.
std::optional<std::size_t> first_ready_node(const ClientConfig& config, std::int64_t timeout_ms, std::size_t from,
                                            const std::stop_token& stop) {
  const auto nodes = config.default_first();
  for (std::size_t step = 0; step < nodes.size() && !stop.stop_requested(); ++step) {
    const std::size_t at = (from + step) % nodes.size();
    const auto status = NodeClient(nodes[at], timeout_ms).checked_status(config.chain_id);
    if (status && status->progressing()) return at;
  }
  return std::nullopt;
}

/// Starts a thread that monitors the node at index `at`. When that node is not ready and another one is, the thread
/// stores the other node's index in `better` and cancels the stream. Read `better` only after the thread has ended.
std::jthread monitor_node(const ClientConfig& config, std::int64_t timeout_ms, std::size_t at,
                          std::optional<std::size_t>& better, std::stop_source stream) {
  if (config.nodes.size() == 1) return {};
  return std::jthread([&config, timeout_ms, at, &better, stream](const std::stop_token& stop) mutable {
    std::mutex mutex;
    std::condition_variable_any stopped;
    std::unique_lock lock(mutex);
    while (!stopped.wait_for(lock, stop, kFollowCheckInterval, [&] { return stop.stop_requested(); })) {
      const auto ready = first_ready_node(config, timeout_ms, at, stop);
      if (!ready || *ready == at) continue;
      better = ready;
      stream.request_stop();
      return;
    }
  });
}

}  // namespace

Result<void> follow_log(const ClientConfig& config, std::int64_t timeout_ms, std::optional<std::uint64_t> from,
                        const Follower& follower) {
  TRY_ASSIGN(const auto status, call_any_node(config, timeout_ms, [](NodeClient& node) { return node.status(); }));
  std::uint64_t next = from.value_or(status.log_size());
  const auto nodes = config.default_first();
  std::size_t at = 0;
  std::vector<Error> failures;  // errors since the last successful stream, one per node
  while (true) {
    const auto each = [&](const v1::WatchResponse& response) {
      failures.clear();
      next = response.index() + 1;
      return follower.on_leaf(response);
    };
    NodeClient node(nodes[at], timeout_ms);
    const auto ours = node.check_network(config.chain_id);
    const auto started = std::chrono::steady_clock::now();
    std::optional<std::size_t> better;
    const auto watch = [&] {
      std::stop_source stream;
      const std::jthread monitor = monitor_node(config, timeout_ms, at, better, stream);
      return node.watch(next, each, stream.get_token());
    };
    const auto watched = ours ? watch() : ours;
    if (watched) return {};
    if (better) {
      at = *better;
      failures.clear();
      continue;
    }
    const Reason why = watched.error().reason;
    if (!should_try_another_node(why)) return watched;
    // A node ends the stream when the access token expires. Reconnect to the same node with a new token.
    if (why == Reason::UNAVAILABLE && std::chrono::steady_clock::now() - started >= kFollowRetryDelay) {
      failures.clear();
      continue;
    }
    failures.push_back(watched.error());
    at = (at + 1) % nodes.size();
    if (failures.size() < nodes.size()) continue;
    // Retrying cannot help if every node denies access.
    if (std::ranges::all_of(failures, [](const Error& one) { return one.reason == Reason::NOT_A_PARTICIPANT; }))
      return std::unexpected(failures.front());
    follower.on_interrupted(failures.back(), next);
    failures.clear();
    std::this_thread::sleep_for(kFollowRetryDelay);
  }
}

}  // namespace kimberlite::cli
