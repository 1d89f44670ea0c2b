// Tests the distance between stone size distributions, and that a finding on origin needs two experts.
#include <gtest/gtest.h>

#include <random>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/origin/footprints.h"
#include "node/ledger/origin/size_distribution.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

TEST(SizeDistribution, DistanceIsShareOfStonesThatDiffer) {
  EXPECT_EQ(distance({{"+11", 50}, {"+9", 50}}, {{"+11", 500}, {"+9", 500}}).percent, 0U);
  EXPECT_EQ(distance({{"+11", 50}, {"+9", 50}}, {{"+11", 75}, {"+9", 25}}).percent, 25U);
  EXPECT_EQ(distance({{"+11", 7}}, {{"+9", 4'000'000'000}}).percent, 100U);
  EXPECT_EQ(distance({{"+11", 1}}, {{"+11", 1}}).chance_percent, 57U);
}

TEST(SizeDistribution, SamplesOfOneAreaStayWithinNoiseBound) {
  std::mt19937_64 random(7);
  std::discrete_distribution<int> area{5, 20, 40, 25, 10};
  const auto sample = [&](int stones) {
    SizeDistribution spread;
    for (int stone = 0; stone < stones; ++stone) ++spread[std::to_string(area(random))];
    return spread;
  };
  constexpr int kSamples = 200;
  std::uint32_t sum = 0;
  for (int i = 0; i < kSamples; ++i) sum += distance(sample(400), sample(100)).percent;
  const std::uint32_t allowed = distance(sample(400), sample(100)).chance_percent;
  EXPECT_LE(sum / kSamples, allowed);
  EXPECT_GE(2 * sum / kSamples, allowed);
}

v1::Event footprint(const World& world) {
  return with(R"({"action":"footprint.publish","id":"FP-BW-ORAPA","territory":"BW","area":"Orapa","sieve_set":"Antwerp",
                  "treatment":"acid","method":"run of mine, 3 days",
                  "classes":[{"name":"+11","stones":500},{"name":"+9","stones":500}]})",
              {{"sampled_day", world.today()}});
}

constexpr const char* kComparison =
    R"({"action":"footprint.compare","number":"BW-0000001","footprint":"FP-BW-ORAPA","sieve_set":"Antwerp",
        "treatment":"acid","classes":[{"name":"+11","stones":100}],"verdict":"not_consistent","text":"no small stones"})";
constexpr const char* kApproval = R"({"action":"footprint.approve","id":"FP-BW-ORAPA"})";
constexpr const char* kSecondOpinion =
    R"({"action":"footprint.confirm","number":"BW-0000001","footprint":"FP-BW-ORAPA"})";

TEST(Footprints, AreComparedByTwoExperts) {
  World world(small_genesis(2));
  expect_refused(world, root("BW"), with(footprint(world), {{"sampled_day", world.today() + 1}}), Reason::BAD_DATES);
  const boost::json::object half{{"name", "+11"}, {"stones", 500}};
  expect_refused(world, root("BW"), with(footprint(world), {{"classes", {half, half}}}), Reason::BAD_AMOUNT);
  expect_refused(world, root("IN"), footprint(world), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), footprint(world));
  expect_refused(world, root("BW"), footprint(world), Reason::EXISTS_ALREADY);
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));

  accept(world, root("EC"), with(appoint("WGDE", "ZA"), {{"observers", {"WDC"}}}));
  expect_refused(world, root("BW"), kComparison, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), kComparison, Reason::WRONG_STATE);
  expect_refused(world, root("BW"), kApproval, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), kApproval);
  expect_refused(world, observer("WDC"), kApproval, Reason::EXISTS_ALREADY);
  expect_refused(world, root("ZA"), with(kComparison, {{"treatment", "none"}}), Reason::FIELD_OUT_OF_RANGE);
  expect_refused(world, root("ZA"), kSecondOpinion, Reason::NOT_FOUND);
  accept(world, root("ZA"), kComparison);
  expect_refused(world, observer("WDC"), kComparison, Reason::EXISTS_ALREADY);
  expect_refused(world, root("ZA"), kSecondOpinion, Reason::NOT_ELIGIBLE);
  accept(world, observer("WDC"), kSecondOpinion);
  expect_refused(world, observer("WDC"), kSecondOpinion, Reason::EXISTS_ALREADY);
  const auto record = world.state().record<v1::ComparisonRecord>("comparison/BW-0000001-FP-BW-ORAPA");
  EXPECT_EQ(record.distance_percent(), 50U);
  EXPECT_EQ(record.second_expert(), "WDC");
  EXPECT_EQ(world.state().certificate("BW-0000001").state(), v1::CERTIFICATE_STATE_ISSUED);
}

