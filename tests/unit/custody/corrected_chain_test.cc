// Tests the chain of custody, its evidence and the concerns after corrections.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/access/reader.h"
#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/concerns/proven_records.h"
#include "node/facts/concerns/related_records.h"
#include "node/facts/corrected_fields.h"
#include "node/prepare/advice.h"
#include "proto/base/encoding.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/custody/sample_evidence.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::tables {
namespace {

using test::kNumber;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class CorrectedChainTest : public CustodyLedgerTest {
 protected:
  static constexpr const char* kRecorded = "AO-0000123-EC";

  CorrectedChainTest() : CustodyLedgerTest(5) {}

  void ship() { by("BW", test::production(world_, kNumber, "EC"), test::ship(kNumber)); }
  void amend(const std::string& party, const std::string& number, const boost::json::object& fields) {
    by(party, test::amend_certificate(world_, number, fields));
  }
  void sign(const test::Signer& signer, const std::string& number) {
    test::accept(world_, signer, test::sign_correction(test::latest_correction(world_, number)));
  }
  /// Goods from AO are re-exported three times.
  void reexport_recorded_goods() {
    by("EC", test::with(ledger::record_printed(world_, "AO-0000123", "EC"), {{"origins", boost::json::array{"AO"}}}),
       ledger::confirm_alone(kRecorded, "EC"));
    deliver(test::reexport(world_, "EC-0000001", "IN", {{kRecorded, 900}}, "AO"));
    deliver(test::reexport(world_, "IN-0000001", "EC", {{"EC-0000001", 800}}, "AO"));
    by("EC", test::reexport(world_, "EC-0000002", "AE", {{"IN-0000001", 700}}, "AO"));
  }

  static Lines codes_in(const facts::Concerns& concerns) {
    Lines codes;
    for (const facts::Concern& one : concerns.list)
      codes.push_back(std::string(level_name(one.level)) + " " + std::string(one.code()) +
                      (one.source.empty() ? "" : " from " + one.source));
    if (!concerns.missing.empty()) codes.emplace_back("not checked");
    return codes;
  }
  [[nodiscard]] ProvenState proof_of(const std::string& number,
                                     const access::Reader& reader = {access::AccessScope::kEverything}) const {
    ProvenState proven;
    proven.key = "certificate/" + number;
    proven.value = world_.state().get(proven.key);
    proven.block_time_ms = world_.now();
    const auto may_prove = [&](const std::string& key, const auto& value) {
      return access::may_read_record(reader, key, value, &world_.state()).has_value();
    };
    for (const std::string& key : facts::related_to_certificate(world_.state(), world_.now(), proven.key, may_prove))
      proven.related[key] = world_.state().get(key);
    return proven;
  }
  static Lines codes_in(const ProvenState& proven) {
    return codes_in(facts::assess_proof(proven, false).value().concerns);
  }
  /// Also expects that a proof shows the same as the node.
  [[nodiscard]] Lines concerns_of(const std::string& number) const {
    Lines codes = codes_in(facts::Assessor(world_.state(), world_.now()).of_id(number));
    EXPECT_EQ(codes_in(proof_of(number)), codes);
    return codes;
  }
  [[nodiscard]] test::StateValues state() const {
    return {world_.state().records().begin(), world_.state().records().end()};
  }
  static std::string verdict_on(const v1::CustodyEvidence& evidence) {
    const auto verified = custody::verify_evidence(serialize_canonical(evidence));
    return verified ? evidence.format().substr(evidence.format().rfind('/')) : verified.error().to_string();
  }
};

TEST_F(CorrectedChainTest, ALossDoesNotHideAnAdmittedDateOfShipment) {
  by("BW", test::with(test::production(world_, kNumber, "EC"), {{"zone", "BW-A"}}), test::ship(kNumber));
  test::accept(world_, test::root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world_.advance_days(3);
  amend("BW", kNumber, {{"ship_date", "2007-03-03"}});
  by("BW", test::lost(kNumber));
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("stop lost", "check shipped_in_closure", "note corrected"));
  EXPECT_THAT(lines("custody_corrections?number=BW-0000001", {"before_ship_date", "after_ship_date"}),
              ElementsAre("2007-03-01|2007-03-03"));
}

TEST_F(CorrectedChainTest, ALaterCorrectionDoesNotHideAnUndoneSeizure) {
  ship();
  by("EC", R"({"action":"cert.seize","number":"BW-0000001","cause":"COURT"})");
  by("EC", test::undo_step(world_, kNumber, "seizure"));
  amend("BW", kNumber, {{"seals", boost::json::array{"S-2"}}});
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("check step_undone", "note corrected"));
  ProvenState stripped = proof_of(kNumber);
  stripped.related.erase("correction/BW-0000001-C1");
  EXPECT_THAT(codes_in(stripped), ElementsAre("note corrected", "not checked"));
  receive(kNumber, "EC", test::kWeight);
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("note step_undone", "note corrected"));
}

