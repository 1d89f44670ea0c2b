// Tests which stored envelope a repeated command finds.
#include "cli/event/pending_envelopes.h"

#include <gtest/gtest.h>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "proto/messages/event.h"
#include "tests/unit/cli/test_log.h"

namespace kimberlite::cli {
namespace {

v1::Event shipment_on(const char* number, int day) {
  v1::Event event;
  event.mutable_certificate_ship()->set_number(number);
  event.mutable_certificate_ship()->set_ship_day(day);
  return event;
}

v1::Event write_off_on(int centicarats, int day) {
  v1::StockWriteOff event;
  event.set_weight_centicarats(centicarats);
  event.set_write_off_day(day);
  if (day != 0) event.add_sources()->set_number("LOT-" + std::to_string(day));
  return make_event(event);
}

SignedBytes signed_by_office(const v1::Event& event) {
  return sign_event(Digest{}, {"BW", &test::key_named("office"), ""}, event, TimeMs{1}, random_nonce());
}

TEST(PendingEnvelopes, RetryOnAnotherDayMatchesUnlessTheUserGaveTheDate) {
  const TemporaryFolder folder;
  const auto attempts_at = [&](const v1::Event& draft) { return PendingEnvelopes(folder.path(), draft, {}); };
  const PendingEnvelopes pending = attempts_at(shipment_on("BW-0000001", 0));
  const SignedBytes first = signed_by_office(shipment_on("BW-0000001", 20'000));
  ASSERT_TRUE(pending.add(first).has_value());
  const v1::Event next_day = shipment_on("BW-0000001", 20'001);
  EXPECT_EQ(pending.find_equivalent(signed_by_office(next_day)).value().id, first.id);
  EXPECT_EQ(pending.find_equivalent(signed_by_office(shipment_on("BW-0000001", 0))).value().id, first.id);
  EXPECT_FALSE(
      attempts_at(shipment_on("BW-0000002", 0)).find_equivalent(signed_by_office(shipment_on("BW-0000002", 20'000))));
  EXPECT_FALSE(attempts_at(next_day).find_equivalent(signed_by_office(next_day)));
}

TEST(PendingEnvelopes, AWriteOffMatchesItsFirstAttemptWithAnotherDateAndLot) {
  const TemporaryFolder folder;
  const PendingEnvelopes pending(folder.path(), write_off_on(250, 0), {});
  const SignedBytes first = signed_by_office(write_off_on(250, 20'000));
  ASSERT_TRUE(pending.add(first).has_value());
  EXPECT_EQ(pending.find_equivalent(signed_by_office(write_off_on(250, 20'001))).value().id, first.id);
  const PendingEnvelopes other(folder.path(), write_off_on(251, 0), {});
  EXPECT_FALSE(other.find_equivalent(signed_by_office(write_off_on(251, 20'000))));
}

}  // namespace
}  // namespace kimberlite::cli
