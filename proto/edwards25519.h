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
struct Number {
  std::array<std::uint64_t, 5> digits{};
};

Number number(std::uint64_t small);
Number operator+(const Number& a, const Number& b);
/// REQUIRES: the limbs of b are below 2^53 - 76.
Number operator-(const Number& a, const Number& b);
Number operator*(const Number& a, const Number& b);
Number squared(const Number& a);
Number inverse(const Number& a);
/// Returns the canonical encoding: fully reduced and little-endian.
Bytes32 to_bytes(const Number& a);
bool operator==(const Number& a, const Number& b);

/// A curve point in extended coordinates: x = X/Z, y = Y/Z, xy = T/Z.
struct Point {
  Number X, Y, Z, T;
};

/// A point in the form that makes addition cheap: y + x, y - x and 2dxy.
struct Addend {
  Number sum, difference, product;
};

Point neutral();
/// Returns point + other, or point - other if `negative` is set.
Point add(const Point& point, const Addend& other, bool negative = false);
Point doubled(const Point& point);
/// Converts a point to its precomputed form. `inverse_z` must be 1/Z.
Addend addend(const Point& point, const Number& inverse_z);
/// Returns the standard encoding of a point: y, with the parity of x in the top bit.
Bytes32 to_bytes(const Point& point);
/// Decodes a point. Returns nullopt if the bytes encode no point on the curve. Non-canonical encodings are accepted.
std::optional<Point> point_of(const Bytes32& bytes);
/// Returns true if the point has order 1, 2, 4 or 8, so that eight times the point is the identity.
bool is_small(const Point& point);
/// Returns the generator B of the prime-order subgroup.
Point base_point();

}  // namespace kimberlite::curve
