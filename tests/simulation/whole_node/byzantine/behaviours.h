// Factories for the Byzantine behaviours. Each is implemented in the .cc file of the same name.
#pragma once

#include <memory>

#include "tests/simulation/whole_node/byzantine/behaviour.h"
#include "tests/simulation/whole_node/byzantine/coalition.h"

namespace kimberlite::whole_node {

using BehaviourPtr = std::unique_ptr<Behaviour>;

// Covert behaviours, which a recipient cannot attribute to the sender, at least not by itself.

/// Shows different blocks to different peers. The coalition votes for both.
BehaviourPtr equivocation(ByzantineContext& context, const Coalition& coalition);
/// Sends conflicting votes.
BehaviourPtr double_votes(ByzantineContext& context);
/// Sends a block's envelopes to some peers, and to the others late or never.
BehaviourPtr withholding(ByzantineContext& context);
/// Drops messages to a changing subset of peers.
BehaviourPtr selective_sending(ByzantineContext& context);
/// Never proposes.
BehaviourPtr idleness(ByzantineContext& context);
/// Does not respond to requests.
BehaviourPtr silence(ByzantineContext& context);
/// Resends old messages from any sender, including those of earlier epochs.
BehaviourPtr replays(ByzantineContext& context);
/// Falsifies its reported progress, and votes for distant views.
BehaviourPtr claims(ByzantineContext& context);
/// Proposes invalid blocks, and relays other proposals with altered envelopes.
BehaviourPtr bad_proposals(ByzantineContext& context);
/// Sends messages for past and future epochs.
BehaviourPtr other_epochs(ByzantineContext& context);
/// Sends bursts of requests.
BehaviourPtr floods(ByzantineContext& context);
/// Sends invalid or conflicting envelopes.
BehaviourPtr bad_envelopes(ByzantineContext& context);

// Overt behaviours, for which the recipient closes the connection.

/// Sends invalid signatures, and impersonates other validators.
BehaviourPtr forgery(ByzantineContext& context);
/// Sends invalid certificates.
BehaviourPtr bad_certificates(ByzantineContext& context);
/// Sends altered log ranges to nodes that are catching up.
BehaviourPtr false_ranges(ByzantineContext& context);
/// Sends blocks whose envelopes do not match their records.
BehaviourPtr false_blocks(ByzantineContext& context);
/// Falsifies or withholds the offers, epoch links and chunks of snapshots.
BehaviourPtr false_snapshots(ByzantineContext& context);
/// Signs checkpoints of logs that do not exist.
BehaviourPtr false_checkpoints(ByzantineContext& context);
/// Sends bytes that are not valid messages.
BehaviourPtr rubbish(ByzantineContext& context);

}  // namespace kimberlite::whole_node
