// Warns before a participant changes an import ban so that goods pass which it stopped before. Thread-safe if the state
// reader is.
//
// - "ban_lifted", "ban_gap": a ban is lifted, or imposed again with a later start. Their names end with "_final" under
//   rules that cannot backdate a ban.
// - "ban_narrowed", "ban_starts_later", "ban_exceptions": what an amendment gives up.
// - "shipped_before_ban", "redated_into_ban": a stated date decides whether a ban covers the goods.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about a completed event. REQUIRES: the genesis state is applied.
void add_ban_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                      std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
