// The test oracle for conservation. It compares the records before and after each event with the keys that have
// signed it, which it learns from the envelopes alone. It calls no helper of the rules. Not thread-safe.
//
// Besides those of check_balances(), its properties are:
// - "consent": nobody's statement or stock changes without its signature;
// - "second key": one key does not change an old entry, remove an origin, lower the imported part of production, or
// ship, widen or redate overdue production;
// - "expert": monitored production does not widen without an expert, and overdue production needs that of its dates;
// - "measure": no origin escapes an embargo, or a ban without a stated and allowed exception, and no barred party adds
// to its trade;
// - "statement": every added carat has a signed statement, to which the record leads;
// - "bounds": corrections do not accumulate in a certificate;
// - "suspension": a participant that returned to paper signs nothing but key events until it is back;
// - "closed stock": nothing is taken from the stock that it had then, and only a motion removes such a receipt.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/world/keys.h"

namespace kimberlite::test {

/// The parameter `written_quorum` that the oracle expects.
inline constexpr int kSupportersNeeded = 4;

/// An event, and all who have signed it.
struct SignedStatement {
  EnvelopePtr envelope;
  std::vector<Signer> signers;
  TimeMs proposed;
  bool has_motion{};  ///< True if a motion with enough supporters has signed it.
};

class ConservationOracle {
 public:
  explicit ConservationOracle(const StateChanges& genesis) { books_.apply(genesis); }

  /// Checks an accepted envelope. Without `has_corrections`, checks only the balances. REQUIRES: it has one event.
  void observe(const Signer& signer, const EnvelopePtr& envelope, const StateChanges& changes, TimeMs now,
               bool has_corrections);

  [[nodiscard]] const Books& books() const { return books_; }
  [[nodiscard]] const Breaches& breaches() const { return breaches_; }

 private:
  void follow_departures(const Signer& signer, const EventContent& event);
  void check_closed_stock(const Books& changed, bool has_motion);

  Books books_;
  Breaches breaches_;
  std::map<std::string, SignedStatement> statements_;   ///< By envelope id.
  std::map<std::string, std::vector<Signer>> backers_;  ///< Who opened or supported each motion.
  std::set<std::string> revoked_keys_;
  std::set<std::string> absent_;        ///< The participants that have returned to paper, and are not back.
  std::set<std::string> closed_stock_;  ///< The lots and receipts that they held when they left.
};

}  // namespace kimberlite::test
