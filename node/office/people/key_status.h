// Derives from the ledger whether a person's key can sign. Thread-safe if the state is.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::office {

/// Ordered so that a person has the lowest status of their keys.
enum class KeyStatus : std::uint8_t {
  kActive,
  kNotYetValid,
  kNeedsSecondApproval,
  kRemoved,
  kExpired,
  kDeclined,  ///< revoked before its approval
  kUnregistered,
};

/// Returns true if a key with this status can sign, or may do so later.
constexpr bool is_live(KeyStatus status) {
  return status <= KeyStatus::kNeedsSecondApproval;
}

/// Returns the status of a public key in hex. `now` is the machine's time. Another party's key is kUnregistered.
KeyStatus key_status(const StateReader& state, std::string_view participant, TimeMs now, std::string_view public_key);

using KeyStatusLookup = std::function<KeyStatus(std::string_view public_key)>;

}  // namespace kimberlite::office
