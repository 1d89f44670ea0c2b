// Who waits for which envelope, and the refusals already given. So a client that lost its answer and asks again gets
// the first one, until the final state has moved: then its envelope may be taken. One owner (the core thread).
// Callbacks are called there and must not block.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "node/ledger/rules.h"
#include "proto/digest.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Most refusals remembered, by envelope id. The oldest is forgotten first; then its envelope is judged anew.
inline constexpr std::size_t kRefusalsRemembered = 65'536;

enum class Outcome : std::uint8_t { kFinal, kRefused, kPending, kUnknown };

/// What became of an envelope.
struct SubmitResult {
  Outcome outcome{Outcome::kPending};
  storage::EnvelopeLocation location;  ///< kFinal
  ledger::Refusal refusal;             ///< kRefused
};

/// The result for a submission that the node refuses for a reason outside the ledger's rules.
inline SubmitResult refusal_for(const Error& why) {
  return {Outcome::kRefused, {}, {why.reason, 0, why.field, why.message}};
}

using SubmitCallback = std::function<void(const SubmitResult&)>;
using SteadyTime = std::chrono::steady_clock::time_point;

class Submissions {
 public:
  /// Calls back once: on resolve(), or with kPending at the deadline.
  void wait(const Digest& id, SteadyTime deadline, SubmitCallback callback);
  /// Answers everybody who waits for the id. Remembers a refusal if somebody did. `judged_at`: final height.
  void resolve(const Digest& id, const SubmitResult& result, Height judged_at);
  /// Calls back the clients that wait for this envelope, without remembering the result.
  void notify(const Digest& id, const SubmitResult& result);
  /// Remembers the refusal of an envelope that was submitted here. Do not remember that of an envelope that only peers
  /// sent: what it needs may still be under way, and nobody was told of the refusal.
  void remember(const Digest& id, const ledger::Refusal& refusal, Height judged_at);
  /// Answers those whose deadline has passed.
  void expire(SteadyTime now);
  [[nodiscard]] std::optional<SteadyTime> next_deadline() const;
  [[nodiscard]] std::optional<ledger::Refusal> remembered_refusal(const Digest& id) const;
  /// The same, if the final state is still that of its judgement.
  [[nodiscard]] std::optional<ledger::Refusal> standing_refusal(const Digest& id, Height now) const;
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }

 private:
  struct Waiter {
    Digest id;
    SubmitCallback callback;
  };

  std::multimap<SteadyTime, Waiter> waiting_;
  std::multimap<Digest, std::multimap<SteadyTime, Waiter>::iterator> by_id_;
  struct Judgement {
    ledger::Refusal refusal;
    Height at;
  };
  std::map<Digest, Judgement> refusals_;
  std::deque<Digest> refusals_in_order_;
};

}  // namespace kimberlite::runtime
