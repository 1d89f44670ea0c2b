// Reads the validator set from the state. The runtime needs it to start an epoch, and the auditor to verify one.
// Thread-safe: pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "proto/base/types.h"
#include "proto/state/state_reader.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::ledger {

/// A registered node that does not vote yet.
struct Candidate {
  Validator node;
  std::string address;  ///< The node's peer address, as host:port.
  friend bool operator==(const Candidate&, const Candidate&) = default;
};

struct VotingSet {
  Epoch epoch;  ///< The epoch in which this set votes.
  ValidatorSet validators;
  std::map<std::string, std::string> addresses;  ///< The peer address (host:port) of each participant's validator.
  std::vector<Candidate> candidates;
};

/// Returns the newest validator set in `state`. REQUIRES: the genesis state is applied.
VotingSet voting_set(const StateReader& state);
/// Returns the registered nodes that do not vote yet. Unlike the validator set, this list can change within an epoch.
std::vector<Candidate> candidates(const StateReader& state);
/// Returns true if the participant has left the scheme or returned to paper. `block_time` is that of the state.
bool has_left_ledger(const StateReader& state, const std::string& participant, TimeMs block_time);
/// Returns the participants that have returned to paper, and whose validator is still in the newest set.
std::vector<std::string> seated_leavers(const StateReader& state);

}  // namespace kimberlite::ledger
