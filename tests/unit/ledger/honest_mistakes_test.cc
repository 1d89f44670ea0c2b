// Tests how the rules handle honest mistakes, such as unknown traders, missing parcels and late entries.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kCertificate = "BW-0000001";

constexpr const char* kWithdrawReceipt =
    R"({"action":"receipt.withdraw","number":"BW-0000001","cause":"another parcel was weighed"})";
constexpr const char* kDuplicateReport =
    R"({"action":"cert.second_paper","number":"BW-0000001","found":"offered in Dubai, with other seals"})";

/// Returns a world in which BW has shipped two parcels to EC.
World world_with_goods(std::uint32_t rules = ledger::newest_supported_rules_version()) {
  World world = new_world(rules);
  accept(world, office_key("BW"), production(world, kCertificate, "EC"), ship(kCertificate));
  return world;
}

v1::CertificateState state(const World& world) {
  return world.state().certificate(kCertificate).state();
}

TEST(HonestMistakes, UnregisteredTraderIsCheckedLast) {
  World world = new_world();
  v1::Event issue = with(production(world, kCertificate, "EC"), {{"importer_trader", "EC-TRADER-1O"}});
  expect_refused(world, office_key("BW"), issue, Reason::UNKNOWN_TRADER, "events[0].certificate_issue.importer_trader");
  issue = with(issue, {{"exporter_trader", "NOBODY"}});
  expect_refused(world, office_key("BW"), issue, Reason::UNKNOWN_TRADER, "events[0].certificate_issue.exporter_trader");
  expect_refused(world, office_key("BW"), with(issue, {{"origin", "ZA"}}), Reason::ORIGIN_NOT_PROVEN);
  World earlier;  // This network started with rules version 1, so it has no trader registry.
  accept(earlier, office_key("BW"),
         with(production(earlier, kCertificate, "EC"), {{"importer_trader", "EC-TRADER-1O"}}));
}

TEST(HonestMistakes, TraderWithAllKeysRevokedIsUnknown) {
  World world = new_world();
  accept(world, root("EC"), revoke(trader("EC")));
  expect_refused(world, office_key("BW"), production(world, kCertificate, "EC"), Reason::UNKNOWN_TRADER);
}

TEST(HonestMistakes, MissingParcelMakesReceiptShort) {
  World world = world_with_goods(2);
  accept(world, office_key("EC"), with(confirm(kCertificate, "EC"), {{"parcels", 1}}));
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  accept(world, office_key("EC"), supplement(kCertificate, 1));
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_CONFIRMED);
}

TEST(HonestMistakes, ExtraParcelsAreAccepted) {
  World world = world_with_goods();
  accept(world, office_key("EC"), with(confirm(kCertificate, "EC"), {{"parcels", 3}}));
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_CONFIRMED);
}

TEST(HonestMistakes, ConfirmingOfficeCanWithdrawReceiptWithinOneDay) {
  World world = world_with_goods(4);
  expect_refused(world, office_key("EC"), kWithdrawReceipt, Reason::WRONG_STATE);
  accept(world, office_key("EC"), confirm(kCertificate, "EC"));
  expect_refused(world, office_key("EC", "EC-IMPORT"), kWithdrawReceipt, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), kWithdrawReceipt, Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, office_key("EC"), kWithdrawReceipt);
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_ARRIVED);
  EXPECT_EQ(world.state().certificate(kCertificate).received_centicarats(), 0);
  accept(world, office_key("EC"), confirm(kCertificate, "EC"));
  world.advance_days(2);
  expect_refused(world, office_key("EC"), kWithdrawReceipt, Reason::TOO_LATE);
}

TEST(HonestMistakes, ReceiptCannotBeWithdrawnAfterReexport) {
  World world = world_with_goods();
  accept(world, office_key("EC"), confirm(kCertificate, "EC"),
         reexport(world, "EC-0000001", "AE", {{kCertificate, 1}}, "BW"));
  expect_refused(world, office_key("EC"), kWithdrawReceipt, Reason::WRONG_STATE);
}

TEST(HonestMistakes, DuplicateReportMarksGenuineCertificate) {
  World world = world_with_goods(2);
  accept(world, trader("AE"), kDuplicateReport);
  EXPECT_EQ(world.state().certificate(kCertificate).second_papers(), 1U);
  EXPECT_EQ(world.state().record<v1::IncidentRecord>(std::string("incident/") + kCertificate).reports_size(), 1);
  for (int again = 0; again < 3; ++again) accept(world, trader("AE"), kDuplicateReport);
  expect_refused(world, trader("AE"), kDuplicateReport, Reason::RECORD_FULL);
  accept(world, office_key("IN"), kDuplicateReport);
}

v1::Event closing(const std::string& number) {
  return with(R"({"action":"cert.close_incident","text":"printed by a trader who was arrested"})",
              {{"number", number}});
}

