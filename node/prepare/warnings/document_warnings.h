// Warns ("document_quota") before files leave too little of a party's document quota for its reports. All offices of
// the party share that quota. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <span>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns one warning about all the files that `events` add, or nullopt if enough of the quota remains, or if the
/// ledger would refuse them for their size. REQUIRES: the genesis state is applied.
std::optional<EventWarning> document_quota_warning(const StateReader& state, std::span<const v1::Event> events,
                                                   const SigningParty& signer);

}  // namespace kimberlite::prepare
