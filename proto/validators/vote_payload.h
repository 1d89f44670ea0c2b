// Defines the bytes that a consensus vote signs. It is here rather than in consensus/, because code that verifies the
// epoch chain needs it too. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// The signature tags of the three kinds of vote.
inline constexpr std::string_view kNotarizeTag = "kimberlite/v1/notarize";
inline constexpr std::string_view kNullifyTag = "kimberlite/v1/nullify";
inline constexpr std::string_view kFinalizeTag = "kimberlite/v1/finalize";

/// Returns chain_id (32 bytes) || epoch (8, big-endian) || view (8, big-endian) || block (32; zero for a nullify vote).
std::string vote_payload(const Digest& chain_id, Epoch epoch, View view, const Digest& block);

}  // namespace kimberlite
