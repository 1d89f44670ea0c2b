// Tests the validity, the digits and the booking of certificates that are recorded from paper.
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

class PrintedDetails : public Correcting {
 public:
  [[nodiscard]] v1::Event dated(int days_ago, int valid_days, const std::string& number = kPaper) const {
    const int issued = world.today() - days_ago;
    return with(record_printed(world, number, "EC"),
                {{"issue_day", issued}, {"expiry_day", issued + valid_days}, {"late_cause", "found"}});
  }
  void change_to_eight_digits(const std::string& code) {
    for (const Signer& signer : {root(code), root("EC")})
      accept(world, signer,
             event_from({{"action", "prefix.register"}, {"prefix", code}, {"participant", code}, {"digits", 8}}));
  }
};

TEST_F(PrintedDetails, TwoMonthsOfValidityAreRefusedUntilVersion5) {
  start_under_4();
  refused("EC", dated(3, 62), Reason::VALIDITY_TOO_LONG);
  upgrade();
  refused("EC", dated(3, 4000), Reason::VALIDITY_TOO_LONG);
  by("EC", dated(3, 62));
  by("EC", amend(kRecord, {{"expiry_day", world.today() + 180}}));
  refused("BW", with(production(world, kNumber, "EC"), {{"expiry_day", world.today() + 62}}),
          Reason::VALIDITY_TOO_LONG);
}

TEST_F(PrintedDetails, ALongValidityDoesNotLetOneKeyDateGoodsBeforeAnOldBan) {
  ban("EC", "AO");
  world.advance_days(400);
  refused("EC", dated(401, 1000), Reason::BAD_DATES);
  by("EC", with(dated(401, 1000), {{"correction_cause", "found"}}));
  EXPECT_EQ(correction_named(world, "AO-0000001-R1").state(), v1::CORRECTION_STATE_PENDING);
  by("EC", dated(90, 1000, "NA-0000001"));
  by("EC", amend("NA-0000001-EC", {{"issue_day", world.today() - 91}}));
  EXPECT_EQ(missing("NA-0000001-EC"), "second_key:EC");
}

TEST_F(PrintedDetails, EightDigitsAreRefusedUntilVersion5) {
  start_under_4();
  refused("EC", record_printed(world, "AO-12345678", "EC"), Reason::MALFORMED_NUMBER);
  upgrade();
  import_on_paper("AO-12345678");
  refused("EC", record_printed(world, "AO-00000001", "EC"), Reason::MALFORMED_NUMBER);
  refused("BW", production(world, "BW-12345678", "EC"), Reason::MALFORMED_NUMBER);
}

TEST_F(PrintedDetails, ALeadingZeroMakesAnotherNumberUntilVersion5) {
  start_under_4();
  ship_to("EC");
  change_to_eight_digits("BW");
  EXPECT_EQ(World(world).submit(office_key("BW"), production(world, "BW-00000001", "EC")).verdict(), "accepted");
  upgrade();
  refused("BW", production(world, "BW-00000001", "EC"), Reason::DUPLICATE_NUMBER);
  by("BW", lost(kNumber));
  refused("BW", replace(world, "BW-00000001", kNumber, "EC"), Reason::DUPLICATE_NUMBER);
}

TEST_F(PrintedDetails, ALeadingZeroEscapesNoDuplicateOriginOrContest) {
  const v1::Event mixed = with(record_printed(world, kPaper, "EC"), {{"origins", {"AO", "RU"}}});
  const v1::Event padded = record_printed(world, "AO-00000001", "EC");
  by("EC", mixed);
  connect(world, "AO");
  change_to_eight_digits("AO");
  refused("EC", padded, Reason::DUPLICATE_NUMBER);
  by("IN", record_printed(world, "AO-00000001", "IN"));
  EXPECT_TRUE(certificate(kRecord).presented_twice());
  by("AO", contest(kRecord));
  by("EC", void_record(kRecord));
  refused("EC", padded, Reason::ORIGIN_NOT_PROVEN);
  by("EC", with(mixed, {{"number", "AO-00000001"}}));
  EXPECT_TRUE(certificate("AO-00000001-EC").has_contest());
}

TEST_F(PrintedDetails, HistoryEntersTheCurrentTotalUntilVersion5) {
  start_under_4([](v1::Genesis& genesis) {
    make_confidential(genesis);
    genesis.set_rules(4);
  });
  const auto entries_after_import = [&](const std::string& number) {
    by("EC", dated(300, 60, number),
       with(confirm(number + "-EC", "EC"), {{"receipt_day", world.today() - 295}, {"late_cause", "history"}}));
    return record_in<v1::TotalRecord>(world, "EC-import-2007Q1").entries();
  };
  EXPECT_EQ(entries_after_import(kPaper), 1U);
  upgrade();
  EXPECT_EQ(entries_after_import("AO-0000002"), 1U);
}

}  // namespace
}  // namespace kimberlite::ledger
