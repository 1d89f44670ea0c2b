#include "node/runtime/peers/membership.h"

#include <algorithm>
#include <utility>

#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

ValidatorSet validators_of(const GenesisDocument& genesis, const storage::Snapshot& state, Epoch epoch) {
  if (epoch.value <= 1) return genesis.validators;
  const auto link = state.epoch_link(Epoch{epoch.value - 1});
  KIMBERLITE_ASSERT(link, "the store has a link for every completed epoch");
  return validators_of_link(*link);
}

Membership::Membership(const PublicKey& own_key, std::map<std::string, std::string> addresses,
                       std::map<std::string, PublicKey> known_keys, ledger::VotingSet set,
                       ValidatorSet previous_validators)
    : own_key_(own_key),
      addresses_(std::move(addresses)),
      configured_keys_(std::move(known_keys)),
      set_(std::move(set)),
      previous_validators_(std::move(previous_validators)) {
  list_peers();
}

void Membership::begin_epoch(ledger::VotingSet next) {
  KIMBERLITE_ASSERT(next.epoch.value == set_.epoch.value + 1, "epoch numbers are consecutive");
  ledger::VotingSet last = std::exchange(set_, std::move(next));
  previous_validators_ = std::move(last.validators);
  previous_addresses_ = std::move(last.addresses);
  list_peers();
}

bool Membership::set_candidates(std::vector<ledger::Candidate> candidates) {
  if (candidates == set_.candidates) return false;
  set_.candidates = std::move(candidates);
  list_peers();
  return true;
}

std::optional<std::string> Membership::candidate_participant() const {
  for (const ledger::Candidate& candidate : set_.candidates)
    if (candidate.node.key == own_key_) return candidate.node.participant;
  return std::nullopt;
}

bool Membership::update_known_keys(const ValidatorSet& validators_now) {
  std::map<std::string, PublicKey> keys = discovered_keys_;
  for (const Validator& validator : validators_now.all()) keys.insert_or_assign(validator.participant, validator.key);
  const bool is_dropped = own_index_ && !validators_now.index_of(own_key_);
  if (keys == discovered_keys_ && is_dropped == is_dropped_later_) return false;
  is_dropped_later_ = is_dropped;
  discovered_keys_ = std::move(keys);
  list_peers();
  return true;
}

void Membership::configure(std::map<std::string, std::string> addresses, std::map<std::string, PublicKey> known_keys) {
  addresses_ = std::move(addresses);
  configured_keys_ = std::move(known_keys);
  list_peers();
}

std::vector<std::string> Membership::addresses_except(const std::set<std::string>& reached) const {
  std::vector<std::string> addresses;
  for (const auto& [participant, address] : addresses_) {
    const bool is_own = own_index_ && set_.validators[*own_index_].participant == participant;
    if (!is_own && !std::ranges::contains(peers_, participant, &net::PeerAddress::participant))
      addresses.push_back(address);
  }
  for (const net::PeerAddress& peer : peers_)
    if (!reached.contains(peer.participant) && !peer.address.empty() && !std::ranges::contains(addresses, peer.address))
      addresses.push_back(peer.address);
  return addresses;
}

