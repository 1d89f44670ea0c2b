// Checks a price that completion took from an unverified certificate. A false node could put the encrypted value of any
// other shipment into that record, and would then receive its price as a party. Thread-safe if the arguments are.
#pragma once

#include <boost/json/object.hpp>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Fails with UNAVAILABLE if the event would encrypt a price that is neither in `typed` nor that of its certificate.
/// `stated` is the node's unverified state. An ordinary receipt reads nothing from `proven`. Call it before
/// encrypt_prices().
Result<void> check_filled_price(const StateReader& stated, const StateReader& proven, const v1::Event& completed,
                                const boost::json::object& typed, const ValueOpener& open);

}  // namespace kimberlite::prepare
