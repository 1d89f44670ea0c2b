// Determines which rules version is in force, and handles the event that starts a new one. A block always replays under
// the version that it was made with. proto/rules_features.h lists the differences between versions. Thread-safe: no
// state.
#pragma once

#include <cstdint>

#include "kimberlite/v1/rules.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::v1 {
class Envelope;
}

namespace kimberlite::ledger {

/// Returns the newest rules version that this release supports.
std::uint32_t newest_supported_rules_version();

/// Returns the highest rules version that a `rules.begin` event in the envelope starts, or 0 if there is no such event.
std::uint32_t rules_version_started_by(const v1::Envelope& envelope);

/// Returns the rules version for a block with time `block_time`. A new version applies from the block after the one
/// that started it. Block times always increase, so comparing times is enough to decide this.
std::uint32_t rules_version_in_force(const v1::NetworkRecord& network, TimeMs block_time);

/// Returns the newest rules version in `state`, which applies from the next block on. REQUIRES: the genesis state is
/// applied.
v1::RulesRecord newest_rules(const StateReader& state);

/// Returns the RULES_TOO_NEW error for a rules version that this release does not support.
Error rules_too_new_error(const v1::RulesRecord& rules);

/// Handles `rules.begin`, which starts a new rules version. Fails with NOT_CHAIR or EXISTS_ALREADY (the version is not
/// higher than the newest). A release that does not support the version still accepts the event, so that all nodes
/// reach the same state.
Result<void> apply(Context& context, const v1::RulesBegin& event);

}  // namespace kimberlite::ledger