TEST_F(CorrectedChainTest, TooManyCorrectionsAreNeverCalledChecked) {
  ship();
  for (std::size_t count = 0; count <= facts::kAppliedCorrectionsMax; ++count)
    amend("BW", kNumber, {{"parcels", 7 + count}});
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("note corrected", "not checked"));
  EXPECT_EQ(lines("custody_corrections?number=BW-0000001", {"correction"}).back(), "BW-0000001-C51");
}

TEST_F(CorrectedChainTest, AReportedLossHidesNoCorrection) {
  const auto replace = [&](const std::string& lost, const std::string& number) {
    by("BW", test::lost(lost), test::replace(world_, number, lost, "EC"));
  };
  ship();
  replace(kNumber, "BW-0000002");
  EXPECT_EQ(verdict_on(test::make_evidence(state(), "BW-0000002").value()), "/1");
  amend("BW", "BW-0000002", {{"seals", boost::json::array{"S-2"}}});
  replace("BW-0000002", "BW-0000003");
  replace("BW-0000003", "BW-0000004");
  for (const std::string number : {"BW-0000001", "BW-0000004"}) {
    EXPECT_THAT(lines("custody_corrections?number=" + number, {"correction"}), ElementsAre("BW-0000002-C1"));
    EXPECT_EQ(verdict_on(test::make_evidence(state(), number).value()), "/2");
  }
}

TEST_F(CorrectedChainTest, NamingAnotherTraderDoesNotHideItsReport) {
  ship();
  test::accept(world_, test::trader("EC"), test::with(test::acknowledge(kNumber), {{"seals_intact", false}}));
  by("EC", test::with(test::correction_of<v1::CorrectTrader>(world_, kNumber), {}));
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("check step_undone"));
}

TEST_F(CorrectedChainTest, APendingCorrectionEndsWithItsTimeOrItsKey) {
  deliver(test::production(world_, kNumber, "EC"));
  amend("BW", kNumber, {{"parcels", 7}});
  EXPECT_THAT(concerns_of(kNumber), ElementsAre("check correction_pending"));
  EXPECT_EQ(verdict_on(test::make_evidence(state(), kNumber).value()), "/2");
  ProvenState stripped = proof_of(kNumber);
  stripped.related.clear();
  EXPECT_THAT(codes_in(stripped), ElementsAre("check correction_pending", "not checked"));
  world_.advance_days(30);
  EXPECT_THAT(concerns_of(kNumber), IsEmpty());

  amend("BW", kNumber, {{"parcels", 7}});
  const std::string key = to_hex(test::latest_correction(world_, kNumber).signatures(0).public_key());
  test::accept(world_, test::root("BW"), test::with(R"({"action":"key.revoke"})", {{"public_key", key}}));
  EXPECT_THAT(concerns_of(kNumber), IsEmpty());
}

