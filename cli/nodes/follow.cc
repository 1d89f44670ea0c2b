#include "cli/nodes/follow.h"

#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>

#include "cli/nodes/any_node.h"

namespace kimberlite::cli {
namespace {

/// Returns whether the default node is not ready and another one is. Returns false soon after `stop` is requested.
bool has_better_node(const ClientConfig& config, std::int64_t timeout_ms, const std::stop_token& stop) {
  // The result is nullopt for a node that is not ready.
  const auto replaces_default = [&](const NodeAddress& node) -> Result<std::optional<bool>> {
    if (stop.stop_requested()) return std::optional(false);
    TRY_ASSIGN(const auto status, NodeClient(node, timeout_ms).checked_status(config.chain_id));
    return status.progressing() ? std::optional(node.name != config.default_node) : std::nullopt;
  };
  const auto rank = [](const Result<std::optional<bool>>& result) { return result && *result ? kDefinite : 1; };
  const auto found =
      try_nodes<std::optional<bool>>(config.default_first(), {{NodePort::kGrpc, timeout_ms}, replaces_default, rank});
  return found && found->value_or(false);
}

/// Starts a thread that monitors the node `name`, and cancels the stream when has_better_node() returns true.
std::jthread monitor_node(ClientConfig config, std::int64_t timeout_ms, const std::string& name,
                          std::stop_source stream) {
  if (config.nodes.size() == 1) return {};
  config.default_node = name;
  return std::jthread([nodes = std::move(config), timeout_ms, stream](const std::stop_token& stop) mutable {
    std::mutex mutex;
    std::condition_variable_any stopped;
    std::unique_lock lock(mutex);
    while (!stream.stop_requested() &&
           !stopped.wait_for(lock, stop, kFollowCheckInterval, [&] { return stop.stop_requested(); }))
      if (has_better_node(nodes, timeout_ms, stop)) stream.request_stop();
  });
}

}  // namespace

Result<void> follow_log(const ClientConfig& config, std::int64_t timeout_ms, std::optional<std::uint64_t> from,
                        const Follower& follower) {
  TRY_ASSIGN(const auto status, status_of_any_node(config, timeout_ms));
  std::uint64_t next = from.value_or(status.log_size());
  const auto each = [&](const v1::WatchResponse& response) {
    next = response.index() + 1;
    return follower.on_leaf(response);
  };
  std::size_t denials = 0;
  // Returns true if the follower has finished, and false if a node should be chosen again.
  const auto stream_from = [&](NodeClient& node) -> Result<bool> {
    const auto started = std::chrono::steady_clock::now();
    const std::stop_source stream;
    const std::jthread monitor = monitor_node(config, timeout_ms, node.address().name, stream);
    const auto watched = node.watch(next, each, stream.get_token());
    if (watched) return true;
    const Reason why = watched.error().reason;
    // A node ends the stream when the access token expires.
    const bool has_lasted = std::chrono::steady_clock::now() - started >= kFollowRetryDelay;
    if (stream.stop_requested() || (why == Reason::UNAVAILABLE && has_lasted)) return false;
    denials += why == Reason::NOT_A_PARTICIPANT ? 1 : 0;
    return std::unexpected(watched.error());
  };
  while (true) {
    denials = 0;
    const Result<bool> finished = call_any_node(config, timeout_ms, stream_from);
    if (finished && *finished) return {};
    if (finished) continue;
    // Retrying cannot help if every node denies access.
    if (!should_try_another_node(finished.error().reason) || denials == config.nodes.size())
      return std::unexpected(finished.error());
    follower.on_interrupted(finished.error(), next);
    std::this_thread::sleep_for(kFollowRetryDelay);
  }
}

}  // namespace kimberlite::cli
