// Frees carats that allocated write-offs took, if a re-export or a correction needs them. A move undoes the write-offs,
// and enters them again from other lots, with the same weights, dates and traders. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/rules.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/crypto/ed25519.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// An event that the review or the rules refused, and what a dry run of it needs.
struct RefusedEvent {
  const v1::Event& event;  ///< As the rules saw it, with any encryption. If the review refused it, Review::event.
  std::string party;
  std::optional<PublicKey> key;  ///< Without it, no move is planned.
  std::string chain_id;
  ledger::BlockInfo block;
};

struct WriteOffMove {
  /// Sign them in one envelope, followed by the user's event. They have no prices, and have passed a dry run.
  std::vector<v1::Event> events = {};
  StateChanges changes = {};  ///< The effects of `events`.
  /// "write_off_moved" for each write-off, and the warnings about its new lots.
  std::vector<EventWarning> warnings = {};
};

/// Returns the value of the key "move" in the response of /v1/complete.
boost::json::object to_json(const WriteOffMove& move);

}  // namespace kimberlite::prepare
