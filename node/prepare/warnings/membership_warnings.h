// The warnings of warnings.h about participants and their nodes, keys and motions. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The name of the warning that an applicant's root key has no proof of possession.
inline constexpr std::string_view kNoProof = "no_proof";

/// Returns a participant other than `participant` whose node has the peer address `address`, however it is spelled, or
/// "" if there is none. REQUIRES: the genesis state is applied.
std::string other_user_of_address(const StateReader& state, std::string_view participant, std::string_view address);

/// Appends the warnings about a completed event, or about the event that it proposes in a motion. REQUIRES: the genesis
/// state is applied.
void add_membership_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                             std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
