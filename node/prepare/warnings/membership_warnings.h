// The warnings of warnings.h about participants and their nodes, keys and motions. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <string_view>

#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The name of the warning that an applicant's root key has no proof of possession.
inline constexpr std::string_view kNoProof = "no_proof";

/// Returns a participant other than `participant` whose node has the peer address `address`, however it is spelled, or
/// "" if there is none. REQUIRES: the genesis state is applied.
std::string other_user_of_address(const StateReader& state, std::string_view participant, std::string_view address);

}  // namespace kimberlite::prepare
