// Checks that an event suits the kind of network: one with plaintext values or one with confidential values.
// Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Returns true if the network was founded with confidential values.
bool has_confidential_values(const v1::NetworkRecord& network);
bool has_confidential_values(const Context& context);

/// With confidential values, fails with VALUE_NOT_ENCRYPTED if the event has a plaintext price. With plaintext values,
/// fails with NOT_CONFIDENTIAL if the event or one of its fields is `confidential_only`.
Result<void> check_confidentiality(const Context& context, const EventContent& event);

}  // namespace kimberlite::ledger
