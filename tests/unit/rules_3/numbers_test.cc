// Tests that under rules version 3 the prefix registry determines how many digits a certificate number has.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event numbered(const World& world, const std::string& number) {
  return with(production(world, "BW-0000001", "EC"), {{"number", number}});
}

v1::Event eight_digits(const std::string& prefix) {
  return json_event({{"action", "prefix.register"}, {"prefix", prefix}, {"participant", "BW"}, {"digits", 8}});
}

TEST(CertificateNumbers, DigitCountFollowsRegistry) {
  World world = rules_3_world();
  expect_refused(world, office_key("BW"), numbered(world, "BW-00000001"), Reason::MALFORMED_NUMBER,
                 "events[0].certificate_issue.number");
  accept(world, office_key("BW"), numbered(world, "BW-0000001"));
  accept(world, root("BW"), eight_digits("BW"));
  expect_refused(world, root("BW"), eight_digits("BW"), Reason::EXISTS_ALREADY);
  accept(world, office_key("BW"), numbered(world, "BW-0000002"));  // The Chair has not agreed yet.
  accept(world, root("EC"), eight_digits("BW"));
  expect_refused(world, office_key("BW"), numbered(world, "BW-0000003"), Reason::MALFORMED_NUMBER);
  accept(world, office_key("BW"), numbered(world, "BW-00000001"), numbered(world, "BW-12345678"));
  expect_refused(world, office_key("BW"), numbered(world, "BW-00000001"), Reason::DUPLICATE_NUMBER);
}

TEST(CertificateNumbers, EightDigitsAreTypingErrorBeforeVersion3) {
  World world(small_genesis(2));
  const Outcome outcome = world.submit(office_key("BW"), std::vector{numbered(world, "BW-00000001")});
  ASSERT_TRUE(outcome.refusal);
  EXPECT_EQ(outcome.refusal->reason, Reason::MALFORMED_NUMBER);
  EXPECT_NE(outcome.refusal->message.text().find("Did you mean BW-0000001?"), std::string::npos)
      << outcome.refusal->message.text();
  EXPECT_TRUE(outcome.refusal->message.text().contains("do not shorten it. Such numbers require rules version 3."))
      << outcome.refusal->message.text();
}

TEST(CertificateNumbers, EightDigitsDoNotHideThatAnEventNeedsVersion4) {
  World world = rules_3_world();
  const auto close = [](const char* number) {
    return json_event({{"action", "receipt.close_dispute"}, {"number", number}, {"cause", "weighed again"}});
  };
  expect_refused(world, office_key("EC"), close("BW-0000001"), Reason::NOT_YET_IN_FORCE);
  expect_refused(world, office_key("EC"), close("BW-00000001"), Reason::NOT_YET_IN_FORCE);
  expect_refused(world, office_key("EC"), close("BW-0000001-EC"), Reason::MALFORMED_NUMBER);
}

TEST(CertificateNumbers, CannotEqualLotName) {
  v1::Genesis genesis = small_genesis(2);
  genesis.mutable_lots(0)->set_lot("BW-12345678");
  World world(genesis);
  accept(world, root("EC"), R"({"action":"rules.begin","number":3})");
  world.set_time(TimeMs{world.now().value + 1});
  accept(world, root("BW"), eight_digits("BW"));
  accept(world, root("EC"), eight_digits("BW"));
  expect_refused(world, office_key("BW"), numbered(world, "BW-12345678"), Reason::DUPLICATE_NUMBER);
  accept(world, office_key("BW"), numbered(world, "BW-12345679"));
}

}  // namespace
}  // namespace kimberlite::ledger
