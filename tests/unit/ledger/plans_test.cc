// Tests action plans: the Chair and the monitoring group agree to a plan, the participant carries it out, and monitors
// verify it.
#include "node/ledger/plans/plans.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "kimberlite/v1/meetings.pb.h"
#include "tests/world/full_run.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kPlan = "AP-GH-2006";

v1::Event plan(const World& world) {
  const std::string due = format_date(world.today() + 30);
  return with(
      R"({"action":"plan.propose","id":"AP-GH-2006","cause":"credible indications, Gaborone 2006",
                  "monitors":["WDC","BW"],"measure":"M-GH-2006A"})",
      {{"steps",
        {{{"text", "register diggers"}, {"due_date", due}}, {{"text", "inspect every export"}, {"due_date", due}}}}});
}

constexpr const char* kAgree = R"({"action":"plan.agree","id":"AP-GH-2006"})";

v1::Event progress(std::uint64_t step, const char* state) {
  return with(R"({"action":"plan.progress","id":"AP-GH-2006"})", {{"step", step}, {"state", state}});
}

v1::Event inspect(const std::string& number) {
  return with(R"({"action":"plan.inspect","id":"AP-GH-2006","photos":12,"finding":"as declared"})",
              {{"number", number}, {"photos_digest", digest_of('p')}});
}

v1::PlanState state_of(const World& world) {
  return world.state().record<v1::PlanRecord>(std::string("plan/") + kPlan).state();
}

TEST(Plans, ParticipantCompletesStepsAndMonitorsVerify) {
  World world(small_genesis(2));
  expect_refused(world, root("GH"), with(plan(world), {{"monitors", {"WDC", "BW", "GH"}}}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("GH"), with(plan(world), {{"measure", "M-CI-1643"}}), Reason::NO_SUCH_MEASURE);
  const boost::json::object late{{"text", "register diggers"}, {"due_date", format_date(world.today() - 1)}};
  expect_refused(world, root("GH"), with(plan(world), {{"steps", {late}}}), Reason::BAD_DATES);
  accept(world, root("GH"), plan(world));
  expect_refused(world, root("BW"), plan(world), Reason::EXISTS_ALREADY);
  expect_refused(world, root("GH"), progress(1, "done"), Reason::WRONG_STATE);

  accept(world, root("EC"), appoint("WGM", "IN"));
  expect_refused(world, root("GH"), kAgree, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), kAgree);
  EXPECT_EQ(state_of(world), v1::PLAN_STATE_PROPOSED);
  accept(world, root("IN"), kAgree);
  EXPECT_EQ(state_of(world), v1::PLAN_STATE_AGREED);
  expect_refused(world, root("GH"), plan(world), Reason::WRONG_STATE);

  expect_refused(world, root("GH"), progress(3, "done"), Reason::NOT_FOUND);
  expect_refused(world, root("BW"), progress(1, "verified"), Reason::WRONG_STATE);
  expect_refused(world, root("BW"), progress(1, "done"), Reason::SIGNER_NOT_AUTHORISED);
  for (const int step : {1, 2}) accept(world, root("GH"), progress(step, "done"));
  expect_refused(world, root("GH"), progress(1, "verified"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), progress(1, "open"));
  accept(world, root("GH"), progress(1, "done"));
  accept(world, observer("WDC"), progress(1, "verified"));
  EXPECT_EQ(state_of(world), v1::PLAN_STATE_AGREED);
  accept(world, root("BW"), progress(2, "verified"));
  EXPECT_EQ(state_of(world), v1::PLAN_STATE_FULFILLED);
}

TEST(Plans, ParticipantCannotAgreeToItsOwnPlan) {
  World world(small_genesis(2));
  accept(world, root("EC"), appoint("WGM", "GH"));
  accept(world, root("GH"), plan(world));
  expect_refused(world, root("GH"), kAgree, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), kAgree);
  EXPECT_EQ(state_of(world), v1::PLAN_STATE_AGREED);
}

TEST(Plans, MonitorsInspectExportsBeforeTheyAreShipped) {
  World world(small_genesis(2));
  accept(world, root("GH"), plan(world));
  accept(world, root("EC"), kAgree);
  accept(world, office_key("GH"), production(world, "GH-0000001", "EC"));
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));
  expect_refused(world, observer("WDC"), inspect("GH-0000009"), Reason::UNKNOWN_CERTIFICATE);
  expect_refused(world, observer("WDC"), inspect("BW-0000001"), Reason::WRONG_PARTY);
  expect_refused(world, root("IN"), inspect("GH-0000001"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("WDC"), inspect("GH-0000001"));
  expect_refused(world, root("BW"), inspect("GH-0000001"), Reason::EXISTS_ALREADY);
  EXPECT_EQ(world.state().record<v1::InspectionRecord>("inspection/GH-0000001").photos(), 12U);
}

