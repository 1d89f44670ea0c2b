// Tests what the holder of an import receipt is told, and the token in the receipt's QR code.
#include "node/guidance/verdicts/import_receipt.h"

#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "node/guidance/verdicts/printed_certificate.h"
#include "node/ledger/rules_version/rules_version.h"
#include "tests/world/ledger.h"

namespace kimberlite::guidance {
namespace {

using namespace test;

TEST(ImportReceipts, StandsOnlyInTheConfirmedStates) {
  for (const v1::CertificateState state : all_states(ledger::newest_supported_rules_version())) {
    SCOPED_TRACE(v1::CertificateState_Name(state));
    World world(small_genesis(ledger::newest_supported_rules_version()));
    const v1::CertificateRecord certificate = world.state().certificate(certificate_in(world, state));
    const std::string expected = state == v1::CERTIFICATE_STATE_CONFIRMED         ? "confirmed"
                                 : state == v1::CERTIFICATE_STATE_CONFIRMED_SHORT ? "short"
                                                                                  : "none";
    EXPECT_EQ(receipt_status(certificate), expected);
    EXPECT_EQ(receipt_date(certificate).empty(), expected == "none");
    EXPECT_EQ(assess_certificate(world.state(), world.now(), certificate).receipt.starts_with("IMPORT CONFIRMED"),
              expected != "none");
    EXPECT_FALSE(is_receipt_token(certificate, ""));
  }
}

TEST(ImportReceipts, KeepsItsTokenWhenItIsWithdrawnAndConfirmedAgain) {
  World world(small_genesis(ledger::newest_supported_rules_version()));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  const auto record = [&] { return world.state().certificate(number); };
  const std::string token = receipt_token(record());
  EXPECT_EQ(token.size(), kReceiptTokenBytes);
  EXPECT_FALSE(is_receipt_revised(record()));

  v1::ReceiptWithdraw withdrawal;
  withdrawal.set_number(number);
  withdrawal.set_cause("the wrong parcel");
  accept(world, office_key(record().importer()), withdrawal);
  EXPECT_EQ(receipt_status(record()), "withdrawn");
  EXPECT_TRUE(describe_receipt(record()).starts_with("RECEIPT WITHDRAWN"));

  accept(world, office_key(record().importer()), confirm(number, record().importer()));
  EXPECT_TRUE(is_receipt_revised(record()));
  EXPECT_TRUE(is_receipt_token(record(), token));
  v1::CertificateRecord other = record();
  other.set_number("BW-0999999");
  EXPECT_FALSE(is_receipt_token(other, token)) << "a token opens only one certificate of an envelope";
  other = record();
  other.set_weight_centicarats(other.weight_centicarats() + 1);
  EXPECT_FALSE(is_receipt_token(other, token)) << "the envelopes and the number must not suffice to derive a token";
}

}  // namespace
}  // namespace kimberlite::guidance
