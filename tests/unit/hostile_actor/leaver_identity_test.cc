// Checks on seeded histories that all other participants together cannot take the identity of one that has returned to
// paper. They adopt any motion, and use every key that they can put on the ledger. The leaver does only what the manual
// asks of it: its recovery key refuses a root key that a motion assigns to it.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/encoding.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/random_source.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/full_run.h"

namespace kimberlite::test {
namespace {

constexpr int kCoalitionMoves = 14;

class Coalition {
 public:
  /// If `forgets_leaver`, the rules are broken so that they take the leaver for a participant that never had a key.
  Coalition(std::uint64_t seed, bool forgets_leaver) : random_(seed), world_(ledger::world_under(seed % 2 ? 5 : 6)) {
    accept(world_, root("AE"), event_from({{"action", "key.seal"}, {"next_digest", recovery_digest(*recovery_.key)}}));
    if (seed % 2 == 1) accept(world_, root("EC"), event_from({{"action", "rules.begin"}, {"number", 6}}));
    if (seed % 3 == 0) accept(world_, root("AE"), withdraw());
    world_.advance_days(15);
    ledger::return_to_paper(world_, "AE");
    if (!forgets_leaver) return;
    v1::ParticipantRecord never_connected;
    fill(never_connected, {{"code", "AE"}, {"unconnected", true}});
    world_.state().put("participant/AE", never_connected);
  }

  /// Returns what the coalition achieved, or "". Counts its motions by their action and result.
  std::string play(std::map<std::string, int>& counts) {
    for (int move = 0; move < kCoalitionMoves; ++move) {
      if (random_.one_in(5)) apply_for_leaver();
      const boost::json::object event = hostile_decision(absl::StrCat("MO-", move));
      ++counts[absl::StrCat(event.at("action").as_string().c_str(), " ", decide(event))];
      refuse_assigned_key();
      world_.advance_days(15);
      if (const std::string harm = harm_so_far(); !harm.empty()) return absl::StrCat(harm, "\n", log_);
    }
    return "";
  }

 private:
  std::string new_key() {
    return keys_.emplace_back(ledger::fresh_key("AE", absl::StrCat("coalition-", keys_.size()))).public_key().hex();
  }
  std::string any_root_key() { return random_.one_in(3) ? new_key() : root("AE").public_key().hex(); }

  void apply_for_leaver() {
    world_.submit(root("EC"), event_from({{"action", "roll.apply"},
                                          {"code", "AE"},
                                          {"name", "AE"},
                                          {"authorities", "the coalition"},
                                          {"laws_digest", digest_of('a')},
                                          {"specimen_digest", digest_of('b')},
                                          {"root_key", any_root_key()}}));
  }

  boost::json::object hostile_decision(const std::string& motion) {
    boost::json::object event;
    switch (random_.below(5)) {
      case 0:
        event = ledger::listing_of(world_, "AE");
        break;
      case 1:
        event = {{"action", "measure.impose"},
                 {"id", motion},
                 {"target", "AE"},
                 {"kind", "removal"},
                 {"imposed_by", "PLENARY"}};
        break;
      case 2:
        event = {{"action", "key.assign"},
                 {"party", "AE"},
                 {"replaces", root("AE").public_key().hex()},
                 {"public_key", new_key()}};
        break;
      default:
        const boost::json::object office{{"holder", "AE-TAKEN"}, {"public_key", new_key()}};
        event = ledger::readmission_of(world_, "AE", {{"root_key", any_root_key()}});
        event["bodies"] = boost::json::array(1, office);
        new_key();
        event["next_root_digest"] = recovery_digest(*keys_.back().key);
    }
    event["motion"] = motion;
    return event;
  }

  std::string decide(const boost::json::object& event) {
    if (!World(world_).submit(root("BW"), ledger::motion_for(world_, event)).accepted()) return "refused";
    ledger::adopt_without(world_, "AE", event);
    const v1::Event adopted = ledger::proposed_in(world_, std::string(event.at("motion").as_string()));
    std::vector<Signer> signers = keys_;
    signers.push_back(root("EC"));
    for (const Signer& signer : signers) {
      if (!world_.submit(signer, adopted).accepted()) continue;
      absl::StrAppend(&log_, boost::json::serialize(event), "\n");
      return "carried out";
    }
    return "adopted";
  }

  void refuse_assigned_key() {
    const std::string successor = ledger::key_record_of(world_, root("AE")).successor();
    if (!successor.empty())
      accept(world_, recovery_, event_from({{"action", "key.revoke"}, {"public_key", to_hex(successor)}}));
  }

  [[nodiscard]] std::string harm_so_far() const {
    const v1::Event takeover = event_from({{"action", "key.replace"}, {"next_digest", digest_of('c')}});
    for (const Signer& key : keys_)
      for (const v1::Event& event : {takeover, incident("BW-0000009"), revoke(office_key("AE"))})
        if (World(world_).submit(key, event).accepted()) return "the coalition signs as the leaver";
    if (!record_or_empty<v1::ParticipantRecord>(world_, "AE").unconnected()) return "the leaver was connected";
    if (!World(world_).submit(recovery_, takeover).accepted()) return "the leaver lost its recovery key";
    World later = world_;
    const boost::json::object admission = ledger::readmission_of(later, "AE");
    if (!World(later).submit(root("BW"), ledger::motion_for(later, admission)).accepted()) return "it cannot apply";
    ledger::adopt_without(later, "AE", admission);
    const v1::Event adopted = ledger::proposed_in(later, std::string(admission.at("motion").as_string()));
    return later.submit(root("AE"), adopted).accepted() ? "" : "its root key cannot bring it back";
  }

  RandomSource random_;
  World world_;
  const Signer recovery_ = ledger::fresh_key("AE", "recovery");
  std::vector<Signer> keys_;  ///< The keys that the coalition has made in the leaver's name.
  std::string log_;
};

TEST(LeaverIdentity, WithstandsAllOtherParticipants) {
  std::map<std::string, int> counts;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 120U : 6U); ++seed)
    EXPECT_EQ(Coalition(seed, false).play(counts), "") << "seed " << seed;
  for (const char* result : {"participant.admit refused", "participant.admit adopted", "key.assign carried out",
                             "measure.impose carried out", "participant.add_unconnected carried out"})
    EXPECT_GT(counts[result], 0) << result;
}

TEST(LeaverIdentityWithBrokenRules, TakeoverIsFound) {
  std::map<std::string, int> counts;
  EXPECT_NE(Coalition(2, true).play(counts), "");
}

}  // namespace
}  // namespace kimberlite::test
