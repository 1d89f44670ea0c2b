// Decides what an event did to a certificate's state. It reads the states that the schema declares for each event, so a
// new event needs no change here. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::runtime::mail {

struct StateChange {
  /// Whether the state was different before the event. The ledger keeps no earlier states, and some events can either
  /// change a state or leave it as it is.
  enum class Certainty { kCertain, kLikely, kUnlikely };

  v1::CertificateState state{};  ///< after the event
  Certainty certainty{};
  bool is_superseded{};     ///< true if a later event has changed the state again
  std::string signer = {};  ///< the office or trader that signed the event
};

/// Returns the change that the event `action` in the envelope with this id, in hex, may have made. Returns nullopt if
/// it made none, if it proposed a correction, or if later events hide which state it led to.
std::optional<StateChange> state_change_of(const v1::CertificateRecord& certificate, std::string_view action,
                                           std::string_view envelope_id);

/// Returns true if the recipient does not know the state yet. `announced` is the last state that it was told.
bool is_news(const StateChange& change, std::optional<v1::CertificateState> announced);

}  // namespace kimberlite::runtime::mail
