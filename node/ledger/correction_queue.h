// Ends the pending corrections of a record. Thread-safe: no state.
#pragma once

#include <string_view>

#include "kimberlite/v1/correction_queue.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Gives `state` to the pending corrections in `queue`, and removes them from it. If `participant` is not empty, ends
/// only its correction. The caller stores the record that has the queue.
void end_pending_corrections(Context& context, v1::CorrectionQueue& queue, v1::CorrectionState state,
                             std::string_view participant = {});

}  // namespace kimberlite::ledger
