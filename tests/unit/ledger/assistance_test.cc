// Tests technical assistance: stating a need, offering and accepting help, and closing the need once its recommendation
// is verified.
#include "node/ledger/assistance/assistance.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "kimberlite/v1/meetings.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kNeed = "TA-ZA-2007";

v1::Event need(const std::string& recommendation) {
  return with(R"({"action":"assistance.need","id":"TA-ZA-2007","kind":"scales and sieves","text":"for four offices"})",
              {{"recommendation", recommendation}});
}

v1::Event offer(std::int32_t until_day) {
  return with(R"({"action":"assistance.offer","id":"TA-ZA-2007","text":"two sets","usd":"9000.00"})",
              {{"until_day", until_day}});
}

v1::Event accept_of(const std::string& donor) {
  return with(R"({"action":"assistance.accept","id":"TA-ZA-2007"})", {{"donor", donor}});
}

constexpr const char* kProgress =
    R"({"action":"assistance.progress","id":"TA-ZA-2007","text":"they are in Kimberley"})";
constexpr const char* kClose = R"({"action":"assistance.close","id":"TA-ZA-2007","text":"weights agree now"})";

void recommend(World& world) {
  accept(world, root("EC"), R"({"action":"recommendation.make","id":"R-1","review":"RV-ZA-2007","owner":"ZA",
                               "text":"weigh with sealed scales"})");
}

v1::Event recommendation_is(const char* state) {
  return with(R"({"action":"recommendation.progress","id":"R-1"})", {{"state", state}});
}

void carry_out(World& world) {
  for (const char* state : {"accepted", "done"}) accept(world, root("ZA"), recommendation_is(state));
  accept(world, root("EC"), recommendation_is("verified"));
}

TEST(Assistance, RunsFromNeedToClose) {
  World world(small_genesis(2));
  expect_refused(world, root("ZA"), need("R-1"), Reason::NOT_FOUND);
  recommend(world);
  accept(world, root("ZA"), need("R-1"));
  expect_refused(world, root("ZA"), need("R-1"), Reason::EXISTS_ALREADY);
  expect_refused(world, root("ZA"), offer(world.today() + 9), Reason::NOT_ELIGIBLE);
  expect_refused(world, office_key("IN"), offer(world.today() + 9), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("IN"), offer(world.today() - 1), Reason::BAD_DATES);
  expect_refused(world, root("IN"), with(offer(world.today()), {{"value_cents", -1}}), Reason::BAD_AMOUNT);
  accept(world, root("IN"), offer(world.today()));
  accept(world, observer("WDC"), offer(world.today() + 9), offer(world.today() + 10));
  world.advance_days(2);
  expect_refused(world, root("ZA"), accept_of("IN"), Reason::TOO_LATE);
  expect_refused(world, root("ZA"), accept_of("BW"), Reason::NOT_FOUND);
  expect_refused(world, root("IN"), accept_of("WDC"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), kProgress, Reason::WRONG_STATE);
  accept(world, root("ZA"), accept_of("WDC"));
  expect_refused(world, root("IN"), offer(world.today() + 9), Reason::WRONG_STATE);
  accept(world, observer("WDC"), kProgress);
  expect_refused(world, root("IN"), kProgress, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), kClose, Reason::WRONG_STATE);
  carry_out(world);
  accept(world, root("ZA"), kClose);
  expect_refused(world, root("ZA"), kClose, Reason::WRONG_STATE);
  const auto record = world.state().record<v1::NeedRecord>(std::string("need/") + kNeed);
  EXPECT_EQ(record.offers_size(), 2);
  EXPECT_EQ(record.milestones_size(), 1);
}

/// Checks the invariants of a need: the donor made an offer and is not the recipient, only those two report progress,
/// and a need that refers to a recommendation is closed only after that is verified.
bool need_invariants_hold(const World& world, const v1::NeedRecord& need) {
  const auto offered = [&](const std::string& party) {
    return std::ranges::contains(need.offers(), party, &v1::OfferLine::donor);
  };
  const bool from_others = !offered(need.participant()) && (need.donor().empty() || offered(need.donor()));
  const bool both_sides = std::ranges::all_of(need.milestones(), [&](const v1::AssistanceLine& line) {
    return line.by() == need.participant() || line.by() == need.donor();
  });
  const bool matched = need.state() != v1::NEED_STATE_MATCHED || !need.donor().empty();
  if (need.state() != v1::NEED_STATE_CLOSED || need.recommendation().empty())
    return from_others && both_sides && matched;
  const auto cause = world.state().record<v1::RecommendationRecord>("recommendation/" + need.recommendation());
  return from_others && both_sides && cause.state() == v1::RECOMMENDATION_STATE_VERIFIED;
}

constexpr std::array kRecommendationStates{"open", "accepted", "in_progress", "done", "verified", "rejected"};

void act_on_need(World& world, std::mt19937_64& random, std::map<std::string, int>& accepted) {
  const std::vector<Signer> signers{root("ZA"), root("ZA"), root("IN"), root("EC"), observer("WDC"), office_key("ZA")};
  const Signer& signer = signers[random() % signers.size()];
  const auto play = [&](const std::string& name, const AnyEvent& source_event) {
    if (world.submit(signer, source_event).accepted()) ++accepted[name];
  };
  switch (random() % 7) {
    case 0:
      play("need", need(random() % 3 == 0 ? "" : "R-1"));
      break;
    case 1:
      play("offer", offer(world.today() + static_cast<int>(random() % 5)));
      break;
    case 2:
      play("accept", accept_of(signers[random() % signers.size()].party));
      break;
    case 3:
      play("progress", kProgress);
      break;
    case 4:
      play("close", kClose);
      break;
    case 5:
      world.submit(signer, recommendation_is(kRecommendationStates.at(random() % kRecommendationStates.size())));
      break;
    default:
      world.advance_days(1);
  }
}

TEST(Assistance, InvariantsHoldInRandomHistories) {
  std::mt19937_64 random(7);
  std::map<std::string, int> accepted;
  for (int count = 0; count < 150; ++count) {
    World world(small_genesis(2));
    recommend(world);
    for (int step = 0; step < 100; ++step) {
      act_on_need(world, random, accepted);
      if (!world.state().contains(std::string("need/") + kNeed)) continue;
      const auto record = world.state().record<v1::NeedRecord>(std::string("need/") + kNeed);
      ASSERT_TRUE(need_invariants_hold(world, record)) << "history " << count << ", step " << step;
    }
  }
  EXPECT_EQ(accepted.size(), 5U) << "every kind of event is accepted at least once";
  v1::NeedRecord broken;
  broken.set_participant("ZA");
  broken.set_donor("IN");
  EXPECT_FALSE(need_invariants_hold(World(small_genesis(2)), broken)) << "the donor made no offer";
}

}  // namespace
}  // namespace kimberlite::ledger
