// Tests peer review: visits and missions, who may be on a team, the order of the steps, and indications of
// non-compliance.
#include "node/ledger/reviews/reviews.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "kimberlite/v1/meetings.pb.h"
#include "tests/world/full_run.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kVisit = "RV-ZA-2007";

/// Returns a world with an industry observer (WDC) and a civil society observer (GW). EC is the Chair.
World reviewing_world() {
  v1::Genesis genesis = small_genesis(2);
  genesis.mutable_observers(1)->set_kind("civil society");
  return World(genesis);
}

v1::Event invitation(const World& world) {
  return with(R"({"action":"review.invite","id":"RV-ZA-2007","round":2})",
              {{"from_day", world.today() + 10}, {"to_day", world.today() + 14}});
}

v1::Event team(const std::string& leader, const std::vector<std::string>& governments,
               const std::vector<std::string>& observers, const std::string& id = kVisit) {
  return with(R"({"action":"review.team"})", {{"id", id},
                                              {"leader", leader},
                                              {"governments", boost::json::value_from(governments)},
                                              {"observers", boost::json::value_from(observers)}});
}

/// Returns a `review.report`. Each value of `text` gives a different report digest.
v1::Event report(char text = 'r', const std::string& id = kVisit) {
  return with(R"({"action":"review.report","findings":[
                   {"section":"Annex II 5","grade":"partly","text":"stocks are not counted"}]})",
              {{"id", id}, {"digest", digest_of(text)}});
}

v1::Event sign(const std::string& dissent = "", char text = 'r', const std::string& id = kVisit) {
  return with(R"({"action":"review.sign"})", {{"id", id}, {"digest", digest_of(text)}, {"dissent", dissent}});
}

v1::Event comment(const std::string& id = kVisit) {
  return with(R"({"action":"review.comment","text":"they are counted since May"})", {{"id", id}});
}

v1::Event publish(const std::string& id = kVisit) {
  return with(R"({"action":"review.publish"})", {{"id", id}});
}

constexpr const char* kRecuse = R"({"action":"review.recuse","id":"RV-ZA-2007","cause":"buys there"})";

v1::Event mission(const World& world) {
  return with(R"({"action":"review.call","id":"RM-GH-2007","kind":"mission","participant":"GH"})",
              {{"from_day", world.today()}, {"to_day", world.today() + 4}});
}

v1::Event answer(bool consents, const std::string& cause = "") {
  return with(R"({"action":"review.answer","id":"RM-GH-2007"})", {{"consents", consents}, {"cause", cause}});
}

v1::Event indication(const std::string& about) {
  return with(R"({"action":"indication.raise","id":"CI-GH-2006","source":"UN experts",
                  "text":"stones from Cote d'Ivoire under its certificates"})",
              {{"about", about}});
}

v1::Event weigh(const std::string& state) {
  return with(R"({"action":"indication.weigh","id":"CI-GH-2006","text":"photographs agree"})", {{"state", state}});
}

v1::Event note(const std::string& text) {
  return with(R"({"action":"indication.note","id":"CI-GH-2006"})", {{"text", text}});
}

v1::ReviewRecord visit(const World& world) {
  return world.state().record<v1::ReviewRecord>(std::string("review/") + kVisit);
}

TEST(Reviews, VisitRunsFromInvitationToPublication) {
  World world = reviewing_world();
  expect_refused(world, root("ZA"), with(invitation(world), {{"from_day", world.today() - 1}}), Reason::BAD_DATES);
  accept(world, root("ZA"), invitation(world));
  expect_refused(world, root("BW"), invitation(world), Reason::EXISTS_ALREADY);
  const v1::Event later = with(invitation(world), {{"to_day", world.today() + 20}});
  accept(world, root("ZA"), later);
  expect_refused(world, root("BW"), report(), Reason::WRONG_STATE);
  accept(world, root("EC"), team("BW", {"IN"}, {"WDC", "GW"}));
  expect_refused(world, root("ZA"), later, Reason::WRONG_STATE);
  expect_refused(world, root("BW"), report(), Reason::PERIOD_NOT_ENDED);
  world.advance_days(20);
  expect_refused(world, root("ZA"), report(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), report(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), comment(), Reason::WRONG_STATE);
  accept(world, root("BW"), report());
  expect_refused(world, root("BW"), comment(), Reason::SIGNER_NOT_AUTHORISED);
  for (const Signer& member : {root("IN"), observer("WDC"), observer("GW")}) accept(world, member, sign());
  accept(world, root("ZA"), comment());
  accept(world, root("BW"), publish());
  expect_refused(world, root("BW"), report(), Reason::WRONG_STATE);
  accept(world, root("ZA"), comment());
  EXPECT_EQ(visit(world).findings(0).grade(), v1::GRADE_PARTLY);
  EXPECT_EQ(visit(world).comments_size(), 2);
}

