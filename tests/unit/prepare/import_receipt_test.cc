// Tests what the holder of an import receipt is told, and the token in the receipt's QR code.
#include "node/facts/verdicts/import_receipt.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/ledger/rules_version/rules_version.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using namespace test;

std::optional<facts::PrintedReceipt> receipt_with(const World& world, const v1::CertificateRecord& certificate,
                                                  const std::string& token) {
  return facts::find_printed_receipt(facts::Revisions(world.state(), certificate), token);
}

TEST(ImportReceipts, StandsOnlyInTheConfirmedStates) {
  for (const v1::CertificateState state : all_states(ledger::newest_supported_rules_version())) {
    SCOPED_TRACE(v1::CertificateState_Name(state));
    World world(small_genesis(ledger::newest_supported_rules_version()));
    const v1::CertificateRecord certificate = world.state().certificate(certificate_in(world, state));
    const std::string expected = state == v1::CERTIFICATE_STATE_CONFIRMED         ? "confirmed"
                                 : state == v1::CERTIFICATE_STATE_CONFIRMED_SHORT ? "short"
                                                                                  : "none";
    EXPECT_EQ(facts::receipt_status(certificate), expected);
    EXPECT_EQ(facts::receipt_date(certificate).empty(), expected == "none");
    EXPECT_EQ(
        facts::assess_certificate(world.state(), world.now(), certificate).receipt.starts_with("IMPORT CONFIRMED"),
        expected != "none");
    EXPECT_FALSE(receipt_with(world, certificate, ""));
  }
}

void withdraw_and_confirm_again(std::uint32_t rules) {
  SCOPED_TRACE(rules);
  World world(small_genesis(rules));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  const auto record = [&] { return world.state().certificate(number); };
  const std::string token = facts::receipt_token(record());
  EXPECT_EQ(token.size(), facts::kReceiptTokenBytes);
  EXPECT_FALSE(facts::is_receipt_revised(record()));

  v1::ReceiptWithdraw withdrawal;
  withdrawal.set_number(number);
  withdrawal.set_cause("the wrong parcel");
  accept(world, office_key(record().importer()), withdrawal);
  EXPECT_EQ(facts::receipt_status(record()), "withdrawn");
  EXPECT_TRUE(facts::describe_receipt(record()).starts_with("RECEIPT WITHDRAWN"));

  accept(world, office_key(record().importer()), confirm(number, record().importer()));
  EXPECT_TRUE(facts::is_receipt_revised(record()));
  EXPECT_TRUE(receipt_with(world, record(), token));
  v1::CertificateRecord other = record();
  other.set_number("BW-0999999");
  EXPECT_FALSE(receipt_with(world, other, facts::receipt_token(record())))
      << "a token opens only one certificate of an envelope";
  other = record();
  other.set_weight_centicarats(other.weight_centicarats() + 1);
  EXPECT_FALSE(receipt_with(world, other, facts::receipt_token(record())))
      << "the envelopes and the number must not suffice to derive a token";
}

TEST(ImportReceipts, KeepsItsTokenWhenItIsWithdrawnAndConfirmedAgain) {
  withdraw_and_confirm_again(4);
  withdraw_and_confirm_again(5);
}

TEST(ImportReceipts, APrintIsOutdatedOnlyByACorrectionOfItsDetails) {
  World world(small_genesis(5));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  const auto record = [&] { return world.state().certificate(number); };
  const auto is_outdated = [&](const std::string& token) {
    return receipt_with(world, record(), token).value().is_outdated;
  };
  const auto amend = [&](const boost::json::object& fields) {
    accept(world, office_key("BW"), amend_certificate(world, number, fields));
    accept(world, office_key("EC"), sign_correction(latest_correction(world, number)));
  };
  const std::string first = facts::receipt_token(record());
  amend({{"seals", boost::json::array{"S-9"}}});
  EXPECT_FALSE(is_outdated(first));
  amend({{"carats", "8.00"}, {"with_receipt", true}});
  EXPECT_TRUE(is_outdated(first));
  EXPECT_EQ(receipt_with(world, record(), first).value().certificate.received_centicarats(), 800);
  const std::string second = facts::receipt_token(record());
  EXPECT_FALSE(is_outdated(second));
  accept(world, office_key("EC"), amend_receipt(world, number, {{"usd", "7.00"}}));
  EXPECT_TRUE(is_outdated(second));
  EXPECT_FALSE(receipt_with(world, record(), std::string(facts::kReceiptTokenBytes, 'x')));
}

TEST(ImportReceipts, AFormerImportersPrintIsWithdrawnAndRevealsNothingOfTheNewReceipt) {
  World world(small_genesis(5));
  const auto record = [&] { return world.state().certificate(kNumber); };
  accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
  accept(world, office_key("EC"), arrive(kNumber), confirm(kNumber, "EC"));
  const std::string token = facts::receipt_token(record());
  for (const char* step : {"receipt", "arrival"}) accept(world, office_key("EC"), undo_step(world, kNumber, step));
  EXPECT_TRUE(facts::describe_receipt(receipt_with(world, record(), token).value()).starts_with("RECEIPT WITHDRAWN"));
  accept(world, office_key("BW"),
         amend_certificate(world, kNumber, {{"importer", "IN"}, {"importer_trader", "IN-TRADER-01"}}));
  accept(world, office_key("IN"), arrive(kNumber), with(confirm(kNumber, "IN"), {{"cause", "at the counter"}}));
  const facts::PrintedReceipt printed = receipt_with(world, record(), token).value();
  EXPECT_TRUE(facts::describe_receipt(printed).starts_with("RECEIPT WITHDRAWN"));
  EXPECT_EQ(printed.certificate.importer(), "EC");
}

}  // namespace
}  // namespace kimberlite::prepare
