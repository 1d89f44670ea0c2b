// Tests the guidance for trade with participants that are not connected, and for sets of origins.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/facts/verdicts/certificate_ids.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/facts/verdicts/vouching.h"
#include "node/facts/verdicts/weight_history.h"
#include "node/guidance/actions.h"
#include "node/prepare/advice.h"
#include "node/prepare/completion.h"
#include "node/prepare/on_ledger.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using testing::ElementsAre;
using testing::IsEmpty;

class RecordedTrade : public testing::Test {
 protected:
  static constexpr const char* kPrinted = "AO-0000123";
  static constexpr const char* kId = "AO-0000123-IN";

  void record(const std::string& importer, const boost::json::object& changes = {},
              const std::string& number = kPrinted) {
    accept(world_, office_key(importer), with(ledger::record_printed(world_, number, importer), changes));
  }
  void record_and_confirm(const std::string& number, const boost::json::object& changes = {}) {
    record("IN", changes, number);
    accept(world_, office_key("IN"), ledger::confirm_alone(number + "-IN", "IN"));
  }
  void export_to_ao() { accept(world_, office_key("BW"), production(world_, kNumber, "AO"), ship(kNumber)); }

  Completed completed(const std::string& party, const AnyEvent& input) {
    const Office office{.holder = default_office(party), .day = world_.today(), .party = party};
    return complete(world_.state(), world_.now(), office, input.event, {});
  }
  std::string number_meant(const std::string& party, const char* action) {
    const v1::Event event = ledger::event_from({{"action", action}, {"number", kPrinted}});
    return event_certificate_number(completed(party, event).event);
  }
  std::vector<std::string> resolved(const std::string& party) {
    return facts::resolve_number(world_.state(), kPrinted, party);
  }

  Advice advised(const std::string& party, const AnyEvent& input, std::optional<Usual> usual_of_ao = {}) {
    const auto usual = [&](const std::string& exporter) { return exporter == "AO" ? usual_of_ao : std::nullopt; };
    return advise({.state = world_.state(), .signer = {party, world_.now()}, .usual = usual},
                  completed(party, input).event);
  }
  /// Returns the texts of the warnings, by name.
  std::map<std::string, std::string> warned(const std::string& party, const AnyEvent& input,
                                            std::optional<Usual> usual_of_ao = {}) {
    std::map<std::string, std::string> texts;
    for (const EventWarning& warning : advised(party, input, usual_of_ao).warnings)
      texts.emplace(warning.name, warning.text);
    return texts;
  }
  static auto warning(const char* name, const char* text) { return testing::Pair(name, testing::HasSubstr(text)); }

  facts::CertificateAssessment checked(const std::string& number, std::optional<std::int64_t> weight = {}) {
    return facts::assess_printed_certificate(world_.state(), world_.now(),
                                             {.number = number, .stated_centicarats = weight});
  }
  std::string checked_text(const std::string& number) {
    const facts::CertificateAssessment assessment = checked(number);
    return facts::fill_placeholders(assessment.text, assessment);
  }

  std::vector<std::string> steps(const std::string& id) {
    const v1::CertificateRecord certificate = world_.state().certificate(id);
    std::vector<std::string> all;
    for (const guidance::DueStep& step :
         guidance::next_steps(certificate, guidance::unconnected_sides(world_.state(), certificate)))
      all.push_back(std::string(step.party).append(" ").append(step.event->name));
    return all;
  }
  /// Returns the events of recording.proto that the party's office is offered.
  std::set<std::string> new_actions(const std::string& party, const std::string& id) {
    std::set<std::string> names;
    for (const guidance::Action& action : guidance::actions_on(world_.state(), {world_.now(), Epoch{1}},
                                                               "certificate/" + id, office_key(party).public_key()))
      if (action.event->type->file()->name().ends_with("/recording.proto")) names.emplace(action.event->name);
    return names;
  }

  World world_ = ledger::partial_world();
};

TEST_F(RecordedTrade, AStopNamesTheSideThatActed) {
  export_to_ao();
  accept(world_, office_key("BW"), refuse(kNumber));
  EXPECT_THAT(facts::describe(checked(kNumber).concerns.list.at(0)),
              testing::ContainsRegex("^AO refused.* BW recorded"));
}