/// Checks the invariants of a plan: work starts only after the Chair agrees, the participant is not its own monitor,
/// and only monitors verify steps.
bool plan_invariants_hold(const v1::PlanRecord& plan) {
  const auto watches = [&](const std::string& party) {
    return party != plan.participant() && std::ranges::contains(plan.monitors(), party);
  };
  bool all_verified = true;
  for (const v1::StepLine& step : plan.steps()) {
    const bool verified = step.state() == v1::STEP_STATE_VERIFIED;
    all_verified = all_verified && verified;
    if (verified && !watches(step.by())) return false;
    if (step.state() == v1::STEP_STATE_DONE && step.by() != plan.participant()) return false;
    if (step.state() != v1::STEP_STATE_OPEN && plan.state() < v1::PLAN_STATE_AGREED) return false;
  }
  return !std::ranges::contains(plan.monitors(), plan.participant()) &&
         (plan.state() < v1::PLAN_STATE_AGREED || plan.chair_agrees()) &&
         (plan.state() == v1::PLAN_STATE_FULFILLED) == all_verified;
}

/// Returns true if a monitor made the inspection and the export belongs to the plan's participant.
bool inspection_invariants_hold(const World& world, const v1::InspectionRecord& inspection) {
  const auto plan = world.state().record<v1::PlanRecord>("plan/" + inspection.plan());
  return inspection.by() != plan.participant() && std::ranges::contains(plan.monitors(), inspection.by()) &&
         world.state().certificate(inspection.number()).exporter() == plan.participant();
}

/// Submits one random event from a random signer, which may not be authorized.
void act_on_plan(World& world, std::mt19937_64& random, std::map<std::string, int>& accepted) {
  const std::vector<Signer> signers{root("GH"), root("BW"), root("EC"), root("IN"), observer("WDC"), office_key("GH")};
  const std::size_t who = random() % signers.size();
  const auto play = [&](const std::string& name, const AnyEvent& source_event) {
    const bool accepts = world.submit(signers[who], source_event).accepted();
    accepted[name] += accepts ? 1 : 0;
    return accepts;
  };
  const std::string number = (random() % 4 == 0 ? "BW-000000" : "GH-000000") + std::to_string(1 + random() % 5);
  switch (random() % 8) {
    case 0: {
      const v1::Event event = with(plan(world), {{"measure", nullptr}});
      play("propose", random() % 3 == 0 ? with(event, {{"monitors", {"WDC", "BW", "GH"}}}) : event);
      break;
    }
    case 1:
      if (play("agree", kAgree)) {
        EXPECT_NE(signers[who].party, world.state().record<v1::PlanRecord>(std::string("plan/") + kPlan).participant())
            << "the participant concerned approved its own plan";
      }
      break;
    case 2:
      if (random() % 8 == 0) world.submit(root("EC"), appoint("WGM", random() % 2 == 0 ? "GH" : "IN"));
      break;
    case 3:
      world.submit(office_key(number.substr(0, 2)), event_of(production(world, number, "EC")));
      break;
    case 4:
      play("inspect", inspect(number));
      break;
    default:
      play("progress", progress(1 + random() % 3, std::array{"open", "done", "verified"}.at(random() % 3)));
  }
}

TEST(Plans, InvariantsHoldInRandomHistories) {
  std::mt19937_64 random(7);
  std::map<std::string, int> accepted;
  int fulfilled = 0;
  const auto has_gaps = [&] {
    return fulfilled <= 10 || std::ranges::any_of(accepted, [](const auto& event) { return event.second == 0; });
  };
  for (int count = 0; count < 100 && (test::is_full_run() || has_gaps()); ++count) {
    World world(small_genesis(2));
    for (int step = 0; step < 400; ++step) {
      act_on_plan(world, random, accepted);
      for (const auto& [key, value] : world.state().records()) {
        const bool watched =
            (!key.starts_with("plan/") || plan_invariants_hold(world.state().record<v1::PlanRecord>(key))) &&
            (!key.starts_with("inspection/") ||
             inspection_invariants_hold(world, world.state().record<v1::InspectionRecord>(key)));
        ASSERT_TRUE(watched) << key << ", step " << step;
      }
    }
    if (world.state().contains(std::string("plan/") + kPlan))
      fulfilled += state_of(world) == v1::PLAN_STATE_FULFILLED ? 1 : 0;
  }
  for (const auto& [name, times] : accepted) EXPECT_GT(times, 0) << name;
  EXPECT_GT(fulfilled, 10);
  v1::PlanRecord broken;
  broken.set_participant("GH");
  broken.set_state(v1::PLAN_STATE_AGREED);
  broken.set_chair_agrees(true);
  broken.add_monitors("BW");
  v1::StepLine& step = *broken.add_steps();
  step.set_state(v1::STEP_STATE_DONE);
  step.set_by("GH");
  EXPECT_TRUE(plan_invariants_hold(broken));
  step.set_by("BW");
  EXPECT_FALSE(plan_invariants_hold(broken)) << "a monitor did the step itself";
}

}  // namespace
}  // namespace kimberlite::ledger
