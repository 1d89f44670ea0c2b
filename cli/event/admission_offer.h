// Implements `participant admit --offer FILE`, which takes the admission's fields from the applicant's signed offer
// (cli/network/founding.h). Thread-safe: no state.
#pragma once

#include <string>

#include "cli/event/event_arguments.h"
#include "cli/network/founding.h"
#include "cli/nodes/remote_state.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Fills the arguments that were not typed from the offer in `file`, and returns the offer's proofs of possession.
/// Fails with BAD_REQUEST if the offer belongs to a different participant, or with the errors of read_offer and
/// canonical_node_address.
Result<ProofsByKey> fill_from_offer(const std::string& file, EventArguments& arguments);

/// Fails with BAD_REQUEST, naming the offer's file, if another participant's validator or candidate has the node
/// address in `arguments`. Also fails with the errors of reading `state`.
Result<void> check_offer_address_is_free(const EventArguments& arguments, RemoteState state);

}  // namespace kimberlite::cli
