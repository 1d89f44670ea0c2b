// Tests how registers supply the dates of shipment and receipt, which only newer rules versions can record.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/registers/process/reader_request.h"
#include "proto/rules_features.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers {
namespace {

constexpr std::uint32_t kWithLocalDates = first_version_with(RulesFeature::kShipAndReceiptDays);
constexpr std::uint32_t kWithoutLocalDates = kWithLocalDates - 1;
constexpr std::string_view kDatedReceipts =
    "Certificate number,Date received (dd/mm/yyyy),Carats\nAO-0000001,21/12/2026,10.00\n";

TEST(LocalDates, FillTheFieldsOfShipmentsAndReceipts) {
  test::Office office;
  office.options.rules_version = kWithLocalDates;
  EXPECT_EQ(office.read(kDatedReceipts), "[receipt.confirm AO-0000001 10.00 2026-12-21]\n");
  EXPECT_EQ(office.read("Certificate number,Date d'expédition,Why entered late\nBW-0000001,2026-12-21,outage\n"
                        "BW-0000002,2026-02-30,outage\n"),
            "[cert.ship BW-0000001 2026-12-21 outage]\n! 3 ship_date\n");
}

TEST(LocalDates, AreNotGuessedFromOtherDates) {
  test::Office office;
  office.options.rules_version = kWithLocalDates;
  EXPECT_EQ(office.read("Certificate number,Date,Carats\nAO-0000001,2026-12-21,10.00\n"),
            "[receipt.confirm AO-0000001 10.00]\n?? columns Date: unread_column\n");
  EXPECT_THAT(office.file().reading->questions.front().choices, ::testing::Contains("receipt_date"));
}

TEST(LocalDates, StayIgnoredAfterAnUpgrade) {
  test::Office office;
  office.options.rules_version = kWithoutLocalDates;
  EXPECT_EQ(office.read(kDatedReceipts), "[receipt.confirm AO-0000001 10.00]\n");
  EXPECT_THAT(office.file().notices, ::testing::ElementsAre(::testing::HasSubstr("fits no field")));
  office.read(kDatedReceipts);
  EXPECT_THAT(office.file().notices, ::testing::IsEmpty());
  const Digest journal = office.file().digest;

  office.options.rules_version = kWithLocalDates;
  EXPECT_EQ(office.read(kDatedReceipts), "[receipt.confirm AO-0000001 10.00]\n");
  EXPECT_EQ(office.file().digest, journal);
  EXPECT_THAT(office.file().notices, ::testing::ElementsAre(::testing::HasSubstr("\"receipt_date\"")));
}

TEST(LocalDates, KeepTheirColumnWhileTheRulesVersionIsUnknown) {
  test::Office office;
  office.options.rules_version = kWithLocalDates;
  const std::string events = office.read(kDatedReceipts);
  office.options.rules_version = kFirstRulesVersion;
  EXPECT_EQ(office.read(kDatedReceipts), events);
}

TEST(LocalDates, AreIgnoredInEventSheetsUnderOlderRules) {
  const std::string sheet = "event,number,ship_date\ncert.ship,BW-0000001,2026-12-21\n";
  test::Office office;
  office.options.rules_version = kWithoutLocalDates;
  EXPECT_EQ(office.read(sheet), "[cert.ship BW-0000001]\n");
  office.options.rules_version = kWithLocalDates;
  EXPECT_EQ(office.read(sheet), "[cert.ship BW-0000001 2026-12-21]\n");
}

TEST(LocalDates, FollowTheRulesVersionInAConsoleRequest) {
  const auto response = [](std::uint32_t version) {
    return handle_reader_request(R"({"file":"in.csv","event":"receipt.confirm","rules":)" + std::to_string(version) +
                                 "}\n" + std::string(kDatedReceipts));
  };
  EXPECT_THAT(response(kWithLocalDates), ::testing::HasSubstr(R"("receipt_date":"2026-12-21")"));
  EXPECT_THAT(response(kWithoutLocalDates), ::testing::Not(::testing::HasSubstr("receipt_date")));
}

}  // namespace
}  // namespace kimberlite::registers
