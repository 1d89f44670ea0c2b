// Removes the mentions of a party from other parties' records, from the notes and from the activity log. Not
// thread-safe, like the session.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "node/office/erasure/mentions.h"
#include "node/office/erasure/party.h"
#include "node/office/erasure/removal.h"

namespace kimberlite::office {

/// The texts outside the party's own records that mentioned it.
struct ErasedMentions {
  std::int64_t texts{};
  std::set<std::string> certificates;  ///< whose notes or remarks were masked
  std::set<std::string> applications;
  bool has_self_entered{};  ///< true if a text had one of PartyDetails::self_entered
};

/// Also removes the notes on the party's keys, and the drafts that name it. Fails as the stores do.
Result<ErasedMentions> erase_mentions(Removal& removal, const Party& party, const Mentions& mentions,
                                      const Mentions& self_entered);

}  // namespace kimberlite::office
