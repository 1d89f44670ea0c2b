#include "node/ledger/clock/events.h"

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {

const Subject kClock = handlers_of<v1::AdvanceClock>;

}  // namespace kimberlite::ledger
