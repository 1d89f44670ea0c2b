#include "cli/local_console/node_selector.h"

#include <algorithm>
#include <optional>

#include "cli/nodes/http_get.h"
#include "proto/base/json_object.h"

namespace kimberlite::cli {
namespace {

constexpr std::chrono::seconds kSelectionLifetime{5};
/// Timeout for checking one node's status. It is short, because a browser's request waits for the check.
constexpr std::int64_t kStatusCheckTimeoutMs = 3'000;

std::size_t select_node(const ConsoleNodes& nodes) {
  if (nodes.addresses.size() <= 1) return 0;
  std::optional<std::size_t> first_responding;
  for (std::size_t at = 0; at < nodes.addresses.size(); ++at) {
    const NodeAddress& node = nodes.addresses[at];
    const auto body =
        HttpGet(node.http, std::min(nodes.timeout_ms, kStatusCheckTimeoutMs), {}, node.tls).get("/v1/status");
    if (!body || !check_release_in_status(*body, node.http)) continue;
    const auto status = parse_object(*body, "status");
    const auto* progressing = status ? status->if_contains("progressing") : nullptr;
    if (progressing != nullptr && progressing->is_bool() && progressing->get_bool()) return at;
    if (!first_responding) first_responding = at;
  }
  return first_responding.value_or(0);
}

}  // namespace

std::size_t NodeSelector::selected() {
  {
    const std::lock_guard lock(mutex_);
    const auto now = std::chrono::steady_clock::now();
    if (now < expires_) return selected_;
    // Extend the old selection, so that concurrent requests use it while this thread checks the nodes. On the first
    // call there is no old selection.
    if (expires_ != std::chrono::steady_clock::time_point()) expires_ = now + kSelectionLifetime;
  }
  return select_again();
}

std::size_t NodeSelector::select_again() {
  const std::size_t node = select_node(nodes_);
  const std::lock_guard lock(mutex_);
  expires_ = std::chrono::steady_clock::now() + kSelectionLifetime;
  return selected_ = node;
}

}  // namespace kimberlite::cli
