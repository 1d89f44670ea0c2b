// Exact decimals with two places, used for carats and dollars. They are stored as int64 hundredths, never as floating
// point. Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// The largest value that a certificate can state: 16 digits, of which two are decimals.
inline constexpr std::int64_t kValueMaxCents = 9'999'999'999'999'999;

/// Parses "0", "1234.5" or "1234.50" into hundredths. Fails with BAD_AMOUNT for a sign, an exponent, thousands
/// separators, leading zeros, a point without digits on both sides, more than two decimals, or more than 16 digits
/// before the point.
Result<std::int64_t> parse_hundredths(std::string_view text);
/// Formats hundredths as "1234.50", with a leading minus if negative.
std::string format_hundredths(std::int64_t hundredths);
/// Formats hundredths with thousands separators, as "1,234.50", for display.
std::string format_hundredths_grouped(std::int64_t hundredths);
/// Returns a + b, or nullopt on overflow.
std::optional<std::int64_t> checked_add(std::int64_t a, std::int64_t b);
/// Returns a - b, or nullopt on overflow.
std::optional<std::int64_t> checked_subtract(std::int64_t a, std::int64_t b);
/// Returns true if received > declared * (1 + basis_points / 10,000), using exact 128-bit arithmetic. REQUIRES: both
/// amounts are non-negative.
bool exceeds_tolerance(std::int64_t received, std::int64_t declared, std::int32_t basis_points);
/// Returns true if received < declared * (1 - basis_points / 10,000).
bool below_tolerance(std::int64_t received, std::int64_t declared, std::int32_t basis_points);

}  // namespace kimberlite
