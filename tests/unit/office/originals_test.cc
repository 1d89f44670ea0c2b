// Tests who may print a certificate's original, and how prints are counted and logged.
#include "node/office/printing/originals.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/unit/office/office_fixture.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::office {
namespace {

class Originals : public OfficeFixture {
 protected:
  Originals() { now_ = world_.now(); }

  void enter_names() {
    save_sample_company(kTrader.code);
    accepted(post(kOfficer, "foreign-parties", {{"number", number_}, {"name", "Sample Buyer"}}));
    accepted(post(kOfficer, "letterhead", {{"name", "Sample Authority"}, {"address", "1 Example Road"}}));
  }
  /// Returns the print's number, or the refusal.
  std::string print(char id, const json::object& changes = {}, const User& user = kOfficer) {
    const json::object body{{"number", number_}, {"revision", 1}, {"request_id", std::string(32, id)}};
    const auto response = post(user, "prints", changed(body, changes));
    return response ? json::serialize(response->at("print")) : outcome(response);
  }
  json::object status() { return accepted(get(kOfficer, "prints?number=" + number_)); }
  std::int64_t logged(const std::string& condition) {
    return store_.number("SELECT count(*) FROM activity WHERE " + condition).value();
  }

  std::string number_ = test::certificate_in(world_, v1::CERTIFICATE_STATE_ISSUED);
};

TEST_F(Originals, NeedBothCompaniesAndTheAuthority) {
  save_sample_company(kTrader.code);
  EXPECT_EQ(print('a'), "MISSING_FIELD companies");
  accepted(post(kOfficer, "foreign-parties", {{"number", number_}, {"name", "Sample Buyer"}}));
  EXPECT_EQ(outcome(post(kTrader, "letterhead", {{"name", "Other"}})), "NOT_A_PARTICIPANT key");
  accepted(post(kSecondOfficer, "letterhead", {{"name", "Other"}}));
  EXPECT_EQ(status().at("obstacle"), "authority");
  enter_names();
  EXPECT_EQ(print('a'), "1");
  EXPECT_EQ(logged("action = 'letterhead.change'"), 2);
}

TEST_F(Originals, AreOnlyForTheIssuingOffice) {
  enter_names();
  EXPECT_EQ(print('a', {}, kSecondOfficer), "NOT_A_PARTICIPANT office");
  EXPECT_EQ(print('a', {}, kTrader), "NOT_A_PARTICIPANT office");
  EXPECT_EQ(outcome(get(kOtherTrader, "prints?number=" + number_)), "UNKNOWN_CERTIFICATE number");
  EXPECT_EQ(status().at("count"), 0);
}

TEST_F(Originals, AReprintNeedsAReasonAndARetryCountsOnce) {
  enter_names();
  EXPECT_EQ(print('a'), "1");
  EXPECT_EQ(print('a'), "1");
  EXPECT_EQ(print('b', {{"reason", " "}}), "MISSING_FIELD reason");
  EXPECT_EQ(print('b', {{"reason", "Paper jam"}}), "2");
  EXPECT_EQ(print('a'), "MISSING_FIELD reason");
  EXPECT_EQ(status().at("printed_at").as_array().size(), 2U);
  EXPECT_EQ(logged("action LIKE 'print.%'"), 2);
  EXPECT_EQ(logged("action = 'print.again' AND reason = 'Paper jam'"), 1);
  ASSERT_TRUE(store_.execute("UPDATE original_prints SET print = ? WHERE print = 2", {kOriginalsPerCertificateMax}));
  EXPECT_EQ(print('c', {{"reason", "Paper jam"}}), "RECORD_FULL number");
}

TEST_F(Originals, ANewRevisionNeedsNoReasonAndEndsTheEarlierOne) {
  enter_names();
  EXPECT_EQ(print('a'), "1");
  test::accept(world_, test::office_key("BW"), test::amend_certificate(world_, number_, {{"parcels", 7}}));
  EXPECT_EQ(print('a'), "WRONG_STATE revision");
  EXPECT_EQ(print('a', {{"revision", 2}}), "2");
}

TEST_F(Originals, EvenARetryNeedsAValidCertificateAndACurrentLedger) {
  enter_names();
  EXPECT_EQ(print('a'), "1");
  is_ledger_current_ = false;
  EXPECT_EQ(print('a'), "UNAVAILABLE node");
  is_ledger_current_ = true;
  test::accept(world_, test::office_key("BW"), test::void_certificate(number_));
  EXPECT_EQ(print('a'), "WRONG_STATE state");
}

TEST_F(Originals, EndWhenTheCertificateExpiresUnshipped) {
  enter_names();
  advance_ms(365 * kDayMs);
  EXPECT_EQ(print('a'), "WRONG_STATE state");
}

TEST_F(Originals, PassFromALostCertificateToItsReplacement) {
  enter_names();
  test::accept(world_, test::office_key("BW"), test::ship(number_), test::lost(number_));
  test::accept(world_, test::office_key("BW"), test::replace(world_, "BW-0000900", number_, "EC"));
  EXPECT_EQ(print('a'), "WRONG_STATE state");
  EXPECT_EQ(print('a', {{"number", "BW-0000900"}}), "1");
}

}  // namespace
}  // namespace kimberlite::office
