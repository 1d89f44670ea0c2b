// Removes the mentions of a party from other parties' records, from the notes and from the activity log. Not
// thread-safe, like the session.
#pragma once

#include "node/office/erasure/mentions.h"
#include "node/office/erasure/party.h"
#include "node/office/erasure/removal.h"

namespace kimberlite::office {

/// Also removes the notes on the party's keys, and the drafts that name it. Fails as the stores do.
Result<void> erase_mentions(Removal& removal, const Party& party, const Mentions& mentions);

}  // namespace kimberlite::office
