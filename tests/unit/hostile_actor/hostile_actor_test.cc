// Checks on random histories that one hostile actor cannot prevent or undo an adopted motion, a revocation or a key
// recovery, take another party's key, id or membership, change its review status, or keep its certificate red. The same
// histories have such violations under rules version 3, which shows that the checker works.
//
// To play more histories, set RC_PARAMS, for example to "max_success=10000".
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "node/ledger/concat.h"
#include "node/ledger/rules_version/rules_version.h"
#include "tests/unit/hostile_actor/history.h"
#include "tests/world/full_run.h"

namespace kimberlite::test {
namespace {

constexpr std::uint32_t kOldRules = 3;
constexpr std::uint64_t kSearchedSeedsMax = 500;

/// Returns the number of an ActorRole. A participant and the Chair can sign the most, so they get a larger share.
std::uint64_t role_for(std::uint64_t seed) {
  constexpr std::uint64_t kExtraShares = 4;
  const std::uint64_t share = seed % (kActorRoles + kExtraShares);
  if (share < kActorRoles) return share;
  return static_cast<std::uint64_t>(share % 2 == 0 ? ActorRole::kParticipant : ActorRole::kChair);
}

/// Expects no violation in random histories.
Coverage expect_no_violation(std::uint32_t rules, bool upgrades) {
  Coverage coverage;
  const bool holds = rc::check("one hostile actor harms nobody else", [&] {
    const auto seed = *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>()));
    const std::uint64_t role = role_for(seed);
    const HistoryResult result = play_history({seed, static_cast<ActorRole>(role), rules, upgrades}, coverage);
    if (result.violation)
      RC_FAIL(ledger::concat({"role ", std::to_string(role), ": ", result.violation->detail, "\n", result.log}));
  });
  EXPECT_TRUE(holds);
  return coverage;
}

void expect_all_goals_reached(const Coverage& coverage) {
  for (const char* goal :
       {"admission", "removal", "parameter", "lost key assigned", "lost key recovered", "duplicate", "meeting",
        "review", "stolen key revoked", "stolen key recovered", "stolen key assigned", "old keys ended"})
    EXPECT_TRUE(coverage.goals_reached.contains(goal)) << goal;
}

/// Returns true if the plan, with some seed, ends in `harm`, with `detail` in its description.
bool can_end_in(HistoryPlan plan, Harm harm, std::string_view detail) {
  Coverage coverage;
  for (plan.seed = 0; plan.seed < kSearchedSeedsMax; ++plan.seed) {
    const auto violation = play_history(plan, coverage).violation;
    if (violation && violation->harm == harm && violation->detail.find(detail) != std::string::npos) return true;
  }
  return false;
}

bool old_rules_allow(ActorRole role, Harm harm, std::string_view detail) {
  return can_end_in({.role = role, .rules = kOldRules}, harm, detail);
}

TEST(HostileActor, HarmsNobodyUnderNewestRules) {
  const Coverage coverage = expect_no_violation(ledger::newest_supported_rules_version(), false);
  expect_all_goals_reached(coverage);
  for (const char* goal : {"embargo", "stock"}) EXPECT_TRUE(coverage.goals_reached.contains(goal)) << goal;
  for (const char* event :
       {"key.register",  "key.revoke",           "key.seal",          "key.replace",       "node.register",
        "roll.apply",    "participant.withdraw", "participant.merge", "prefix.register",   "measure.impose",
        "motion.open",   "motion.support",       "motion.object",     "motion.close",      "meeting.convene",
        "review.invite", "review.record",        "review.open_round", "cert.second_paper", "cert.close_incident",
        "cert.note"})
    EXPECT_TRUE(coverage.hostile_accepted.contains(event)) << event;
  for (const char* event : {"key.assign", "key.approve", "participant.admit", "rule.change", "measure.lift",
                            "motion.withdraw_objection", "meeting.sign_in", "review.confirm", "cert.lost", "cert.seize",
                            "incident.report", "stock.add", "stock.write_off", "correct.write_off"})
    EXPECT_TRUE(coverage.hostile_tried.contains(event)) << event;
  EXPECT_GT(coverage.hostile_batches_accepted, 0);
}

