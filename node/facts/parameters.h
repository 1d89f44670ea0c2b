// Looks up the network settings in force: the genesis values, with the changes that motions have made since. Use these
// functions to propose a date or to compute a deadline. Thread-safe if the state reader is.
#pragma once

#include <string_view>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/lookups/tolerance.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns the network's parameters at `ledger_time`. REQUIRES: the genesis state is applied.
v1::Parameters parameters_in_force(const StateReader& state, TimeMs ledger_time);

/// Returns the tolerance with the parameter at `ledger_time`, and the minimum of the current rules version. REQUIRES:
/// the genesis state is applied.
ledger::WeightTolerance tolerance_in_force(const StateReader& state, TimeMs ledger_time);

/// Returns the policy that determines which parties confirm the receipts of `importer`.
v1::ReceiptPolicy receipt_policy_in_force(const StateReader& state, std::string_view importer, TimeMs ledger_time);

}  // namespace kimberlite::facts
