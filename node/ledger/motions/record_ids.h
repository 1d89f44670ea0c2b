// The rules for the ids of new records. They keep one party from taking an id that belongs to another party or to an
// adopted motion. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Checks the id of the record that the event creates, if any. Fails with WRONG_PARTY if the id starts with another
/// party's code, or if it contains the code of a party that neither signs nor is the record's subject. Fails with
/// FIELD_OUT_OF_RANGE if the id has the form that unused_id() gives to the records of motions.
Result<void> check_new_id(const Context& context, const EventContent& event);

/// Returns `id` if no record has the state key `key_prefix` + `id`. If the id is taken and the event carries out an
/// adopted motion, returns an id that derives from the motion's id, and notes it in the motion. Otherwise returns
/// nullopt.
std::optional<std::string> unused_id(Context& context, std::string_view key_prefix, const std::string& id);

}  // namespace kimberlite::ledger