TEST_F(RecordedTrade, TheVerdictSaysThatAPaperHadExpired) {
  const auto paper = with(ledger::record_printed(world_, kPrinted, "IN"), {{"late_cause", "mislaid"}});
  world_.advance_days(kValidityDays + 2);
  accept(world_, office_key("IN"), paper);
  EXPECT_THAT(facts::concern_lines(checked(kPrinted).concerns),
              ElementsAre(testing::HasSubstr("had already expired on")));
}

TEST_F(RecordedTrade, CompletionFillsInTheExporterAndTheExpiry) {
  const v1::Event full = ledger::record_printed(world_, kPrinted, "IN");
  const v1::Event typed = with(full, {{"body", nullptr}, {"exporter", nullptr}, {"expiry_date", nullptr}});
  EXPECT_EQ(event_to_json(completed("IN", typed).event), event_to_json(full));
  EXPECT_FALSE(completed("IN", with(typed, {{"issue_date", nullptr}})).filled.contains("expiry_date"));
  expect_refused(world_, office_key("IN"), completed("IN", with(typed, {{"number", "QQ-0000001"}})).event,
                 Reason::NOT_A_PARTICIPANT);

  world_ = ledger::partial_world(
      [](v1::Genesis& genesis) { fill(*genesis.add_prefixes(), {{"prefix", "SW"}, {"participant", "NA"}}); });
  EXPECT_EQ(completed("IN", with(typed, {{"number", "SW-0000001"}})).filled.at("exporter"), "NA");
}

TEST_F(RecordedTrade, APrintedNumberMeansTheSignersOwnRecord) {
  record("IN");
  EXPECT_EQ(number_meant("IN", "receipt.confirm"), kId);
  EXPECT_EQ(completed("IN", R"({"action":"receipt.confirm","number":"AO-0000123"})").filled.at("carats"), "10000.00");
  EXPECT_EQ(number_meant("IN", "cert.record"), kPrinted);
  EXPECT_EQ(number_meant("AE", "receipt.confirm"), kPrinted) << "AE must record the certificate itself";
  EXPECT_EQ(number_meant("AE", "cert.note"), kId);
  record("AE");
  EXPECT_EQ(number_meant("AE", "receipt.refuse"), "AO-0000123-AE");
  EXPECT_THAT(resolved("IN"), ElementsAre(kId));
  EXPECT_THAT(resolved(""), ElementsAre(kId, "AO-0000123-AE"));

  accept(world_, office_key("IN"), ledger::void_record(kId));
  EXPECT_THAT(resolved("IN"), ElementsAre("AO-0000123-AE"));
  record("IN");
  EXPECT_EQ(number_meant("IN", "receipt.confirm"), "AO-0000123-IN2");
  EXPECT_THAT(facts::resolve_number(world_.state(), kId, "IN"), ElementsAre(kId));
  EXPECT_THAT(facts::resolve_number(world_.state(), "AO-0000999", "IN"), ElementsAre("AO-0000999"));
}

TEST_F(RecordedTrade, AnIncidentKeepsThePrintedNumberUnderWhichItWasReported) {
  accept(world_, office_key("AE"), incident(kPrinted));
  record("IN");
  EXPECT_EQ(number_meant("AE", "cert.close_incident"), kPrinted);
}

TEST_F(RecordedTrade, AnAmbiguousNumberStaysAndItsIdsAreListed) {
  record("IN");
  ledger::connect(world_, "AO");
  EXPECT_EQ(number_meant("AO", "cert.attest"), kId);
  EXPECT_EQ(number_meant("AO", "tech.close"), kId);
  record("AE");
  EXPECT_EQ(number_meant("AO", "cert.contest"), kPrinted);
  EXPECT_THAT(warned("AO", ledger::contest(kPrinted)),
              ElementsAre(warning("ambiguous", "AO-0000123-IN, AO-0000123-AE")));
}

TEST_F(RecordedTrade, AnIssuedCertificateTakesPrecedenceOverARecord) {
  record("IN");
  ledger::connect(world_, "AO");
  EXPECT_THAT(warned("AO", production(world_, kPrinted, "IN")),
              ElementsAre(warning("presented", kId), warning("recorded_export", kId)));
  accept(world_, office_key("AO"), production(world_, kPrinted, "IN"));
  EXPECT_EQ(number_meant("IN", "receipt.confirm"), kPrinted);
  EXPECT_EQ(number_meant("AO", "cert.ship"), kPrinted);
  EXPECT_EQ(number_meant("IN", "cert.void_record"), kId) << "the event exists only for records";
  EXPECT_EQ(number_meant("AO", "cert.contest"), kId);
  EXPECT_THAT(resolved("BW"), ElementsAre(kPrinted, kId));

  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_PRESENTED_TWICE);
  accept(world_, office_key("AO"), ledger::contest(kId));
  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_VALID) << "the exporter has settled which one is genuine";
  accept(world_, office_key("AO"), void_certificate(kPrinted));
  EXPECT_EQ(number_meant("IN", "receipt.confirm"), kId);
}