TEST(HonestMistakes, ReporterAndClaimedExporterCloseIncident) {
  World world = world_with_goods(2);
  const auto record = [&](const std::string& number) {
    return world.state().record<v1::IncidentRecord>("incident/" + number);
  };
  const std::string forged = "ZA-9999999";
  expect_refused(world, root("ZA"), closing(forged), Reason::NOT_FOUND);
  accept(world, office_key("EC"), incident(forged));
  expect_refused(world, office_key("EC"), closing(forged), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("IN"), closing(forged), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), closing(forged));
  expect_refused(world, root("ZA"), closing(forged), Reason::EXISTS_ALREADY);
  EXPECT_EQ(record(forged).closed_ms(), 0);
  accept(world, root("EC"), closing(forged));
  EXPECT_EQ(record(forged).closed_ms(), world.now().value);
  accept(world, office_key("IN"), incident(forged));
  EXPECT_EQ(record(forged).closed_ms(), 0) << "another printed certificate reopens the incident";

  accept(world, trader("AE"), kDuplicateReport);
  accept(world, root("AE"), closing(kCertificate));
  accept(world, root("BW"), closing(kCertificate));
  EXPECT_NE(record(kCertificate).closed_ms(), 0) << "the prefix of the number identifies the claimed exporter";
}

TEST(HonestMistakes, CertificateFromOutageCanBeEnteredLate) {
  World world = new_world();
  const auto written = [&](int days_ago, const char* number, const char* cause) {
    const int day = world.today() - days_ago;
    return with(production(world, number, "EC"),
                {{"issue_day", day}, {"expiry_day", day + kValidityDays}, {"late_cause", cause}});
  };
  expect_refused(world, office_key("BW"), written(20, kCertificate, ""), Reason::BAD_DATES);
  accept(world, office_key("BW"), written(20, kCertificate, "no power in Gaborone for three weeks"));
  EXPECT_FALSE(world.state().certificate(kCertificate).late_cause().empty());
  // From version 6, older production is accepted too, but one key cannot ship it.
  const v1::Event older = written(40, "BW-0000002", "no power in Gaborone for three weeks");
  accept(world, office_key("BW"), older);
  expect_refused(world, office_key("BW"), ship("BW-0000002"), Reason::WRONG_STATE);
  World earlier = new_world(5);
  expect_refused(earlier, office_key("BW"), older, Reason::BAD_DATES);
}

TEST(HonestMistakes, ClosingCertificateNeedsBothSides) {
  World world = world_with_goods();
  expect_refused(world, office_key("EC"), close_certificate(kCertificate), Reason::WRONG_STATE);
  accept(world, office_key("BW"), lost(kCertificate));
  expect_refused(world, office_key("AE"), close_certificate(kCertificate), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, office_key("EC"), close_certificate(kCertificate));
  expect_refused(world, office_key("EC"), close_certificate(kCertificate), Reason::EXISTS_ALREADY);
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_LOST);
  accept(world, office_key("BW"), close_certificate(kCertificate));
  EXPECT_EQ(state(world), v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW);
}

TEST(HonestMistakes, LateEvidenceChangesNoCertificate) {
  World world = world_with_goods();
  const std::string before = world.state().certificate(kCertificate).SerializeAsString();
  accept(world, observer("WDC"), R"({"action":"cert.note","number":"BW-0000001","text":"photographs of the seals"})");
  EXPECT_EQ(world.state().certificate(kCertificate).SerializeAsString(), before);
}

// If corrections added up, eight steps of 10% would turn 100 ct into 214 ct.
TEST(Authorization, CorrectionsDoNotAddUp) {
  World world = world_with_goods();
  accept(world, office_key("EC"), hold(kCertificate));
  accept(world, office_key("BW"), correct(kCertificate, kWeight * 11 / 10));
  expect_refused(world, office_key("BW"), correct(kCertificate, kWeight * 12 / 10), Reason::CORRECTION_TOO_LARGE);
  accept(world, office_key("BW"), correct(kCertificate, kWeight * 9 / 10));
}

TEST(Authorization, SuspendedExporterCannotRenewCertificateByReplacingIt) {
  World world = world_with_goods();
  accept(world, office_key("BW"), lost(kCertificate));
  world.impose("M-X", "BW", v1::MEASURE_KIND_SUSPENSION);
  world.advance_days(1);
  expect_refused(world, office_key("BW"), replace(world, "BW-0000002", kCertificate, "EC"), Reason::EXPORTER_EMBARGOED);
}

TEST(Authorization, TechnicalNumberNeedsOwnPrefix) {
  World world = world_with_goods();
  accept(world, office_key("EC"), refuse(kCertificate));
  expect_refused(world, office_key("EC"), technical_issue(kCertificate, "IN-T000001"), Reason::PREFIX_MISMATCH);
  accept(world, office_key("EC"), technical_issue(kCertificate, "EC-T000001"));
}

TEST(Authorization, ControlCharactersInTextAreRefused) {
  World world = world_with_goods();
  for (const char* text : {"seal\x1b[2Jbroken", "two\nlines", "\u202Egnorw"})
    expect_refused(world, office_key("EC"), with(hold(kCertificate), {{"cause", text}}), Reason::FIELD_OUT_OF_RANGE,
                   "events[0].receipt_hold.cause");
  accept(world, office_key("EC"),
         with(hold(kCertificate), {{"cause", "scellé brisé, \xd9\x85\xd9\x83\xd8\xb3\xd9\x88\xd8\xb1"}}));
}

}  // namespace
}  // namespace kimberlite::ledger
