// Tests the guidance for numbers and dates as they are printed, for what offices and traders find on arrival, and for
// closing certificates, under rules versions 4 and 5.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/stock.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/state_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/guidance/actions.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/seals.h"
#include "node/prepare/warnings/warnings.h"
#include "node/prepare/warnings/write_off_warnings.h"
#include "proto/messages/event.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using testing::ElementsAre;
using testing::IsEmpty;

class PaperAndFindings : public testing::TestWithParam<std::uint32_t> {
 protected:
  using Names = std::vector<std::string>;

  static bool is_version_5() { return GetParam() == 5; }
  void export_to(const std::string& importer, std::int64_t weight = kWeight) {
    accept(world_, office_key("BW"), production(world_.today(), kNumber, importer, weight, 100), ship(kNumber));
  }
  [[nodiscard]] bool offers(const std::string& party, const std::string& event) const {
    return std::ranges::any_of(
        guidance::actions_on(world_.state(), {world_.now(), Epoch{1}}, std::string("certificate/") + kNumber,
                             office_key(party).public_key()),
        [&](const guidance::Action& action) { return action.event->name == event; });
  }
  [[nodiscard]] Names warned(const v1::Event& event) const {
    Names all;
    const auto unknown = [](const std::string&) { return std::optional<Usual>(); };
    for (const EventWarning& warning : warnings_about(world_.state(), event, unknown, SigningParty{"EC", world_.now()}))
      all.emplace_back(warning.name);
    return all;
  }
  [[nodiscard]] Names concern_codes() const {
    Names all;
    const facts::Concerns found = facts::Assessor(world_.state(), world_.now()).of_id(kNumber);
    for (const facts::Concern& concern : found.list) all.emplace_back(concern.kind->code);
    return all;
  }
  [[nodiscard]] v1::Event resolved(const v1::Event& event) const {
    return facts::resolve_numbers_in(world_.state(), event, "EC").event;
  }
  [[nodiscard]] std::string checked_id(const std::string& number) const {
    return facts::find_checked_certificate(world_.state(), number, std::nullopt)
        .value_or(v1::CertificateRecord())
        .number();
  }

  World world_ = ledger::world_under(GetParam(), ledger::add_unconnected_participants);
};

INSTANTIATE_TEST_SUITE_P(RulesVersions, PaperAndFindings, testing::Values(4U, 5U));

TEST_P(PaperAndFindings, OnlyAnImplausibleValidityCausesAWarning) {
  const auto valid_for = [&](int days) {
    return with(ledger::record_printed(world_, "AO-0000123", "EC"),
                {{"expiry_date", ledger::date_in(world_, days - 3)}});
  };
  EXPECT_THAT(warned(valid_for(92)), IsEmpty());
  EXPECT_EQ(warned(valid_for(425)), is_version_5() ? Names{"long_validity"} : Names{});
}

TEST_P(PaperAndFindings, LeadingZerosNameTheSameCertificate) {
  const auto expected = [](const char* under_5, const char* under_4) { return is_version_5() ? under_5 : under_4; };
  EXPECT_EQ(event_certificate_number(resolved(ledger::record_printed(world_, "AO-00000123", "EC"))),
            expected("AO-0000123", "AO-00000123"));
  EXPECT_EQ(event_certificate_number(resolved(ledger::record_printed(world_, "AO-10000123", "EC"))), "AO-10000123");
  accept(world_, office_key("EC"), ledger::record_printed(world_, "AO-0000123", "EC"));
  export_to("EC");
  for (const char* typed : {"AO-00000123", "AO-00000123-EC"}) {
    EXPECT_EQ(checked_id(typed), expected("AO-0000123-EC", ""));
    EXPECT_EQ(event_certificate_number(resolved(hold(typed))), expected("AO-0000123-EC", typed));
  }
  EXPECT_EQ(checked_id("BW-00000001"), expected(kNumber, ""));
  EXPECT_EQ(event_certificate_number(resolved(hold("BW-000001"))), "BW-000001") << "a digit may be missing";
  v1::StockWriteOff write_off;
  write_off.add_sources()->set_number("AO-123");
  ASSERT_TRUE(resolved(make_event(write_off)).other().UnpackTo(&write_off));
  EXPECT_EQ(write_off.sources(0).number(), "AO-0000123-EC");
}

