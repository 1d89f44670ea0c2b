// Builds complete proof files for a small log and state in the sample network, for tests and fuzz targets.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kimberlite/v1/proof.pb.h"
#include "proto/genesis/genesis.h"
#include "proto/log/block.h"
#include "proto/log/checkpoint.h"
#include "tests/world/naive_map.h"

namespace kimberlite::test {

inline constexpr std::size_t kSampleLogSize = 11;
inline constexpr std::size_t kSampleRecordIndex = 6;

/// Returns the sample genesis document, which is parsed once.
const GenesisDocument& sample_network();
/// Returns a state with thirty certificates.
StateValues sample_state();
/// Returns the block record at kSampleRecordIndex, which has the root of sample_state().
BlockHeader sample_header();
/// Returns the checkpoint of the sample log with `header` as its block record.
Checkpoint sample_log_checkpoint(const BlockHeader& header, const std::string& origin);

/// The key to prove, and the block record and checkpoint signers to use.
struct SampleProof {
  std::string key = "certificate/BW-2601";
  BlockHeader header = sample_header();
  std::vector<unsigned char> signers = {1, 2};
  std::string origin = "kimberlite.example/test";
};

/// Builds the proof. If the key is not in the state, it is a proof of absence.
v1::StateProof make_proof(const SampleProof& sample = {});
/// Builds the proof of `key` in another state of the sample network.
v1::StateProof make_proof_in(const StateValues& state, const std::string& key);
/// Returns the value of `key`, or its absence, with its proof against the root of `state`.
v1::ProvenRecord make_proven_record(const StateValues& state, const std::string& key);

}  // namespace kimberlite::test
