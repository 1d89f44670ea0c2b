// Tests participants that are not connected, and the records of trade with them.
#include <gtest/gtest.h>

#include "kimberlite/v1/motions.pb.h"
#include "proto/genesis/genesis.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

constexpr const char* kPrinted = "AO-0000123";
constexpr const char* kAtIndia = "AO-0000123-IN";
constexpr const char* kAtEmirates = "AO-0000123-AE";

void record_and_confirm(World& world) {
  accept(world, office_key("IN"), record_printed(world, kPrinted, "IN"), confirm_alone(kAtIndia, "IN"));
}

std::string in_record(const std::string& field) {
  return "events[0].certificate_record_printed." + field;
}

boost::json::object listing_of(const std::string& motion, const boost::json::object& entry) {
  boost::json::object participant{{"name", "Listed"}, {"member_states", 1}, {"role", "producer"}};
  participant.insert(entry.begin(), entry.end());
  return {{"action", "participant.add_unconnected"},
          {"participants", boost::json::array{participant}},
          {"decision", "Plenary"},
          {"motion", motion}};
}

TEST(Unconnected, CountForNoQuorumAndHoldNoRole) {
  World world = partial_world();
  // Seven participants are connected. With the three others, a majority would be six.
  accept(world, root("BW"), motion_for(world, listing_of("MO-1", {{"code", "TZ"}})));
  EXPECT_EQ(record_in<v1::MotionRecord>(world, "MO-1").supports_needed(), 4);
  expect_refused(world, root("EC"), appoint("WGM", "AO"), Reason::NOT_CONNECTED);
  expect_refused(world, root("BW"),
                 motion_for(world, {{"action", "chair.select_vice"}, {"code", "AO"}, {"motion", "MO-2"}}),
                 Reason::NOT_CONNECTED);
  expect_refused(world, root("EC"), R"({"action":"participant.merge","code":"AO","into":"EC"})", Reason::NOT_CONNECTED);
}

TEST(Unconnected, AreListedByMotionWithTheirEarlierMembership) {
  World world = partial_world();
  expect_refused(world, office_key("IN"), record_printed(world, "TZ-0000001", "IN"), Reason::NOT_A_PARTICIPANT,
                 in_record("exporter"));
  expect_refused(world, root("BW"), motion_for(world, listing_of("MO-1", {{"code", "ZA"}})), Reason::ALREADY_CONNECTED);
  expect_refused(world, root("BW"), motion_for(world, listing_of("MO-1", {{"code", "TZ"}, {"prefix", "AO"}})),
                 Reason::PREFIX_TAKEN,
                 "events[0].motion_open.event.participant_add_unconnected.participants[0].prefix");
  expect_refused(world, root("EC"), event_from(listing_of("MO-1", {{"code", "TZ"}})), Reason::NO_ADOPTED_MOTION);
  adopt_event(world, listing_of("MO-1", {{"code", "TZ"}, {"admitted_date", "2003-08-31"}}));
  accept(world, root("AE"), proposed_in(world, "MO-1"));
  accept(world, office_key("IN"), record_printed(world, "TZ-0000001", "IN"));
}

TEST(Unconnected, AListedApplicantLosesItsKey) {
  World world = partial_world();
  accept(world, root("EC"),
         with(R"({"action":"roll.apply","code":"TZ","name":"Tanzania","authorities":"Ministry"})",
              {{"root_key", root("TZ").public_key().hex()}}));
  adopt_event(world, listing_of("MO-1", {{"code", "TZ"}}));
  accept(world, root("AE"), proposed_in(world, "MO-1"));
  expect_refused(world, root("TZ"), register_office("TZ", "TZ-AUTHORITY"), Reason::KEY_REVOKED);
}

