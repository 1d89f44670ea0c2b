// Asking whichever node answers: the default node first, then the others. Thread-safe.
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

/// Whether an error says something of the node alone, so that another one may answer: it is away, overloaded, or does
/// not let this machine read.
inline bool another_may_answer(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED || reason == Reason::NOT_A_PARTICIPANT;
}

/// Returns whether the node reports that it is not ready, so that its state may be stale. Errors: as
/// NodeClient::serves.
inline Result<bool> reports_not_ready(NodeClient& node, const ClientConfig& config) {
  if (!config.chain_id && config.nodes.size() == 1) return false;  // there is nothing to check or to choose
  const auto status = node.checked_status(config.chain_id);
  if (!status && config.chain_id) return std::unexpected(status.error());
  return status && !status->progressing();
}

/// Calls `ask(NodeClient&)` on the default node. If another may answer, asks the others in turn, until one answers or
/// says why there is no answer. Nodes that are not ready are asked last. If no node answers, returns the first error. A
/// node of another network than the home's is not asked and counts as failed with WRONG_NETWORK.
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
