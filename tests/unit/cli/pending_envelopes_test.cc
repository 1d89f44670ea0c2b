// Tests which stored envelope a repeated command finds.
#include "cli/home/pending_envelopes.h"

#include <gtest/gtest.h>

#include "kimberlite/v1/event.pb.h"
#include "tests/unit/cli/test_log.h"

namespace kimberlite::cli {
namespace {

TEST(PendingEnvelopes, RetryOnAnotherDayMatchesUnlessTheUserGaveTheDate) {
  const TemporaryFolder folder;
  const SecretKey& key = test::key_named("office");
  const auto shipment = [&](const char* number, int day) {
    v1::Event event;
    event.mutable_certificate_ship()->set_number(number);
    event.mutable_certificate_ship()->set_ship_day(day);
    return sign_event(Digest{}, {"BW", &key, ""}, event, TimeMs{1}, random_nonce());
  };
  const PendingEnvelopes pending(folder.path(), v1::CertificateShip::descriptor()->FindFieldByName("ship_day"));
  const SignedBytes first = shipment("BW-0000001", 20'000);
  ASSERT_TRUE(pending.add(first).has_value());
  EXPECT_EQ(pending.find_equivalent(shipment("BW-0000001", 20'001)).value().id, first.id);
  EXPECT_EQ(pending.find_equivalent(shipment("BW-0000001", 0)).value().id, first.id);
  EXPECT_FALSE(pending.find_equivalent(shipment("BW-0000002", 20'000)));
  EXPECT_FALSE(PendingEnvelopes(folder.path()).find_equivalent(shipment("BW-0000001", 20'001)));
}

}  // namespace
}  // namespace kimberlite::cli
