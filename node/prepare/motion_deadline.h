// Proposes the deadline of a new motion. Thread-safe if the state reader is.
#pragma once

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns the default deadline of a motion that contains `event`. `meeting` is the id of the meeting that decides the
/// motion, or empty. The deadline is the earliest that the rules allow, plus a margin. `opener` is the party that
/// opens the motion. REQUIRES: the genesis state is applied.
TimeMs default_motion_deadline(const StateReader& state, const v1::Event& event, const std::string& meeting,
                               const std::string& opener, TimeMs ledger_time);

}  // namespace kimberlite::prepare
