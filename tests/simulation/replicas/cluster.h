// Creates the validator set and the chain id of a simulated cluster. Pure and thread-safe.
#pragma once

#include <cstdint>

#include "proto/crypto/digest.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::simulation {

/// Derives a digest from a number. Used as the chain id of a run, which also determines its leader order.
Digest digest_of(std::uint64_t value);
/// Returns validators named "AA", "AB", ..., each with a distinct key. REQUIRES: `count` is 1 to 256.
ValidatorSet make_validators(std::size_t count);

}  // namespace kimberlite::simulation
