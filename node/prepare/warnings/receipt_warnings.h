// Compares the figures of a receipt with the declaration and with the importing trader's report. Thread-safe if the
// state reader is.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about a completed acknowledgement, confirmation, supplement or recorded receipt. The figures
/// are not compared if `state` lacks the certificate.
void add_receipt_warnings(const StateReader& state, TimeMs now, const v1::Event& event,
                          std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
