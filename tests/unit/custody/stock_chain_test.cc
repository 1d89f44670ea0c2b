// Tests write-offs and allocations in the chain of custody, and the formats of its evidence. The browser test
// observer/evidence_stock compares random chains with an oracle.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <limits>
#include <string>

#include "node/custody/evidence_format.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/custody/sample_evidence.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;

class StockChainTest : public CustodyLedgerTest {
 protected:
  StockChainTest() : CustodyLedgerTest(5) { mine(); }

  /// The trader declares BW and RU, but the only allocated lot is from a mine in BW.
  v1::CertificateIssue allocation() {
    v1::CertificateIssue issue = test::reexport(world_, "EC-0000002", "IN", {{"BW-0000003", 1'000}});
    issue.set_allocated(true);
    issue.add_origins("BW");
    issue.add_origins("RU");
    return issue;
  }
  [[nodiscard]] test::StateValues state() const {
    return {world_.state().records().begin(), world_.state().records().end()};
  }
};

TEST_F(StockChainTest, AllocatedCaratsCountUnderEveryDeclaredOrigin) {
  deliver(allocation());
  by("IN", test::reexport(world_, "IN-0000001", "AE", {{"EC-0000002", 300}}));
  EXPECT_THAT(lines("shares?number=IN-0000001", {"kind", "name", "centicarats", "allocated_centicarats"}),
              ElementsAre("origin|BW or RU|300|300", "voucher|allocated|300|300", "zone|unknown|300|300",
                          "reach|allocated|300|300"));
  EXPECT_THAT(lines("trace?number=BW-0000003", {"number", "allocated"}),
              ElementsAre("BW-0000003|", "EC-0000001|", "EC-0000002|1", "IN-0000001|1"));
}

TEST_F(StockChainTest, ATraderSeesAnAllocationWithoutItsSources) {
  const v1::CertificateIssue issue = allocation();
  deliver(issue);
  const access::Reader trader{access::AccessScope::kOwnParcels, "IN", issue.importer_trader()};
  EXPECT_THAT(shares("EC-0000002", trader),
              ElementsAre("origin|BW or RU|1000", "voucher|allocated|1000", "zone|unknown|1000"));
  EXPECT_THAT(lines("trace?number=EC-0000002", {"vouched_by", "allocated"}, trader), ElementsAre("|1", "exporter|"));
}

TEST_F(StockChainTest, AReplacementWhoseSourcesWereFoundIsTrackedUnderBothNumbers) {
  by("EC", allocation(), test::ship("EC-0000002"), test::lost("EC-0000002"),
     test::replace(world_, "EC-0000003", "EC-0000002", "IN", 1'000));
  EXPECT_EQ(shares("EC-0000002").back(), "reach|allocated|1000");
  by("EC", test::amend_certificate(world_, "EC-0000003", {{"allocated", false}}));
  for (const char* number : {"EC-0000002", "EC-0000003"}) EXPECT_EQ(shares(number).back(), "reach|mine|1000");
}

TEST_F(StockChainTest, WriteOffsMustFitTheStock) {
  const v1::CustodyEvidence honest = test::make_evidence(state(), "EC-0000001").value();
  const auto check = [&](const std::string& key, auto record, std::int64_t stocked) {
    const std::int64_t left = stocked - record.drawn_centicarats();
    for (const std::int64_t written_off :
         {left, left + 1, std::int64_t{-1}, std::numeric_limits<std::int64_t>::max()}) {
      test::StateValues forged = state();
      record.set_written_off_centicarats(written_off);
      forged[key] = serialize_canonical(record);
      v1::CustodyEvidence evidence = honest;
      evidence.set_format(std::string(custody::kEvidenceFormat2));
      *evidence.mutable_certificate() = test::make_proof_in(forged, honest.certificate().key());
      for (v1::ProvenRecord& one : *evidence.mutable_records()) one = test::make_proven_record(forged, one.key());
      const auto verified = custody::verify_evidence(serialize_canonical(evidence));
      EXPECT_EQ(verified ? "" : verified.error().field, written_off == left ? "" : key) << written_off;
    }
  };
  auto received = ledger::record_in<v1::CertificateRecord>(world_, "BW-0000003");
  received.set_received_centicarats(30'000);
  check("certificate/BW-0000003", received, 30'000);
  const auto lot = ledger::record_in<v1::LotRecord>(world_, "OPEN-EC-ZA");
  check("lot/OPEN-EC-ZA", lot, lot.weight_centicarats());
}

}  // namespace
}  // namespace kimberlite::tables
