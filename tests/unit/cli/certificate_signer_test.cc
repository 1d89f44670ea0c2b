// Tests which record a printed number means, who signs an event on it, and how recorded certificates are displayed.
#include "cli/signing/certificate_signer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/audit/certificate_counts.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/record_table.h"
#include "cli/terminal/state_key.h"
#include "proto/base/formats.h"
#include "proto/rules_features.h"
#include "proto/text/record_json.h"
#include "tests/world/ledger.h"

namespace kimberlite::cli {
namespace {

class CertificateSignerTest : public ::testing::Test {
 protected:
  CertificateSignerTest() {
    v1::NetworkRecord network;
    network.mutable_rules()->set_number(kNewestRulesVersion);
    state_.put("network", network);
    for (const std::string code : {"AO", "BW", "IN", "AE"}) {
      v1::ParticipantRecord participant;
      participant.set_unconnected(code == "AO");
      state_.put("participant/" + code, participant);
      v1::DatedRegister prefix;
      prefix.add_holders()->set_participant(code);
      state_.put("prefix/" + code, prefix);
    }
  }

  void add(const std::string& id, const std::string& importer,
           v1::CertificateState state = v1::CERTIFICATE_STATE_ARRIVED) {
    v1::CertificateRecord record;
    record.set_number(id);
    record.set_state(state);
    record.set_exporter(id.substr(0, 2));
    record.set_importer(importer);
    record.set_vouched_by(is_recorded_id(id) ? v1::VOUCHER_IMPORTER_ONLY : v1::VOUCHER_EXPORTER);
    state_.put(record);
    if (!is_recorded_id(id)) return;
    const std::string key = "recordings/" + std::string(printed_number_of(id));
    auto recordings = state_.contains(key) ? state_.record<v1::RecordingsRecord>(key) : v1::RecordingsRecord();
    recordings.add_entries()->set_id(id);
    state_.put(key, recordings);
  }

  static std::string as_text(const Result<CertificateSigner>& signer) {
    if (!signer) return std::string(reason_name(signer.error().reason));
    return signer->party + " " + signer->id + (signer->acts_for.empty() ? "" : " for " + signer->acts_for);
  }
  std::string online(std::string_view event, const SignerRequest& request) {
    return as_text(find_certificate_signer(state_, *event_kind_named(event), request));
  }
  std::string offline(std::string_view event, const SignerRequest& request) {
    return as_text(find_offline_signer(state_, *event_kind_named(event), request));
  }

