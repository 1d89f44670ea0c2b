// Factories for the Byzantine behaviours. Each is implemented in the .cc file of the same name.
#pragma once

#include <memory>

#include "tests/simulation/whole_node/liars/conspiracy.h"
#include "tests/simulation/whole_node/liars/lie.h"

namespace kimberlite::whole_node {

using LiePtr = std::unique_ptr<Lie>;

// Covert behaviours, which a recipient cannot attribute to the sender, at least not by itself.

/// Shows different blocks to different peers. The coalition votes for both.
LiePtr equivocation(Mouth& mouth, const Conspiracy& conspiracy);
/// Sends conflicting votes.
LiePtr double_votes(Mouth& mouth);
/// Sends a block's envelopes to some peers, and to the others late or never.
LiePtr withholding(Mouth& mouth);
/// Drops messages to a changing subset of peers.
LiePtr selective_sending(Mouth& mouth);
/// Never proposes.
LiePtr idleness(Mouth& mouth);
/// Does not respond to requests.
LiePtr silence(Mouth& mouth);
/// Resends old messages from any sender, including those of earlier epochs.
LiePtr replays(Mouth& mouth);
/// Falsifies its reported progress, and votes for distant views.
LiePtr claims(Mouth& mouth);
/// Proposes invalid blocks, and relays other proposals with altered envelopes.
LiePtr bad_proposals(Mouth& mouth);
/// Sends messages for past and future epochs.
LiePtr other_epochs(Mouth& mouth);
/// Sends bursts of requests.
LiePtr floods(Mouth& mouth);
/// Sends invalid or conflicting envelopes.
LiePtr bad_envelopes(Mouth& mouth);

// Overt behaviours, for which the recipient closes the connection.

/// Sends invalid signatures, and impersonates other validators.
LiePtr forgery(Mouth& mouth);
/// Sends invalid certificates.
LiePtr bad_certificates(Mouth& mouth);
/// Sends altered log ranges to nodes that are catching up.
LiePtr false_ranges(Mouth& mouth);
/// Sends blocks whose envelopes do not match their records.
LiePtr false_blocks(Mouth& mouth);
/// Falsifies or withholds the offers, epoch links and chunks of snapshots.
LiePtr false_snapshots(Mouth& mouth);
/// Signs checkpoints of logs that do not exist.
LiePtr false_checkpoints(Mouth& mouth);
/// Sends bytes that are not valid messages.
LiePtr rubbish(Mouth& mouth);

}  // namespace kimberlite::whole_node
