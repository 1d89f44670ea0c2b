#include "node/runtime/daemon/own_address.h"

#include "node/ledger/voting_set.h"
#include "node/net/one_shot_client.h"
#include "proto/base/release.h"

namespace kimberlite::runtime {

std::string registered_address(const storage::Snapshot& state, const PublicKey& key) {
  const ledger::VotingSet set = ledger::voting_set(state);
  const auto index = set.validators.index_of(key);
  return index ? set.addresses.at(set.validators[*index].participant) : "";
}

Result<PublicKey> node_key_at(const std::string& address, const Digest& chain_id) {
  return net::OneShotClient(chain_id, node_software()).key_at(address);
}

}  // namespace kimberlite::runtime
