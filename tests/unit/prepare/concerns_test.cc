// Tests the assessment's edge cases. tests/cluster/concerns/ tests every kind of concern on every surface.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/prepare/advice.h"
#include "node/prepare/preparer.h"
#include "tests/unit/prepare/concern_fixture.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using test::accept;
using test::kNumber;
using test::office_key;

void report_duplicate_of(test::World& world, const std::string& number, const std::string& found = "Mumbai") {
  accept(world, office_key("IN"),
         test::with(R"({"action":"cert.second_paper"})", {{"number", number}, {"found", found}}));
}

Advice advice_for(const test::World& world, const std::string& party, const test::AnyEvent& event) {
  return Preparer(Lookups())
      .review_signed({world.state(), world.state(), world.state(), world.now()}, party, event.event)
      .advice;
}

facts::CertificateAssessment assessment_for(const test::World& world, const std::string& number,
                                            facts::Audience audience = {}) {
  return facts::assess_printed_certificate(
      world.state(), world.now(), {.number = number, .stated_centicarats = {}, .audience = std::move(audience)});
}

TEST(Concerns, EveryKindIsInTheManualAndInTheAgreementTest) {
  const std::string manual = source_file("deploy/manual/concepts/concerns.md");
  const std::string histories = source_file("tests/data/concerns.json");
  for (const facts::ConcernKind& kind : facts::concern_kinds()) {
    const std::string code(kind.code);
    EXPECT_TRUE(manual.contains("| `" + code + "` |")) << code;
    // No history causes this kind, which stands in for a record that the reader lacks.
    if (code == "duplicate_unverified") continue;
    const std::string value = ": \"" + code + "\"";
    EXPECT_TRUE(histories.contains("{\"code\"" + value) || histories.contains("\"visitor\"" + value)) << code;
  }
}

TEST(Concerns, AStopOnASourceBecomesACheckUnlessTheRulesRefuseTheDraw) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  report_duplicate_of(world, kNumber);
  const auto reexport = test::reexport(world, "EC-0000001", "IN", {{kNumber, 100}}, "BW");
  EXPECT_EQ(concern_codes(advice_for(world, "EC", reexport).concerns),
            ConcernCodes{"check duplicate_reported from BW-0000001"});
  EXPECT_TRUE(advice_for(world, "EC", reexport).stops.empty());

  world.impose("M-BW", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(advice_for(world, "EC", reexport).stops, std::vector<std::string_view>{"stock_embargoed"});
  test::expect_refused(world, office_key("EC"), reexport, Reason::ORIGIN_EMBARGOED);
}

TEST(Concerns, AStopDoesNotKeepAnOfficeFromHoldingTheGoods) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  report_duplicate_of(world, kNumber);
  EXPECT_EQ(advice_for(world, "EC", test::confirm(kNumber, "EC")).stops.size(), 1U);
  const Advice hold = advice_for(world, "EC", test::hold(kNumber));
  EXPECT_EQ(concern_codes(hold.concerns), ConcernCodes{"stop duplicate_reported"});
  EXPECT_TRUE(hold.stops.empty());
}

TEST(Concerns, AnEventThatIsEnteredLateIsAssessedOnItsOwnDate) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const std::int32_t expiry_day = world.state().certificate(kNumber).expiry_day();
  world.advance_days(test::kValidityDays + 10);
  const auto on = [&](std::int32_t day) {
    return concern_codes(
        advice_for(world, "EC", test::with(test::confirm(kNumber, "EC"), {{"receipt_day", day}})).concerns);
  };
  EXPECT_EQ(on(expiry_day), ConcernCodes{});
  EXPECT_EQ(on(expiry_day + 1), ConcernCodes{"check expired_in_transit"});
}

