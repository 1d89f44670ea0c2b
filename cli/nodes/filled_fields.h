// Checks what completion took from a node's unverified records, before a price is encrypted. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>

#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"

namespace kimberlite::cli {

/// Fails as check_filled_importer() and check_filled_price() do, or if a record cannot be fetched.
Result<void> check_filled_fields(RemoteState& stated, RemoteState& proven, const v1::Event& completed,
                                 const boost::json::object& typed, const ValueOpener& open);

}  // namespace kimberlite::cli
