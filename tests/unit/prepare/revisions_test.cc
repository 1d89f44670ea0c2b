// Tests the verdicts on the printed revisions of an amended certificate, and the changes that they list.
#include "node/facts/verdicts/revisions.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/facts/verdicts/printed_certificate.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using namespace test;

class PrintedRevisions : public testing::Test {
 protected:
  using Changes = std::vector<facts::FieldChange>;

  /// Returns the id of the proposal's envelope.
  std::string propose(const boost::json::object& fields) {
    accept(world_, office_key("BW"), amend_certificate(world_, number_, fields));
    return latest_correction(world_, number_).envelope_id();
  }
  facts::CertificateAssessment check(std::optional<std::uint32_t> revision, const std::string& envelope_id = "",
                                     std::optional<std::int64_t> weight = {}) {
    return facts::assess_printed_certificate(world_.state(), world_.now(),
                                             {.number = number_,
                                              .stated_centicarats = weight,
                                              .is_state_current = is_current_,
                                              .revision = revision,
                                              .envelope_id = envelope_id});
  }
  facts::PrintedChanges changes(std::uint32_t revision, facts::ChangeDetail detail) {
    return facts::Revisions(world_.state(), world_.state().certificate(number_)).changes_since(revision, detail);
  }

  World world_{small_genesis(5)};
  std::string number_ = certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  std::string issue_ = world_.state().certificate(number_).history(0).envelope_id();
  bool is_current_ = true;
};