TEST(Concerns, APaperConfirmationIsAssessedOnItsOwnDate) {
  test::World world = ledger::partial_world();
  accept(world, test::office_key("BW"), test::production(world, kNumber, "AO"), test::ship(kNumber));
  const std::int32_t expiry_day = world.state().certificate(kNumber).expiry_day();
  world.advance_days(test::kValidityDays + 10);
  const auto on = [&](std::int32_t day) {
    return concern_codes(
        advice_for(world, "BW", test::with(ledger::record_receipt(world, kNumber), {{"receipt_day", day}})).concerns);
  };
  EXPECT_EQ(on(expiry_day), ConcernCodes{});
  EXPECT_EQ(on(expiry_day + 1), ConcernCodes{"check expired_in_transit"});
}

TEST(Concerns, ATradersReportAloneDoesNotKeepACertificateValid) {
  test::World world = test::new_world(5);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  world.advance_days(test::kValidityDays - 5);
  accept(world, test::trader("EC"), test::acknowledge(kNumber));
  const auto codes = [&] { return concern_codes(advice_for(world, "EC", test::hold(kNumber)).concerns); };
  world.advance_days(10);
  EXPECT_EQ(codes(), ConcernCodes{});
  world.advance_days(30);
  EXPECT_EQ(codes(), ConcernCodes{"check expired_in_transit"});
}

TEST(Concerns, ACorrectionDoesNotShowTheStopThatItCures) {
  test::World world = test::new_world(5);
  test::certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
  accept(world, test::root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  const auto with_zone = [&](const char* zone) {
    v1::CorrectCertificate details;
    details.set_number(kNumber);
    details.set_importer("EC");
    details.set_zone(zone);
    return concern_codes(advice_for(world, "BW", details).concerns);
  };
  EXPECT_EQ(with_zone("BW-A"), ConcernCodes{"stop trade_barred"});
  EXPECT_EQ(with_zone("BW-B"), ConcernCodes{});
}

TEST(Concerns, AnOutsiderCannotTellAPrivateConcernFromNone) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const facts::Audience outsider{.may_read = [](const std::string&) { return false; }};
  const facts::CertificateAssessment clean = assessment_for(world, kNumber, outsider);
  EXPECT_EQ(clean.headline(), v1::PAPER_VERDICT_GENUINE);

  accept(world, test::trader("EC"), test::with(test::acknowledge(kNumber), {{"seals_intact", false}}));
  EXPECT_EQ(assessment_for(world, kNumber).headline(), v1::PAPER_VERDICT_CONCERNS);
  const facts::CertificateAssessment reported = assessment_for(world, kNumber, outsider);
  EXPECT_EQ(reported.headline(), clean.headline());
  EXPECT_EQ(facts::concern_lines(reported.concerns), facts::concern_lines(clean.concerns));

  report_duplicate_of(world, kNumber);
  const facts::CertificateAssessment stopped = assessment_for(world, kNumber, outsider);
  EXPECT_EQ(stopped.verdict, v1::PAPER_VERDICT_SECOND_PAPER);
  EXPECT_EQ(boost::json::serialize(facts::to_json(stopped.concerns.list.at(0))),
            R"({"code":"duplicate_reported","level":"stop","title":"Duplicate reported","text":"Duplicate reported.",)"
            R"("values":{},"withheld":true})");
}

