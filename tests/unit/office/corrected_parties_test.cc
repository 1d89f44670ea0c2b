// Tests that a certificate's consignee follows its corrections.
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/office/office_fixture.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::office {
namespace {

class CorrectedParties : public OfficeFixture {
 protected:
  CorrectedParties() { save("First Buyer"); }

  std::string save(const std::string& name, const std::string& correction = "", const User& user = kOfficer) {
    return outcome(post(user, "foreign-parties", {{"number", number_}, {"name", name}, {"correction", correction}}));
  }
  std::string consignee(const User& user = kOfficer) {
    const json::object parties = accepted(get(user, "foreign-parties?numbers=" + number_)).at("parties").as_object();
    return parties.empty() ? "" : std::string(parties.at(number_).at("name").as_string());
  }
  v1::CorrectionRecord propose(const json::object& fields) {
    test::accept(world_, test::office_key("BW"), test::amend_certificate(world_, number_, fields));
    return test::latest_correction(world_, number_);
  }

  std::string number_ = test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
};

TEST_F(CorrectedParties, ARedirectRemovesTheConsigneeOnceAndAgainAfterARestore) {
  const std::string earlier = propose({{"parcels", 7}}).id();
  EXPECT_EQ(consignee(), "First Buyer");
  back_up();
  const std::string redirect = propose({{"importer", "IN"}, {"importer_trader", ""}}).id();
  EXPECT_EQ(consignee(), "");
  EXPECT_EQ(save("Second Buyer", redirect), "ok");
  EXPECT_EQ(save("First Buyer", earlier), "ok");
  EXPECT_EQ(consignee(), "Second Buyer");
  restore();
  EXPECT_EQ(consignee(), "");
}

TEST_F(CorrectedParties, AProposedConsigneeWaitsForTheLastSignature) {
  test::accept(world_, test::office_key("EC"), test::arrive(number_));
  EXPECT_EQ(save("Withdrawn Buyer", propose({{"parcels", 6}}).id()), "ok");
  const v1::CorrectionRecord correction = propose({{"parcels", 7}});
  EXPECT_EQ(save("Second Buyer", correction.id(), kTrader), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(save("Second Buyer", number_ + "-C9"), "NOT_FOUND correction");
  EXPECT_EQ(save("Second Buyer", correction.id()), "ok");
  EXPECT_EQ(consignee(), "First Buyer");
  test::accept(world_, test::office_key("EC"), test::sign_correction(correction));
  EXPECT_EQ(consignee(), "Second Buyer");
}

TEST_F(CorrectedParties, TheImportersChangeOfTraderRemovesTheConsignee) {
  test::accept(world_, test::office_key("EC"), test::correction_of<v1::CorrectTrader>(world_, number_));
  EXPECT_EQ(consignee(), "");
}

TEST_F(CorrectedParties, AFormerTraderLosesAccess) {
  EXPECT_EQ(consignee(kTrader), "First Buyer");
  propose({{"exporter_trader", ""}});
  EXPECT_EQ(consignee(kTrader), "");
  EXPECT_EQ(consignee(), "First Buyer");
  EXPECT_EQ(outcome(post(kTrader, "remarks", {{"number", number_}, {"kind", "comment"}, {"text", "Mine"}})),
            "UNKNOWN_CERTIFICATE number");
}

}  // namespace
}  // namespace kimberlite::office
