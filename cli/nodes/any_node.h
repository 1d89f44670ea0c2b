// Sends a gRPC request to the default node, and fails over to the other configured nodes. Thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <type_traits>

#include "cli/home/home.h"
#include "cli/nodes/client.h"
#include "cli/nodes/failover.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns false if there is one node and no chain id to verify. The status then makes no difference to a call that
/// succeeds, so it is not requested.
inline bool checks_status_first(const ClientConfig& config) {
  return config.chain_id || config.nodes.size() != 1;
}

inline bool is_too_old(const Result<v1::GetStatusResponse>& status) {
  return !status && status.error().reason == Reason::RELEASE_TOO_OLD;
}

/// Returns false if the node reports that it is not ready, so that its state may be stale. Fails with RELEASE_TOO_OLD,
/// UNAVAILABLE, or as NodeClient::checked_status does.
inline Result<bool> is_node_ready(NodeClient& node, const ClientConfig& config) {
  if (!checks_status_first(config)) return true;
  const auto status = node.recent_status(config.chain_id);
  if (status) return status->progressing();
  if (config.chain_id || is_too_old(status) || status.error().reason == Reason::UNAVAILABLE)
    return std::unexpected(status.error());
  return true;
}

/// Runs `call(NodeClient&)` on the default node, and returns its result. Fails over as try_nodes() does, after an error
/// that is specific to one node (should_try_another_node). Nodes that are not ready are tried after those that are.
/// Fails with WRONG_NETWORK, without running `call`, on reaching a node of another network.
template <typename Call>
auto call_any_node(const ClientConfig& config, std::int64_t timeout_ms, const Call& call) {
  using Response = std::invoke_result_t<Call, NodeClient&>;
  std::map<const NodeAddress*, NodeClient> clients;
  const auto client_of = [&](const NodeAddress& address) -> NodeClient& {
    return clients.try_emplace(&address, address, timeout_ms).first->second;
  };
  const auto call_node = [&](const NodeAddress& address) -> Response {
    NodeClient& node = client_of(address);
    Response response = call(node);
    if (response || response.error().reason != Reason::BAD_REQUEST || checks_status_first(config)) return response;
    // A node that is too old rejects the requests that it does not know.
    if (const auto status = node.status(); is_too_old(status)) return std::unexpected(status.error());
    return response;
  };
  const auto is_ready = [&](const NodeAddress& address) { return is_node_ready(client_of(address), config); };
  return try_nodes<typename Response::value_type>(
      config.default_first(), {.kind = {NodePort::kGrpc, timeout_ms}, .call = call_node, .is_ready = is_ready});
}

/// Returns the record for `key`, or nullopt if there is none. Fails as call_any_node() does.
inline Result<std::optional<std::string>> value_at_any_node(const ClientConfig& config, std::int64_t timeout_ms,
                                                            const std::string& key) {
  return call_any_node(config, timeout_ms, [&](NodeClient& node) { return node.value(key); });
}

/// Requests a new status from the node that call_any_node() chooses.
inline Result<v1::GetStatusResponse> status_of_any_node(const ClientConfig& config, std::int64_t timeout_ms) {
  return call_any_node(config, timeout_ms, [](NodeClient& node) { return node.status(); });
}

/// Returns the status of the node that call_any_node() chooses. It may be as old as ready_status_lifetime().
inline Result<v1::GetStatusResponse> recent_status_of_any_node(const ClientConfig& config, std::int64_t timeout_ms) {
  return call_any_node(config, timeout_ms, [&](NodeClient& node) { return node.recent_status(config.chain_id); });
}

}  // namespace kimberlite::cli
