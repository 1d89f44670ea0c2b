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

/// Returns whether the error is specific to one node: it is offline, overloaded or too old, or denies read access.
inline bool should_try_another_node(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED || reason == Reason::RELEASE_TOO_OLD ||
         reason == Reason::NOT_A_PARTICIPANT;
}

/// Returns false if there is one node and no chain id to verify. The status then makes no difference to a call that
/// succeeds, so it is not requested.
inline bool checks_status_first(const ClientConfig& config) {
  return config.chain_id || config.nodes.size() != 1;
}

inline bool is_too_old(const Result<v1::GetStatusResponse>& status) {
  return !status && status.error().reason == Reason::RELEASE_TOO_OLD;
}

/// Returns whether the node reports that it is not ready, so that its state may be stale. Fails with RELEASE_TOO_OLD,
/// or as NodeClient::check_network does.
inline Result<bool> reports_not_ready(NodeClient& node, const ClientConfig& config) {
  if (!checks_status_first(config)) return false;
  const auto status = node.checked_status(config.chain_id);
  if (is_too_old(status) || (!status && config.chain_id)) return std::unexpected(status.error());
  return status && !status->progressing();
}

/// Runs `call(NodeClient&)` on the default node, and returns its result. Moves on to the next node after an error that
/// is specific to one node (should_try_another_node). Nodes that are not ready are tried last. If all nodes fail,
/// returns the first error. Fails with WRONG_NETWORK, without running `call`, on reaching a node of another network.
template <typename Call>
auto call_any_node(const ClientConfig& config, std::int64_t timeout_ms, const Call& call) {
  using Response = std::invoke_result_t<Call, NodeClient&>;
  std::optional<Response> result;
  const auto record_response = [&result](Response response) {
    const bool definite = response || !should_try_another_node(response.error().reason);
    if (definite || !result) result = std::move(response);
    return definite;
  };
  const auto call_node = [&](NodeClient& node) -> Response {
    Response response = call(node);
    if (response || response.error().reason != Reason::BAD_REQUEST || checks_status_first(config)) return response;
    // A node that is too old rejects the requests that it does not know.
    if (const auto status = node.status(); is_too_old(status)) return std::unexpected(status.error());
    return response;
  };
  std::vector<std::unique_ptr<NodeClient>> not_ready;
  for (const auto& address : config.default_first()) {
    auto node = std::make_unique<NodeClient>(address, timeout_ms);
    const auto stale = reports_not_ready(*node, config);
    if (stale && *stale)
      not_ready.push_back(std::move(node));
    else if (record_response(stale ? call_node(*node) : Response(std::unexpected(stale.error()))))
      return *std::move(result);
  }
  for (const auto& node : not_ready)
    if (record_response(call(*node))) break;
  return *std::move(result);
}

}  // namespace kimberlite::cli
