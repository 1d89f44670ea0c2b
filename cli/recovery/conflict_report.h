// Verifies and prints the recovery conflicts that nodes report. A conflict is a signed disaster recovery and a final
// block that cannot both be in one log. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <ostream>
#include <span>
#include <string>
#include <vector>

#include "kimberlite/v1/rescue.pb.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

struct ReportedConflict {
  v1::RecoveryConflict conflict;
  std::string node;                  ///< the node that reported the conflict
  std::vector<std::string> signers;  ///< the participants that signed the recovery; empty if `fault` is set
  std::string fault;  ///< why verification failed; empty if the recovery and the final block are both validly signed
};

/// Verifies the signatures on the disaster recovery and on the final block that conflicts with it. `epochs` is the
/// validator history from the reporting node. The conflict itself is not verified, because that would need both logs.
ReportedConflict verify_conflict(v1::RecoveryConflict conflict, std::string node, const GenesisDocument& genesis,
                                 const v1::EpochChain& epochs);

void print_conflicts(std::ostream& out, std::span<const ReportedConflict> conflicts);
/// Returns the conflict with the same keys as other entries of `kimberlite evidence --json`, and the kind "recovery".
boost::json::object conflict_to_json(const ReportedConflict& reported);

}  // namespace kimberlite::cli
