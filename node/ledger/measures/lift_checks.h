// Checks that the handlers for lifting, amending and renewing a measure share. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The remedy for an event that a motion can decide in place of the sanctions key.
inline constexpr const char* kProposeInstead =
    "Without that key, open a motion that cites the resolution: run the command with `--propose`.";

/// Loads a measure. Fails with NO_SUCH_MEASURE if it does not exist or has been lifted.
Result<v1::MeasureRecord> load_unlifted_measure(const Context& context, const std::string& id);

/// Fails with SIGNER_NOT_AUTHORISED unless the authority that imposed the measure signs: the Security Council, the
/// Chair, or the participant that suspended itself. Under RulesFeature::kEmbargoByMotion, a motion always suffices.
Result<void> require_imposing_authority(const Context& context, const v1::MeasureRecord& measure);

}  // namespace kimberlite::ledger
