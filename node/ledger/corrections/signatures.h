// Decides which signatures a correction still lacks, and who can give them. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/corrections/change.h"

namespace kimberlite::ledger {

/// Returns the key that gave a signature, or nullopt for a motion and for a key that is no longer valid. A return
/// to paper ends all signatures of that participant.
std::optional<v1::KeyRecord> valid_key_of(const Context& context, const v1::CorrectionSignature& signature);
/// Returns the state of a correction at the ledger's time. Unlike the stored state, it is LAPSED once the correction's
/// time is over or its proposer's key has ended.
v1::CorrectionState correction_state(const Context& context, const v1::CorrectionRecord& correction);

/// Returns true if `key` can give the missing signature.
bool can_give(const v1::KeyRecord& key, const v1::MissingSignature& missing, const v1::CorrectionRecord& correction);
/// Removes the signatures of keys that have ended, and sets `missing` to those of `needed` that nobody has given.
void list_missing_signatures(const Context& context, const std::vector<NeededSignature>& needed,
                             v1::CorrectionRecord& correction);
/// Updates `missing` for the parties that have left or merged since it was stored.
void update_missing_parties(const Context& context, v1::CorrectionRecord& correction);
/// Names the missing signatures, as in "a second key of BW, and an importing office of IN".
std::string describe_missing_signatures(const v1::CorrectionRecord& correction);

}  // namespace kimberlite::ledger
