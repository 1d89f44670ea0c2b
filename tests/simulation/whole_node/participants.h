// The simulated participants: their keys, their network's genesis document, and the envelopes that they sign. All keys
// are derived from the seed. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "proto/base/types.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/rules_features.h"
#include "tests/simulation/world.h"

namespace kimberlite::v1 {
class Envelope;
class Event;
class Genesis;
}  // namespace kimberlite::v1

namespace kimberlite::whole_node {

using simulation::NodeId;

/// Parameters of the simulated network.
struct ParticipantsOptions {
  std::uint64_t seed{};
  std::size_t founders{};    ///< Participants in the genesis document, each with a validator.
  std::size_t applicants{};  ///< Participants that may be admitted later.
  std::int64_t delta_ms{};
  std::int64_t heartbeat_ms{};
  TimeMs genesis_time_ms;
  std::uint32_t rules{kFirstRulesVersion};
};

class Participants {
 public:
  explicit Participants(const ParticipantsOptions& options);

  [[nodiscard]] const GenesisDocument& genesis() const { return genesis_; }
  /// Returns the number of founders and applicants.
  [[nodiscard]] std::size_t size() const { return keys_.size(); }
  [[nodiscard]] std::size_t founders() const { return options_.founders; }
  [[nodiscard]] const std::string& code(NodeId id) const { return keys_[id].code; }
  /// Returns the id of the participant with this code. REQUIRES: it exists.
  [[nodiscard]] NodeId id_of(const std::string& code) const;

  /// Returns the participant's initial node key.
  [[nodiscard]] const PublicKey& first_key(NodeId id) const { return keys_[id].node_key; }
  /// Generates a new node key for the participant.
  PublicKey new_key(NodeId id);
  /// Returns the secret key. REQUIRES: this object generated `key`.
  [[nodiscard]] const SecretKey& secret(const PublicKey& key) const { return node_keys_.at(key).secret; }
  /// Returns the participant that a current or former node key belongs to. REQUIRES: this object generated `key`.
  [[nodiscard]] NodeId owner(const PublicKey& key) const { return node_keys_.at(key).owner; }

  // The following functions return serialized signed envelopes, each with a unique id and valid for six days from
  // `now`.
  /// Issues a production certificate. REQUIRES: both participants are founders.
  std::string issue(NodeId exporter, NodeId importer, TimeMs now);
  /// Issues the same certificate number in two envelopes, of which at most one can be accepted. REQUIRES: both
  /// participants are founders.
  std::pair<std::string, std::string> issue_twice(NodeId exporter, NodeId importer, TimeMs now);
  /// Returns a `node.register` for `key`, signed by the participant's root key.
  std::string register_node(NodeId id, const PublicKey& key, TimeMs now);
  /// Returns a `participant.admit` for an applicant with this node key, signed by the Chair (participant 0).
  std::string admit(NodeId applicant, const PublicKey& key, TimeMs now);
  /// Returns a `participant.withdraw`, signed by the participant's root key.
  std::string withdraw(NodeId id, TimeMs now);
  /// Signs a disaster recovery block with the participant's root key.
  [[nodiscard]] Signature sign_recovery(NodeId id, const RecoveryPlan& plan) const;

 private:
  struct ParticipantKeys {
    std::string code;
    SecretKey root;
    SecretKey office;
    PublicKey trader;
    PublicKey node_key;
  };
  struct NodeKey {
    NodeId owner;
    SecretKey secret;
  };
  [[nodiscard]] SecretKey derive(const std::string& purpose) const;
  [[nodiscard]] std::string address(NodeId id) const;
  [[nodiscard]] v1::Genesis document() const;
  [[nodiscard]] v1::Event production(NodeId exporter, NodeId importer, TimeMs now) const;
  std::string sign(NodeId by, const SecretKey& key, const v1::Event& event, TimeMs now);

  ParticipantsOptions options_;
  std::vector<ParticipantKeys> keys_;
  std::map<PublicKey, NodeKey> node_keys_;
  GenesisDocument genesis_;
  std::uint64_t keys_made_{};
  std::uint64_t envelopes_made_{};
};

}  // namespace kimberlite::whole_node