TEST_F(PrintedRevisions, ARedirectedCopyIsNeverValidByItsNumberAndWeight) {
  EXPECT_EQ(check({}, "", kWeight).verdict, v1::PAPER_VERDICT_VALID);
  const std::string second = propose({{"importer", "IN"}, {"importer_trader", ""}});
  EXPECT_EQ(check({}, "", kWeight).verdict, v1::PAPER_VERDICT_AMENDED);
  EXPECT_EQ(facts::assess_certificate(world_.state(), world_.now(), world_.state().certificate(number_)).verdict,
            v1::PAPER_VERDICT_AMENDED);
  EXPECT_EQ(check(1, "", kWeight).verdict, v1::PAPER_VERDICT_CORRECTED);
  EXPECT_EQ(check(1, issue_).verdict, v1::PAPER_VERDICT_CORRECTED);
  EXPECT_EQ(check(2, second).verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(check(1, second).verdict, v1::PAPER_VERDICT_FORGED);
  EXPECT_EQ(check(3).verdict, v1::PAPER_VERDICT_ALTERED);
  is_current_ = false;
  EXPECT_EQ(check(3, "", 2 * kWeight).verdict, v1::PAPER_VERDICT_CANNOT_TELL);
  EXPECT_FALSE(check(3, "", 2 * kWeight).last_known) << "it would be the result for another revision";
}

TEST_F(PrintedRevisions, OnlyTheAppliedProposalOfARevisionCounts) {
  accept(world_, office_key("EC"), arrive(number_));
  const auto sign = [&] { accept(world_, office_key("EC"), sign_correction(latest_correction(world_, number_))); };
  const std::string refused = propose({{"carats", "7.00"}});
  EXPECT_EQ(check(2, refused).verdict, v1::PAPER_VERDICT_NOT_IN_EFFECT);
  EXPECT_EQ(check(1, issue_).of_revision, v1::PAPER_VERDICT_VALID);
  accept(world_, office_key("EC"), reject_correction(latest_correction(world_, number_)));
  const std::string lapsed = propose({{"carats", "8.00"}});
  accept(world_, office_key("EC"), hold(number_));
  const std::string applied = propose({{"carats", "9.00"}});
  for (const auto expected : {v1::PAPER_VERDICT_VALID, v1::PAPER_VERDICT_CORRECTED}) {
    if (expected == v1::PAPER_VERDICT_CORRECTED) propose({{"carats", "10.00"}});
    sign();
    EXPECT_EQ(check(2, applied).of_revision, expected);
    EXPECT_EQ(check({}, "", 900).of_weight, expected);
    for (const std::string& other : {refused, lapsed, std::string(32, 'x')})
      EXPECT_EQ(check(2, other).verdict, v1::PAPER_VERDICT_NOT_IN_EFFECT);
    EXPECT_EQ(check({}, "", 700).verdict, v1::PAPER_VERDICT_ALTERED);
  }
}

TEST_F(PrintedRevisions, ListsTheChangesAsFarAsTheReaderMayKnowThem) {
  propose({{"carats", "8.00"}, {"usd", "5.00"}, {"zone", "NORTH"}});
  propose({{"carats", "9.00"}, {"seals", boost::json::array{"S-9"}}});
  propose({{"carats", "10.00"}, {"usd", "6.00"}});
  const facts::FieldChange weight{"carats", "", "8.00", "10.00"};
  const auto named = [](const char* field) { return facts::FieldChange{field, "", "", ""}; };
  EXPECT_EQ(changes(2, facts::ChangeDetail::kAll).amended,
            (Changes{weight, {"usd", "", "5.00", "6.00"}, named("seals")}));
  EXPECT_EQ(changes(2, facts::ChangeDetail::kWithoutPrices).amended, (Changes{weight, named("usd"), named("seals")}));
  EXPECT_EQ(changes(2, facts::ChangeDetail::kNames).amended, (Changes{named("carats"), named("usd"), named("seals")}));
  EXPECT_EQ(changes(4, facts::ChangeDetail::kAll).amended, Changes{});
}

TEST_F(PrintedRevisions, AChangeToAllocatedSourcesIsNamed) {
  accept(world_, office_key("EC"), with(confirm(number_, "EC"), {{"cause", "inspected"}}));
  accept(world_, office_key("EC"), reexport(world_, "EC-0000001", "IN", {{number_, 100}}, "BW"));
  number_ = "EC-0000001";
  accept(world_, office_key("EC"), amend_certificate(world_, number_, {{"allocated", true}}));
  EXPECT_EQ(changes(1, facts::ChangeDetail::kAll).amended, (Changes{{"allocated", "", "", ""}}));
}

TEST_F(PrintedRevisions, AnotherImportingTraderLeavesThePrintValid) {
  accept(world_, office_key("EC"), correction_of<v1::CorrectTrader>(world_, number_));
  EXPECT_EQ(check(1, issue_).verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(check({}).verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(changes(1, facts::ChangeDetail::kAll).later, (Changes{{"importer_trader", "", "EC-TRADER-01", ""}}));
}

TEST_F(PrintedRevisions, NamesTheOfficeAndDayOfTheEntryThatStands) {
  const auto author = [&](std::uint32_t revision) { return std::pair(check(revision).party, check(revision).at); };
  const auto exporter_now = [&] { return std::pair(std::string("BW"), world_.now()); };
  const auto shipped = exporter_now();
  world_.advance_days(1);
  propose({{"parcels", 7}});
  const auto amended = exporter_now();
  world_.advance_days(1);
  accept(world_, office_key("EC"), hold(number_));
  accept(world_, office_key("EC"), undo_step(world_, number_, "hold"));
  EXPECT_EQ(author(2), shipped);
  EXPECT_EQ(author(1), amended);
  accept(world_, office_key("BW"), cancel_shipment(world_, number_));
  EXPECT_EQ(check(2).verdict, v1::PAPER_VERDICT_VOID);
  EXPECT_EQ(author(2), exporter_now());
}

TEST_F(PrintedRevisions, AReplacementStartsAgainAtRevisionOne) {
  const std::string second = propose({{"parcels", 7}});
  accept(world_, office_key("BW"), lost(number_), replace(world_, "BW-0000777", number_, "EC"));
  EXPECT_EQ(check(2, second).verdict, v1::PAPER_VERDICT_REPLACED);
  number_ = "BW-0000777";
  EXPECT_EQ(check({}).verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(check(2).verdict, v1::PAPER_VERDICT_ALTERED);
}

TEST_F(PrintedRevisions, ARevisionBeyondTheLimitIsStillCorrected) {
  const std::string second = propose({{"parcels", 7}});
  for (std::size_t more = 0; more <= facts::kAppliedCorrectionsMax; ++more) propose({{"parcels", 8 + more % 2}});
  EXPECT_EQ(check(2, second).verdict, v1::PAPER_VERDICT_CORRECTED);
}

TEST(TypedRevisions, AreWholeNumbersFromOne) {
  EXPECT_EQ(facts::parse_revision("12").value(), 12U);
  for (const char* text : {"", "0", "-1", "2.0", "two", "4294967297"})
    EXPECT_FALSE(facts::parse_revision(text)) << text;
}

}  // namespace
}  // namespace kimberlite::prepare
