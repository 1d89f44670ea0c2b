// Membership holds the current epoch's validators, and maps them to the network's peer indices. The previous epoch's
// validators remain peers, so that one that missed the change can still learn of it. Only the core thread may use this
// class.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "consensus/types.h"
#include "node/ledger/voting_set.h"
#include "node/net/peer_network.h"
#include "proto/genesis/genesis.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Returns an epoch's validator set, from the stored epoch links. REQUIRES: the log has reached that epoch.
ValidatorSet validators_of(const GenesisDocument& genesis, const storage::Snapshot& state, Epoch epoch);

class Membership {
 public:
  /// `addresses` maps participants to host:port, and overrides the addresses in the ledger. `known_keys` maps
  /// participants to their current node keys, which a log that is far behind may not contain yet. `set` describes the
  /// current epoch. `previous_validators` is the validator set of the epoch before, and is empty in the first epoch.
  Membership(const PublicKey& own_key, std::map<std::string, std::string> addresses,
             std::map<std::string, PublicKey> known_keys, ledger::VotingSet set, ValidatorSet previous_validators);

  /// Replaces the current validator set with the next epoch's. REQUIRES: `next` is exactly one epoch later.
  void begin_epoch(ledger::VotingSet next);

  /// Records the current node keys of these validators, who belong to a later epoch, replacing those recorded earlier.
  /// Returns true if peers() may have changed.
  bool update_known_keys(const ValidatorSet& validators_now);

  /// Replaces the addresses and keys from the configuration, which the constructor took as `addresses` and
  /// `known_keys`.
  void configure(std::map<std::string, std::string> addresses, std::map<std::string, PublicKey> known_keys);
  /// Returns the peers' addresses without duplicates, except those of the participants in `reached`. The list starts
  /// with the configured addresses of participants for which no key is known. Such a participant joined after the end
  /// of this node's log and is not among the peers, but its node can supply the current validators.
  [[nodiscard]] std::vector<std::string> addresses_except(const std::set<std::string>& reached) const;

  /// Sets the registered nodes that are waiting for a validator slot. Returns true if the list changed.
  bool set_candidates(std::vector<ledger::Candidate> candidates);

  [[nodiscard]] Epoch epoch() const { return set_.epoch; }
  [[nodiscard]] const ValidatorSet& validators() const { return set_.validators; }
  [[nodiscard]] const ValidatorSet& previous_validators() const { return previous_validators_; }
  /// Returns this node's index in the validator set, or nullopt if its key is not in the set.
  [[nodiscard]] std::optional<consensus::ValidatorIndex> own_index() const { return own_index_; }

  /// Returns this node's participant if the node is waiting for a validator slot, and nullopt otherwise.
  [[nodiscard]] std::optional<std::string> candidate_participant() const;

  /// Returns the peers to register with the network, excluding this node. In order, they are the current validators,
  /// the previous epoch's validators, the nodes that wait to become validators, and any other known keys.
  [[nodiscard]] const std::vector<net::PeerAddress>& peers() const { return peers_; }
  /// Sets the network's index for each entry of peers(); nullopt means that the network could not register the peer.
  /// Until this is called, positions in peers() serve as the indices.
  void set_indices(const std::vector<std::optional<std::size_t>>& indices);
  /// Returns a validator's peer index, or nullopt for this node or an unregistered peer. REQUIRES: `validator` is in
  /// the set.
  [[nodiscard]] std::optional<std::size_t> peer_of(consensus::ValidatorIndex validator) const;
  /// Returns a peer's validator index, or nullopt if the peer is not a validator in this epoch.
  [[nodiscard]] std::optional<consensus::ValidatorIndex> validator_of(std::size_t peer) const;
  /// Returns the peers that were validators in the previous epoch, and whose participants have no validator now.
  [[nodiscard]] std::vector<std::size_t> unseated_peers() const;
  /// Returns this node's participant if the node was a validator in the previous epoch only, and nullopt otherwise.
  [[nodiscard]] std::optional<std::string> unseated_participant() const;
  /// Returns the participant that runs a peer, or "?" if it is no longer a peer.
  [[nodiscard]] std::string name_of(std::size_t peer) const;

 private:
  void list_peers();
  void list_known_keys(net::Initiator initiator);

  PublicKey own_key_;
  std::map<std::string, std::string> addresses_;
  std::map<std::string, PublicKey> configured_keys_;
  std::map<std::string, PublicKey> discovered_keys_;  // these take precedence over `configured_keys_`
  ledger::VotingSet set_;
  ValidatorSet previous_validators_;
  std::map<std::string, std::string> previous_addresses_;  // empty unless this process saw the epoch change
  std::optional<consensus::ValidatorIndex> own_index_;
  bool is_dropped_later_{};  // true if this node's key is missing from the validators of a later epoch
  std::vector<net::PeerAddress> peers_;
  std::vector<std::optional<std::size_t>> peer_by_validator_;
  std::map<std::size_t, consensus::ValidatorIndex> validator_by_peer_;
  std::map<std::size_t, std::string> names_;
};

}  // namespace kimberlite::runtime
