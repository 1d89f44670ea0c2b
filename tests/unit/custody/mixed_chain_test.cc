// Tests that shares, flows, holdings and evidence follow both parts of mixed production.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/custody/evidence_format.h"
#include "node/custody/shares.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/custody/sample_evidence.h"

namespace kimberlite::tables {
namespace {

using boost::json::array;
using testing::ElementsAre;

class MixedChainTest : public CustodyLedgerTest {
 protected:
  MixedChainTest() : CustodyLedgerTest(6) {
    by("BW", ledger::record_printed(world_, "NA-0000001", "BW"), ledger::confirm_alone("NA-0000001-BW", "BW"),
       test::with(R"({"action":"licence.grant","id":"L-1","kind":"mine","holder":"MINE","area":"BW-ORAPA"})",
                  {{"until_day", world_.today() + 9}}),
       test::with(R"({"action":"production.note","id":"P-1","licence":"L-1","carats":"900.00"})",
                  {{"mined_day", world_.today()}}));
  }

  /// BW ships 700 ct from its mine with 300 ct from NA. EC receives them, and re-exports a tenth.
  void trade(bool is_allocated, bool has_note = true) {
    by("BW", test::with(test::production(world_, test::kNumber, "EC", 100'000),
                        {{"origin", nullptr},
                         {"origins", array{"BW", "NA"}},
                         {"zone", "BW-ORAPA"},
                         {"mined_carats", "700.00"},
                         {"mined_origin", "BW"},
                         {"allocated", is_allocated},
                         {"sources", boost::json::parse(R"([{"number":"NA-0000001-BW","carats":"300.00"}])")}}));
    if (has_note)
      by("BW", R"({"action":"export.note","number":"BW-0000001","sources":[{"note":"P-1","carats":"700.00"}]})");
    by("BW", test::ship(test::kNumber), test::lost(test::kNumber),
       test::replace(world_, "BW-0000002", test::kNumber, "EC", 100'000));
    receive("BW-0000002", "EC", 100'000);
    by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000002", 10'000}}), test::ship("EC-0000001"));
  }
  Lines held(const std::string& subject) {
    return lines("holdings?kind=certificate&" + subject, {"record", "centicarats", "allocated_centicarats"});
  }
  [[nodiscard]] v1::CustodyEvidence evidence(const std::string& number) const {
    return test::make_evidence({world_.state().records().begin(), world_.state().records().end()}, number).value();
  }
};

TEST_F(MixedChainTest, NamedSourcesGiveEachPartItsOrigin) {
  trade(false);
  EXPECT_THAT(shares("EC-0000001"),
              ElementsAre("origin|BW|7000", "origin|NA|3000", "voucher|exporter|7000", "voucher|importer_only|3000",
                          "zone|BW-ORAPA|7000", "zone|unknown|3000", "reach|mine|7000", "reach|country|3000"));
  EXPECT_THAT(lines("custody_links?number=BW-0000002", {"kind", "record", "linked_kind"}),
              ElementsAre("certificate|BW-0000002|", "mined_part|BW-0000002|certificate",
                          "certificate|NA-0000001-BW|certificate", "production|P-1|mined_part",
                          "certificate|EC-0000001|certificate"));
  EXPECT_THAT(lines("origin_flows?exporter=BW", {"origin", "centicarats"}), ElementsAre("BW|70000", "NA|30000"));
  EXPECT_THAT(held("origin=BW"), ElementsAre("BW-0000002|70000|0", "EC-0000001|7000|0"));
}

TEST_F(MixedChainTest, AnAllocationLeavesTheMinedPartTracked) {
  trade(true);
  EXPECT_THAT(lines("shares?number=EC-0000001", {"kind", "name", "centicarats", "allocated_centicarats"}),
              ElementsAre("origin|BW|7000|", "origin|BW or NA|3000|3000", "voucher|exporter|7000|",
                          "voucher|allocated|3000|3000", "zone|BW-ORAPA|7000|", "zone|unknown|3000|3000",
                          "reach|mine|7000|", "reach|allocated|3000|3000"));
  EXPECT_THAT(lines("origin_flows?exporter=EC", {"origin", "centicarats", "allocated_centicarats"}),
              ElementsAre("BW|7000|0", "BW or NA|3000|3000"));
  for (const char* subject : {"licence=L-1", "area=BW-ORAPA", "origin=BW"})
    EXPECT_THAT(held(subject), ElementsAre("BW-0000002|70000|0", "EC-0000001|7000|0")) << subject;
}

TEST_F(MixedChainTest, TheZoneDescribesOnlyTheMinedPart) {
  trade(false, /*has_note=*/false);
  EXPECT_THAT(held("area=BW-ORAPA"), ElementsAre("BW-0000002|70000|0", "EC-0000001|7000|0"));
  EXPECT_THAT(shares("BW-0000001"), testing::IsSupersetOf({"zone|BW-ORAPA|70000", "zone|unknown|30000"}));
}

TEST_F(MixedChainTest, ItsEvidenceHasFormat3AndTheSameShares) {
  trade(true);
  v1::CustodyEvidence file = evidence("EC-0000001");
  EXPECT_EQ(file.format(), custody::kEvidenceFormat3);
  const auto verified = custody::verify_evidence(serialize_canonical(file));
  ASSERT_TRUE(verified) << verified.error().to_string();
  Lines proven;
  for (const custody::Share& share : custody::shares_of(verified->ancestry))
    proven.push_back(absl::StrCat(std::string(share.kind), "|", share.name, "|", share.centicarats));
  EXPECT_EQ(proven, shares("EC-0000001"));
  EXPECT_THAT(verified->assessed_keys(), testing::Not(testing::Contains(testing::StartsWith("lot/"))));
  file.set_format(std::string(custody::kEvidenceFormat2));
  EXPECT_EQ(custody::verify_evidence(serialize_canonical(file)).error().field, "format");
}

TEST_F(MixedChainTest, OrdinaryProductionKeepsAFormatThatReleasedVerifiersRead) {
  deliver(test::production(world_, test::kNumber, "EC"));
  EXPECT_NE(evidence(test::kNumber).format(), custody::kEvidenceFormat3);
}

}  // namespace
}  // namespace kimberlite::tables
