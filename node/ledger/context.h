// The context in which an event handler runs: the state, the ledger's time, the signer and the network's parameters. A
// handler returns the error of its first failing check. It may write before it fails, because a refusal discards the
// whole transaction. Not thread-safe: one thread applies one envelope.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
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

/// Shows that an adopted motion authorizes the current event, because the motion contains exactly this event.
struct Decision {
  /// When the motion was opened. If the event requires advance notice, the notice counts from this time.
  TimeMs opened;
  std::string motion;  ///< The motion's id.
  bool is_dry_run{};   ///< True while the motion is being opened, and false when its event is carried out.
};

struct Context {
  Transaction& transaction;
  const v1::NetworkRecord& network;
  /// The signing key. It is valid at `now` and belongs to the party that the envelope names.
  const v1::KeyRecord& signer;
  const Digest& envelope_id;
  std::string_view chain_id;    ///< The network's chain id (32 bytes).
  TimeMs now;                   ///< The ledger's time. Only `clock.advance` changes it within an envelope.
  TimeMs block_time;            ///< The time of the block that contains the envelope.
  std::uint32_t rules_version;  ///< The rules version in force.
  Epoch epoch;                  ///< The epoch of the block that contains the envelope.
  bool is_recovery;  ///< True in a disaster recovery block, where the limits on validator changes do not apply.
  std::string_view event_name;  ///< The name of the current event, such as "cert.ship".
  const Decision* decision{};   ///< Set if an adopted motion contains the current event; otherwise null.

  /// True if a delegate signs, and the current event accepts a delegate in place of the root key.
  bool delegate_acts_as_root{};
  /// Set for a correction: when it was proposed, which is before `now` if it has waited for signatures.
  std::optional<TimeMs> proposed = {};

  /// Returns true if the rules version in force has `feature`.
  [[nodiscard]] bool has(RulesFeature feature) const { return has_feature(rules_version, feature); }
  /// Returns true if the current event carries out an adopted motion, and the rules version protects that motion from
  /// changes that other parties have made since it was opened.
  [[nodiscard]] bool carries_out_protected_motion() const {
    return decision != nullptr && !decision->is_dry_run && has(RulesFeature::kMotionsCannotBePreempted);
  }
};

}  // namespace kimberlite::ledger
