// The test oracle for histories with one hostile actor. It keeps its own model of who is entitled to what, and compares
// it with stored records and with what a copy of the ledger accepts. It calls no helper of the rules. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/world/ledger.h"

namespace kimberlite::test {

enum class Harm : std::uint8_t {
  kHonestStepRefused,     ///< An ordinary event failed, for example because its id or key was taken.
  kAdoptedMotionBlocked,  ///< A motion that had the support failed, could not be carried out, or was undone.
  kRemedyRefused,         ///< A revocation or a key recovery failed.
  kActorSignsForOthers,   ///< A key of the actor works for a party that the actor has no right to act for.
  kRootKeyTaken,          ///< An honest party's root key no longer works.
  kMembershipTaken,       ///< An honest party has left the scheme or is suspended, without a decision.
  kReviewStatusChanged,   ///< The actor changed whether another party counts as reviewed.
  kCertificateKeptRed,    ///< An honest party's certificate is red, and no member's report awaits an answer.
  kAdministratorExceeds,  ///< One administrator key did more than to propose office keys, and revoke two a day.
};

struct Violation {
  Harm harm{};
  std::string detail;
};

/// Returns true if a check of the certificate kNumber tells the officer to stop the goods.
bool is_certificate_red(const World& world);

class Checker {
 public:
  /// `world` must outlive the checker.
  explicit Checker(const World& world) : world_(world) {}

  /// Declares that only honest people may sign for the party, and that it must stay a member with this root key.
  void protect(const Signer& root_key) { roots_.insert_or_assign(root_key.party, root_key); }
  /// Declares that the actor may hold working keys of the party, or that the party was removed by a decision.
  void stop_protecting(const std::string& party) { roots_.erase(party); }
  /// Declares that the key has been revoked or replaced.
  void end_key(const Signer& key) { ended_keys_.insert(key.public_bytes()); }
  /// Declares that the party is not a member, so that its objections and reports carry no weight.
  void exclude(const std::string& party) { outsiders_.insert(party); }
  /// Declares that the actor has stolen only this key, which is an administrator's.
  void limit_to_administrator(const Signer& key) { administrator_ = key.public_bytes(); }
  /// Declares the party that may open review rounds and confirm any past review.
  void set_chair(const std::string& party) { chair_ = party; }
  /// Declares a motion that has enough support. `about` is the party that may not object to it, if any.
  void expect_adoption(const std::string& id, const std::string& author, const std::string& about, TimeMs closes);
  /// Declares the effect of a motion, which every later audit() checks.
  void expect_lasting(const std::string& effect, std::function<bool(const World&)> holds);

  /// Updates the model with an accepted envelope and, if the actor sent it, checks its effects.
  void observe(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile);
  /// Checks the lasting effects, and which keys work once all delays have passed.
  void audit(const std::vector<Signer>& actor_keys);

  /// Returns true if a rightful objection or withdrawal stands in the way of the motion.
  [[nodiscard]] bool may_fail(const std::string& motion) const;
  /// Keeps the violation if it is the first.
  void report(Harm harm, const std::string& detail);
  [[nodiscard]] const std::optional<Violation>& violation() const { return violation_; }

 private:
  struct Motion {
    std::string author;
    std::string about;
    TimeMs closes;
    std::set<std::string> objectors;
    bool is_withdrawn{};
  };

  void note_event(const std::string& party, const v1::Event& event);
  void check_reviews(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile);
  void check_administrator(const Signer& signer, const v1::Event& event);
  void check_certificate();
  void audit_party(World& later, const Signer& root_key);

  const World& world_;
  std::map<std::string, Signer> roots_;
  std::set<std::string> ended_keys_;
  std::set<std::string> outsiders_;
  std::string chair_;
  std::map<std::string, Motion> motions_;
  std::map<std::string, std::function<bool(const World&)>> lasting_;
  std::set<std::string> reporters_;  ///< The members that have reported a duplicate of kNumber.
  std::set<std::string> answered_;   ///< The reporters that the exporter has answered.
  std::uint32_t newest_round_ = 1;
  std::map<std::string, std::string> reviews_;  ///< For each party, a description of its reviews.
  std::string administrator_;
  std::set<std::string> proposed_keys_;  ///< The keys that the administrator's thief has registered.
  std::vector<TimeMs> revocations_;      ///< When that thief revoked any other key.
  std::optional<Violation> violation_;
};

/// Returns true if a measure of this kind on the party has been imposed and not lifted.
bool is_under_measure(const World& world, const std::string& party, v1::MeasureKind kind);

}  // namespace kimberlite::test
