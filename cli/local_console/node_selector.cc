#include "cli/local_console/node_selector.h"

#include <algorithm>

#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "proto/base/json_object.h"

namespace kimberlite::cli {
namespace {

constexpr std::chrono::seconds kSelectionLifetime{5};
/// Timeout for checking one node's status. It is short, because a browser's request waits for the check.
constexpr std::int64_t kStatusCheckTimeoutMs = 3'000;

std::size_t select_node(const ConsoleNodes& nodes) {
  if (nodes.addresses.size() <= 1) return 0;
  struct Candidate {
    std::size_t index{};
    bool is_ready{};
  };
  const RequestKind kind{NodePort::kHttp, std::min(nodes.timeout_ms, kStatusCheckTimeoutMs)};
  const auto check = [&](const NodeAddress& node) -> Result<Candidate> {
    TRY_ASSIGN(const auto body, HttpGet(node.http, kind.timeout_ms, {}, node.tls).get("/v1/status"));
    TRY(check_release_in_status(body, node.http));
    const auto status = parse_object(body, "status");
    const auto* progressing = status ? status->if_contains("progressing") : nullptr;
    return Candidate{static_cast<std::size_t>(std::ranges::find(nodes.addresses, node) - nodes.addresses.begin()),
                     progressing != nullptr && progressing->is_bool() && progressing->get_bool()};
  };
  const auto rank = [](const Result<Candidate>& candidate) {
    if (!candidate) return 2;
    return candidate->is_ready ? kDefinite : 1;
  };
  return try_nodes<Candidate>(nodes.addresses, {kind, check, rank}).value_or(Candidate()).index;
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