TEST_F(RecordedTrade, AReexportTakesItsIdsAndOriginsFromItsSources) {
  record_and_confirm(kPrinted);
  record_and_confirm("NA-0000001", {{"unknown_origin", true}});
  const Completed single = completed("IN", reexport(world_, "IN-0000001", "AE", {{kPrinted, 100}}));
  EXPECT_EQ(boost::json::serialize(single.filled),
            R"({"sources":[{"number":"AO-0000123-IN","carats":"1.00"}],"origin":"AO"})");
  accept(world_, office_key("IN"), single.event);

  const v1::CertificateIssue mixed = reexport(world_, "IN-0000002", "AE", {{"NA-0000001", 100}, {kId, 100}});
  const Completed listed = completed("IN", mixed);
  EXPECT_EQ(listed.filled.at("origins"), (boost::json::array{"AO", "NA"}));
  EXPECT_EQ(listed.filled.at("unknown_origin"), true);
  EXPECT_THAT(warned("IN", mixed),
              ElementsAre(warning("first_draw", "NA-0000001-IN"), warning("unknown_origin", "unknown origin")));
  accept(world_, office_key("IN"), listed.event);

  EXPECT_FALSE(completed("IN", with(mixed, {{"origin", "BW"}})).filled.contains("origins")) << "the rules refuse it";
  EXPECT_THAT(completed("IN", reexport(world_, "IN-0000003", "AE", {{kId, 1}, {"RU-0000001", 1}})).filled, IsEmpty());
}

TEST_F(RecordedTrade, OlderRulesVersionsGetNoOriginsFilledIn) {
  for (const std::uint32_t rules : {3U, 4U}) {
    world_ = ledger::world_under(rules);
    certificate_in(world_, v1::CERTIFICATE_STATE_CONFIRMED);
    EXPECT_EQ(completed("EC", reexport(world_, "EC-0000001", "IN", {{kNumber, 100}})).filled.contains("origin"),
              rules == 4);
  }
}

TEST_F(RecordedTrade, ASideThatIsNotConnectedHasNoStep) {
  export_to_ao();
  EXPECT_THAT(steps(kNumber), ElementsAre("BW receipt.record"));
  accept(world_, office_key("BW"), hold(kNumber));
  EXPECT_THAT(steps(kNumber), ElementsAre("BW receipt.record", "BW cert.correct"));
  accept(world_, office_key("BW"), refuse(kNumber));
  EXPECT_THAT(steps(kNumber), IsEmpty());

  record("IN");
  accept(world_, office_key("IN"), hold(kId));
  EXPECT_THAT(steps(kId), ElementsAre("IN receipt.confirm"));
  accept(world_, office_key("IN"), refuse(kId), technical_issue(kId, "IN-T000001"));
  EXPECT_THAT(steps(kId), IsEmpty());
  ledger::connect(world_, "AO");
  accept(world_, office_key("AO"), ledger::contest(kId));
  EXPECT_THAT(steps(kId), ElementsAre("IN cert.answer_contest", "AO tech.close"));
  EXPECT_THAT(steps(kNumber), ElementsAre("AO tech.issue"));
}

TEST_F(RecordedTrade, TheConnectedSideSignsForTheOther) {
  v1::CertificateRecord certificate;
  certificate.set_exporter("AO");
  certificate.set_importer("IN");
  const auto signers = [&](const char* name) {
    const EventKind& event = *event_kind_named(name);
    return guidance::signing_party(event, certificate, {}) +
           guidance::signing_party(event, certificate, {.exporter = true}) +
           guidance::signing_party(event, certificate, {.importer = true});
  };
  EXPECT_EQ(signers("receipt.refuse"), "ININAO");
  EXPECT_EQ(signers("tech.close"), "AOINAO");
  EXPECT_EQ(signers("cert.close"), "AOINAO");
  EXPECT_EQ(signers("cert.attest"), "AOAOAO");
}

