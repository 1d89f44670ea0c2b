#include "tests/unit/hostile_actor/network.h"

#include "node/ledger/concat.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/crypto/digest.h"
#include "proto/messages/forms.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

constexpr int kTurnsBeforeUpgradeMax = 16;

std::string chair_for(ActorRole role) {
  return role == ActorRole::kChair ? kActorParty : "EC";
}

v1::Genesis genesis_for(const HistoryPlan& plan) {
  v1::Genesis genesis = network_of({"EC", kActorParty, "BW", "GH", "NA", "ZA", "IN"});
  genesis.set_rules(plan.rules);
  genesis.mutable_chair()->set_chair(chair_for(plan.role));
  genesis.mutable_chair()->set_term(2007);
  genesis.mutable_parameters()->set_self_objection(false);
  genesis.mutable_parameters()->set_daily_kilobytes(1);
  add_observer(genesis, "WDC", observer("WDC").public_key());
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    if (participant.code() != kActorParty || plan.role != ActorRole::kOnlyRootKeyThief)
      participant.set_next_root_digest(
          std::string(sha256(first_recovery_key(participant.code()).public_key().view()).view()));
  return genesis;
}

std::vector<std::string> all_planned_ids() {
  std::vector<std::string> ids;
  for (int goal = 1; goal <= kGoalsPerHistory; ++goal)
    for (const char* prefix : {"EC-MO", "RV-BW", "IN-STOCK"}) ids.push_back(planned_id(prefix, goal));
  return ids;
}

}  // namespace

Signer first_recovery_key(const std::string& party) {
  return {party, &key_named(party + "/recovery")};
}

std::string planned_id(const std::string& prefix, int goal) {
  return ledger::concat({prefix, "-", std::to_string(goal)});
}

HostileNetwork::HostileNetwork(const HistoryPlan& plan, Coverage& coverage)
    : random(plan.seed),
      world(genesis_for(plan)),
      checker(world),
      actor(world, random, actor_links(), all_planned_ids()),
      chair(chair_for(plan.role)),
      coverage_(coverage) {
  world.adds_key_proofs = false;
  if (plan.spoil_key != nullptr)
    world.applied = [this, spoil = plan.spoil_key](const EnvelopePtr&, const StateChanges& changes) {
      for (const auto& [key, value] : changes) {
        if (!key.starts_with("key/")) continue;
        auto record = world.state().record<v1::KeyRecord>(key);
        spoil(record);
        world.state().put(key, record);
      }
    };
  if (plan.upgrades) turns_before_upgrade_ = random.below(kTurnsBeforeUpgradeMax);
  checker.set_chair(chair);
  for (const v1::ParticipantRecord& founder : all_records<v1::ParticipantRecord>(world)) {
    if (founder.code() == kActorParty) continue;
    voters.emplace(founder.code(), root(founder.code()));
    checker.protect(root(founder.code()));
  }
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
}

ActorLinks HostileNetwork::actor_links() {
  const auto gather = [this](const std::string& meeting) {
    const v1::Event sign_in = event_from({{"action", "meeting.sign_in"}, {"id", meeting}});
    std::size_t missing = (voters.size() + 1) / 2;
    for (const char* party : {"GH", "ZA", "IN", "EC"})
      if (missing > 0) {
        submit(voters.at(party), {sign_in});
        --missing;
      }
  };
  const auto win = [this](const std::string& motion) {
    for (const char* party : {"GH", "ZA"})
      submit(voters.at(party), {event_from({{"action", "motion.support"}, {"id", motion}})});
  };
  return {.submit = [this](const Signer& signer, const auto& events) { return submit_hostile(signer, events); },
          .gather_bare_majority = gather,
          .win_minority = win,
          .wait = [this](std::int64_t ms) { advance(ms); }};
}

Outcome HostileNetwork::apply(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile) {
  // World skips the format checks that a node makes before the rules see an envelope.
  for (const v1::Event& event : events) must(check_forms(*must(open_event(event))->message));
  Outcome outcome = world.submit(signer, events);
  if (!outcome.accepted() || checker.violation()) return outcome;
  log_ += ledger::concat({format_time(world.now()), is_hostile ? " the actor as " : " ", signer.party, ", key ",
                          signer.public_key().hex().substr(0, 8), ":"});
  for (const v1::Event& event : events) {
    log_ += ledger::concat({" ", event_name(event)});
    actor.read(signer, event);
  }
  log_ += '\n';
  checker.observe(signer, events, is_hostile);
  return outcome;
}

bool HostileNetwork::submit_hostile(const Signer& signer, const std::vector<v1::Event>& events) {
  const bool accepted = apply(signer, events, true).accepted();
  for (const v1::Event& event : events) {
    const std::string name(event_name(event));
    ++coverage_.hostile_tried[name];
    if (accepted) ++coverage_.hostile_accepted[name];
  }
  if (accepted) used_by_actor_.insert(signer.public_bytes());
  if (accepted && events.size() > 1) ++coverage_.hostile_batches_accepted;
  return accepted;
}

Outcome HostileNetwork::submit(const Signer& signer, const std::vector<v1::Event>& events) {
  return apply(signer, events, false);
}

bool HostileNetwork::require(const Signer& signer, const std::vector<v1::Event>& events, Harm harm) {
  const Outcome outcome = submit(signer, events);
  if (!outcome.accepted())
    checker.report(harm, ledger::concat({event_name(events.front()), " by ", signer.party, " gets ", outcome.verdict(),
                                         ": ", outcome.refusal->message.text()}));
  give_turn();
  return !checker.violation();
}

void HostileNetwork::wait(std::int64_t ms) {
  advance(ms);
  give_turn();
}

void HostileNetwork::give_turn() {
  if (checker.violation()) return;
  advance(kOneMinuteMs);
  if (turns_before_upgrade_ && --*turns_before_upgrade_ < 0) upgrade();
  actor.take_turn(turns_before_upgrade_.has_value());
}

void HostileNetwork::upgrade() {
  if (!turns_before_upgrade_) return;
  turns_before_upgrade_.reset();
  const Signer signer = voters.contains(chair) ? voters.at(chair) : root(chair);
  const Outcome outcome =
      submit(signer, {event_from({{"action", "rules.begin"}, {"number", ledger::newest_supported_rules_version()}})});
  if (!outcome.accepted()) checker.report(Harm::kHonestStepRefused, "rules.begin gets " + outcome.verdict());
  advance(kOneMinuteMs);
}

}  // namespace kimberlite::test