TEST(Unconnected, NeedRulesVersion4) {
  World three = world_under(3);
  expect_refused(three, office_key("IN"), record_printed(three, kPrinted, "IN"), Reason::NOT_YET_IN_FORCE);
  expect_refused(three, office_key("IN"), hold(kAtIndia), Reason::MALFORMED_NUMBER);
  v1::Genesis genesis = small_genesis(3);
  fill(*genesis.add_participants(), {{"code", "AO"}, {"name", "Angola"}, {"unconnected", true}});
  EXPECT_FALSE(parse_genesis(format_genesis(genesis)));
  genesis.set_rules(4);
  EXPECT_TRUE(parse_genesis(format_genesis(genesis)));
  genesis.mutable_chair()->set_chair("AO");
  EXPECT_EQ(parse_genesis(format_genesis(genesis)).error().field, "chair.chair");
}

TEST(RecordedCertificates, FollowTheUsualPathAndCanBeReexported) {
  World world = partial_world();
  accept(world, office_key("IN"), record_printed(world, kPrinted, "IN"));
  const v1::CertificateRecord recorded = world.state().certificate(kAtIndia);
  EXPECT_EQ(recorded.state(), v1::CERTIFICATE_STATE_ARRIVED);
  EXPECT_EQ(recorded.vouched_by(), v1::VOUCHER_IMPORTER_ONLY);
  EXPECT_EQ(recorded.history(0).on_behalf_of(), "AO");
  const Outcome by_number = world.submit(office_key("IN"), confirm(kPrinted, "IN"));
  EXPECT_TRUE(by_number.refusal->message.text().contains(kAtIndia));
  expect_refused(world, office_key("AE"), confirm_alone(kAtIndia, "AE"), Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, trader("IN"), acknowledge(kAtIndia));
  accept(world, office_key("IN"), confirm(kAtIndia, "IN"));
  EXPECT_EQ(world.state().certificate(kAtIndia).receipt_vouched_by(), v1::VOUCHER_IMPORTER);
  accept(world, office_key("IN"), reexport(world, "IN-0000001", "EC", {{kAtIndia, kWeight}}, "AO"));
  expect_refused(world, office_key("IN"), reexport(world, "IN-0000002", "EC", {{kAtIndia, 1}}, "AO"),
                 Reason::SOURCE_OVERDRAWN);
  expect_refused(world, office_key("IN"), void_record(kAtIndia), Reason::WRONG_STATE);
  expect_refused(world, office_key("IN"), amend_record(world, kAtIndia, 5), Reason::WRONG_STATE);
}

