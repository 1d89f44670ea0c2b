// Warns about the effects of corrections that their reviews do not show. Thread-safe if the state reader is.
//
// - "replaces_pending": the proposal ends the participant's pending correction of the same record.
// - "drops_changes": it also lacks some changes of that correction.
// - "licence_uncovers", "licence_shortened": all notes of the licence, or the later ones, can no longer be drawn from.
// - "undated_receipt", "undated_shipment": a step that a correction removed is entered again with today's date.
// - "undated_late_record": the goods of a certificate that was recorded as a correction are received today.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about a completed event. REQUIRES: the genesis state is applied.
void add_side_effect_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                              std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
