// The network of a random history: the ledger, the honest parties' keys, the actor and the checker. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/unit/hostile_actor/actor.h"
#include "tests/unit/hostile_actor/checker.h"
#include "tests/unit/hostile_actor/history.h"

namespace kimberlite::test {

/// The number of goals in a history, besides the one that ends the actor's stolen key.
inline constexpr int kGoalsPerHistory = 4;

/// Returns the recovery key that the genesis document names for a founder.
Signer first_recovery_key(const std::string& party);
/// Returns the id of an honest party's record in the goal with this number, such as "RV-BW-2". The actor guesses these.
std::string planned_id(const std::string& prefix, int goal);

class HostileNetwork {
 public:
  /// Starts a network of seven participants in which BW has shipped the certificate kNumber.
  HostileNetwork(const HistoryPlan& plan, Coverage& coverage);
  // The actor's links point to this object.
  HostileNetwork(const HostileNetwork&) = delete;
  HostileNetwork& operator=(const HostileNetwork&) = delete;

  /// Submits an honest envelope.
  Outcome submit(const Signer& signer, const std::vector<v1::Event>& events);
  /// Submits an honest envelope, and gives the actor a turn. Reports `harm` and returns false if it is refused.
  bool require(const Signer& signer, const std::vector<v1::Event>& events, Harm harm = Harm::kHonestStepRefused);
  /// Advances the time, and gives the actor a turn.
  void wait(std::int64_t ms);
  /// Lets the actor submit events. The planned upgrade of the rules happens before one of its turns.
  void give_turn();
  /// Upgrades the rules now, if that is planned and has not happened yet.
  void upgrade();
  /// Returns true if an accepted envelope of the actor had this signer.
  [[nodiscard]] bool has_actor_used(const Signer& key) const { return used_by_actor_.contains(key.public_bytes()); }
  [[nodiscard]] const std::string& log() const { return log_; }

  RandomSource random;
  World world;
  Checker checker;
  Actor actor;
  const std::string chair;
  /// The root keys of the members that support every honest motion. The actor's party is never among them.
  std::map<std::string, Signer> voters;

 private:
  Outcome apply(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile);
  bool submit_hostile(const Signer& signer, const std::vector<v1::Event>& events);
  ActorLinks actor_links();
  void advance(std::int64_t ms) { world.set_time(TimeMs{world.now().value + ms}); }

  Coverage& coverage_;
  std::optional<int> turns_before_upgrade_;
  std::set<std::string> used_by_actor_;
  std::string log_;
};

}  // namespace kimberlite::test
