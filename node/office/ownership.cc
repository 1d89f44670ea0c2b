#include "node/office/ownership.h"

#include "node/ledger/voting_set.h"

namespace kimberlite::office {

bool is_current_node(const StateReader& state, std::string_view participant, const PublicKey& node_key) {
  const ledger::VotingSet set = ledger::voting_set(state);
  for (std::size_t index = 0; index < set.validators.size(); ++index)
    if (const Validator& node = set.validators[index]; node.participant == participant) return node.key == node_key;
  for (const ledger::Candidate& candidate : set.candidates)
    if (candidate.node.participant == participant) return candidate.node.key == node_key;
  return true;
}

}  // namespace kimberlite::office