TEST_F(CorrectedChainTest, ARestrictedOriginIsFoundAtAnyDistanceFromItsCorrection) {
  reexport_recorded_goods();
  amend("EC", kRecorded, {{"origins", boost::json::array{"AO", "NA"}}});
  EXPECT_THAT(concerns_of("EC-0000001"), ElementsAre("check origin_missing"));
  EXPECT_THAT(concerns_of("IN-0000001"), ElementsAre("check origin_missing from EC-0000001"));
  EXPECT_THAT(concerns_of("EC-0000002"), IsEmpty());
  EXPECT_FALSE(proof_of("EC-0000002").related.contains("certificate/AO-0000123-EC"));
  EXPECT_THAT(shares("EC-0000002"), Contains("origin|AO or NA|700"));

  test::accept(world_, test::root("AE"), R"({"action":"ban.impose","origin":"NA","instrument":"Act 1"})");
  EXPECT_THAT(concerns_of("EC-0000002"), ElementsAre("check hidden_origin"));
  amend("EC", "EC-0000002", {{"origins", boost::json::array{"AO", "NA"}}});
  EXPECT_THAT(concerns_of("EC-0000002"), ElementsAre("stop banned", "note corrected"));
  world_.impose("M-NA", "NA", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_THAT(concerns_of("IN-0000001"), Contains("check hidden_origin"));
}

TEST_F(CorrectedChainTest, ABanCoversAnAddedUnknownOriginAndAFurtherDeclaredOne) {
  reexport_recorded_goods();
  test::accept(world_, test::root("AE"),
               R"({"action":"ban.impose","origin":"NA","instrument":"Act 1","covers_unknown":true})");
  const auto advice_on = [&](const boost::json::array& origins) {
    const auto draft =
        test::with(test::reexport(world_, "EC-0000003", "AE", {{"IN-0000001", 1}}), {{"origins", origins}});
    return codes_in(
        prepare::advise(
            {.state = world_.state(), .signer = {"EC", world_.now()}, .usual = [](auto&) { return std::nullopt; }},
            draft)
            .concerns);
  };
  EXPECT_THAT(advice_on({"AO", "BW"}), IsEmpty());
  EXPECT_THAT(advice_on({"AO", "NA"}), ElementsAre("stop banned"));
  amend("EC", kRecorded, {{"unknown_origin", true}});
  EXPECT_THAT(advice_on({"AO", "BW"}), ElementsAre("check hidden_origin"));
}

TEST_F(CorrectedChainTest, ATradersProofLacksTheCorrectionWithAnotherTradersPrice) {
  ship();
  amend("BW", kNumber, {{"importer", "IN"}, {"importer_trader", test::default_trader("IN")}});
  const auto for_trader_of = [&](const std::string& party) {
    return proof_of(kNumber, {access::AccessScope::kOwnParcels, party, test::default_trader(party)});
  };
  EXPECT_TRUE(for_trader_of("BW").related.contains("correction/BW-0000001-C1"));
  EXPECT_FALSE(for_trader_of("IN").related.contains("correction/BW-0000001-C1"));
  EXPECT_THAT(codes_in(for_trader_of("IN")), ElementsAre("check redirected", "note corrected", "not checked"));
}

TEST_F(CorrectedChainTest, OnlyACancellationLeadsIntoAState) {
  const auto step = [&] {
    const v1::CertificateRecord certificate = world_.state().certificate(kNumber);
    return facts::step_into_state(certificate)->event();
  };
  ship();
  by("BW", test::cancel_shipment(world_, kNumber));
  EXPECT_EQ(step(), "correct.cancel");
  amend("BW", kNumber, {{"revive", true}, {"ship_day", world_.today()}});
  EXPECT_EQ(step(), "cert.ship");
  receive(kNumber, "EC", test::kWeight);
  by("EC", test::amend_receipt(world_, kNumber, {{"carats", "1.00"}}));
  EXPECT_EQ(step(), "receipt.confirm");
  EXPECT_EQ(lines("history?number=BW-0000001", {"event", "centicarats", "correction"}).back(),
            "correct.receipt|100|BW-0000001-C3");
  EXPECT_THAT(lines("history?number=BW-0000001", {"log_index"}), testing::Not(Contains("")));
}

TEST_F(CorrectedChainTest, AReleasedExportNoteLeadsToNoMine) {
  mine();
  by("BW", test::production(world_, "BW-0000009", "EC", 100),
     R"({"action":"export.note","number":"BW-0000009","sources":[{"note":"B-1","carats":"1.00"}]})");
  EXPECT_THAT(shares("BW-0000009"), Contains("reach|mine|100"));
  const int records = test::make_evidence(state(), "BW-0000009").value().records_size();
  by("BW", R"({"action":"cert.void","number":"BW-0000009","cause":"TEST"})",
     R"({"action":"export.release","number":"BW-0000009"})");
  EXPECT_THAT(shares("BW-0000009"), Contains("reach|country|100"));
  EXPECT_THAT(lines("diggings?number=BW-0000009", {"note"}), IsEmpty());
  const v1::CustodyEvidence released = test::make_evidence(state(), "BW-0000009").value();
  EXPECT_EQ(verdict_on(released), "/1");
  EXPECT_EQ(released.records_size(), records) << "the verifiers of release 0.4.0 need the same records";
  EXPECT_EQ(custody::verify_evidence(serialize_canonical(released)).value().ancestry.size(), 1U);
  by("BW", test::undo_step(world_, "BW-0000009", "voiding"));
  EXPECT_THAT(shares("BW-0000009"), Contains("reach|mine|100"));
}

TEST_F(CorrectedChainTest, NoLabelLetsAFileOmitACorrection) {
  reexport_recorded_goods();
  v1::CustodyEvidence evidence = test::make_evidence(state(), kRecorded).value();
  EXPECT_EQ(verdict_on(evidence), "/1");
  evidence.set_format("kimberlite/custody-evidence/2");
  EXPECT_THAT(verdict_on(evidence), HasSubstr("format was altered"));

  amend("EC", "EC-0000001", {{"parcels", 7}});
  sign(test::root("IN"), "EC-0000001");
  evidence = test::make_evidence(state(), kRecorded).value();
  EXPECT_EQ(verdict_on(evidence), "/2");
  EXPECT_EQ(verdict_on(test::make_evidence(state(), kRecorded, evidence.records().size() - 1U).value()), "/1")
      << "a file without the re-exports lacks their corrections too";
  evidence.set_format("kimberlite/custody-evidence/1");
  EXPECT_THAT(verdict_on(evidence), HasSubstr("format was altered"));
  evidence.mutable_records()->RemoveLast();
  EXPECT_THAT(verdict_on(evidence), HasSubstr("correction/EC-0000001-C1"));
}

TEST_F(CorrectedChainTest, ForgedCorrectionsEndTheSearch) {
  ship();
  amend("BW", kNumber, {{"parcels", 7}});
  const std::string key = "correction/BW-0000001-C1";
  v1::CorrectionRecord forged = test::latest_correction(world_, kNumber);
  ProvenState proven = proof_of(kNumber);
  test::StateValues values = state();
  forged.set_previous(forged.id());
  proven.related[key] = values[key] = serialize_canonical(forged);
  EXPECT_FALSE(test::make_evidence(values, kNumber));
  EXPECT_THAT(codes_in(proven), Contains("not checked"));
  forged.clear_previous();
  forged.set_step(static_cast<v1::StepKind>(99));
  proven.related[key] = serialize_canonical(forged);
  EXPECT_THAT(codes_in(proven), Contains("not checked"));
}

}  // namespace
}  // namespace kimberlite::tables
