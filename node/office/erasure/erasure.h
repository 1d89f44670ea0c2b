// Erases a company or a person from the office's records. The text stays in the files until finish_erasures() has run.
// Call the functions in a write transaction. They fail as the stores do. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "node/office/erasure/free_texts.h"
#include "node/office/erasure/party.h"
#include "node/office/erasure/removal.h"

namespace kimberlite::office {

/// What must end before a party can be erased.
struct ErasureObstacles {
  bool has_valid_key{};
  std::set<std::string> applications;   ///< the ids of open ones
  std::set<std::string> discrepancies;  ///< the certificates with open ones
};
Result<ErasureObstacles> obstacles_to_erasure(Session& session, const Party& party);

struct ErasureEffect {
  RemovalCounts counts;
  ErasedMentions mentions;
  std::set<std::string> searched;  ///< see Mentions, like the next two members
  std::set<std::string> too_short;
  std::set<std::string> shared;
};

/// Returns what erase_party() would do if nothing were in its way, and changes nothing. Fails with NOT_FOUND if no
/// record has a foreign party of that name.
Result<ErasureEffect> review_erasure(Session& session, const Party& party);
/// Fails like review_erasure(), with WRONG_STATE if there is an obstacle, ErasedMentions::has_self_entered or
/// RecentSignatures::need_other_administrator, and with UNAVAILABLE if the ledger may be behind.
Result<void> erase_party(Session& session, const Party& party, const std::string& request_id);
/// Like erase_party(), but leaves the mentions in other records to expire with those, because nobody reviews them.
Result<void> erase_expired_party(Session& session, const Party& party);

}  // namespace kimberlite::office
