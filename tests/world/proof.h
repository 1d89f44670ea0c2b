// Builds state proofs with the reference implementations of the log and the state map.
#pragma once

#include <cstddef>
#include <string>

#include "kimberlite/v1/proof.pb.h"
#include "tests/world/naive_map.h"
#include "tests/world/naive_tree.h"

namespace kimberlite::test {

/// Returns a proof of the value under `key`, or of its absence. `record` is the index in `log` of the block record that
/// commits to `state`, and `checkpoint` is the signed checkpoint of the whole log.
v1::StateProof prove(const StateValues& state, const std::string& key, const Leaves& log, std::size_t record,
                     const std::string& checkpoint);

}  // namespace kimberlite::test
