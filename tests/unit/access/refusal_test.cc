// Tests how much of a refusal message the signer receives on a members-only log.
#include "node/access/refusal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"
#include "tests/world/ledger.h"

namespace kimberlite::access {
namespace {

using namespace kimberlite::test;
using testing::HasSubstr;
using testing::Not;

class RefusalTest : public testing::Test {
 protected:
  explicit RefusalTest(v1::LogReaders readers = v1::LOG_READERS_MEMBERS) {
    auto network = world_.state().record<v1::NetworkRecord>("network");
    network.set_log_readers(readers);
    world_.state().put("network", network);
    accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  }

  ledger::Refusal refusal_for(const test::Signer& signer, const v1::Event& event) {
    auto content = std::make_unique<v1::Envelope>();
    content->set_participant(signer.party);
    *content->add_events() = event;
    const OpenedEnvelope envelope("", Digest{}, signer.public_key(), std::move(content));
    const Outcome outcome = world_.submit(signer, event);
    EXPECT_TRUE(outcome.refusal);
    return redacted_refusal(world_.state(), world_.now(), envelope, outcome.refusal.value_or(ledger::Refusal{}));
  }

  World world_ = new_world();
};

TEST_F(RefusalTest, HidesPartiesOfAnotherTradersCertificate) {
  const ledger::Refusal refusal = refusal_for(trader("AE"), acknowledge(kNumber));
  EXPECT_EQ(refusal.reason, Reason::NOT_THE_IMPORTER);
  EXPECT_THAT(refusal.field, HasSubstr("number"));
  EXPECT_THAT(refusal.message.text(), Not(HasSubstr("EC")));
  EXPECT_THAT(refusal_for(trader("AE"), void_certificate(kNumber)).message.text(), Not(HasSubstr("BW")));
}

TEST_F(RefusalTest, HidesTheRemedyTogetherWithTheCause) {
  auto content = std::make_unique<v1::Envelope>();
  content->set_participant("AE");
  *content->add_events() = acknowledge(kNumber);
  const OpenedEnvelope envelope("", Digest{}, trader("AE").public_key(), std::move(content));
  const Explanation secret("EC has confirmed it", "Undo that" + by_correction("correct.undo") + in_field("late_cause"));
  const Explanation shown =
      redacted_refusal(world_.state(), world_.now(), envelope, {Reason::WRONG_STATE, 0, "events[0]", secret}).message;
  EXPECT_THAT(shown.cause(), HasSubstr("the details are hidden"));
  EXPECT_FALSE(shown.has_own_remedy());
  EXPECT_TRUE(shown.remedy().corrections().empty());
  EXPECT_EQ(shown.remedy().field(), "");
}

TEST_F(RefusalTest, AFormerParticipantLearnsNothingAboutACertificate) {
  EXPECT_THAT(refusal_for(office_key("AE"), confirm(kNumber, "BW")).message.text(), HasSubstr("EC"));
  accept(world_, root("AE"), withdraw());
  world_.advance_days(14);
  EXPECT_THAT(refusal_for(office_key("AE"), confirm(kNumber, "BW")).message.text(), Not(HasSubstr("EC")));
}

TEST_F(RefusalTest, AnApplicantLearnsOnlyAboutItsOwnReviews) {
  accept(world_, root("EC"),
         with(R"({"action":"roll.apply","code":"KE","name":"Kenya","authorities":"Ministry of Mining"})",
              {{"root_key", root("KE").public_key().hex()}}));
  v1::ReviewRecord review;
  review.set_state(v1::REVIEW_STATE_INVITED);
  for (const std::string reviewed : {"KE", "BW"}) {
    review.set_participant(reviewed);
    world_.state().put("review/RM-1", review);
    const v1::Event comment = AnyEvent(R"({"action":"review.comment","id":"RM-1","text":"We disagree."})").event;
    EXPECT_EQ(refusal_for(root("KE"), comment).message.text().contains("the details are hidden"), reviewed != "KE");
  }
}

TEST_F(RefusalTest, KeepsMessageIfSignerMayReadTheRecord) {
  EXPECT_THAT(refusal_for(office_key("AE"), confirm(kNumber, "BW")).message.text(), HasSubstr("EC"));
  accept(world_, trader("EC"), acknowledge(kNumber));
  accept(world_, office_key("EC"), confirm(kNumber, "EC"));
  EXPECT_THAT(refusal_for(trader("EC"), acknowledge(kNumber)).message.text(),
              HasSubstr("has already acknowledged receipt"));
}

class PublicRefusalTest : public RefusalTest {
 protected:
  PublicRefusalTest() : RefusalTest(v1::LOG_READERS_PUBLIC) {}
};

TEST_F(PublicRefusalTest, KeepsMessageOnAPublicLog) {
  EXPECT_THAT(refusal_for(trader("AE"), acknowledge(kNumber)).message.text(), HasSubstr("EC"));
}

}  // namespace
}  // namespace kimberlite::access