TEST_F(RecordedTrade, ActionsOfferTheEventsThatTheRulesAllow) {
  export_to_ao();
  EXPECT_THAT(new_actions("BW", kNumber), ElementsAre("receipt.record"));
  EXPECT_THAT(new_actions("IN", kNumber), IsEmpty());
  record_and_confirm(kPrinted);
  EXPECT_THAT(new_actions("IN", kId), ElementsAre("cert.amend_record", "cert.void_record"));
  EXPECT_THAT(new_actions("AE", kId), IsEmpty());
  accept(world_, office_key("IN"), reexport(world_, "IN-0000001", "AE", {{kId, 100}}, "AO"));
  EXPECT_THAT(new_actions("IN", kId), IsEmpty());

  ledger::connect(world_, "AO");
  EXPECT_THAT(new_actions("BW", kNumber), IsEmpty());
  EXPECT_THAT(new_actions("AO", kNumber), IsEmpty());
  EXPECT_THAT(new_actions("AO", kId), ElementsAre("cert.attest", "cert.contest"));
  accept(world_, office_key("AO"), ledger::contest(kId));
  EXPECT_THAT(new_actions("AO", kId), ElementsAre("cert.attest"));
  EXPECT_THAT(new_actions("IN", kId), ElementsAre("cert.answer_contest"));
  accept(world_, office_key("AO"), ledger::attest(kId));
  EXPECT_THAT(new_actions("AO", kId), ElementsAre("cert.contest"));
}

TEST_F(RecordedTrade, ARepeatedEventIsRecognized) {
  const auto expect_recognized = [&](const std::string& party, const AnyEvent& input,
                                     const boost::json::object& change) {
    SCOPED_TRACE(event_name(input.event));
    EXPECT_FALSE(find_on_ledger(world_.state(), input.event, party).is_same());
    accept(world_, office_key(party), completed(party, input).event);
    EXPECT_TRUE(find_on_ledger(world_.state(), input.event, party).is_same());
    EXPECT_FALSE(find_on_ledger(world_.state(), with(input, change), party).is_same());
  };
  export_to_ao();
  expect_recognized("BW", ledger::record_receipt(world_, kNumber, kWeight - 1), {{"carats", "10000.00"}});
  const v1::Event first = with(ledger::record_printed(world_, kPrinted, "IN"), {{"origins", "NA,AO"}});
  expect_recognized("IN", first, {{"duplicate_cause", "a second document"}});
  EXPECT_FALSE(find_on_ledger(world_.state(), first, "AE").is_same());
  expect_recognized("IN", R"({"action":"cert.amend_record","number":"AO-0000123","carats":"5.00","cause":"typo"})",
                    {{"carats", "6.00"}});
  expect_recognized("IN", ledger::confirm_alone(kPrinted, "IN", 500), {{"carats", "4.00"}});
  ledger::connect(world_, "AO");
  expect_recognized("AO", ledger::contest(kPrinted), {{"cause", "other"}});
  expect_recognized("IN", R"({"action":"cert.answer_contest","number":"AO-0000123","text":"checked"})",
                    {{"text", "other"}});
  expect_recognized("AO", ledger::attest(kPrinted, 500, 2), {{"revision", 1}});
  EXPECT_FALSE(find_on_ledger(world_.state(), ledger::contest(kId), "AO").is_same())
      << "the attestation ended the contest";
  expect_recognized("IN", ledger::void_record(kPrinted), {{"cause", "other"}});
}

TEST_F(RecordedTrade, TheExporterIsWarnedOfABan) {
  const auto ban = [&](const std::string& party, const AnyEvent& input) {
    const Advice advice = advised(party, input);
    const facts::Concern* concern = advice.concerns.find("banned");
    return concern == nullptr ? "" : facts::describe(*concern);
  };
  const v1::CertificateIssue issue = production(world_, kNumber, "EC");
  EXPECT_EQ(ban("BW", issue), "");
  accept(world_, root("EC"), R"({"action":"ban.impose","origin":"BW","instrument":"Law 1"})",
         R"({"action":"ban.impose","origin":"RU","instrument":"Law 2"})");
  EXPECT_THAT(ban("BW", issue), testing::HasSubstr("EC bans imports of these goods (ban on BW"));
  EXPECT_EQ(ban("BW", production(world_, kNumber, "IN")), "");
  accept(world_, office_key("BW"), issue);
  EXPECT_THAT(ban("BW", ship(kNumber)), testing::HasSubstr("Law 1"));

  record_and_confirm(kPrinted, {{"origins", "AO,RU"}});
  EXPECT_THAT(ban("IN", reexport(world_, "IN-0000001", "EC", {{kPrinted, 100}})), testing::HasSubstr("Law 2"));
}

