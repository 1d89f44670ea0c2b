// Tests how far the assessment reaches beyond a certificate's own record, and what each reader learns of that.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/access/reader.h"
#include "node/facts/concerns/mine_search.h"
#include "node/facts/state_view.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/prepare/advice.h"
#include "tests/unit/prepare/concern_fixture.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::prepare {
namespace {

using facts::Facts;
using test::kNumber;
using test::office_key;

class ConcernReach : public ConcernTest {
 protected:
  /// Receives the shipped goods, and ships them on between EC and ZA. Returns the new number.
  std::string pass_on(const std::string& source, const boost::json::object& fields = {}) {
    receive_goods(source);
    const v1::CertificateRecord goods = world_.state().certificate(source);
    const std::string& hub = goods.importer();
    std::string number = test::certificate_number(hub, ++serial_);
    const auto issue =
        test::reexport(world_, number, hub == "EC" ? "ZA" : "EC", {{source, test::kWeight}}, goods.origin());
    as_office(hub, test::with(issue, fields), test::ship(number));
    return number;
  }

  /// Returns the number of the replacement.
  std::string lose_and_replace(const std::string& lost) {
    std::string number = test::certificate_number("BW", ++serial_);
    as_office("BW", test::lost(lost), test::replace(world_, number, lost, "EC"));
    return number;
  }

  /// Ships goods to AE, whose trader receives them without an office.
  std::string ship_to_trader() {
    std::string number = test::certificate_number("BW", ++serial_);
    as_office("BW", test::production(world_, number, "AE"), test::ship(number));
    test::accept(world_, test::trader("AE"), test::acknowledge(number));
    EXPECT_TRUE(world_.state().certificate(number).unchecked());
    return number;
  }

  [[nodiscard]] facts::CertificateAssessment check_as(const access::Reader& reader,
                                                      const std::string& number = kNumber) const {
    const auto may_read = [&](const std::string& key) {
      return access::redacted_record(reader, key, world_.state().get(key), &world_.state()).has_value();
    };
    return facts::assess_printed_certificate(world_.state(), world_.now(),
                                             {.number = number, .stated_centicarats = {}, .audience = {may_read}});
  }

  /// Returns everything that the visitor and the two traders are told.
  [[nodiscard]] boost::json::array told_to_outsiders(const std::string& number) const {
    boost::json::array all;
    for (const access::Reader& reader : {visitor_, trader_of("BW"), trader_of("EC")}) {
      const facts::CertificateAssessment check = check_as(reader, number);
      EXPECT_NE(facts::verdict_texts(check.headline()).colour(), v1::VerdictOption::GREEN);
      boost::json::object told{{"verdict", v1::PaperVerdict_Name(check.verdict)},
                               {"headline", v1::PaperVerdict_Name(check.headline())},
                               {"text", facts::fill_placeholders(check.text, check)}};
      facts::add_to_json(check.concerns, told);
      all.emplace_back(told);
    }
    return all;
  }

  static access::Reader trader_of(const std::string& party) {
    return {access::AccessScope::kOwnParcels, party, test::default_trader(party)};
  }

  const access::Reader visitor_{};
  const access::Reader officer_{access::AccessScope::kEverything};

