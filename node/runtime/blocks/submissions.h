// Submissions tracks the clients that wait for an envelope's result, and caches recent rejections. A client that
// resubmits gets the cached rejection until the final state changes. Only the core thread may use this class. Callbacks
// run on that thread and must not block.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "node/ledger/rules.h"
#include "proto/crypto/digest.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum number of cached rejections. The oldest is evicted first.
inline constexpr std::size_t kCachedRefusalsMax = 65'536;

enum class Outcome : std::uint8_t { kFinal, kRefused, kPending, kUnknown };

/// The result of submitting or looking up an envelope.
struct SubmitResult {
  Outcome outcome{Outcome::kPending};
  storage::EnvelopeLocation location;  ///< set if the outcome is kFinal
  ledger::Refusal refusal;             ///< set if the outcome is kRefused
};

/// Returns the result for a submission that the node rejects for a reason outside the ledger's rules.
inline SubmitResult refusal_for(const Error& why) {
  return {Outcome::kRefused, {}, {why.reason, 0, why.field, why.message}};
}

using SubmitCallback = std::function<void(const SubmitResult&)>;
using SteadyTime = std::chrono::steady_clock::time_point;

class Submissions {
 public:
  /// Registers a waiting client. `callback` runs exactly once: with the envelope's result, or with kPending at the
  /// deadline.
  void wait(const Digest& id, SteadyTime deadline, SubmitCallback callback);
  /// Delivers `result` to all clients that wait for the envelope. Caches a rejection if at least one client was
  /// waiting. `validated_at` is the final height at which the result was determined.
  void resolve(const Digest& id, const SubmitResult& result, Height validated_at);
  /// Delivers `result` to all clients that wait for the envelope, without caching it.
  void notify(const Digest& id, const SubmitResult& result);
  /// Caches the rejection of an envelope that a client submitted to this node. Do not call it for envelopes that came
  /// only from peers: they may have arrived before an envelope that they depend on.
  void cache_refusal(const Digest& id, const ledger::Refusal& refusal, Height validated_at);
  /// Calls back with kPending every client whose deadline is at or before `now`.
  void expire(SteadyTime now);
  [[nodiscard]] std::optional<SteadyTime> next_deadline() const;
  [[nodiscard]] std::optional<ledger::Refusal> cached_refusal(const Digest& id) const;
  /// Returns the cached rejection, but only if it was determined at the current final height, which the caller passes
  /// as `now`.
  [[nodiscard]] std::optional<ledger::Refusal> current_refusal(const Digest& id, Height now) const;
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }

 private:
  struct Waiter {
    Digest id;
    SubmitCallback callback;
  };

  std::multimap<SteadyTime, Waiter> waiting_;
  std::multimap<Digest, std::multimap<SteadyTime, Waiter>::iterator> by_id_;
  struct CachedRefusal {
    ledger::Refusal refusal;
    Height at;
  };
  std::map<Digest, CachedRefusal> refusals_;
  std::deque<Digest> refusals_in_order_;
};

}  // namespace kimberlite::runtime