TEST_F(RecordedTrade, TheRecorderIsWarnedOfAHoldAndOfUnusualFigures) {
  const v1::Event event = ledger::record_printed(world_, kPrinted, "IN");
  EXPECT_THAT(warned("IN", event), IsEmpty());
  EXPECT_THAT(warned("IN", with(event, {{"origins", nullptr}})), ElementsAre(warning("unknown_origin", "unknown")));
  EXPECT_THAT(warned("IN", event, Usual{100, 0}), ElementsAre(warning("price", "US$ 100.00")));
  accept(world_, root("IN"), R"({"action":"ban.impose","origin":"RU","instrument":"Law 1"})");
  world_.advance_days(5);
  EXPECT_THAT(warned("IN", ledger::record_printed(world_, "RU-0000001", "IN")),
              ElementsAre(warning("held", "on hold, because IN bans imports of diamonds from RU")));

  record("IN");
  EXPECT_THAT(warned("IN", event), IsEmpty()) << "the rules refuse a repeated entry";
  EXPECT_THAT(warned("AE", ledger::record_printed(world_, kPrinted, "AE")),
              ElementsAre(warning("held", "another certificate"), warning("presented", kId)));
  EXPECT_THAT(warned("IN", with(ledger::amend_record(world_, kId), {{"origins", "AO,RU"}}), Usual{0, 100}),
              ElementsAre(warning("held", "Law 1"), warning("weight", "10000.00 ct")));
  export_to_ao();
  EXPECT_THAT(warned("BW", ledger::record_receipt(world_, kNumber, kWeight - 100'00)),
              ElementsAre(warning("less", "100.00 ct"), warning("value", "declared value")));
}

TEST_F(RecordedTrade, AnAmendmentWarnsThatItRemovesTheReceipt) {
  record("IN");
  EXPECT_THAT(warned("IN", ledger::amend_record(world_, kId)), IsEmpty());
  accept(world_, office_key("IN"), ledger::confirm_alone(kId, "IN"));
  const std::string received = "removes the receipt of " + format_date(world_.today());
  world_.advance_days(5);
  EXPECT_THAT(warned("IN", ledger::amend_record(world_, kId)),
              ElementsAre(warning("receipt_removed", received.c_str())));
}

TEST_F(RecordedTrade, AnUnrecordedNumberIsNeutralWhileItCanBeGenuine) {
  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_NOT_CONNECTED);
  EXPECT_EQ(checked_text(kPrinted),
            "AO issues certificates outside this ledger, and no importer has recorded this number.");
  EXPECT_EQ(checked(kNumber).verdict, v1::PAPER_VERDICT_NOT_ISSUED);
  EXPECT_EQ(checked("QQ-0000001").verdict, v1::PAPER_VERDICT_NOT_ISSUED);
  world_.impose("M-NA", "NA", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  EXPECT_EQ(checked("NA-0000001").verdict, v1::PAPER_VERDICT_NOT_CLEARED);

  record("IN");
  accept(world_, office_key("IN"), ledger::void_record(kId));
  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_NOT_CONNECTED)
      << "a typing error harms no genuine certificate";
  EXPECT_EQ(checked(kId).verdict, v1::PAPER_VERDICT_VOID);

  ledger::connect(world_, "AO");
  world_.advance_days(kValidityDays);
  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_NOT_CONNECTED);
  world_.advance_days(1);
  EXPECT_EQ(checked(kPrinted).verdict, v1::PAPER_VERDICT_NOT_ISSUED);
}

TEST_F(RecordedTrade, AnUnrecordedNumberIsNeutralBeforeTheFirstBlock) {
  world_ = ledger::partial_world([](v1::Genesis& genesis) {
    for (v1::GenesisPrefix& prefix : *genesis.mutable_prefixes()) prefix.set_from_ms(genesis.genesis_time_ms());
  });
  auto network = world_.state().record<v1::NetworkRecord>("network");
  network.set_clock(v1::CLOCK_WALL);
  world_.state().put("network", network);
  EXPECT_EQ(facts::assess_printed_certificate(world_.state(), TimeMs{}, {.number = kPrinted}).verdict,
            v1::PAPER_VERDICT_NOT_CONNECTED);
}