v1::Event experts(const std::string& chair, const std::string& member) {
  return with(appoint("WGDE", chair), {{"members", boost::json::array{member}}, {"observers", {"WDC"}}});
}

/// Checks the invariants of a comparison: the samples are comparable, an expert other than the publisher approved the
/// footprint, and the two experts differ.
bool comparison_invariants_hold(const World& world, const v1::ComparisonRecord& comparison) {
  const auto published = world.state().record<v1::FootprintRecord>("footprint/" + comparison.footprint());
  return published.sieve_set() == "Antwerp" && published.treatment() == "acid" && !comparison.expert().empty() &&
         comparison.expert() != comparison.second_expert() && !published.approved_by().empty() &&
         published.approved_by() != published.published_by();
}

TEST(Footprints, InvariantsHoldInRandomHistories) {
  std::mt19937_64 random(7);
  const std::vector<Signer> signers{root("BW"),      root("ZA"),     root("IN"),
                                    observer("WDC"), observer("GW"), office_key("ZA")};
  int confirmed = 0;
  for (int count = 0; count < 200; ++count) {
    World world(small_genesis(2));
    accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));
    const auto goods = world.state().certificate("BW-0000001").SerializeAsString();
    std::set<std::string> group;  // The current members of the group of diamond experts.
    for (int step = 0; step < 100; ++step) {
      const Signer& signer = signers[random() % signers.size()];
      const auto play = [&](const AnyEvent& source_event) {
        if (!world.submit(signer, source_event).accepted()) return false;
        EXPECT_TRUE(group.contains(signer.party)) << signer.party << " is not an expert";
        return true;
      };
      switch (random() % 5) {
        case 0:
          world.submit(signer, with(footprint(world), {{"treatment", random() % 2 == 0 ? "none" : "acid"}}));
          break;
        case 1: {
          const std::string chair = random() % 2 == 0 ? "ZA" : "IN";
          accept(world, root("EC"), experts(chair, "EC"));
          group = {chair, "EC", "WDC"};
          break;
        }
        case 2:
          play(kComparison);
          break;
        case 3:
          play(kApproval);
          break;
        default:
          confirmed += play(kSecondOpinion) ? 1 : 0;
      }
      const std::string key = "comparison/BW-0000001-FP-BW-ORAPA";
      const bool sound = !world.state().contains(key) ||
                         comparison_invariants_hold(world, world.state().record<v1::ComparisonRecord>(key));
      ASSERT_TRUE(sound) << "step " << step;
      ASSERT_EQ(world.state().certificate("BW-0000001").SerializeAsString(), goods)
          << "a finding changes no certificate";
    }
  }
  EXPECT_GT(confirmed, 20);
  World world(small_genesis(2));
  accept(world, root("BW"), footprint(world));
  v1::ComparisonRecord broken;
  broken.set_footprint("FP-BW-ORAPA");
  broken.set_expert("ZA");
  EXPECT_FALSE(comparison_invariants_hold(world, broken)) << "the footprint was not approved";
  accept(world, root("EC"), experts("ZA", "EC"));
  accept(world, root("ZA"), kApproval);
  EXPECT_TRUE(comparison_invariants_hold(world, broken));
  broken.set_second_expert("ZA");
  EXPECT_FALSE(comparison_invariants_hold(world, broken)) << "the two experts must differ";
}

}  // namespace
}  // namespace kimberlite::ledger
