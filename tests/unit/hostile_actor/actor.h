// The hostile actor. It builds random events from what the log shows, and signs only with keys that it holds. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tests/unit/hostile_actor/random_source.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// The participant that the actor is, was, or has stolen a key from.
inline constexpr const char* kActorParty = "AE";

/// The actor's access to the network.
struct ActorLinks {
  /// Submits an envelope, and returns true if it was accepted.
  std::function<bool(const Signer&, const std::vector<v1::Event>&)> submit;
  /// Makes just enough participants sign in to a meeting that, with the actor, they are a majority.
  std::function<void(const std::string& meeting)> gather_bare_majority;
  /// Makes a minority of the participants support a motion. They are a majority of a meeting with a bare majority.
  std::function<void(const std::string& motion)> win_minority;
  std::function<void(std::int64_t ms)> wait;
};

class Actor {
 public:
  /// `world` and `random` must outlive the actor. `guessed_ids` are ids that honest parties may want to use.
  Actor(const World& world, RandomSource& random, ActorLinks links, std::vector<std::string> guessed_ids);

  /// Gives the actor a private key, which it then prefers to its other keys.
  void obtain(const Signer& key);
  /// Returns the keys that the actor was given or has put on the ledger, including those that have ended.
  [[nodiscard]] const std::vector<Signer>& keys() const { return keys_; }
  /// Learns the keys, proofs, digests and ids in an accepted event.
  void read(const Signer& signer, const v1::Event& event);
  /// Submits a few random envelopes. If `is_restrained`, it uses only events whose harm an upgrade of the rules ends.
  void take_turn(bool is_restrained);

 private:
  const SecretKey& new_secret();
  std::string own_id();
  std::string any_id();
  std::string any_public_key();
  std::string any_digest();
  v1::Event prove(const v1::Event& event, const std::string& party);
  bool send(const Signer& signer, const std::vector<v1::Event>& events);
  void keep_new_keys(const Signer& signer, const v1::Event& event);

  v1::Event key_event();
  v1::Event membership_event(const std::string& party);
  v1::Event motion_event();
  v1::Event review_event();
  v1::Event certificate_event();
  v1::Event stock_event(const std::string& party);
  v1::Event office_key_event(const std::string& party);
  v1::Event preempting_event(const std::string& party);
  v1::Event restrained_event(const std::string& party);
  v1::Event any_event(const Signer& signer);
  v1::Event registration(const std::string& public_key);
  v1::Event application(const std::string& public_key);
  v1::Event convocation(const std::string& id);
  v1::Event hostile_proposal(const std::string& motion);

  void rush_motion(const Signer& signer);
  void spend_quota(const Signer& signer);

  const World& world_;
  RandomSource& random_;
  ActorLinks links_;
  int serial_{};
  int refusals_in_a_row_{};
  std::vector<const SecretKey*> secrets_;
  std::vector<Signer> keys_;
  Signer preferred_;

  // What the actor has read, oldest first. Keys and digests are in hex.
  std::vector<std::string> guessed_ids_;
  std::vector<std::string> ids_{"X-1"};
  std::vector<std::string> public_keys_;
  std::vector<std::string> digests_{digest_of('d')};
  std::vector<std::string> applicants_{"KE"};
  std::vector<std::string> motions_{"X-1"};
  std::vector<std::string> meetings_{"X-1"};
  std::vector<std::string> reviews_{"X-1"};
  std::vector<v1::Event> proposals_;
  std::map<std::string, Signature> proofs_;  ///< by raw public key
};

}  // namespace kimberlite::test
