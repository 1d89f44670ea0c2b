// Tests which stored envelope a repeated command finds.
#include "cli/event/pending_envelope.h"

#include <gtest/gtest.h>

#include <optional>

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
  event.set_kind(v1::WRITE_OFF_KIND_POLISHED);
  event.set_weight_centicarats(centicarats);
  if (day == 0) return make_event(event);
  event.set_write_off_day(day);
  event.set_id("BW-" + std::to_string(day));
  event.add_sources()->set_number("LOT-" + std::to_string(day));
  return make_event(event);
}

SignedEvent signed_by_office(const v1::Event& event) {
  const Signer signer{"BW", &test::key_named("office"), ""};
  return {.party = signer.party,
          .key = signer.key->public_key(),
          .event = event,
          .envelope = sign_event(Digest{}, signer, event, TimeMs{1}, random_nonce())};
}

class PendingEnvelopeTest : public testing::Test {
 protected:
  /// Stores an attempt at `draft` that was completed to `event`, and returns its id.
  Digest store(const v1::Event& draft, const v1::Event& event) {
    const SignedEvent attempt = signed_by_office(event);
    EXPECT_TRUE(PendingEnvelope(folder_.path(), {.event = draft}, attempt).store(attempt.envelope).has_value());
    return attempt.envelope.id;
  }
  std::optional<Digest> find(const v1::Event& draft, const SignedEvent& attempt) {
    const EnvelopePtr found = PendingEnvelope(folder_.path(), {.event = draft}, attempt).load(Digest{});
    return found ? std::optional(found->id()) : std::nullopt;
  }

 private:
  const TemporaryFolder folder_;
};

TEST_F(PendingEnvelopeTest, RetryOnAnotherDayMatchesUnlessTheUserGaveTheDate) {
  const v1::Event undated = shipment_on("BW-0000001", 0);
  const Digest first = store(undated, shipment_on("BW-0000001", 20'000));
  const v1::Event next_day = shipment_on("BW-0000001", 20'001);
  EXPECT_EQ(find(undated, signed_by_office(next_day)), first);
  EXPECT_EQ(find(undated, signed_by_office(undated)), first);
  EXPECT_FALSE(find(shipment_on("BW-0000002", 0), signed_by_office(shipment_on("BW-0000002", 20'000))));
  EXPECT_FALSE(find(next_day, signed_by_office(next_day)));
}

TEST_F(PendingEnvelopeTest, AWriteOffMatchesItsFirstAttemptWithAnotherDateAndLot) {
  const Digest first = store(write_off_on(250, 0), write_off_on(250, 20'000));
  SignedEvent attempt = signed_by_office(write_off_on(250, 20'001));
  EXPECT_EQ(find(write_off_on(250, 0), attempt), first);
  attempt.envelope = {};
  EXPECT_EQ(find(write_off_on(250, 0), attempt), first) << "an attempt that its review refuses has no envelope";
  EXPECT_FALSE(find(write_off_on(251, 0), signed_by_office(write_off_on(251, 20'000))));
}

}  // namespace
}  // namespace kimberlite::cli
