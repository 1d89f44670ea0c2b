// Sends a request to the default node, and fails over to the other configured nodes. Thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

#include "cli/home/home.h"
#include "cli/nodes/client.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns whether the error is specific to one node: the node is offline, overloaded or denies read access.
inline bool another_may_answer(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED || reason == Reason::NOT_A_PARTICIPANT;
}

/// Returns whether the node reports that it is not ready, so that its state may be stale. Fails as
/// NodeClient::check_network does.
inline Result<bool> reports_not_ready(NodeClient& node, const ClientConfig& config) {
  // There is no network to verify and no other node to prefer.
  if (!config.chain_id && config.nodes.size() == 1) return false;
  const auto status = node.checked_status(config.chain_id);
  if (!status && config.chain_id) return std::unexpected(status.error());
  return status && !status->progressing();
}

/// Runs `call(NodeClient&)` on the default node, and then on each other node until one returns a result or an error
/// that is not specific to that node. Nodes that are not ready are tried last. If all nodes fail, returns the first
/// error. Fails with WRONG_NETWORK, without running `call`, on reaching a node of another network.
template <typename Ask>
auto ask_any_node(const ClientConfig& config, std::int64_t timeout_ms, const Ask& ask) {
  using Answer = std::invoke_result_t<Ask, NodeClient&>;
  std::optional<Answer> result;
  const auto settles = [&result](Answer answer) {
    const bool definite = answer || !another_may_answer(answer.error().reason);
    if (definite || !result) result = std::move(answer);
    return definite;
  };
  std::vector<std::unique_ptr<NodeClient>> not_ready;
  for (const auto& address : config.default_first()) {
    auto node = std::make_unique<NodeClient>(address, timeout_ms);
    const auto stale = reports_not_ready(*node, config);
    if (stale && *stale)
      not_ready.push_back(std::move(node));
    else if (settles(stale ? ask(*node) : Answer(std::unexpected(stale.error()))))
      return *std::move(result);
  }
  for (const auto& node : not_ready)
    if (settles(ask(*node))) break;
  return *std::move(result);
}

}  // namespace kimberlite::cli