void Membership::list_peers() {
  own_index_.reset();
  if (const auto index = set_.validators.index_of(own_key_))
    own_index_ = static_cast<consensus::ValidatorIndex>(*index);
  peers_.clear();
  // A node that is not a validator opens all its connections itself. Validators do not connect to a new node's address,
  // because only the node's own participant has vouched for it, and they have no address for a replaced key.
  const bool is_validator = own_index_ && !is_dropped_later_;
  const net::Initiator initiator = is_validator ? net::Initiator::kSmallerKey : net::Initiator::kSelf;
  for (const Validator& validator : set_.validators.all()) {
    if (validator.key == own_key_) continue;
    const auto override = addresses_.find(validator.participant);
    peers_.push_back({validator.participant, validator.key,
                      override == addresses_.end() ? set_.addresses.at(validator.participant) : override->second,
                      initiator});
  }
  for (const Validator& validator : previous_validators_.all()) {
    if (validator.key == own_key_ || set_.validators.index_of(validator.key)) continue;
    // This key was a validator only in the previous epoch. If its participant now has a new key, the address belongs to
    // that key, and the old key gets none. If the participant left the set, its last known address is used.
    const bool replaced = set_.addresses.contains(validator.participant);
    const auto known = previous_addresses_.find(validator.participant);
    peers_.push_back(
        {validator.participant, validator.key, replaced || known == previous_addresses_.end() ? "" : known->second});
  }
  const auto is_listed = [this](const PublicKey& key) {
    return key == own_key_ || std::ranges::contains(peers_, key, &net::PeerAddress::key);
  };
  for (const ledger::Candidate& candidate : set_.candidates) {
    if (is_listed(candidate.node.key)) continue;
    const auto override = addresses_.find(candidate.node.participant);
    const bool named = override != addresses_.end();
    peers_.push_back({candidate.node.participant, candidate.node.key, named ? override->second : candidate.address,
                      named ? net::Initiator::kSmallerKey : net::Initiator::kPeer});
  }
  list_known_keys(initiator);
  std::vector<std::optional<std::size_t>> places;
  for (std::size_t position = 0; position < peers_.size(); ++position) places.emplace_back(position);
  set_indices(places);
}

void Membership::list_known_keys(net::Initiator initiator) {
  std::map<std::string, PublicKey> known_keys = discovered_keys_;
  known_keys.insert(configured_keys_.begin(), configured_keys_.end());
  for (const auto& [participant, key] : known_keys) {
    if (key == own_key_ || std::ranges::contains(peers_, key, &net::PeerAddress::key)) continue;
    const auto override = addresses_.find(participant);
    const auto registered = set_.addresses.find(participant);
    std::string address = override != addresses_.end() ? override->second : "";
    if (address.empty() && registered != set_.addresses.end()) address = registered->second;
    peers_.push_back({participant, key, std::move(address), initiator});
  }
}

void Membership::set_indices(const std::vector<std::optional<std::size_t>>& indices) {
  KIMBERLITE_ASSERT(indices.size() == peers_.size(), "there is one index for each peer");
  peer_by_validator_.assign(set_.validators.size(), std::nullopt);
  validator_by_peer_.clear();
  names_.clear();
  for (std::size_t i = 0; i < peers_.size(); ++i) {
    if (!indices[i]) continue;
    names_.emplace(*indices[i], peers_[i].participant);
    const auto validator = set_.validators.index_of(peers_[i].key);
    if (!validator) continue;
    peer_by_validator_[*validator] = indices[i];
    validator_by_peer_.emplace(*indices[i], static_cast<consensus::ValidatorIndex>(*validator));
  }
}

std::optional<std::size_t> Membership::peer_of(consensus::ValidatorIndex validator) const {
  KIMBERLITE_ASSERT(validator < peer_by_validator_.size(), "the validator index is in range");
  return peer_by_validator_[validator];
}

std::optional<consensus::ValidatorIndex> Membership::validator_of(std::size_t peer) const {
  const auto found = validator_by_peer_.find(peer);
  return found == validator_by_peer_.end() ? std::nullopt : std::optional(found->second);
}

std::vector<std::size_t> Membership::unseated_peers() const {
  std::vector<std::size_t> unseated;
  for (const auto& [peer, participant] : names_)
    if (std::ranges::count(previous_validators_.all(), participant, &Validator::participant) > 0 &&
        !set_.addresses.contains(participant))
      unseated.push_back(peer);
  return unseated;
}

std::optional<std::string> Membership::unseated_participant() const {
  const auto index = previous_validators_.index_of(own_key_);
  return index && !own_index_ ? std::optional(previous_validators_[*index].participant) : std::nullopt;
}

std::string Membership::name_of(std::size_t peer) const {
  const auto found = names_.find(peer);
  return found == names_.end() ? "?" : found->second;
}

}  // namespace kimberlite::runtime