/// Returns a world in which a visit to ZA is over and its leader BW has submitted the report. The team members are IN,
/// AE, WDC and GW.
World reported_world() {
  World world = reviewing_world();
  accept(world, root("ZA"), invitation(world));
  accept(world, root("EC"), team("BW", {"IN", "AE"}, {"WDC", "GW"}));
  world.advance_days(14);
  accept(world, root("BW"), report());
  return world;
}

TEST(Reviews, PublicationNeedsMajorityOfTeam) {
  World world = reported_world();
  expect_refused(world, root("BW"), sign(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), sign(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("IN"), sign(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("IN"), sign("", 's'), Reason::WRONG_STATE, "events[0].review_sign.digest");
  accept(world, root("IN"), sign());
  accept(world, root("AE"), sign());
  accept(world, observer("WDC"), sign("stocks were counted"));
  accept(world, observer("GW"), sign("no digger was asked"));
  accept(world, root("ZA"), comment());
  expect_refused(world, root("BW"), publish(), Reason::WRONG_STATE);

  accept(world, root("BW"), report('s'));
  EXPECT_EQ(visit(world).signatures_size(), 0) << "the new text has no signatures yet";
  expect_refused(world, root("IN"), sign(), Reason::WRONG_STATE, "events[0].review_sign.digest");
  for (const Signer& member : {root("IN"), root("AE"), observer("GW")}) accept(world, member, sign("", 's'));
  accept(world, observer("WDC"), sign("", 's'), sign("stocks were counted", 's'));
  expect_refused(world, root("BW"), publish(), Reason::PERIOD_NOT_ENDED);
  accept(world, root("ZA"), comment());
  expect_refused(world, root("IN"), publish(), Reason::NOT_CHAIR);
  accept(world, root("EC"), publish());
  EXPECT_EQ(visit(world).signatures_size(), 4);
  expect_refused(world, root("IN"), sign("", 's'), Reason::WRONG_STATE);
}

TEST(Reviews, MissingSignatureNeitherBlocksNorCounts) {
  World world = reported_world();
  accept(world, root("IN"), sign());
  accept(world, root("AE"), sign());
  world.advance_days(kReviewCommentDays - 1);
  expect_refused(world, root("BW"), publish(), Reason::PERIOD_NOT_ENDED);
  world.advance_days(1);
  expect_refused(world, root("BW"), publish(), Reason::WRONG_STATE);
  accept(world, observer("GW"), sign());
  accept(world, root("BW"), publish());
  EXPECT_EQ(visit(world).state(), v1::REVIEW_STATE_PUBLISHED);
}

TEST(Reviews, TeamExcludesPartiesWithConflictOfInterest) {
  World world = reviewing_world();
  expect_refused(world, root("EC"), team("BW", {"IN"}, {"WDC", "GW"}), Reason::NOT_FOUND);
  accept(world, root("ZA"), invitation(world));
  expect_refused(world, root("IN"), team("BW", {"IN"}, {"WDC", "GW"}), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), team("ZA", {"IN"}, {"WDC", "GW"}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("EC"), team("BW", {"ZA"}, {"WDC", "GW"}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("EC"), team("BW", {"BW"}, {"WDC", "GW"}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("EC"), team("XX", {"IN"}, {"WDC", "GW"}), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("EC"), team("BW", {"IN"}, {"WDC"}), Reason::MISSING_FIELD);
  expect_refused(world, root("EC"), team("BW", {"IN"}, {"WDC", "XYZ"}), Reason::NOT_FOUND);
  accept(world, root("EC"), team("BW", {"IN", "AE"}, {"WDC", "GW"}));
  expect_refused(world, root("ZA"), kRecuse, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("IN"), kRecuse, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("IN"), kRecuse);
  accept(world, root("BW"), kRecuse);
  EXPECT_EQ(visit(world).state(), v1::REVIEW_STATE_INVITED);
  expect_refused(world, root("EC"), team("BW", {"AE"}, {"WDC", "GW"}), Reason::NOT_ELIGIBLE);
  accept(world, root("EC"), team("AE", {"GH"}, {"WDC", "GW"}));
  accept(world, observer("GW"), kRecuse);
  world.advance_days(14);
  expect_refused(world, root("BW"), report(), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("AE"), report());
}

TEST(Reviews, ReviewedParticipantCanDeclineTeam) {
  World world = reviewing_world();
  accept(world, root("ZA"), invitation(world));
  accept(world, root("EC"), team("BW", {"IN"}, {"WDC", "GW"}));
  const auto declined = [](const char* cause) { return with(answer(false, cause), {{"id", kVisit}}); };
  expect_refused(world, root("BW"), declined("no"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), declined(""), Reason::MISSING_FIELD);
  accept(world, root("ZA"), declined("Botswana sells to the same buyers"));
  EXPECT_EQ(visit(world).state(), v1::REVIEW_STATE_INVITED);
  EXPECT_EQ(visit(world).leader(), "");
  accept(world, root("EC"), team("AE", {"IN"}, {"WDC", "GW"}));
  world.advance_days(10);
  expect_refused(world, root("ZA"), declined("too late"), Reason::TOO_LATE);
}

TEST(Reviews, ChairCannotDecideItsOwnReview) {
  World world = reviewing_world();
  accept(world, root("EC"), invitation(world));
  expect_refused(world, root("EC"), team("BW", {"AE"}, {"WDC", "GW"}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("BW"), team("BW", {"AE"}, {"WDC", "GW"}), Reason::NOT_CHAIR);
  accept(world, root("IN"), team("BW", {"AE"}, {"WDC", "GW"}));
  accept(world, observer("GW"), indication("EC"));
  expect_refused(world, root("EC"), weigh("dismissed"), Reason::NOT_ELIGIBLE);
  accept(world, root("IN"), weigh("credible"));
}

TEST(Reviews, MissionNeedsMotionAndConsent) {
  World world = reviewing_world();
  expect_refused(world, root("BW"), mission(world), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), with(mission(world), {{"kind", "visit"}}), Reason::FIELD_OUT_OF_RANGE);
  expect_refused(world, root("EC"), mission(world), Reason::NO_ADOPTED_MOTION);
  const v1::Event adopted = with(mission(world), {{"motion", world.adopt("mission:GH")}});
  expect_refused(world, root("EC"), with(adopted, {{"indication", "CI-NONE"}}), Reason::NOT_FOUND);
  accept(world, root("EC"), adopted);
  expect_refused(world, root("EC"), team("BW", {"IN"}, {"WDC", "GW"}, "RM-GH-2007"), Reason::WRONG_STATE);
  expect_refused(world, root("EC"), answer(true), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("GH"), answer(false), Reason::MISSING_FIELD);
  accept(world, root("GH"), answer(false, "elections"));
  expect_refused(world, root("GH"), answer(true), Reason::WRONG_STATE);
  const auto record = world.state().record<v1::ReviewRecord>("review/RM-GH-2007");
  EXPECT_EQ(record.state(), v1::REVIEW_STATE_DECLINED);
  EXPECT_EQ(record.cause(), "elections");
  EXPECT_EQ(world.state().record<v1::IndicationRecord>("indication/RM-GH-2007").text(),
            "declined the mission: elections");
}

TEST(Reviews, IndicationIsNotAssessedByItsSubject) {
  World world = reviewing_world();
  expect_refused(world, office_key("BW"), indication("GH"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("GH"), indication("GH"), Reason::NOT_ELIGIBLE);
  accept(world, observer("GW"), indication("GH"));
  expect_refused(world, root("BW"), indication("GH"), Reason::EXISTS_ALREADY);
  accept(world, root("EC"), appoint("WGM", "GH"));
  expect_refused(world, root("GH"), weigh("dismissed"), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("BW"), weigh("asked"), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), weigh("raised"), Reason::FIELD_OUT_OF_RANGE);
  accept(world, root("EC"), weigh("asked"));
  accept(world, root("GH"), note("we look into it"));
  accept(world, observer("GW"), note("since when?"));
  expect_refused(world, root("BW"), note("we, too"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), weigh("credible"));
  expect_refused(world, root("EC"), weigh("dismissed"), Reason::WRONG_STATE);
  accept(world, root("EC"), weigh("settled"));
  expect_refused(world, root("EC"), weigh("credible"), Reason::WRONG_STATE);
  expect_refused(world, root("GH"), note("thank you"), Reason::WRONG_STATE);
  EXPECT_EQ(world.state().record<v1::IndicationRecord>("indication/CI-GH-2006").dialogue_size(), 2);
}

/// Returns true unless the report was published without a majority of the team, or before the reviewed participant had
/// commented or run out of time.
bool report_invariants_hold(const v1::ReviewRecord& review) {
  if (review.state() != v1::REVIEW_STATE_PUBLISHED) return true;
  int agree = 0;
  for (const v1::ReviewSignature& signature : review.signatures()) agree += signature.dissent().empty() ? 1 : 0;
  const bool commented = std::ranges::any_of(review.comments(), [&](const v1::ReviewRemark& one) {
    return one.at_ms() >= review.reported_ms() && one.at_ms() <= review.published_ms();
  });
  const bool had_time = review.published_ms() - review.reported_ms() >= 21 * kDayMs;
  return agree > (review.governments_size() + review.observers_size()) / 2 && (commented || had_time);
}

/// Checks the invariants of a review: a mission starts only with consent, and the team includes neither the reviewed
/// participant nor a recused party.
bool review_invariants_hold(const v1::ReviewRecord& review, bool consented) {
  std::vector<std::string> team(review.governments().begin(), review.governments().end());
  team.insert(team.end(), review.observers().begin(), review.observers().end());
  if (!review.leader().empty()) team.push_back(review.leader());
  const auto is_in_team = [&](const std::string& party) { return std::ranges::contains(team, party); };
  const bool begun = review.state() >= v1::REVIEW_STATE_TEAM_NAMED;
  const bool recused = std::ranges::any_of(review.recused(), is_in_team, &v1::Recusal::party);
  return !recused && !is_in_team(review.participant()) &&
         (!begun || review.kind() != v1::REVIEW_KIND_MISSION || consented) &&
         (review.findings().empty() || review.state() >= v1::REVIEW_STATE_REPORTED) && report_invariants_hold(review);
}

struct History {
  World world = reviewing_world();
  bool consented{};  ///< Whether the latest response to the mission was consent.
  int published{};
};

void take_step(History& history, std::mt19937_64& random) {
  World& world = history.world;
  const std::vector<std::string> parties{"ZA", "GH", "BW", "IN", "AE"};
  const auto party = [&] { return parties[random() % parties.size()]; };
  const std::string id = random() % 2 == 0 ? kVisit : "RM-GH-2007";
  const std::string signer = party();
  switch (random() % 12) {
    case 0:
      world.submit(root(signer), invitation(world));
      break;
    case 1: {
      const std::string motion = world.adopt("mission:GH");
      world.submit(root("EC"), with(mission(world), {{"motion", motion}}));
      break;
    }
    case 2: {
      const bool consents = random() % 4 != 0;
      const std::string key = "review/RM-GH-2007";
      const bool called =
          world.state().contains(key) && world.state().record<v1::ReviewRecord>(key).state() == v1::REVIEW_STATE_CALLED;
      if (world.submit(root(signer), answer(consents, "no")).accepted() && called) history.consented = consents;
      break;
    }
    case 3:
      if (random() % 4 == 0) world.submit(root(signer), kRecuse);
      break;
    case 4:
      world.advance_days(3);
      world.submit(root(signer), report(random() % 4 == 0 ? 's' : 'r', id));
      break;
    case 5:
      for (const Signer& member : {root(signer), root(party()), observer("WDC"), observer("GW")})
        world.submit(member, sign(random() % 4 == 0 ? "not so" : "", 'r', id));
      break;
    case 6:
      world.submit(root(signer), comment(id));
      break;
    case 7:
    case 8:
      if (world.submit(root(random() % 2 == 0 ? signer : "EC"), publish(id)).accepted()) ++history.published;
      break;
    default:
      world.submit(root("EC"), team(party(), {party()}, {"WDC", "GW"}, id));
  }
}

TEST(Reviews, InvariantsHoldInRandomHistories) {
  std::mt19937_64 random(7);
  int published = 0;
  for (int count = 0; count < 200 && (test::is_full_run() || published <= 20); ++count) {
    History history;
    for (int step = 0; step < 300; ++step) {
      take_step(history, random);
      for (const auto& [key, value] : history.world.state().records()) {
        if (!key.starts_with("review/")) continue;
        const auto review = history.world.state().record<v1::ReviewRecord>(key);
        ASSERT_TRUE(review_invariants_hold(review, history.consented)) << key << ", step " << step;
      }
    }
    published += history.published;
  }
  EXPECT_GT(published, 20);
  v1::ReviewRecord unfair;
  unfair.set_participant("ZA");
  unfair.set_leader("ZA");
  EXPECT_FALSE(review_invariants_hold(unfair, true));
  unfair.set_leader("BW");
  unfair.set_kind(v1::REVIEW_KIND_MISSION);
  unfair.set_state(v1::REVIEW_STATE_TEAM_NAMED);
  EXPECT_FALSE(review_invariants_hold(unfair, false));
  unfair.set_state(v1::REVIEW_STATE_PUBLISHED);
  unfair.set_published_ms(30 * kDayMs);
  unfair.add_governments("IN");
  EXPECT_FALSE(review_invariants_hold(unfair, true)) << "the team has only its leader's government";
  unfair.add_signatures()->set_party("IN");
  EXPECT_TRUE(review_invariants_hold(unfair, true));
  unfair.set_published_ms(20 * kDayMs);
  EXPECT_FALSE(review_invariants_hold(unfair, true)) << "the participant had no chance to comment";
}

}  // namespace
}  // namespace kimberlite::ledger