TEST_P(PaperAndFindings, ARecordIsFoundAfterItsPrefixChangedItsDigits) {
  accept(world_, office_key("EC"), ledger::record_printed(world_, "AO-0000123", "EC"));
  MemoryState state = world_.state();
  auto prefix = state.record<v1::DatedRegister>("prefix/AO");
  v1::DatedHolder longer = prefix.holders(0);
  longer.set_digits(8);
  longer.set_from_ms(world_.now().value);
  prefix.mutable_holders(0)->set_to_ms(world_.now().value);
  *prefix.add_holders() = longer;
  state.put("prefix/AO", prefix);
  EXPECT_EQ(facts::spelling_to_record(state, "AO-0000124"), is_version_5() ? "AO-00000124" : "AO-0000124");
  EXPECT_THAT(facts::resolve_number(state, "AO-00000123", ""),
              ElementsAre(is_version_5() ? "AO-0000123-EC" : "AO-00000123"));
}

TEST_P(PaperAndFindings, AHundredthOfACaratIsNoDiscrepancy) {
  export_to("EC", 150);
  const auto report = [](const char* carats) {
    return with(acknowledge(kNumber), {{"carats", carats}, {"usd", "0.99"}});
  };
  EXPECT_EQ(warned(report("1.49")), is_version_5() ? Names{} : Names{"less"});
  EXPECT_EQ(warned(report("1.48")), Names{"less"});
  accept(world_, trader("EC"), report("1.49"));
  EXPECT_EQ(std::ranges::count(concern_codes(), "importer_declared"), is_version_5() ? 0 : 1);
}

TEST_P(PaperAndFindings, AnExporterClosesAloneOnlyIfTheImporterIsNotConnected) {
  export_to("AO");
  ASSERT_EQ(offers("BW", "cert.close"), is_version_5());
  if (!is_version_5()) return;
  accept(world_, office_key("BW"), with(R"({"action":"cert.close","cause":"no answer"})", {{"number", kNumber}}));
  EXPECT_EQ(facts::describe_state(world_.state().certificate(kNumber)).party, "BW");
}

