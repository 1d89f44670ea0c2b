// Tests that the texts of a review stay off the log of a network with confidential values until they are published.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/reviews.pb.h"
#include "proto/base/encoding.h"
#include "tests/unit/confidential/confidential_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

class ConfidentialReview : public testing::Test {
 protected:
  static v1::Event step(const std::string& action, boost::json::object fields) {
    fields["action"] = "review." + action;
    fields["id"] = "RV-ZA-2007";
    return event_from(fields);
  }
  static boost::json::array findings(const char* grade) {
    return boost::json::array{boost::json::object{{"section", "IV"}, {"grade", grade}, {"text", "uncounted"}}};
  }
  /// Returns the digest of findings("partly") with the salt digest_of('s'), from their hand-written encoding.
  static std::string salted_digest() {
    return sha256(std::string(32, 's'), "\x1a\x11\x0a\x02IV\x10\x02\x1a\x09uncounted").hex();
  }
  static v1::Event sign(boost::json::object fields = {}) {
    fields["digest"] = digest_of('r');
    fields["findings_digest"] = salted_digest();
    return step("sign", fields);
  }
  static v1::Event publish(const char* grade = "partly") {
    return step("publish", {{"findings", findings(grade)}, {"findings_salt", digest_of('s')}});
  }

  void SetUp() override {
    accept(world, root("EC"), R"({"action":"review.open_round","round":1})");
    accept(world, root("ZA"),
           step("invite", {{"round", 1}, {"from_date", date_in(world, 1)}, {"to_date", date_in(world, 2)}}));
    accept(world, root("EC"),
           step("team", {{"leader", "BW"},
                         {"governments", boost::json::array{"IN", "AE"}},
                         {"observers", boost::json::array{"WDC", "GW"}}}));
    world.advance_days(2);
    expect_refused(world, root("BW"), step("report", {{"digest", digest_of('r')}, {"findings", findings("partly")}}),
                   Reason::TEXT_IS_CONFIDENTIAL);
    accept(world, root("BW"), step("report", {{"digest", digest_of('r')}, {"findings_digest", salted_digest()}}));
    accept(world, root("IN"), sign());
    accept(world, root("AE"), sign());
    accept(world, observer("GW"), sign({{"dissent_digest", digest_of('d')}}));
    accept(world, root("ZA"), step("comment", {{"digest", digest_of('c')}}));
  }

  World world =
      confidential_world([](v1::Genesis& genesis) { genesis.mutable_observers(1)->set_kind("civil_society"); });
};

TEST_F(ConfidentialReview, RefusesTextsBeforePublication) {
  expect_refused(world, observer("WDC"), sign({{"dissent", "too mild"}}), Reason::TEXT_IS_CONFIDENTIAL);
  expect_refused(world, root("ZA"), step("comment", {{"text", "untrue"}, {"digest", digest_of('c')}}),
                 Reason::TEXT_IS_CONFIDENTIAL);
  expect_refused(world, root("ZA"), step("comment", {}), Reason::MISSING_FIELD);
  EXPECT_EQ(record_in<v1::ReviewRecord>(world, "RV-ZA-2007").findings_size(), 0);
}

TEST_F(ConfidentialReview, CountsADigestAsADissent) {
  accept(world, observer("WDC"), sign({{"dissent_digest", digest_of('e')}}));
  expect_refused(world, root("BW"), publish(), Reason::WRONG_STATE, "events[0].review_publish.id");
}

TEST_F(ConfidentialReview, PublishesOnlyTheSignedFindings) {
  accept(world, observer("WDC"), sign());
  for (const v1::Event& other :
       {publish("compliant"), step("publish", {}), with(publish(), {{"findings_salt", digest_of('t')}})})
    expect_refused(world, root("BW"), other, Reason::WRONG_STATE, "events[0].review_publish.findings");
  accept(world, root("EC"), publish());
  expect_refused(world, observer("WDC"), sign({{"dissent", "a new opinion"}}), Reason::WRONG_STATE);
  accept(world, observer("GW"), sign({{"dissent", "too mild"}}));
  expect_refused(world, observer("GW"), sign({{"dissent", "too harsh"}}), Reason::WRONG_STATE);
  expect_refused(world, root("ZA"), step("comment", {{"digest", digest_of('c')}}), Reason::MISSING_FIELD);
  accept(world, root("ZA"), step("comment", {{"text", "counted since May"}}));
  const auto review = record_in<v1::ReviewRecord>(world, "RV-ZA-2007");
  EXPECT_EQ(review.findings(0).text(), "uncounted");
  EXPECT_EQ(review.signatures(2).dissent(), "too mild");
  EXPECT_EQ(review.comments(1).text(), "counted since May");
}

}  // namespace
}  // namespace kimberlite::ledger