TEST(HostileActor, GainsNothingFromOneAdministratorKey) {
  Coverage coverage;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 500U : 8U); ++seed) {
    const HistoryResult result =
        play_history({seed, ActorRole::kAdministratorKeyThief, ledger::newest_supported_rules_version()}, coverage);
    EXPECT_FALSE(result.violation) << result.violation->detail << "\n" << result.log;
  }
  for (const char* event : {"key.register", "key.revoke"})
    EXPECT_TRUE(coverage.hostile_accepted.contains(event)) << event;
  EXPECT_TRUE(coverage.goals_reached.contains("stolen key revoked"));
}

TEST(HostileActorWithBrokenRules, UnlimitedAdministratorIsFound) {
  const auto finds = [](ActorRole role, Harm harm, const char* detail, void (*spoil)(v1::KeyRecord&)) {
    EXPECT_TRUE(
        can_end_in({.role = role, .rules = ledger::newest_supported_rules_version(), .spoil_key = spoil}, harm, detail))
        << detail;
  };
  finds(ActorRole::kAdministratorKeyThief, Harm::kAdministratorExceeds, "another key",
        [](auto& key) { key.clear_awaits_approval(); });
  finds(ActorRole::kAdministratorKeyThief, Harm::kAdministratorExceeds, "three keys",
        [](auto& key) { key.clear_previous_revocation_ms(); });
  finds(ActorRole::kRootKeyThief, Harm::kActorSignsForOthers, "AE", [](auto& key) {
    if (key.kind() == v1::KEY_KIND_ADMINISTRATOR) key.set_root_replacements(1);
  });
}

TEST(HostileActor, HarmsNobodyUnderVersion4) {
  expect_all_goals_reached(expect_no_violation(4, false));
}

TEST(HostileActor, HarmsNobodyAfterUpgradeFromVersion3) {
  expect_all_goals_reached(expect_no_violation(kOldRules, true));
}

TEST(HostileActorUnderVersion3, ChairTakesKeyOrMembershipInMeetingWithoutNotice) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kChair, Harm::kRootKeyTaken, "KEY_EXPIRED"));
  EXPECT_TRUE(old_rules_allow(ActorRole::kChair, Harm::kMembershipTaken, "NOT_A_PARTICIPANT"));
}

TEST(HostileActorUnderVersion3, OldRecoveryKeyTakesOverParticipant) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kOldRecoveryKeyHolder, Harm::kActorSignsForOthers, "key.replace"));
}

TEST(HostileActorUnderVersion3, ParticipantBlocksAdoptedMotionByTakingItsKeyOrId) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kParticipant, Harm::kAdoptedMotionBlocked, "KEY_EXISTS"));
  EXPECT_TRUE(old_rules_allow(ActorRole::kParticipant, Harm::kAdoptedMotionBlocked, "DUPLICATE_MEASURE"));
}

TEST(HostileActorUnderVersion3, ThiefPreventsRevocationAndRecoveryBySpendingWriteQuota) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kOfficeKeyThief, Harm::kRemedyRefused, "BALANCE_SPENT"));
  EXPECT_TRUE(old_rules_allow(ActorRole::kRootKeyThief, Harm::kRemedyRefused, "key.replace gets BALANCE_SPENT"));
}

TEST(HostileActorUnderVersion3, AccuserKeepsCertificateRed) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kFormerParticipant, Harm::kCertificateKeptRed, "no member has reported"));
  EXPECT_TRUE(old_rules_allow(ActorRole::kParticipant, Harm::kCertificateKeptRed, "the exporter has answered"));
}

TEST(HostileActorUnderVersion3, WithdrawalAndDelegatesOfThiefOutlastRecovery) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kRootKeyThief, Harm::kMembershipTaken, "AE gets NOT_A_PARTICIPANT"));
  EXPECT_TRUE(old_rules_allow(ActorRole::kRootKeyThief, Harm::kActorSignsForOthers, "AE"));
}

TEST(HostileActorUnderVersion3, ParticipantChangesReviewStatusOfAllOthers) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kParticipant, Harm::kReviewStatusChanged, "a new round"));
}

TEST(HostileActorUnderVersion3, ParticipantTakesIdOfAnotherPartysReview) {
  EXPECT_TRUE(old_rules_allow(ActorRole::kParticipant, Harm::kHonestStepRefused, "the review RV-BW-"));
}

}  // namespace
}  // namespace kimberlite::test
