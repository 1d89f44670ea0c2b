// Tests the detection of events that are already on the ledger. tests/cluster/submitting/import_test.cc tests its use
// in imports.
#include "node/prepare/on_ledger.h"

#include <gtest/gtest.h>

#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using test::kNumber;
using test::World;

bool known(const World& world, const test::AnyEvent& input) {
  return find_on_ledger(world.state(), input.event).is_same();
}

TEST(OnLedger, MatchesIssueWithTheSameFields) {
  World world = test::new_world();
  const v1::CertificateIssue issue = test::production(world, kNumber, "EC");
  EXPECT_FALSE(known(world, issue)) << "the certificate has not been issued";
  test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_TRUE(known(world, issue)) << "the issue matches even after later events";
  EXPECT_TRUE(known(world, test::with(issue, {{"issue_date", nullptr}, {"body", nullptr}})))
      << "the import fills in these fields";
  for (const boost::json::object& change : {boost::json::object{{"carats", "1.00"}},
                                            {{"importer", "IN"}},
                                            {{"body", "BW-OTHER"}},
                                            {{"issue_day", 1}},
                                            {{"parcels", 3}},
                                            {{"exporter_trader", "BW-TRADER-02"}}})
    EXPECT_FALSE(known(world, test::with(issue, change))) << boost::json::serialize(change);
}

TEST(OnLedger, MatchesOnlyEventsInTheHistory) {
  World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
  EXPECT_FALSE(known(world, test::ship(kNumber)));
  World later = test::new_world();
  test::certificate_in(later, v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_TRUE(known(later, test::ship(kNumber)));
  EXPECT_FALSE(known(later, test::with(test::ship(kNumber), {{"seals", boost::json::array{"X-1"}}})));
  EXPECT_FALSE(known(later, test::lost(kNumber)));
}

TEST(OnLedger, MatchesReceiptWithTheSameFigures) {
  World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  const std::int64_t received = world.state().certificate(kNumber).received_centicarats();
  ASSERT_LT(received, test::kWeight);
  const v1::Event receipt = test::confirm(kNumber, "EC", received);
  EXPECT_TRUE(known(world, receipt));
  EXPECT_FALSE(known(world, test::confirm(kNumber, "EC"))) << "this receipt is for the full weight";
  EXPECT_FALSE(known(world, test::with(receipt, {{"carats", nullptr}})))
      << "an omitted weight means the full declared weight";
}

TEST(OnLedger, IssueDoesNotMatchAReplacement) {
  World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_LOST);
  test::accept(world, test::office_key("BW"), test::replace(world, "BW-0000002", kNumber, "EC"));
  EXPECT_FALSE(known(world, test::production(world, "BW-0000002", "EC")));
  EXPECT_TRUE(known(world, test::production(world, kNumber, "EC")));
}

}  // namespace
}  // namespace kimberlite::prepare