TEST(Concerns, RecordsThatAreNotAtHandAreNamed) {
  struct NoRecords : StateReader {
    [[nodiscard]] std::optional<std::string> get(std::string_view /*key*/) const override {
      throw facts::RecordUnavailable{};
    }
  };
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const auto assess_alone = [&] {
    return facts::assess_certificate(NoRecords(), world.now(), world.state().certificate(kNumber));
  };
  EXPECT_EQ(assess_alone().headline(), v1::PAPER_VERDICT_PARTLY_CHECKED);
  EXPECT_EQ(facts::describe_unchecked(assess_alone().concerns),
            "Not checked: incident reports; measures, bans and closed areas.");
  report_duplicate_of(world, kNumber);
  EXPECT_EQ(assess_alone().verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(concern_codes(assess_alone().concerns), ConcernCodes{"check duplicate_unverified"});
  facts::CertificateAssessment told_by_node = assess_alone();
  told_by_node.concerns = assessment_for(world, kNumber).concerns;
  facts::derive_verdict_from_concerns(world.state().certificate(kNumber), told_by_node);
  EXPECT_EQ(told_by_node.verdict, v1::PAPER_VERDICT_SECOND_PAPER);

  const facts::Audience failing{.messages = [](const auto&) { return fail(Reason::UNAVAILABLE, "office", "locked"); }};
  EXPECT_EQ(assessment_for(world, kNumber, failing).concerns.missing, std::set{facts::Facts::kMessages});
}

TEST(Concerns, GoodsOnTheirWayBackShowWhyTheyWereRefused) {
  const auto cause_in = [](v1::CertificateState state) {
    test::World world = test::new_world(4);
    return assessment_for(world, test::certificate_in(world, state)).concerns.list.at(0).values.at("cause");
  };
  EXPECT_EQ(cause_in(v1::CERTIFICATE_STATE_RETURNING), cause_in(v1::CERTIFICATE_STATE_REFUSED));
  EXPECT_EQ(cause_in(v1::CERTIFICATE_STATE_FORFEITED), cause_in(v1::CERTIFICATE_STATE_SEIZED));
}

TEST(Concerns, TheTradersReportBecomesANoteOnceAnOfficeHasConfirmedTheReceipt) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  // The trader's weight is within the tolerance of the declared one.
  accept(world, test::trader("EC"),
         test::with(test::acknowledge(kNumber, test::kWeight - 100), {{"seals_intact", false}}));
  EXPECT_EQ(concern_codes(assessment_for(world, kNumber).concerns), ConcernCodes{"check seals"});
  accept(world, office_key("EC"), test::confirm(kNumber, "EC", test::kWeight / 2));
  EXPECT_EQ(concern_codes(assessment_for(world, kNumber).concerns),
            (ConcernCodes{"note seals", "note importer_confirmed", "note short_delivery"}));
}

TEST(Concerns, AHoldAfterATradersReportNamesTheImporterAsTheOneToAsk) {
  test::World world = test::new_world(4);
  accept(world, office_key("BW"), test::production(world, kNumber, "IN"), test::ship(kNumber));
  accept(world, test::trader("IN"), test::acknowledge(kNumber, test::kWeight / 2));
  const facts::CertificateAssessment held = assessment_for(world, kNumber);
  EXPECT_EQ(facts::fill_placeholders(facts::verdict_texts(held.verdict).order(), held), "Keep the goods, and ask IN.");
}

TEST(Concerns, BracesInAUsersTextStayText) {
  test::World world = test::new_world(4);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  report_duplicate_of(world, kNumber, "{reporter} {cause}");
  EXPECT_TRUE(
      facts::describe(assessment_for(world, kNumber).concerns.list.at(0)).ends_with("Report: {reporter} {cause}"));
}

TEST(Concerns, ARestrictedOriginIsFoundThroughOldMixedGoods) {
  test::World world = test::new_world(3);
  accept(world, office_key("EC"), test::reexport(world, "EC-0000001", "AE", {{"OPEN-EC-ZA", 499}, {"OPEN-EC-2007", 1}}),
         test::ship("EC-0000001"));
  accept(world, office_key("AE"), test::confirm("EC-0000001", "AE", 500));
  accept(world, office_key("AE"), test::reexport(world, "AE-0000001", "IN", {{"EC-0000001", 500}}));
  EXPECT_EQ(concern_codes(assessment_for(world, "AE-0000001").concerns), ConcernCodes{});
  world.impose("M-ZA", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(concern_codes(assessment_for(world, "AE-0000001").concerns), ConcernCodes{"check hidden_origin"});
}

}  // namespace
}  // namespace kimberlite::prepare