  test::MemoryState state_;
};

TEST_F(CertificateSignerTest, PrintedNumberMeansTheSignersOwnRecord) {
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001", "", {"IN"}}), "UNKNOWN_CERTIFICATE");
  add("AO-0000001-IN", "IN", v1::CERTIFICATE_STATE_VOIDED);
  add("AO-0000001-IN2", "IN");
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001", "", {"AE", "IN"}}), "IN AO-0000001-IN2");
  add("AO-0000001-AE", "AE");
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001", "", {"AE"}}), "AE AO-0000001-AE");
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001", "IN", {"AE", "IN"}}), "IN AO-0000001-IN2");
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001", "", {"AE", "IN"}}), "BAD_REQUEST");
  EXPECT_EQ(online("receipt.confirm", {"AO-0000001-AE", "", {"AE", "IN"}}), "AE AO-0000001-AE");
  EXPECT_EQ(obvious_record(certificates_named(state_, "AO-0000001")), nullptr);
}

// Otherwise a repeated command would act on the other importer's record, or fail for lack of that importer's key.
TEST_F(CertificateSignerTest, OwnVoidedRecordComesBeforeAnotherImportersRecord) {
  add("AO-0000001-IN", "IN");
  add("AO-0000001-AE", "AE", v1::CERTIFICATE_STATE_VOIDED);
  EXPECT_EQ(online("cert.void_record", {"AO-0000001", "", {"AE"}}), "AE AO-0000001-AE");
}

TEST_F(CertificateSignerTest, IssuedCertificateKeepsItsNumber) {
  add("BW-0000001-IN", "IN");
  add("BW-0000001", "IN");
  EXPECT_EQ(online("receipt.confirm", {"BW-0000001", "", {"IN"}}), "IN BW-0000001");
  EXPECT_EQ(online("cert.void_record", {"BW-0000001", "", {"IN"}}), "IN BW-0000001-IN");
  EXPECT_EQ(online("cert.contest", {"BW-0000001", "", {"BW"}}), "BW BW-0000001-IN");
}

TEST_F(CertificateSignerTest, ConnectedSideSignsForTheOther) {
  add("BW-0000001", "AO");
  add("AO-0000001-IN", "IN");
  EXPECT_EQ(online("receipt.refuse", {"BW-0000001", "", {}}), "BW BW-0000001 for AO");
  EXPECT_EQ(online("tech.close", {"BW-0000001", "", {}}), "BW BW-0000001");
  EXPECT_EQ(online("receipt.confirm", {"BW-0000001", "", {}}), "NOT_CONNECTED");
  EXPECT_EQ(online("tech.close", {"AO-0000001", "", {}}), "IN AO-0000001-IN for AO");
  EXPECT_EQ(online("cert.note", {"AO-0000001", "", {}}), "IN AO-0000001-IN");
  EXPECT_EQ(online("cert.correct", {"AO-0000001", "", {}}), "NOT_CONNECTED");
}

TEST_F(CertificateSignerTest, OnlyTheExporterIsToldToRecordTheReceipt) {
  add("BW-0000001", "AO");
  const auto advice_for = [&](const std::string& party) {
    return find_certificate_signer(state_, *event_kind_named("receipt.confirm"), {"BW-0000001", "", {party}})
        .error()
        .message.text();
  };
  EXPECT_TRUE(advice_for("BW").contains("receipt record"));
  EXPECT_FALSE(advice_for("IN").contains("receipt record"));
  EXPECT_TRUE(advice_for("IN").contains("ask BW to correct the importer"));
}

TEST_F(CertificateSignerTest, OfflineTheIdNamesTheSigner) {
  EXPECT_EQ(offline("receipt.hold", {"AO-0000001-IN2", "", {}}), "IN AO-0000001-IN2");
  EXPECT_EQ(offline("tech.close", {"AO-0000001-IN", "", {}}), "IN AO-0000001-IN for AO");
  EXPECT_EQ(offline("cert.contest", {"AO-0000001-IN", "", {}}), "AO AO-0000001-IN");
  EXPECT_EQ(offline("receipt.hold", {"AO-0000001", "IN", {}}), "BAD_REQUEST");
  EXPECT_EQ(offline("cert.void", {"BW-0000001", "", {}}), "BW BW-0000001");
  EXPECT_EQ(offline("receipt.hold", {"BW-0000001", "", {}}), "BAD_REQUEST");
}

TEST(RecordedCertificate, IdIsAStateKey) {
  EXPECT_EQ(state_key_of("ao-0000001-in2").value_or(""), "certificate/AO-0000001-IN2");
  EXPECT_EQ(state_key_of("certificate/AO-0000001-IN").value_or(""), "certificate/AO-0000001-IN");
}

TEST(RecordedCertificate, OriginsNameTheUnknownPart) {
  v1::CertificateRecord record;
  record.set_unknown_origin(true);
  EXPECT_EQ(listed_origins_text(record_to_json(record)), "unknown");
  record.add_origins("BW");
  record.add_origins("NA");
  EXPECT_EQ(listed_origins_text(record_to_json(record)), "BW, NA, unknown");
}

TEST(RecordedCertificate, AuditCountsNoVoidedRecord) {
  RecordedCounts counts;
  v1::CertificateRecord record;
  counts.add(record);
  EXPECT_EQ(describe(counts), "");
  record.set_printed_number("AO-0000001");
  record.set_presented_twice(true);
  counts.add(record);
  record.set_state(v1::CERTIFICATE_STATE_VOIDED);
  counts.add(record);
  EXPECT_EQ(describe(counts), "1 of these certificates (0 attested, 0 contested, 1 presented twice) and 0 receipts");
}

}  // namespace
}  // namespace kimberlite::cli
