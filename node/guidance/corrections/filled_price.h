// Checks a price that completion took from an unverified certificate. A false node could put the encrypted value of any
// other shipment into that record, and would then receive its price as a party. Thread-safe if the arguments are.
#pragma once

#include <boost/json/object.hpp>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

/// Fails with UNAVAILABLE if a correction has a price that is not in `typed`, and that its certificate in `proven` does
/// not have either. Call it before encrypt_prices().
Result<void> check_filled_price(const StateReader& proven, const v1::Event& completed, const boost::json::object& typed,
                                const ValueOpener& open);

}  // namespace kimberlite::guidance
