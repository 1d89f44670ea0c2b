// What the rule of one event may look at: the state with the envelope's own writes, the rules' clock, who signs, and
// the network's parameters. Handlers return the first failing guard. They may have written before it, because a refusal
// discards the whole transaction. Not thread-safe: one envelope, one thread.
#pragma once

#include <cstdint>
#include <string_view>

#include "node/ledger/transaction.h"
#include "proto/base/types.h"
#include "proto/rules_features.h"

namespace kimberlite {
struct Digest;
namespace v1 {
class KeyRecord;
class NetworkRecord;
}  // namespace v1
}  // namespace kimberlite

namespace kimberlite::ledger {

/// What an adopted motion allows: the event that is being applied, word for word.
struct Decision {
  TimeMs opened;  ///< when all could read it: terms within the event count from then
};

struct Context {
  Transaction& transaction;
  const v1::NetworkRecord& network;
  const v1::KeyRecord& signer;  ///< in force at `now`, of the party that the envelope names
  const Digest& envelope_id;
  std::string_view chain_id;    ///< the network's, 32 bytes
  TimeMs now;                   ///< the rules' time: moved by clock.advance, otherwise fixed for the envelope
  TimeMs block_time;            ///< of the block in which the envelope stands
  std::uint32_t rules;          ///< number of the rules in force
  Epoch epoch;                  ///< in which the block is voted on
  bool rescue;                  ///< as in BlockPlace: the limits of a change of nodes do not count
  std::string_view event_name;  ///< dotted, e.g. "cert.ship"
  const Decision* decision{};   ///< null: the event stands on its signer alone

  /// Returns true if the rules version in force has `feature`.
  [[nodiscard]] bool has(RulesFeature feature) const { return has_feature(rules, feature); }
};

}  // namespace kimberlite::ledger
