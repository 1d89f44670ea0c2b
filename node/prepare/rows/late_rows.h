// Finds the events that the rules accept only with a reason for late entry. Thread-safe if the state reader is.
#pragma once

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns true if the event's date needs such a reason, whether or not it has one. REQUIRES: the genesis state is
/// applied.
bool is_late(const StateReader& state, TimeMs ledger_time, const v1::Event& event);

/// Returns the event's reason for late entry, or "".
std::string late_cause_of(const v1::Event& event);
/// Sets or clears that reason. REQUIRES: the event has such a field.
void set_late_cause(v1::Event& event, const std::string& cause);

}  // namespace kimberlite::prepare
