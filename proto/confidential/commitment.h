// Pedersen commitments to amounts in cents, in libsodium's ristretto255 group. A commitment is cents * G + blind * H,
// where G is the base point and H = from_hash(SHA-512("kimberlite/v1/value-base" || 0x0a)). It hides the amount, and
// the sum of two commitments commits to the sum of their amounts. Commitments and blinding factors have 32 bytes; an
// empty operand counts as zero. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace kimberlite {

inline constexpr std::size_t kCommitmentBytes = 32;
inline constexpr std::size_t kBlindBytes = 32;

/// Returns true if `bytes` is the canonical encoding of a point. The identity, which is 32 zero bytes, is one.
bool is_commitment(std::string_view bytes);
/// Returns true if `bytes` is a little-endian number of 32 bytes that is less than the order of the group.
bool is_blind(std::string_view bytes);

/// Returns the commitment to `cents`, which may be zero or negative. REQUIRES: is_blind(blind).
std::string commit_to(std::int64_t cents, std::string_view blind);

/// Return the sum and the difference. REQUIRES: each operand is empty or passes is_commitment().
std::string add_commitments(std::string_view a, std::string_view b);
std::string subtract_commitments(std::string_view a, std::string_view b);

/// Reduces 64 bytes to a blinding factor.
std::string reduce_to_blind(std::string_view bytes);
/// Return the reduced sum and difference. REQUIRES: each operand is empty or passes is_blind().
std::string add_blinds(std::string_view a, std::string_view b);
std::string subtract_blinds(std::string_view a, std::string_view b);

}  // namespace kimberlite
