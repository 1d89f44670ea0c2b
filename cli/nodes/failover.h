// Failover among the configured nodes, for gRPC and HTTP. The process remembers which nodes are silent, so that a
// command waits for each port of such a node only once. Thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/home.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// A silent node gets another chance after this many timeouts, not counting the time spent waiting for other nodes.
inline constexpr std::int64_t kSilenceMemoryTimeouts = 6;

enum class NodePort : std::uint8_t { kGrpc, kHttp };

/// The properties of a request that matter for failover.
struct RequestKind {
  NodePort port{};
  std::int64_t timeout_ms{};
};

/// Remembers the silent nodes. A node is silent if a request waited for it and then failed with UNAVAILABLE. A quick
/// failure, such as a refused connection, is not remembered, because repeating it costs nothing. A node that missed a
/// short timeout does not count as silent for a request with a longer one.
class FailoverList {
 public:
  using Time = std::chrono::steady_clock::time_point;

  /// Forgets all nodes, and sends later warnings to `warnings`, which may be null.
  void reset(std::ostream* warnings);
  /// Records the outcome of a request. `error` is null if it succeeded.
  void record(const NodeAddress& node, RequestKind kind, const Error* error, Time started, Time now);
  /// Tells the user that other nodes replace this one, if it is silent. Warns once until the node responds again.
  void warn_if_silent(const NodeAddress& node);
  /// Tells the user once that gRPC requests go to a node that --http may not have meant.
  void warn_of_assumed_node(const NodeAddress& node);
  /// Returns the error of the request that found this port silent, or nullopt if the port should be tried.
  [[nodiscard]] std::optional<Error> silence_of(const NodeAddress& node, RequestKind kind, Time now) const;
  /// Returns whether either port of the node is silent.
  [[nodiscard]] bool is_silent(const NodeAddress& node, std::int64_t timeout_ms, Time now) const;
  /// Returns pointers to the nodes in the given order, but with the silent ones last. Warns about those.
  std::vector<const NodeAddress*> in_order(std::span<const NodeAddress> nodes, std::int64_t timeout_ms, Time now);

 private:
  struct Silence {
    Error error;
    std::int64_t timeout_ms{};
    Time noticed;
    Time::duration other_waits{};  ///< how long the process has waited for silent ports since then
    bool has_warned{};
  };

  mutable std::mutex mutex_;
  std::map<std::string, Silence> silences_;  ///< by HOST:PORT, so at most two for each configured node
  Time last_noticed_;
  std::ostream* warnings_{};
  bool has_named_assumed_node_{};
};

/// Returns the process's list.
FailoverList& failover_list();

/// Returns whether the error is specific to one node: it is offline, overloaded or too old, or denies read access.
bool should_try_another_node(Reason reason);

/// The rank of a result that ends the search for a node.
inline constexpr int kDefinite = 0;

/// A ranking that tries another node after every error, and prefers a node's own error to the lack of a response.
template <typename T>
int rank_until_success(const Result<T>& result) {
  if (result) return kDefinite;
  return result.error().reason == Reason::UNAVAILABLE ? 2 : 1;
}

/// A request that any of several nodes can serve.
template <typename T>
struct NodeRequest {
  RequestKind kind;
  std::function<Result<T>(const NodeAddress&)> call;
  /// Returns kDefinite, or a higher number for a result that is used only if no node has one of a lower rank.
  std::function<int(const Result<T>&)> rank = [](const Result<T>& result) {
    return result || !should_try_another_node(result.error().reason) ? kDefinite : 1;
  };
  /// Optional. Runs before `call`. A node for which it returns false is tried after the others, and an error counts as
  /// the node's result.
  std::function<Result<bool>(const NodeAddress&)> is_ready = {};
};

/// Runs `call()`, which makes a request to the node, and records its outcome in the process's list.
template <typename Call>
auto call_and_record(const NodeAddress& node, RequestKind kind, const Call& call) {
  const auto started = std::chrono::steady_clock::now();
  auto result = call();
  failover_list().record(node, kind, result ? nullptr : &result.error(), started, std::chrono::steady_clock::now());
  return result;
}

/// Runs `call()` for a request that no other node can serve. Fails at once if the node's port is silent.
template <typename Call>
auto call_unless_silent(const NodeAddress& node, RequestKind kind, const Call& call) -> decltype(call()) {
  if (auto silence = failover_list().silence_of(node, kind, std::chrono::steady_clock::now()))
    return std::unexpected(*std::move(silence));
  return call_and_record(node, kind, call);
}

/// Tries the nodes, which are in order of preference, and returns the first definite result. Otherwise returns the
/// result with the lowest rank, from the most preferred node. A silent port is tried again only if no other node
/// responds, and its earlier error is its result otherwise. Fails with UNAVAILABLE if `nodes` is empty.
template <typename T>
Result<T> try_nodes(std::span<const NodeAddress> nodes, const NodeRequest<T>& request) {
  FailoverList& list = failover_list();
  std::optional<Result<T>> best;
  std::pair<int, const NodeAddress*> best_rank;
  bool has_response = false;
  const auto is_definite = [&](const NodeAddress* node, Result<T> result) {
    has_response = has_response || result || result.error().reason != Reason::UNAVAILABLE;
    if (!result && nodes.size() > 1) list.warn_if_silent(*node);
    const std::pair rank(request.rank(result), node);
    if (!best || rank < best_rank) {
      best.emplace(std::move(result));
      best_rank = rank;
    }
    return rank.first == kDefinite;
  };
  const auto call = [&](const NodeAddress* node) {
    return call_and_record(*node, request.kind, [&] { return request.call(*node); });
  };
  const auto check = [&](const NodeAddress* node) {
    return request.is_ready ? call_and_record(*node, request.kind, [&] { return request.is_ready(*node); })
                            : Result<bool>(true);
  };
  std::vector<const NodeAddress*> not_ready;
  std::vector<std::pair<const NodeAddress*, Error>> silent;
  const auto now = std::chrono::steady_clock::now();
  for (const NodeAddress* node : list.in_order(nodes, request.kind.timeout_ms, now))
    if (auto silence = list.silence_of(*node, request.kind, now))
      silent.emplace_back(node, *std::move(silence));
    else if (const auto ready = check(node); ready && !*ready)
      not_ready.push_back(node);
    else if (is_definite(node, ready ? call(node) : std::unexpected(ready.error())))
      return *std::move(best);
  for (const NodeAddress* node : not_ready)
    if (is_definite(node, call(node))) return *std::move(best);
  for (const auto& [node, silence] : silent) {
    const Result<bool> ready = has_response ? std::unexpected(silence) : check(node);
    if (is_definite(node, ready ? call(node) : std::unexpected(ready.error()))) break;
  }
  if (!best) return fail(Reason::UNAVAILABLE, "node", "no node is configured");
  return *std::move(best);
}

}  // namespace kimberlite::cli