TEST(WriteOffWarnings, SayIfTheEarlierOnesAreUnreadable) {
  const facts::StateView empty([](std::string_view) { return std::nullopt; });
  v1::StockWriteOff entry;
  entry.set_write_off_day(20'000);
  EXPECT_EQ(similar_write_off_warning(empty, {}, {"IN", TimeMs{}}, make_event(entry)).value().name,
            "write_off_unchecked");
}

TEST_P(PaperAndFindings, HeldGoodsAreMeasuredOnce) {
  export_to("EC");
  EXPECT_FALSE(offers("BW", "cert.close"));
  EXPECT_TRUE(offers("EC", "receipt.hold"));
  accept(world_, office_key("EC"), hold(kNumber));
  ASSERT_EQ(offers("EC", "receipt.hold"), is_version_5());
  if (!is_version_5()) return;
  accept(world_, office_key("EC"),
         with(hold(kNumber), {{"measured_carats", "9000"}, {"counted_parcels", 9}, {"seal_condition", "broken"}}));
  EXPECT_FALSE(offers("EC", "receipt.hold"));
  EXPECT_THAT(concern_codes(), ElementsAre("held", "office_seals", "office_parcels", "office_weight"));
  EXPECT_THAT(warned(ledger::confirm_alone(kNumber, "EC")),
              testing::IsSupersetOf({"weight_measured", "parcels_counted"}));
  EXPECT_THAT(warned(with(ledger::confirm_alone(kNumber, "EC", 900'000), {{"parcels", 9}})),
              testing::Each(testing::Not(testing::AnyOf("weight_measured", "parcels_counted"))));
  EXPECT_THAT(warned(ledger::confirm_alone(kNumber, "EC", 900'001)),
              testing::Not(testing::Contains("weight_measured")));
  accept(world_, office_key("EC"), ledger::confirm_alone(kNumber, "EC"));
  EXPECT_THAT(concern_codes(), ElementsAre("office_seals", "office_parcels", "office_weight"));
}

TEST_P(PaperAndFindings, AReceiptWithTheMeasuredWeightEndsItsConcern) {
  if (!is_version_5()) return;
  export_to("EC");
  accept(world_, office_key("EC"), with(hold(kNumber), {{"measured_carats", "9000"}}));
  accept(world_, office_key("EC"), ledger::confirm_alone(kNumber, "EC", 900'000));
  EXPECT_THAT(concern_codes(), ElementsAre("short_delivery"));
}

TEST_P(PaperAndFindings, ALaterDeliveryContradictsNeitherTheReportNorTheReceipt) {
  export_to("EC");
  accept(world_, trader("EC"), acknowledge(kNumber, kWeight / 2));
  accept(world_, office_key("EC"), ledger::confirm_alone(kNumber, "EC", kWeight / 2));
  const auto day = [&] {
    return facts::fill_placeholders("{day}", facts::describe_state(world_.state().certificate(kNumber)));
  };
  const std::string first_day = day();
  world_.advance_days(5);
  EXPECT_THAT(
      find_on_ledger(world_.state(), ledger::confirm_alone(kNumber, "EC", kWeight / 4), "EC").explain("").text(),
      testing::HasSubstr("kimberlite supplement"));
  accept(world_, office_key("EC"), with(supplement(kNumber, kWeight / 4), {{"id", "S1"}}));
  EXPECT_THAT(concern_codes(), testing::Contains("short_delivery"));
  accept(world_, office_key("EC"), with(supplement(kNumber, kWeight / 4), {{"id", "S2"}}));
  EXPECT_EQ(day(), first_day);
  if (!is_version_5()) return;
  EXPECT_THAT(concern_codes(), ElementsAre("report_partial"));
  EXPECT_THAT(warned(amend_supplement(world_, kNumber, "S1", {{"keep_totals", true}, {"parcels", 99}})),
              testing::Contains("no_parcel_left"));
  accept(world_, office_key("EC"), amend_supplement(world_, kNumber, "S1", {{"keep_totals", true}, {"carats", "1"}}));
  EXPECT_THAT(concern_codes(), testing::Contains("importer_declared"));
}

TEST_P(PaperAndFindings, AReceiptBeforeTheShipmentCausesAWarning) {
  export_to("EC");
  for (const int days : {1, 2}) {
    const Names found = warned(with(ledger::confirm_alone(kNumber, "EC"), {{"receipt_day", world_.today() - days}}));
    EXPECT_EQ(std::ranges::count(found, "before_shipment"), days - 1);
  }
}

TEST_P(PaperAndFindings, TheStateNamesTheStatedDayOfEachStep) {
  const auto text = [&] {
    v1::CertificateRecord certificate = world_.state().certificate(kNumber);
    certificate.set_issue_day(1);
    certificate.set_ship_day(2);
    certificate.set_receipt_day(3);
    return facts::fill_placeholders("{day}", facts::describe_state(certificate));
  };
  accept(world_, office_key("BW"), production(world_.today(), kNumber, "AO", kWeight, 100));
  EXPECT_EQ(text(), "1970-01-02");
  accept(world_, office_key("BW"), ship(kNumber));
  EXPECT_EQ(text(), "1970-01-03");
  accept(world_, office_key("BW"), ledger::record_receipt(world_, kNumber));
  EXPECT_EQ(text(), "1970-01-04");
}

TEST_P(PaperAndFindings, NeitherAReleaseNorAnApprovalIsTakenForAnEarlierStep) {
  export_to("EC");
  accept(world_, office_key("EC"), arrive(kNumber));
  accept(world_, office_key("EC"), seize(kNumber));
  accept(world_, office_key("EC"), release(kNumber));
  v1::CertificateRecord certificate = world_.state().certificate(kNumber);
  certificate.mutable_history(2)->set_at_ms(1);
  EXPECT_EQ(facts::describe_state(certificate).at.value, 1);
  certificate.set_state(v1::CERTIFICATE_STATE_ISSUED);
  certificate.mutable_history(2)->set_event("cert.coapprove");
  EXPECT_EQ(facts::describe_state(certificate).party, "BW");
}

TEST_P(PaperAndFindings, ARequiredExportNotePrecedesTheShipment) {
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"));
  const v1::CertificateRecord certificate = world_.state().certificate(kNumber);
  EXPECT_FALSE(guidance::lacks_export_note(world_.state(), world_.now(), certificate));
  accept(world_, root("BW"), with(R"({"action":"controls.require"})", {{"from_ms", world_.now().value}}));
  EXPECT_TRUE(guidance::lacks_export_note(world_.state(), world_.now(), certificate));
  EXPECT_EQ(guidance::next_steps(certificate, {}, false, true).at(0).event->name, "export.note");
}

TEST_P(PaperAndFindings, OmittedSealsAreNoAccusation) {
  export_to("EC");
  v1::Event report = with(acknowledge(kNumber), {{"usd", "1.00"}});
  report.mutable_receipt_acknowledge()->clear_seals_intact();
  mark_omitted_seals(report, {{"seals_intact", false}}, GetParam());
  EXPECT_EQ(warned(report), Names{"seals_unconfirmed"});
  mark_omitted_seals(report, {}, GetParam());
  EXPECT_EQ(warned(report), is_version_5() ? Names{} : Names{"seals_unconfirmed"});
  accept(world_, trader("EC"), report);
  EXPECT_EQ(concern_codes(), is_version_5() ? Names{} : Names{"seals"});
  accept(world_, trader("EC"), acknowledge(kNumber));
  EXPECT_EQ(concern_codes(), is_version_5() ? Names{} : Names{"seals_corrected"});
}

}  // namespace
}  // namespace kimberlite::prepare