TEST(RecordedCertificates, BadInputNamesItsField) {
  World world = partial_world();
  const auto refused = [&](const boost::json::object& change, Reason reason, const std::string& field) {
    expect_refused(world, office_key("IN"), with(record_printed(world, kPrinted, "IN"), change), reason,
                   in_record(field));
  };
  refused({{"exporter", "NA"}}, Reason::PREFIX_MISMATCH, "number");
  refused({{"number", "AO-00001234"}}, Reason::MALFORMED_NUMBER, "number");
  refused({{"number", "BW-0000001"}, {"exporter", "BW"}}, Reason::ALREADY_CONNECTED, "exporter");
  refused({{"number", "IN-0000001"}, {"exporter", "IN"}}, Reason::INTRA_PARTICIPANT, "exporter");
  refused({{"origins", boost::json::array{"AO", "CI"}}}, Reason::ORIGIN_EMBARGOED, "issue_day");
  refused({{"carats", "1.00"}}, Reason::HS_SUM_MISMATCH, "hs_lines");
  refused({{"issue_date", date_in(world, 1)}}, Reason::BAD_DATES, "issue_day");
  refused({{"expiry_date", date_in(world, 58)}}, Reason::VALIDITY_TOO_LONG, "expiry_day");
  refused({{"expiry_date", date_in(world, -1)}}, Reason::BAD_DATES, "expiry_day");
  refused({{"issue_date", date_in(world, -40)}, {"expiry_date", date_in(world, -31)}, {"late_cause", "storm"}},
          Reason::BAD_DATES, "expiry_day");
  refused({{"importer_trader", "NOBODY"}}, Reason::UNKNOWN_TRADER, "importer_trader");
  expect_refused(world, trader("IN"), record_printed(world, kPrinted, "IN"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, office_key("IN"),
         with(record_printed(world, kPrinted, "IN"), {{"expiry_date", date_in(world, -1)}, {"late_cause", "storm"}}));
}

TEST(RecordedCertificates, MeasuresAreTestedOnTheIssueDateAndToday) {
  World world = partial_world();
  world.impose("M-AO", "AO", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  world.impose("M-NA", "NA", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY", {"WDC"});
  accept(world, root("IN"), R"({"action":"ban.impose","origin":"RU","instrument":"Law 1"})");
  const auto state_of = [&](const std::string& number) {
    accept(world, office_key("IN"), record_printed(world, number, "IN"));
    return world.state().certificate(number + "-IN").state();
  };
  EXPECT_EQ(state_of(kPrinted), v1::CERTIFICATE_STATE_HELD);
  EXPECT_EQ(world.state().certificate(kAtIndia).measures(0), "M-AO");
  EXPECT_EQ(state_of("NA-0000001"), v1::CERTIFICATE_STATE_HELD);
  EXPECT_EQ(state_of("RU-0000001"), v1::CERTIFICATE_STATE_ARRIVED) << "the goods left before the ban";
  world.advance_days(10);
  EXPECT_EQ(state_of("RU-0000002"), v1::CERTIFICATE_STATE_HELD);
  expect_refused(world, office_key("IN"), confirm_alone("RU-0000002-IN", "IN"), Reason::IMPORTER_RULE);
  accept(world, sanctions(), lift("M-AO"));
  expect_refused(world, office_key("IN"), record_printed(world, "AO-0000124", "IN"), Reason::EXPORTER_EMBARGOED,
                 in_record("issue_day"));
}

TEST(RecordedCertificates, ANumberThatIsPresentedInTwoCountriesIsCaught) {
  World world = partial_world();
  record_and_confirm(world);
  accept(world, office_key("AE"), record_printed(world, kPrinted, "AE"));
  EXPECT_EQ(world.state().certificate(kAtEmirates).state(), v1::CERTIFICATE_STATE_HELD);
  EXPECT_TRUE(world.state().certificate(kAtEmirates).presented_twice());
  EXPECT_TRUE(world.state().certificate(kAtIndia).presented_twice());
  accept(world, trader("AE"), acknowledge(kAtEmirates));
  expect_refused(world, office_key("AE"), confirm(kAtEmirates, "AE"), Reason::DUPLICATE_NUMBER,
                 "events[0].receipt_confirm.cause");
  // India had mistyped the number.
  accept(world, office_key("IN"), void_record(kAtIndia));
  EXPECT_FALSE(world.state().certificate(kAtEmirates).presented_twice());
  accept(world, office_key("AE"), confirm(kAtEmirates, "AE"));
}

TEST(RecordedCertificates, ATypingErrorNeverBlocksTheTrueCertificate) {
  World world = partial_world();
  record_and_confirm(world);
  accept(world, office_key("IN"), reexport(world, "IN-0000001", "EC", {{kAtIndia, 1}}, "AO"));
  const v1::Event again = record_printed(world, kPrinted, "IN");
  expect_refused(world, office_key("IN"), again, Reason::DUPLICATE_NUMBER, in_record("number"));
  accept(world, office_key("IN"), with(again, {{"duplicate_cause", "the first was AO-0000132"}}));
  EXPECT_EQ(world.state().certificate("AO-0000123-IN2").state(), v1::CERTIFICATE_STATE_HELD);
  accept(world, office_key("IN"), confirm_alone("AO-0000123-IN2", "IN"));

  for (const char* suffix : {"", "2", "3", "4", "5", "6", "7", "8", "9"})
    accept(world, office_key("AE"), record_printed(world, "NA-0000001", "AE"),
           void_record(std::string("NA-0000001-AE") + suffix));
  expect_refused(world, office_key("AE"), record_printed(world, "NA-0000001", "AE"), Reason::RECORD_FULL);
  accept(world, office_key("IN"), record_printed(world, "NA-0000001", "IN"));
  EXPECT_EQ(world.state().certificate("NA-0000001-IN").state(), v1::CERTIFICATE_STATE_ARRIVED);
}

TEST(RecordedCertificates, AnAmendmentUndoesTheReceiptAndKeepsAllOrigins) {
  World world = partial_world();
  record_and_confirm(world);
  expect_refused(world, office_key("AE"), amend_record(world, kAtIndia, 100), Reason::NOT_IMPORTING_AUTHORITY);
  expect_refused(world, office_key("IN"), with(amend_record(world, kAtIndia), {{"origins", boost::json::array{"NA"}}}),
                 Reason::ORIGIN_NOT_PROVEN, "events[0].certificate_amend_record.origins");
  accept(world, office_key("IN"), amend_record(world, kAtIndia, 100));
  const v1::CertificateRecord amended = world.state().certificate(kAtIndia);
  EXPECT_EQ(amended.state(), v1::CERTIFICATE_STATE_ARRIVED);
  EXPECT_EQ(amended.weight_centicarats(), 100);
  EXPECT_EQ(amended.received_centicarats(), 0);
  EXPECT_EQ(amended.revision(), 2U);

  const std::string issued = certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  expect_refused(world, office_key("EC"), void_record(issued), Reason::WRONG_STATE);
  expect_refused(world, office_key("EC"), amend_record(world, issued), Reason::WRONG_STATE);
}

TEST(RecordedCertificates, TheImporterRecordsTheirReturn) {
  World world = partial_world();
  accept(world, office_key("IN"), record_printed(world, kPrinted, "IN"), refuse(kAtIndia),
         technical_issue(kAtIndia, "IN-T000001"));
  expect_refused(world, office_key("AE"), technical_close(kAtIndia, "IN-T000001"), Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, office_key("IN"), technical_close(kAtIndia, "IN-T000001"));
  const v1::CertificateRecord returned = world.state().certificate(kAtIndia);
  EXPECT_EQ(returned.state(), v1::CERTIFICATE_STATE_RETURNED);
  EXPECT_EQ(returned.history(2).on_behalf_of(), "");
  EXPECT_EQ(returned.history(3).on_behalf_of(), "AO");
}

TEST(RecordedReceipts, AreTheExportersWordAndAreNeverASource) {
  World world = partial_world();
  accept(world, office_key("BW"), production(world, kNumber, "AO"));
  expect_refused(world, office_key("BW"), record_receipt(world, kNumber), Reason::WRONG_STATE);
  accept(world, office_key("BW"), ship(kNumber));
  expect_refused(world, office_key("BW"), confirm_alone(kNumber, "BW"), Reason::NOT_CONNECTED);
  expect_refused(world, office_key("IN"), record_receipt(world, kNumber), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("IN"), hold(kNumber), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), with(record_receipt(world, kNumber), {{"receipt_date", date_in(world, -1)}}),
                 Reason::BAD_DATES);
  expect_refused(world, office_key("BW"), record_receipt(world, kNumber, 2 * kWeight), Reason::EXCESS_OVER_TOLERANCE);
  accept(world, office_key("BW"), record_receipt(world, kNumber, kWeight / 2),
         with(supplement(kNumber, kWeight / 2), {{"id", "S-1"}}));
  const v1::CertificateRecord received = world.state().certificate(kNumber);
  EXPECT_EQ(received.state(), v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_EQ(received.receipt_vouched_by(), v1::VOUCHER_EXPORTER_ONLY);
  EXPECT_EQ(received.history(3).on_behalf_of(), "AO");
  expect_refused(world, office_key("BW"), reexport(world, "BW-0000002", "EC", {{kNumber, 1}}, "BW"),
                 Reason::SOURCE_NOT_HELD);
  connect(world, "AO");
  expect_refused(world, office_key("AO"), reexport(world, "AO-0000002", "EC", {{kNumber, 1}}, "BW"),
                 Reason::SOURCE_NOT_CONFIRMED);
}

TEST(RecordedReceipts, TheExporterRecordsARefusalWithoutOccupyingTheTechnicalNumber) {
  World world = partial_world();
  for (const std::string exporter : {"BW", "ZA"}) {
    const std::string number = exporter + "-0000001";
    accept(world, office_key(exporter), production(world, number, "AO"), ship(number), refuse(number));
    expect_refused(world, office_key(exporter), technical_issue(number, exporter + "-T000001"),
                   Reason::PREFIX_MISMATCH);
    accept(world, office_key(exporter), technical_issue(number, "AO-T000001"), technical_close(number, "AO-T000001"));
    EXPECT_EQ(world.state().certificate(number).state(), v1::CERTIFICATE_STATE_RETURNED);
  }
  accept(world, office_key("BW"), production(world, "BW-0000002", "AO"), ship("BW-0000002"), seize("BW-0000002"),
         close_certificate("BW-0000002"));
  EXPECT_EQ(world.state().certificate("BW-0000002").state(), v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW);
}

TEST(Connecting, KeepsTheMembershipAndReceivesWhatWasUnderWay) {
  World world = partial_world();
  accept(world, office_key("BW"), production(world, kNumber, "AO"), ship(kNumber));
  world.impose("M-AO", "AO", v1::MEASURE_KIND_SUSPENSION);
  connect(world, "AO");
  const auto angola = record_in<v1::ParticipantRecord>(world, "AO");
  EXPECT_FALSE(angola.unconnected());
  EXPECT_EQ(angola.connected_ms(), world.now().value);
  EXPECT_EQ(angola.admitted_ms(), 0);
  EXPECT_TRUE(angola.past().empty());
  expect_refused(world, office_key("BW"), record_receipt(world, kNumber), Reason::ALREADY_CONNECTED);
  expect_refused(world, office_key("BW"), refuse(kNumber), Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, trader("AO"), acknowledge(kNumber));
  accept(world, office_key("AO"), confirm(kNumber, "AO"));
  expect_refused(world, office_key("AO"), production(world, "AO-0000001", "EC"), Reason::EXPORTER_EMBARGOED);
}

TEST(Connecting, EndsRecordingAfterTheValidityPeriod) {
  World world = partial_world();
  connect(world, "AO");
  const boost::json::object before{{"issue_date", date_in(world, 0)}, {"expiry_date", date_in(world, 60)}};
  world.advance_days(60);
  expect_refused(world, office_key("IN"), record_printed(world, kPrinted, "IN"), Reason::ALREADY_CONNECTED,
                 in_record("issue_day"));
  accept(world, office_key("IN"), with(record_printed(world, kPrinted, "IN"), before));
  world.advance_days(1);
  expect_refused(world, office_key("IN"), with(record_printed(world, "AO-0000124", "IN"), before),
                 Reason::ALREADY_CONNECTED, in_record("exporter"));
}

TEST(Connecting, ARecordNeverBlocksAnIssueAndTheGoodsAreNotCountedTwice) {
  World world = partial_world();
  record_and_confirm(world);
  connect(world, "AO");
  accept(world, office_key("AO"), production(world, kPrinted, "IN"));
  EXPECT_TRUE(world.state().certificate(kAtIndia).presented_twice());
  accept(world, office_key("AO"), ship(kPrinted));
  accept(world, root("IN"), R"({"action":"participant.receipts","policy":"importer_suffices"})");
  accept(world, trader("IN"), acknowledge(kPrinted));
  EXPECT_EQ(world.state().certificate(kPrinted).state(), v1::CERTIFICATE_STATE_HELD);
  expect_refused(world, office_key("IN"), confirm(kPrinted, "IN"), Reason::DUPLICATE_NUMBER);

  accept(world, office_key("AO"), production(world, "AO-0000124", "IN"));
  expect_refused(world, office_key("IN"), record_printed(world, "AO-0000124", "IN"), Reason::DUPLICATE_NUMBER);
  accept(world, office_key("AE"), record_printed(world, "AO-0000124", "AE"));
  EXPECT_TRUE(world.state().certificate("AO-0000124").presented_twice());
  accept(world, office_key("AO"), void_certificate("AO-0000124"));
  EXPECT_FALSE(world.state().certificate("AO-0000124-AE").presented_twice());
}

TEST(Attestations, CoverOnlyTheRevisionThatTheExporterSaw) {
  World world = partial_world();
  record_and_confirm(world);
  connect(world, "AO");
  expect_refused(world, office_key("IN"), attest(kAtIndia), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("AO"), attest(kAtIndia, kWeight - 1), Reason::BAD_AMOUNT);
  accept(world, office_key("AO"), attest(kAtIndia));
  EXPECT_EQ(world.state().certificate(kAtIndia).vouched_by(), v1::VOUCHER_EXPORTER);
  accept(world, office_key("IN"), amend_record(world, kAtIndia));
  EXPECT_EQ(world.state().certificate(kAtIndia).vouched_by(), v1::VOUCHER_IMPORTER_ONLY);
  expect_refused(world, office_key("AO"), attest(kAtIndia), Reason::WRONG_STATE);
  accept(world, office_key("AO"), attest(kAtIndia, kWeight, 2));
}

TEST(Contests, LetTheExporterClearItsGenuineCertificate) {
  World world = partial_world();
  record_and_confirm(world);
  accept(world, office_key("AE"), record_printed(world, kPrinted, "AE"));
  connect(world, "AO");
  accept(world, office_key("AO"), attest(kAtIndia));
  EXPECT_TRUE(world.state().certificate(kAtIndia).presented_twice());
  accept(world, office_key("AO"), contest(kAtEmirates));
  EXPECT_FALSE(world.state().certificate(kAtIndia).presented_twice());
  EXPECT_TRUE(world.state().certificate(kAtEmirates).presented_twice());
  accept(world, office_key("EC"), record_printed(world, kPrinted, "EC"));
  EXPECT_EQ(world.state().certificate("AO-0000123-EC").state(), v1::CERTIFICATE_STATE_HELD);
  EXPECT_TRUE(world.state().certificate(kAtIndia).presented_twice());
}

TEST(Contests, FreezeTheBalanceUntilTheExporterAttests) {
  World world = partial_world();
  record_and_confirm(world);
  connect(world, "AO");
  accept(world, office_key("AO"), contest(kAtIndia));
  const auto draw_from = [&](const char* id) { return reexport(world, "IN-0000001", "EC", {{id, 1}}, "AO"); };
  accept(world, office_key("IN"),
         event_from({{"action", "cert.answer_contest"}, {"number", kAtIndia}, {"text", "the paper looks genuine"}}));
  expect_refused(world, office_key("IN"), draw_from(kAtIndia), Reason::SOURCE_FROZEN);
  accept(world, office_key("IN"), amend_record(world, kAtIndia), confirm_alone(kAtIndia, "IN"));
  expect_refused(world, office_key("IN"), draw_from(kAtIndia), Reason::SOURCE_FROZEN);
  accept(world, office_key("IN"), void_record(kAtIndia), record_printed(world, kPrinted, "IN"),
         confirm_alone("AO-0000123-IN2", "IN"));
  expect_refused(world, office_key("IN"), draw_from("AO-0000123-IN2"), Reason::SOURCE_FROZEN);
  accept(world, office_key("AO"), attest("AO-0000123-IN2"));
  accept(world, office_key("IN"), draw_from("AO-0000123-IN2"));
}

}  // namespace
}  // namespace kimberlite::ledger
