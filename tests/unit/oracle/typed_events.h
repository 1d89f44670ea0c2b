// Reads events in the JSON format of `kimberlite submit`, and fills in their defaults as a client does. The key "actor"
// names the party that signs. The functions throw if the JSON is no event. Not thread-safe.
#pragma once

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "tests/unit/repairability/offices.h"
#include "tests/world/keys.h"
#include "tests/world/ledger.h"

namespace kimberlite::oracle {

struct TypedEvent {
  test::Signer signer;  ///< The actor's office or, if the event needs it, its trader or its own key.
  v1::Event event;
  bool needs_motion{};
};

TypedEvent read_typed(const test::World& world, const std::string& json);

/// Submits the event, with its motion or the signatures that a correction needs. Returns true if it took effect.
bool enter_typed(repairability::Offices& offices, const std::string& json);

}  // namespace kimberlite::oracle
