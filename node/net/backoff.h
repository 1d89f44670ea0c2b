// Exponential back-off for reconnecting to a peer. The delay doubles from kBackoffFirstMs to kBackoffMaxMs. Jitter
// shortens each delay so that nodes do not reconnect in lockstep. The jitter is derived from the two keys and the
// attempt number, which keeps runs reproducible. Pure.
#pragma once

#include <cstdint>

#include "proto/crypto/ed25519.h"

namespace kimberlite::net {

/// Returns the delay in milliseconds after `failures` consecutive failures (0 for the first retry). The result is in (d
/// / 2, d], where d = min(kBackoffFirstMs x 2^failures, kBackoffMaxMs).
std::int64_t backoff_ms(unsigned failures, const PublicKey& self, const PublicKey& peer);

}  // namespace kimberlite::net
