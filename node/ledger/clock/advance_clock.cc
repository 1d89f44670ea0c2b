#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/events.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::AdvanceClock& event) {
  if (context.network.clock() != v1::CLOCK_REPLAY)
    return fail(Reason::CLOCK_NOT_ALLOWED, "", "this network uses real time, so its clock cannot be advanced",
                "Only a test network that re-enacts past trade has a clock that you can set.");
  if (context.signer.kind() != v1::KEY_KIND_CLOCK)
    return fail(Reason::CLOCK_NOT_ALLOWED, "",
                concat({"this event must be signed by the clock key, not by a key of ", context.signer.party()}),
                "Sign with the clock key, which controls the time on this test network.");
  if (event.to_ms() < context.now.value)
    return fail(Reason::CLOCK_GOES_BACK, "to_ms",
                concat({"the ledger's time is already ", format_time(context.now), " and cannot go back"}));
  if (event.to_ms() > kLedgerTimeMaxMs)
    return fail(Reason::FIELD_OUT_OF_RANGE, "to_ms", "the time must not be later than the year 9999",
                "Choose an earlier time.");

  v1::ClockRecord clock;
  clock.set_now_ms(event.to_ms());
  context.transaction.store(key_of<v1::ClockRecord>(), clock);
  context.now = TimeMs{event.to_ms()};
  return {};
}

}  // namespace kimberlite::ledger
