// Builds signed envelopes. Thread-safe.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "cli/home/wallet.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

/// Validity period of the envelopes that this client signs, counted from the ledger's current time.
inline constexpr std::int64_t kNotAfterMs = 24LL * 3600 * 1000;

/// A signed envelope and its id. Sending it more than once is safe.
struct SignedBytes {
  std::string bytes;  ///< serialized SignedEnvelope
  Digest id;
};

/// Wraps one event in an envelope and signs it. REQUIRES: `nonce` has 16 bytes.
SignedBytes sign_event(const Digest& chain_id, const Signer& signer, const v1::Event& event, TimeMs not_after,
                       const std::string& nonce);
/// Like sign_event(), for events that the ledger accepts or refuses together. REQUIRES: there are between 1 and
/// kEnvelopeEventsMax events.
SignedBytes sign_events(const Digest& chain_id, const Signer& signer, std::span<const v1::Event> events,
                        TimeMs not_after, const std::string& nonce);
/// Returns today's date in the local time zone, as days since 1970-01-01.
std::int32_t local_civil_day();
/// Returns 16 random bytes from the operating system.
std::string random_nonce();
/// Returns the id of a serialized SignedEnvelope, or zero if the bytes do not parse.
Digest id_of_signed_bytes(const std::string& bytes);

}  // namespace cli
}  // namespace kimberlite
