// Arithmetic on the Ed25519 curve and in its field, the integers modulo 2^255 - 19. It is not constant-time, so use it
// only on public data. Thread-safe: plain values.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

namespace kimberlite::curve {

using Bytes32 = std::array<std::uint8_t, 32>;

/// A field element as five 51-bit limbs, least significant first. Multiplication accepts limbs up to 2^54 and returns
/// limbs just above 2^51, so one addition or subtraction may precede each multiplication.
struct FieldElement {
  std::array<std::uint64_t, 5> limbs{};
};

FieldElement field_element(std::uint64_t small);
FieldElement operator+(const FieldElement& a, const FieldElement& b);
/// REQUIRES: the limbs of b are below 2^53 - 76.
FieldElement operator-(const FieldElement& a, const FieldElement& b);
FieldElement operator*(const FieldElement& a, const FieldElement& b);
FieldElement squared(const FieldElement& a);
FieldElement inverse(const FieldElement& a);
/// Returns the canonical encoding: fully reduced and little-endian.
Bytes32 to_bytes(const FieldElement& a);
bool operator==(const FieldElement& a, const FieldElement& b);

/// A curve point in extended coordinates: x = X/Z, y = Y/Z, xy = T/Z.
struct Point {
  FieldElement X, Y, Z, T;
};

/// A point in the form that makes addition cheap: y + x, y - x and 2dxy.
struct PrecomputedPoint {
  FieldElement sum, difference, product;
};

Point identity_point();
/// Returns `point` + `other`, or `point` - `other` if `negative` is set.
Point add(const Point& point, const PrecomputedPoint& other, bool negative = false);
Point doubled(const Point& point);
/// Converts a point to its precomputed form. `inverse_z` must be 1/Z.
PrecomputedPoint precompute(const Point& point, const FieldElement& inverse_z);
/// Returns the standard encoding of a point: y, with the parity of x in the top bit.
Bytes32 to_bytes(const Point& point);
/// Decodes a point. Returns nullopt if the bytes encode no point on the curve. Non-canonical encodings are accepted.
std::optional<Point> decode_point(const Bytes32& bytes);
/// Returns true if the point has order 1, 2, 4 or 8, so that eight times the point is the identity.
bool has_small_order(const Point& point);
/// Returns the generator B of the prime-order subgroup.
Point base_point();

}  // namespace kimberlite::curve
