// The offices of all participants, and the ledger into which they enter facts. A copy is independent of its original,
// so it serves as a dry run. Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "proto/rules_features.h"
#include "tests/unit/repairability/parcels.h"
#include "tests/world/ledger.h"

namespace kimberlite::repairability {

struct Setting {
  std::uint32_t rules{};  ///< The rules version under which the mistake is made.
  bool is_confidential{};
  bool upgrades{};  ///< If true, the network moves to the newest version before the repair.

  /// Returns true if that version knows no unconnected participants, lists of origins or dates of steps.
  [[nodiscard]] bool is_simple() const { return !has_feature(rules, RulesFeature::kOriginSets); }
  [[nodiscard]] bool keeps_stock() const { return has_feature(rules, RulesFeature::kCorrections); }
  [[nodiscard]] bool states_mixed_production() const { return has_feature(rules, RulesFeature::kMixedProduction); }
};

struct AcceptedEnvelope {
  TimeMs at;
  EnvelopePtr envelope;
  std::shared_ptr<const StateChanges> changes;
};

class Offices {
 public:
  /// If `wrong_lot` has an id, the genesis document declares it instead of the true lot.
  explicit Offices(const Setting& setting, const Fact& wrong_lot = {});

  /// Advances the ledger's clock to this date, unless it is there already.
  void begin_day(int day);
  void upgrade();
  /// Lets the others list the participant as on paper. Motions then sign corrections for it.
  void return_to_paper(const std::string& party);
  void reconnect(const std::string& party);
  /// Enters a fact with its ordinary event, and returns true if that is accepted.
  bool enter(const Fact& fact);
  /// Submits an event. If it is a correction, everybody whose signature it needs signs. Returns true if it took effect.
  bool submit(const test::Signer& signer, const test::AnyEvent& event);
  /// Adopts the motion that the event names, which takes kMotionDays. Returns true if the event then took effect.
  bool decide(const std::string& proposer, const v1::Event& event);
  /// Lets the buyer sign a purchase note.
  void sign_purchase(const Fact& purchase);
  /// Returns the carats of a certificate that has ended to its notes, if it has any.
  void release_notes(const std::string& number);

  [[nodiscard]] bool is_connected(const std::string& party) const;
  [[nodiscard]] bool can_correct() const { return has_feature(setting_.rules, RulesFeature::kCorrections); }
  [[nodiscard]] v1::Genesis genesis() const;
  [[nodiscard]] const test::World& world() const { return world_; }
  [[nodiscard]] const std::vector<AcceptedEnvelope>& accepted() const { return accepted_; }
  /// Returns one line for each submitted event, with its verdict.
  [[nodiscard]] const std::string& log() const { return log_; }

 private:
  [[nodiscard]] test::Signer signer_of(const Fact& fact) const;
  test::World& recording_world();
  bool send(const test::Signer& signer, const v1::Event& event);
  bool collect_signatures(const std::string& key);
  bool sign_by_motion(const v1::CorrectionRecord& correction);

  Setting founded_;
  Fact wrong_lot_;
  Setting setting_;
  test::World world_;
  std::vector<AcceptedEnvelope> accepted_;
  std::string log_;
  bool has_leaver_{};
};

}  // namespace kimberlite::repairability