TEST_F(RecordedTrade, ARecordIsCheckedByItsPrintedNumberOrItsId) {
  record("IN");
  for (const char* number : {kPrinted, kId, "AO-0000123-AE"})
    EXPECT_EQ(checked_text(number), "IN-AUTHORITY recorded the arrival of the goods on 2007-03-01.") << number;
  EXPECT_EQ(checked(kPrinted, kWeight + 1).verdict, v1::PAPER_VERDICT_ALTERED);
  accept(world_, office_key("AE"), ledger::record_printed(world_, kPrinted, "AE", 500));
  for (const char* number : {kPrinted, kId}) EXPECT_EQ(checked(number).verdict, v1::PAPER_VERDICT_PRESENTED_TWICE);
  EXPECT_EQ(facts::find_checked_certificate(world_.state(), kPrinted, 500).value().number(), "AO-0000123-AE");

  accept(world_, office_key("AE"), ledger::void_record("AO-0000123-AE"));
  ledger::connect(world_, "AO");
  accept(world_, office_key("AO"), ledger::contest(kId));
  EXPECT_EQ(checked_text(kPrinted), "The exporter, AO, contested this certificate on 2007-03-11.");
}

TEST_F(RecordedTrade, TheCheckNamesTheSideWhoseActWasRecorded) {
  export_to_ao();
  accept(world_, office_key("BW"), ledger::record_receipt(world_, kNumber));
  EXPECT_EQ(checked_text(kNumber), "AO confirmed an import with this certificate on 2007-03-01.");
  EXPECT_EQ(checked(kNumber).recorded_by, "BW-AUTHORITY");
}

TEST_F(RecordedTrade, AnAmendmentKeepsTheEarlierWeight) {
  const v1::Event first = ledger::record_printed(world_, kPrinted, "IN");
  accept(world_, office_key("IN"), first);
  const v1::Event amendment = ledger::amend_record(world_, kId, 500);
  accept(world_, office_key("IN"), amendment);
  v1::Envelope envelope;
  for (const v1::Event& event : {first, amendment, ledger::record_printed(world_, "AO-0000124", "IN", 700)})
    *envelope.add_events() = event;
  const auto weights =
      facts::weight_history(world_.state().certificate(kId), [&](const Digest&) { return envelope; }).value();
  EXPECT_THAT(std::set(weights.begin(), weights.end()), ElementsAre(500, kWeight));
  const facts::PrintedCertificate printed{
      .number = kId, .stated_centicarats = kWeight, .earlier_centicarats = weights, .revision = 7};
  const facts::CertificateAssessment assessment =
      facts::assess_printed_certificate(world_.state(), world_.now(), printed);
  EXPECT_EQ(assessment.verdict, v1::PAPER_VERDICT_CORRECTED);
  EXPECT_EQ(assessment.revision, 0U) << "a foreign paper has no revision";
  EXPECT_FALSE(assessment.of_revision);
}

TEST_F(RecordedTrade, EveryRecordStatesWhoVouches) {
  const auto certificate = [&](const char* id) { return world_.state().certificate(id); };
  export_to_ao();
  EXPECT_EQ(facts::describe_voucher(certificate(kNumber)), "The exporter, BW, issued the certificate on the ledger.");
  EXPECT_EQ(facts::describe_receipt_voucher(certificate(kNumber)), "");
  EXPECT_EQ(facts::describe_voucher(certificate(kNumber).history(0)), "");
  accept(world_, office_key("BW"), ledger::record_receipt(world_, kNumber));
  EXPECT_EQ(facts::voucher_label(facts::receipt_voucher(certificate(kNumber))), "exporter only");
  EXPECT_EQ(facts::describe_voucher(certificate(kNumber).history(2)), "recorded by BW on behalf of AO");

  record_and_confirm(kPrinted);
  EXPECT_EQ(
      facts::describe_voucher(certificate(kId)),
      "Only the importer, IN, vouches for the certificate, which it recorded from paper. The exporter, AO, has not "
      "attested it.");
  EXPECT_EQ(facts::describe_receipt_voucher(certificate(kId)),
            "The importer, IN, confirmed the receipt on the ledger.");
  ledger::connect(world_, "AO");
  accept(world_, office_key("AO"), ledger::attest(kId));
  EXPECT_EQ(facts::describe_voucher(certificate(kId)),
            "The exporter, AO, attested the certificate, which IN recorded from paper.");
  EXPECT_EQ(facts::certificate_voucher(v1::CertificateRecord()), v1::VOUCHER_EXPORTER)
      << "older records have no such field";
}

}  // namespace
}  // namespace kimberlite::prepare
