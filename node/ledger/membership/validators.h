// Changes the validator set. A block that changes the set is the last of its epoch, and the new set votes from the next
// epoch on. Every change can fail with, in this order:
// - TOO_MANY_CHANGES: more than max(f, 1) changes in one epoch, except in a disaster recovery.
// - TOO_FEW_VALIDATORS: fewer than 4 would remain, or none on a development network.
// - TOO_MANY_VALIDATORS.
// Thread-safe: no state.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The fewest validators that a network must keep, unless it is a development network.
inline constexpr int kValidatorsMin = 4;
/// The most validators that a network can have. The vote journal and the peer queues are sized for this number.
inline constexpr int kValidatorsMax = 128;

/// Returns the fewest validators that this network must keep.
std::size_t fewest_validators(const Context& context);

/// Adds a validator, or replaces the participant's current one and revokes its key. An empty address keeps the previous
/// address, and fails with MISSING_FIELD if there is none.
Result<void> put_validator(Context& context, const v1::ValidatorEntry& entry);

/// Changes the address of the participant's validator. Nodes read addresses when an epoch starts, so this counts as a
/// change of the set. REQUIRES: the participant has a validator.
Result<void> set_validator_address(Context& context, const std::string& participant, const std::string& address);

/// Removes the participant's validator from the set and revokes its key. REQUIRES: the participant has a validator.
Result<void> remove_validator(Context& context, const std::string& participant);
/// Removes the validators of former members and of leavers, until the limit on changes per epoch or the minimum size of
/// the set is reached. With kDeparturesWaitForSeat, lists the remaining ones for complete_departures(). Returns false
/// if a later epoch should try again.
bool remove_departed(Context& context);
/// Lists the participant, so that complete_departures() removes its node from `at` on.
void list_departure(Context& context, const std::string& participant, TimeMs at);

/// Records that the participant changed its node. Fails with TOO_MANY_CHANGES if its last change was less than
/// `node_change_rest_hours` ago, so that one participant cannot force constant epoch changes, each of which lengthens
/// later proofs. With kCorrections, a few changes can come early, and delay the later ones. Does nothing if that
/// parameter is 0.
Result<void> record_node_change(Context& context, const std::string& participant);

/// Returns the participant's entry in the newest validator set, or nullopt if it has none.
std::optional<v1::ValidatorEntry> find_validator(const Context& context, const std::string& participant);

/// Returns true if the participant has a node in the newest validator set.
bool has_validator(const Context& context, const std::string& participant);

}  // namespace kimberlite::ledger
