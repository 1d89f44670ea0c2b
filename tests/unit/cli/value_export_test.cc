// Tests that an export of values verifies only if its seeds and proofs match the ledger.
#include "cli/audit/value_export.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "proto/confidential/keyring.h"
#include "proto/messages/strict.h"
#include "tests/unit/proto/sample_proof.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;

class ValueExports : public ::testing::Test {
 protected:
  ValueExports() {
    v1::CertificateRecord record;
    record.set_number("BW-0000001");
    *record.mutable_declared_value() = exported_value('a', {700, 500});
    *record.add_received_values() = record.declared_value();
    *record.add_earlier_values() = exported_value('b', {999});
    state_["certificate/BW-0000001"] = serialize_canonical(record);
    // This certificate has a copy of the first one's commitment, which does not open.
    record.set_number("BW-0000002");
    record.mutable_declared_value()->set_number(record.number());
    record.clear_received_values();
    record.clear_earlier_values();
    state_["certificate/BW-0000002"] = serialize_canonical(record);
    state_["participant/BW"] = serialize_canonical(record);
    add_proof("certificate/BW-0000001");
  }

  v1::ConfidentialValue exported_value(char seed_byte, const std::vector<std::int64_t>& cents) {
    const std::string seed(kValueSeedBytes, seed_byte);
    auto value = encrypt_value(test::sample_network().chain_id.view(), "BW-0000001", cents, seed, {});
    v1::ValueSeed& entry = *content_.add_seeds();
    entry.set_commitment(value.commitment());
    entry.set_seed(seed);
    return value;
  }
  void add_proof(const std::string& key) { content_.add_proofs(serialize_canonical(test::make_proof_in(state_, key))); }
  /// Returns each value as "ROLE CENTS; ", or the error.
  [[nodiscard]] std::string verified() const {
    const auto certificates = verify_value_export(content_, test::sample_network());
    if (!certificates) return certificates.error().to_string();
    std::string text;
    for (const ExportedCertificate& certificate : *certificates)
      for (const auto& [role, opened] : certificate.values)
        text.append(role).append(" ").append(opened ? std::to_string(opened->cents) : "unknown").append("; ");
    return text;
  }

  test::StateValues state_;
  v1::ValueExport content_;
};

TEST_F(ValueExports, OpenOnlyTheValuesThatHaveASeed) {
  EXPECT_EQ(verified(), "declared 1200; received 1200; earlier 999; ");
  add_proof("certificate/BW-0000002");
  content_.mutable_seeds()->RemoveLast();
  EXPECT_EQ(verified(), "declared 1200; received 1200; earlier unknown; declared unknown; ");
}

TEST_F(ValueExports, ProveTheValuesThatAnAppliedCorrectionReplaced) {
  v1::CorrectionRecord correction;
  v1::CertificateRecord& after = *correction.mutable_after()->mutable_certificate();
  after.ParseFromString(state_.at("certificate/BW-0000001"));
  *correction.mutable_before()->mutable_certificate() = after;
  *correction.mutable_before()->mutable_certificate()->mutable_declared_value() = exported_value('c', {44});
  state_["correction/BW-0000001-C2"] = serialize_canonical(correction);
  correction.set_state(v1::CORRECTION_STATE_APPLIED);
  state_["correction/BW-0000001-C1"] = serialize_canonical(correction);
  add_proof("correction/BW-0000001-C1");
  EXPECT_EQ(verified(), "declared 1200; received 1200; earlier 999; earlier 44; ");
  add_proof("correction/BW-0000001-C2");
  EXPECT_THAT(verified(), HasSubstr("or an applied correction"));
}

TEST_F(ValueExports, FailWithAWrongOrSuperfluousSeed) {
  exported_value('c', {1});
  EXPECT_THAT(verified(), HasSubstr("opens no value"));
  *content_.mutable_seeds(2) = content_.seeds(0);
  EXPECT_THAT(verified(), HasSubstr("two seeds"));
  content_.mutable_seeds()->RemoveLast();
  content_.mutable_seeds(0)->mutable_seed()->front() ^= 1;
  EXPECT_THAT(verified(), HasSubstr("opens no value"));
}

TEST_F(ValueExports, FailUnlessEachProofShowsAnotherCertificate) {
  for (const char* key : {"participant/BW", "certificate/BW-0000003"}) {
    add_proof(key);
    EXPECT_THAT(verified(), HasSubstr("proofs[1]: the proof does not show a certificate"));
    content_.mutable_proofs()->RemoveLast();
  }
  add_proof("certificate/BW-0000001");
  EXPECT_THAT(verified(), HasSubstr("BW-0000001 appears twice"));
  content_.mutable_proofs()->RemoveLast();
  std::string& proof = *content_.mutable_proofs(0);
  proof[proof.find(content_.seeds(1).commitment())] ^= 1;
  EXPECT_THAT(verified(), HasSubstr("PROOF_INVALID proofs[0]"));
  content_.clear_proofs();
  EXPECT_THAT(verified(), HasSubstr("no certificates"));
}

}  // namespace
}  // namespace kimberlite::cli
