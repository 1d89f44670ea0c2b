// Relates a certificate's state to its history and to the events that can follow. Thread-safe: pure functions.
#pragma once

#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::facts {

/// Returns true if every rules version that has the named event allows it on a certificate in `state`. An office's hold
/// of held goods thus counts as a step into that state. REQUIRES: the event exists.
bool may_follow(std::string_view event, v1::CertificateState state);

/// Returns the history entry that moved the certificate into its current state, or null. Some events can also occur
/// without changing that state. Such an entry is chosen only if it recorded the current receipt, or if no other entry
/// leads to the state. A correction is chosen only if it recorded or cancelled the certificate.
const v1::HistoryLine* step_into_state(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::facts
