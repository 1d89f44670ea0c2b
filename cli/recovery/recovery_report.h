// Formats recovery proposals and past recoveries as text and as JSON. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <ostream>
#include <span>
#include <string>

#include "proto/recovery/disaster_recovery.h"
#include "proto/recovery/lower_bound.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

/// Prints everything that a signer approves: the last block that is kept, the nodes' recovery statements, the events in
/// the block that ends the epoch, and the next validator set. REQUIRES: `plan` is the result of check_recovery_proposal
/// for `proposal`.
void print_proposal(std::ostream& out, const v1::RescueProposal& proposal, const RecoveryPlan& plan);
/// Prints the proofs, checkpoints and mirrors whose log entries the recovery was checked to keep. Prints a warning if
/// there are none. For a last resort, ends with what may be lost, and what a signature vouches for.
void print_risks(std::ostream& out, const RecoveryPlan& plan, std::span<const LowerBound> bounds);
/// Returns the content of print_proposal and print_risks as one JSON object.
boost::json::object proposal_to_json(const v1::RescueProposal& proposal, const RecoveryPlan& plan,
                                     std::span<const LowerBound> bounds);

/// Returns a sentence such as "epoch 1 ended by disaster recovery at block 4 of TIME, signed by the root keys of AE,
/// BW, IN".
std::string describe_recovery(const Recovery& recovery);
boost::json::array recoveries_to_json(std::span<const Recovery> recoveries);

}  // namespace kimberlite::cli