 private:
  std::size_t serial_ = 1;
};

TEST_F(ConcernReach, AThirdPartysNoteCannotDelayTrade) {
  attach_note(office_key("IN"));
  attach_note(test::observer("WDC"));
  EXPECT_EQ(codes(), ConcernCodes(2, "note note_attached"));
  EXPECT_EQ(check_as(officer_).headline(), v1::PAPER_VERDICT_VALID);
}

TEST_F(ConcernReach, ANoteOfEitherGovernmentIsACheckUntilTheReceipt) {
  attach_note(office_key("BW"));
  EXPECT_EQ(assessed().list.at(0).values,
            (boost::json::object{{"participant", "BW"}, {"record", kNumber}, {"message", "Do not release"}}));
  EXPECT_EQ(check_as(officer_).headline(), v1::PAPER_VERDICT_CONCERNS);
  ship_goods();
  attach_note(test::root("EC"));
  EXPECT_EQ(codes(), ConcernCodes(2, "check note_attached"));
  const std::string reexport = pass_on(kNumber);
  EXPECT_EQ(codes(reexport), ConcernCodes{});
  world_.advance_days(1);
  attach_note(office_key("BW"));
  EXPECT_EQ(codes(reexport), ConcernCodes{"note note_attached from BW-0000001"});
  EXPECT_EQ(codes(), ConcernCodes(3, "note note_attached"));
}

TEST_F(ConcernReach, ATradersReceiptDoesNotEndTheCheckOfANote) {
  const std::string number = ship_to_trader();
  attach_note(office_key("BW"), number);
  EXPECT_EQ(codes(number), ConcernCodes{"check note_attached"});
  receive_goods(number);
  EXPECT_EQ(codes(number), ConcernCodes{"note note_attached"});
}

TEST_F(ConcernReach, AReexportIsNotSilentAboutANoteThatIsStillACheck) {
  const std::string source = ship_to_trader();
  attach_note(office_key("BW"), source);
  as_office("AE", test::reexport(world_, "AE-0000001", "EC", {{source, 100}}, "BW"));
  EXPECT_EQ(codes("AE-0000001"), ConcernCodes{"check note_attached from " + source});
}

TEST_F(ConcernReach, AReplacementHasTheFindingsAboutAllItsPredecessors) {
  ship_goods();
  const std::string second = lose_and_replace(kNumber);
  const std::string third = lose_and_replace(second);
  attach_note(office_key("BW"));
  as_root("IN", compare_stones("BW", "not_consistent", second));
  revoke_licence("BW-MINE");
  EXPECT_EQ(codes(third), (ConcernCodes{"check note_attached", "check footprint_differs", "check licence_revoked"}));
  EXPECT_EQ(assessed(third).list.at(0).values.at("record"), kNumber);
}

TEST_F(ConcernReach, APaperThatIsRecordedAgainKeepsItsFindings) {
  const v1::Event record = ledger::record_printed(world_, "AO-0000001", "EC");
  as_office("EC", record);
  attach_note(office_key("EC"), "AO-0000001-EC");
  as_root("IN", compare_stones("CI", "consistent", "AO-0000001-EC"));
  as_office("EC", ledger::void_record("AO-0000001-EC"), record);
  EXPECT_EQ(codes("AO-0000001-EC2"), (ConcernCodes{"check note_attached", "check footprint_matches"}));
}

TEST_F(ConcernReach, AReplacementDoesNotHideAnUndoneSeizure) {
  ship_goods();
  as_office("EC", test::seize(kNumber));
  as_office("EC", test::undo_step(world_, kNumber, "seizure"));
  ASSERT_EQ(codes(), ConcernCodes{"check step_undone"});
  EXPECT_EQ(codes(lose_and_replace(kNumber)), ConcernCodes{"check step_undone"});
}

TEST_F(ConcernReach, OnlyAConfirmedAdverseComparisonIsACheck) {
  struct Case {
    const char* territory;
    const char* verdict;
    ConcernCodes unconfirmed;
    ConcernCodes confirmed;
  };
  const Case cases[] = {{"BW", "consistent", {}, {}},
                        {"BW", "not_conclusive", {}, {}},
                        {"BW", "not_consistent", {"note footprint_differs"}, {"check footprint_differs"}},
                        {"CI", "not_consistent", {}, {}},
                        {"CI", "not_conclusive", {}, {}},
                        {"CI", "consistent", {"note footprint_matches"}, {"check footprint_matches"}},
                        {"RU", "consistent", {"note footprint_matches"}, {"check footprint_matches"}},
                        {"ZA", "consistent", {"note footprint_matches"}, {"note footprint_matches"}}};
  as_root("EC", R"({"action":"ban.impose","origin":"RU","instrument":"Act 1"})");
  const test::World start = world_;
  for (const Case& each : cases) {
    SCOPED_TRACE(std::string(each.territory) + " " + each.verdict);
    world_ = start;
    const v1::Event confirmation = compare_stones(each.territory, each.verdict);
    EXPECT_EQ(codes(), each.unconfirmed);
    as_root("IN", confirmation);
    EXPECT_EQ(codes(), each.confirmed);
  }
}

TEST_F(ConcernReach, StonesNeedToFitOnlyOneAreaOfTheirCountry) {
  as_root("IN", compare_stones("BW", "not_consistent"));
  const v1::Event confirmation = compare_stones("BW", "consistent");
  EXPECT_EQ(codes(), ConcernCodes{"check footprint_differs"});
  as_root("IN", confirmation);
  EXPECT_EQ(codes(), ConcernCodes{"note footprint_differs"});
}

TEST_F(ConcernReach, MixedGoodsNeedNotFitAFootprint) {
  as_office("EC", test::with(ledger::record_printed(world_, "AO-0000001", "EC"), {{"origins", "AO,NA"}}));
  as_root("IN", compare_stones("AO", "not_consistent", "AO-0000001-EC"));
  EXPECT_EQ(codes("AO-0000001-EC"), ConcernCodes{"note footprint_differs"});
}

TEST_F(ConcernReach, AComparisonIsInheritedOneStepAndThenNamedAsUnexamined) {
  ship_goods();
  as_root("IN", compare_stones("CI", "consistent"));
  const std::string first = pass_on(kNumber);
  EXPECT_EQ(codes(first), ConcernCodes{"check footprint_matches from BW-0000001"});
  EXPECT_EQ(assessed(first).unexamined, std::set<Facts>{});
  const std::string second = pass_on(first);
  EXPECT_EQ(codes(second), ConcernCodes{});
  EXPECT_EQ(assessed(second).unexamined, std::set{Facts::kEarlierShipments});
}

TEST_F(ConcernReach, ALicenceThatWasRevokedBeforeTheShipmentIsACheckAtEveryLevel) {
  revoke_licence("BW-MINE");
  world_.advance_days(1);
  ship_goods();
  std::string number = kNumber;
  for (int level = 1; level <= 5; ++level) {
    number = pass_on(number);
    EXPECT_EQ(codes(number), ConcernCodes{"check licence_revoked from BW-0000001"}) << level;
  }
}

TEST_F(ConcernReach, ALaterRevocationOrClosureIsANoteFromTheSecondLevel) {
  ship_goods();
  const std::string first = pass_on(kNumber);
  const std::string second = pass_on(first);
  world_.advance_days(1);
  revoke_licence("BW-BUYER");
  as_root("BW", R"({"action":"area.close","zone":"BW-NORTH","cause":"Unrest"})");
  EXPECT_EQ(codes(first), (ConcernCodes{"check area_closed from BW-0000001", "check licence_revoked from BW-0000001"}));
  EXPECT_EQ(codes(second), (ConcernCodes{"note area_closed from BW-0000001", "note licence_revoked from BW-0000001"}));
}

TEST_F(ConcernReach, OnlyTheDeeperSearchEndsAtAnAllocationAndSaysSo) {
  revoke_licence("BW-MINE");
  world_.advance_days(1);
  ship_goods();
  const test::World start = world_;
  for (int allocated = 1; allocated <= 3; ++allocated) {
    SCOPED_TRACE(allocated);
    world_ = start;
    std::string number = pass_on(kNumber, {{"allocated", allocated == 1}});
    EXPECT_EQ(codes(number), ConcernCodes{"check licence_revoked from BW-0000001"});
    for (int level = 2; level <= 3; ++level) number = pass_on(number, {{"allocated", allocated == level}});
    EXPECT_EQ(codes(number), ConcernCodes{});
    EXPECT_EQ(assessed(number).unexamined, (std::set{Facts::kMineRecords, Facts::kEarlierShipments}));
  }
}

TEST_F(ConcernReach, TheSearchEitherFindsTheMineOrNamesItsLimitAndStopsReading) {
  revoke_licence("BW-MINE");
  world_.advance_days(1);
  ship_goods();
  std::string number = kNumber;
  for (std::size_t level = 0; level < facts::kEarlierRecordsMax + 2; ++level) {
    number = pass_on(number);
    ASSERT_EQ(codes(number).size(), 1U) << level;
  }
  EXPECT_TRUE(codes(number).at(0).starts_with("note search_limit from "));
  EXPECT_EQ(check_as(officer_, number).headline(), v1::PAPER_VERDICT_VALID);
  const auto reads_for = [&](const std::string& id) {
    std::size_t reads = 0;
    const auto count = [&](std::string_view key) {
      ++reads;
      return world_.state().get(key);
    };
    facts::Assessor(facts::StateView(count, &world_.state()), world_.now()).of_id(id);
    return reads;
  };
  const std::size_t at_limit = reads_for(number);
  EXPECT_EQ(reads_for(pass_on(pass_on(number))), at_limit);
}

TEST_F(ConcernReach, AFileNamesWhatOnlyALiveLedgerShows) {
  attach_note(office_key("BW"));
  as_root("IN", compare_stones("CI", "consistent"));
  revoke_licence("BW-BUYER");
  bool has_notes = true;
  const facts::StateView file([&](std::string_view key) {
    if (!has_notes && key.starts_with("notes/")) throw facts::RecordUnavailable{};
    return world_.state().get(key);
  });
  const auto from_file = [&] {
    return facts::assess_certificate(file, world_.now(), world_.state().certificate(kNumber));
  };
  EXPECT_EQ(concern_codes(from_file().concerns), ConcernCodes{"check note_attached"});
  has_notes = false;
  EXPECT_EQ(from_file().headline(), v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(facts::unexamined_names(from_file().concerns),
            (std::vector<std::string>{"notes", "comparisons", "indirect_restrictions", "mine_records"}));
  revoke_licence("BW-MINE");
  EXPECT_EQ(concern_codes(from_file().concerns), ConcernCodes{"check licence_revoked"});
}

TEST_F(ConcernReach, AProposedMeasureIsACheckOnlyBetweenItsAdoptionAndItsUse) {
  as_root("IN", ledger::motion_for(world_, measure_on("BW")));
  ledger::support_by_four(world_, "MO-1");
  EXPECT_EQ(codes(), ConcernCodes{"note measure_proposed"});
  EXPECT_TRUE(check_as(trader_of("EC")).concerns.unexamined.contains(Facts::kIndirectRestrictions));
  world_.advance_days(10);
  as_root("IN", ledger::close_as("MO-1", "adopted"));
  EXPECT_EQ(codes(), ConcernCodes{"check measure_proposed"});
  ship_goods();
  EXPECT_EQ(codes(), ConcernCodes{"note measure_proposed"});
  const test::World adopted = world_;
  as_root("EC", ledger::proposed_in(world_, "MO-1"));
  EXPECT_EQ(codes(), ConcernCodes{"check measure"});
  world_ = adopted;
  world_.advance_days(365);
  EXPECT_EQ(codes(), ConcernCodes{"check expired_in_transit"});
}

TEST_F(ConcernReach, AProposedSuspensionOfTheImporterConcernsUnshippedGoods) {
  as_office("BW", test::production(world_, "BW-0000002", "ZA"));
  ledger::adopt_event(world_, measure_on("ZA"));
  EXPECT_EQ(codes("BW-0000002"), ConcernCodes{"check measure_proposed"});
  EXPECT_EQ(codes(), ConcernCodes{});
}

TEST_F(ConcernReach, AnEmbargoReachesTheReexportsOfAPaperWithoutAnOrigin) {
  as_office("EC", test::with(ledger::record_printed(world_, "AO-0000001", "EC"), {{"origins", nullptr}}));
  const std::string first = pass_on("AO-0000001-EC", {{"unknown_origin", true}});
  const std::string second = pass_on(first, {{"unknown_origin", true}});
  EXPECT_EQ(codes(second), ConcernCodes{});
  boost::json::object embargo = measure_on("AO");
  embargo["kind"] = "embargo_origin";
  embargo["resolution"] = "Resolution 1";
  ledger::adopt_event(world_, embargo);
  EXPECT_EQ(codes(second), ConcernCodes{"check measure_proposed"});
  as_root("EC", ledger::proposed_in(world_, "MO-1"));
  for (const std::string& id : {std::string("AO-0000001-EC"), first, second})
    EXPECT_EQ(codes(id), ConcernCodes{"check origin_unstated"}) << id;
  EXPECT_EQ(check_as(visitor_, second).verdict, v1::PAPER_VERDICT_RESTRICTED);
  EXPECT_EQ(check_as(trader_of("ZA"), second).headline(), v1::PAPER_VERDICT_CONCERNS);
}

TEST_F(ConcernReach, ABanReachesAPaperWithoutAnOriginBeforeAndAfterItIsRecorded) {
  as_root("EC", R"({"action":"ban.impose","origin":"AO","instrument":"Act 1","start_date":"2007-01-01"})");
  const v1::Event paper = test::with(ledger::record_printed(world_, "AO-0000001", "EC"), {{"origins", nullptr}});
  const Advice advice = advise(
      {.state = world_.state(), .signer = {"EC", world_.now()}, .usual = [](const auto&...) { return std::nullopt; }},
      paper);
  EXPECT_EQ(concern_codes(advice.concerns), ConcernCodes{"check origin_unstated"});
  as_office("EC", paper);
  const facts::CertificateAssessment seen = check_as(visitor_, "AO-0000001");
  EXPECT_EQ(seen.verdict, v1::PAPER_VERDICT_RESTRICTED);
  EXPECT_FALSE(seen.text.contains("genuine"));
}

TEST_F(ConcernReach, AnUnrelatedCorrectionDoesNotPutStockUnderALaterBan) {
  as_office("EC", ledger::record_printed(world_, "AO-0000001", "EC"));
  receive_goods("AO-0000001-EC");
  world_.advance_days(1);
  as_root("EC", R"({"action":"ban.impose","origin":"AO","instrument":"Act 1","start_date":"2007-01-01"})");
  ASSERT_EQ(codes("AO-0000001-EC"), ConcernCodes{});
  as_office("EC", test::amend_certificate(world_, "AO-0000001-EC", {{"seals", boost::json::array(1, "S-2")}}));
  EXPECT_EQ(codes("AO-0000001-EC"), ConcernCodes{"note corrected"});
}

TEST_F(ConcernReach, NotesAndComparisonsLeaveNoTraceForVisitorsAndTraders) {
  const auto expect_no_trace_on = [&](const std::string& number) {
    const test::World without = world_;
    const boost::json::array before = told_to_outsiders(number);
    attach_note(office_key("BW"));
    attach_note(office_key("EC"), number);
    as_root("IN", compare_stones("BW", "not_consistent"));
    as_root("IN", compare_stones("CI", "consistent", number));
    EXPECT_EQ(told_to_outsiders(number), before) << number;
    EXPECT_EQ(check_as({access::AccessScope::kWithoutDollars, "WDC"}, number).headline(), v1::PAPER_VERDICT_CONCERNS);
    world_ = without;
  };
  expect_no_trace_on(kNumber);
  ship_goods();
  expect_no_trace_on(kNumber);
  const std::string replacement = lose_and_replace(kNumber);
  expect_no_trace_on(replacement);
  expect_no_trace_on(pass_on(replacement));
}

TEST_F(ConcernReach, AVisitorGetsTheSameWordsForABanAndForAMeasure) {
  ship_goods();
  const test::World shipped = world_;
  as_root("EC", R"({"action":"ban.impose","origin":"BW","instrument":"Act 1","start_date":"2007-01-01"})");
  EXPECT_EQ(check_as(visitor_).headline(), v1::PAPER_VERDICT_RESTRICTED);
  const boost::json::value banned = told_to_outsiders(kNumber).at(0);
  world_ = shipped;
  world_.impose("M-BW", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(told_to_outsiders(kNumber).at(0), banned);
  receive_goods();
  EXPECT_EQ(concern_codes(check_as(visitor_).concerns), ConcernCodes{});
}

}  // namespace
}  // namespace kimberlite::prepare
