#include "cli/nodes/failover.h"

#include <algorithm>

#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

/// A request that fails after this long, or after half of its timeout, has waited for the node. A connection to an
/// unreachable host fails after a few seconds, whatever the timeout is.
constexpr std::chrono::milliseconds kNoticeableWait{2'000};

const std::string& address_of_port(const NodeAddress& node, NodePort port) {
  return port == NodePort::kGrpc ? node.grpc : node.http;
}

}  // namespace

void FailoverList::reset(std::ostream* warnings) {
  const std::lock_guard lock(mutex_);
  silences_.clear();
  warnings_ = warnings;
  has_named_assumed_node_ = false;
}

void FailoverList::warn_of_assumed_node(const NodeAddress& node) {
  const std::lock_guard lock(mutex_);
  if (warnings_ == nullptr || std::exchange(has_named_assumed_node_, true)) return;
  *warnings_ << "warning: client.toml does not list " << printable(node.http)
             << ", so gRPC requests go to the default node at " << printable(node.grpc)
             << ". To choose their node, add --node.\n";
}

void FailoverList::record(const NodeAddress& node, RequestKind kind, const Error* error, Time started, Time now) {
  const std::string& address = address_of_port(node, kind.port);
  const std::lock_guard lock(mutex_);
  if (error == nullptr || error->reason != Reason::UNAVAILABLE) {
    // A long request, such as a stream, says nothing about a silence that was noticed while it ran.
    if (const auto known = silences_.find(address); known != silences_.end() && known->second.noticed <= started)
      silences_.erase(known);
  } else if (now - started >= std::min(kNoticeableWait, std::chrono::milliseconds(kind.timeout_ms / 2))) {
    // Otherwise the first of many silent nodes would be forgotten while a request waits for the others.
    const Time::duration wait = std::max(now - std::max(started, last_noticed_), Time::duration::zero());
    for (auto& other : silences_) other.second.other_waits += wait;
    last_noticed_ = std::max(last_noticed_, now);
    Silence& silence = silences_[address];
    silence = {*error, std::max(silence.timeout_ms, kind.timeout_ms), now, {}, silence.has_warned};
  }
}

void FailoverList::warn_if_silent(const NodeAddress& node) {
  const std::lock_guard lock(mutex_);
  std::string silent_address;
  bool has_warned = false;
  for (const std::string& address : {node.http, node.grpc}) {
    const auto known = silences_.find(address);
    if (known == silences_.end()) continue;
    silent_address = address;
    has_warned = std::exchange(known->second.has_warned, true) || has_warned;
  }
  if (silent_address.empty() || has_warned || warnings_ == nullptr) return;
  *warnings_ << printable("warning: the node " + node.name + " (" + silent_address +
                          ") did not respond in time, so the other nodes are tried first.") +
                    '\n'
             << std::flush;
}

std::optional<Error> FailoverList::silence_of(const NodeAddress& node, RequestKind kind, Time now) const {
  const std::lock_guard lock(mutex_);
  const auto known = silences_.find(address_of_port(node, kind.port));
  if (known == silences_.end() || known->second.timeout_ms < kind.timeout_ms) return std::nullopt;
  const Silence& silence = known->second;
  const std::chrono::milliseconds memory(kind.timeout_ms * kSilenceMemoryTimeouts);
  return now - silence.noticed - silence.other_waits < memory ? std::optional(silence.error) : std::nullopt;
}

bool FailoverList::is_silent(const NodeAddress& node, std::int64_t timeout_ms, Time now) const {
  return silence_of(node, {NodePort::kGrpc, timeout_ms}, now) || silence_of(node, {NodePort::kHttp, timeout_ms}, now);
}

std::vector<const NodeAddress*> FailoverList::in_order(std::span<const NodeAddress> nodes, std::int64_t timeout_ms,
                                                       Time now) {
  std::vector<const NodeAddress*> order;
  std::vector<const NodeAddress*> silent;
  for (const NodeAddress& node : nodes) (is_silent(node, timeout_ms, now) ? silent : order).push_back(&node);
  for (const NodeAddress* node : silent) {
    if (nodes.size() > 1) warn_if_silent(*node);
    order.push_back(node);
  }
  return order;
}

FailoverList& failover_list() {
  static FailoverList list;
  return list;
}

bool should_try_another_node(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED || reason == Reason::RELEASE_TOO_OLD ||
         reason == Reason::NOT_A_PARTICIPANT;
}

}  // namespace kimberlite::cli
