// Tests traders' comments and discrepancies.
#include "node/office/remarks.h"

#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

class Remarks : public OfficeFixture {
 protected:
  void SetUp() override {
    for (std::uint64_t number = 1; number <= kShipments; ++number)
      test::accept(world_, test::office_key("ZA"),
                   test::production(world_, test::certificate_number("ZA", number), "BW"));
  }
  Result<json::object> send(const User& user, const char* kind, std::int64_t shipment = 1,
                            const std::string& text = "One stone\nis missing") {
    const std::string number = test::certificate_number("ZA", static_cast<std::uint64_t>(shipment));
    return post(user, "remarks", {{"number", number}, {"kind", kind}, {"text", text}});
  }
  std::string close(const User& user, int id, const char* response = "Weighed again") {
    return outcome(post(user, "remarks", {{"close", id}, {"response", response}}));
  }
  /// Sends `count` remarks, as many for each shipment as it can take.
  void send_many(const char* kind, std::int64_t count) {
    for (std::int64_t sent = 0; sent < count; ++sent)
      accepted(send(kTrader, kind, 1 + sent / kRemarksPerCertificateMax, "Remark " + std::to_string(sent)));
  }

  static constexpr std::uint64_t kShipments = 6;
};

TEST_F(Remarks, ADiscrepancyStaysOpenUntilTheOfficeResponds) {
  accepted(send(kTrader, "comment"));
  accepted(send(kTrader, "discrepancy"));
  const json::object discrepancy{{"id", 2},
                                 {"number", "ZA-0000001"},
                                 {"trader", "BW-TRADER-01"},
                                 {"kind", "discrepancy"},
                                 {"text", "One stone\nis missing"},
                                 {"at", "2027-01-04T09:00:00Z"}};
  ASSERT_EQ(list(kOfficer, "remarks").size(), 1U);
  EXPECT_EQ(list(kOfficer, "remarks").at(0), discrepancy);
  EXPECT_EQ(close(kTrader, 2), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(close(kOfficer, 2, ""), "MISSING_FIELD response");
  EXPECT_EQ(close(kOfficer, 1), "WRONG_STATE close");
  EXPECT_EQ(close(kOfficer, 3), "NOT_FOUND close");
  EXPECT_EQ(close(kOfficer, 2), "ok");
  EXPECT_EQ(close(kSecondOfficer, 2), "WRONG_STATE close");
  EXPECT_EQ(list(kOfficer, "remarks"), json::array());
  EXPECT_EQ(list(kTrader, "remarks?number=ZA-0000001").at(1), changed(discrepancy, {{"response", "Weighed again"}}));
  ASSERT_EQ(notices_.size(), 2U);
  EXPECT_EQ(notices_[0].kind, Notice::Kind::kDiscrepancyReported);
  EXPECT_EQ(notices_[1].kind, Notice::Kind::kDiscrepancyClosed);
  EXPECT_EQ(notices_[1].number, "ZA-0000001");
}

TEST_F(Remarks, ARetryAddsNothingUntilTheOfficeHasResponded) {
  accepted(send(kTrader, "discrepancy"));
  accepted(send(kTrader, "discrepancy"));
  EXPECT_EQ(list(kOfficer, "remarks").size(), 1U);
  EXPECT_EQ(notices_.size(), 1U);
  EXPECT_EQ(close(kOfficer, 1), "ok");
  accepted(send(kTrader, "discrepancy"));
  accepted(send(kTrader, "discrepancy", 1, "Two stones are missing"));
  accepted(send(kTrader, "discrepancy", 2, "Two stones are missing"));
  EXPECT_EQ(list(kOfficer, "remarks").size(), 3U);
}

TEST_F(Remarks, AreOnlyForTheTraderThatTheCertificateNames) {
  accepted(send(kTrader, "discrepancy"));
  EXPECT_EQ(list(kOtherTrader, "remarks"), json::array());
  EXPECT_EQ(list(kOtherTrader, "remarks?number=ZA-0000001"), json::array());
  EXPECT_EQ(outcome(send(kOtherTrader, "comment")), "UNKNOWN_CERTIFICATE number");
  EXPECT_EQ(send(kOtherTrader, "comment").error().message.text(),
            send(kOtherTrader, "comment", 99).error().message.text());
  EXPECT_EQ(outcome(send(kOfficer, "comment")), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(send(kTrader, "complaint")), "BAD_REQUEST kind");
}

TEST_F(Remarks, AreLimitedPerCertificateAndDay) {
  send_many("comment", kRemarksPerDayMax);
  EXPECT_EQ(outcome(send(kTrader, "comment", kShipments)), "RECORD_FULL remarks");
  advance_ms(kDayMs);
  EXPECT_EQ(outcome(send(kTrader, "comment", kShipments)), "ok");
  EXPECT_EQ(outcome(send(kTrader, "comment", 1)), "RECORD_FULL remarks");
}

TEST_F(Remarks, OpenDiscrepanciesAreLimitedAndAllListed) {
  send_many("discrepancy", kOpenDiscrepanciesPerTraderMax);
  EXPECT_EQ(outcome(send(kTrader, "discrepancy", kShipments)), "RECORD_FULL remarks");
  EXPECT_EQ(outcome(send(kTrader, "comment", kShipments)), "ok");
  EXPECT_EQ(close(kOfficer, 1), "ok");
  insert_rows(kOpenDiscrepanciesMax - kOpenDiscrepanciesPerTraderMax + 1,
              "remarks SELECT NULL, 'ZA-0000099', 'T' || i, 'discrepancy', 'x', 0, ''");
  EXPECT_EQ(outcome(send(kTrader, "discrepancy", kShipments)), "RECORD_FULL remarks");
  EXPECT_EQ(std::ssize(list(kOfficer, "remarks")), kOpenDiscrepanciesMax);
  EXPECT_EQ(close(kOfficer, 2), "ok");
  EXPECT_EQ(outcome(send(kTrader, "discrepancy", kShipments)), "ok");
}

}  // namespace
}  // namespace kimberlite::office
