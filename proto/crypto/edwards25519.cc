#include "proto/crypto/edwards25519.h"

#include <cstddef>

namespace kimberlite::curve {
namespace {

__extension__ using Wide = unsigned __int128;  // GCC and Clang support it on all 64-bit targets

constexpr unsigned kLimbBits = 51;
constexpr std::uint64_t kLimbMask = (std::uint64_t{1} << kLimbBits) - 1;
/// 2^255 is 19 modulo p, so a carry out of the top limb is multiplied by 19 and added to the bottom limb.
constexpr std::uint64_t kFold = 19;

[[gnu::always_inline]] inline FieldElement propagate_carries(Wide s0, Wide s1, Wide s2, Wide s3, Wide s4) {
  FieldElement result;
  std::uint64_t carry = 0;
  const auto low = [&carry](Wide sum) {
    sum += carry;
    carry = static_cast<std::uint64_t>(sum >> kLimbBits);
    return static_cast<std::uint64_t>(sum) & kLimbMask;
  };
  result.limbs = {low(s0), low(s1), low(s2), low(s3), low(s4)};
  result.limbs[0] += carry * kFold;
  result.limbs[1] += result.limbs[0] >> kLimbBits;
  result.limbs[0] &= kLimbMask;
  return result;
}

FieldElement squared_times(FieldElement a, int times) {
  for (; times > 0; --times) a = squared(a);
  return a;
}

/// a^11 and a^(2^250 - 1), the intermediate powers for inverse and root_power.
struct Powers {
  FieldElement eleventh, ones;
};

Powers powers(const FieldElement& a) {
  const FieldElement second = squared(a);
  const FieldElement ninth = squared_times(second, 2) * a;
  const FieldElement eleventh = ninth * second;
  // ones(n) = a^(2^n - 1), and ones(m + n) = ones(m)^(2^n) * ones(n).
  const FieldElement ones5 = squared(eleventh) * ninth;
  const FieldElement ones10 = squared_times(ones5, 5) * ones5;
  const FieldElement ones20 = squared_times(ones10, 10) * ones10;
  const FieldElement ones40 = squared_times(ones20, 20) * ones20;
  const FieldElement ones50 = squared_times(ones40, 10) * ones10;
  const FieldElement ones100 = squared_times(ones50, 50) * ones50;
  const FieldElement ones200 = squared_times(ones100, 100) * ones100;
  return {eleventh, squared_times(ones200, 50) * ones50};
}

/// Returns a^((p - 5) / 8), which is a^(2^252 - 3). It is used to compute square roots.
FieldElement root_power(const FieldElement& a) {
  return squared_times(powers(a).ones, 2) * a;
}

/// Returns the curve constant d = -121665 / 121666.
const FieldElement& curve_d() {
  static const FieldElement kD = (field_element(0) - field_element(121665)) * inverse(field_element(121666));
  return kD;
}

/// Returns 2^((p - 1) / 4), a square root of -1.
const FieldElement& root_of_minus_one() {
  static const FieldElement kRoot = squared(root_power(field_element(2))) * field_element(2);
  return kRoot;
}

}  // namespace

FieldElement field_element(std::uint64_t small) {
  return {{small, 0, 0, 0, 0}};
}

FieldElement operator+(const FieldElement& a, const FieldElement& b) {
  FieldElement result;
  for (std::size_t i = 0; i < 5; ++i) result.limbs[i] = a.limbs[i] + b.limbs[i];
  return result;
}

FieldElement operator-(const FieldElement& a, const FieldElement& b) {
  // Add four times the modulus, so that no limb underflows.
  constexpr std::uint64_t kLow = 4 * (kLimbMask + 1 - kFold);
  constexpr std::uint64_t kOther = 4 * kLimbMask;
  FieldElement result{{a.limbs[0] + kLow - b.limbs[0], 0, 0, 0, 0}};
  for (std::size_t i = 1; i < 5; ++i) result.limbs[i] = a.limbs[i] + kOther - b.limbs[i];
  return result;
}

FieldElement operator*(const FieldElement& a, const FieldElement& b) {
  const auto& [a0, a1, a2, a3, a4] = a.limbs;
  const auto& [b0, b1, b2, b3, b4] = b.limbs;
  const std::uint64_t f1 = b1 * kFold, f2 = b2 * kFold, f3 = b3 * kFold, f4 = b4 * kFold;
  const auto times = [](std::uint64_t one, std::uint64_t other) { return Wide{one} * other; };
  return propagate_carries(times(a0, b0) + times(a1, f4) + times(a2, f3) + times(a3, f2) + times(a4, f1),
                           times(a0, b1) + times(a1, b0) + times(a2, f4) + times(a3, f3) + times(a4, f2),
                           times(a0, b2) + times(a1, b1) + times(a2, b0) + times(a3, f4) + times(a4, f3),
                           times(a0, b3) + times(a1, b2) + times(a2, b1) + times(a3, b0) + times(a4, f4),
                           times(a0, b4) + times(a1, b3) + times(a2, b2) + times(a3, b1) + times(a4, b0));
}

FieldElement squared(const FieldElement& a) {
  const auto& [a0, a1, a2, a3, a4] = a.limbs;
  const std::uint64_t d0 = a0 * 2, d1 = a1 * 2, d2 = a2 * 2, f3 = a3 * kFold, f4 = a4 * kFold;
  const auto times = [](std::uint64_t one, std::uint64_t other) { return Wide{one} * other; };
  return propagate_carries(times(a0, a0) + times(d1, f4) + times(d2, f3), times(d0, a1) + times(d2, f4) + times(a3, f3),
                           times(d0, a2) + times(a1, a1) + times(2 * a3, f4),
                           times(d0, a3) + times(d1, a2) + times(a4, f4),
                           times(d0, a4) + times(d1, a3) + times(a2, a2));
}

FieldElement inverse(const FieldElement& a) {
  const Powers known = powers(a);
  return squared_times(known.ones, 5) * known.eleventh;  // p - 2 = (2^250 - 1) 2^5 + 11
}

Bytes32 to_bytes(const FieldElement& a) {
  std::array<std::uint64_t, 5> limbs = (a * field_element(1)).limbs;
  const auto carry = [&limbs] {
    for (std::size_t i = 0; i < 4; ++i) {
      limbs[i + 1] += limbs[i] >> kLimbBits;
      limbs[i] &= kLimbMask;
    }
    const std::uint64_t over = limbs[4] >> kLimbBits;
    limbs[4] &= kLimbMask;
    return over;
  };
  limbs[0] += carry() * kFold;
  // The value is below 2^255 + 19 here. Adding 19 overflows 255 bits if and only if the value is at least the modulus.
  limbs[0] += kFold;
  const std::uint64_t over = carry();
  if (over == 0) {
    limbs[0] += kLimbMask + 1 - kFold;
    for (std::size_t i = 1; i < 5; ++i) limbs[i] += kLimbMask;
    carry();
  }
  Bytes32 bytes;
  Wide bits = 0;
  unsigned held = 0;
  std::size_t next = 0;
  for (std::uint8_t& byte : bytes) {
    if (held < 8 && next < 5) {
      bits |= Wide{limbs[next++]} << held;
      held += kLimbBits;
    }
    byte = static_cast<std::uint8_t>(bits);
    bits >>= 8;
    held = held < 8 ? 0 : held - 8;
  }
  return bytes;
}

bool operator==(const FieldElement& a, const FieldElement& b) {
  return to_bytes(a) == to_bytes(b);
}

Point identity_point() {
  return {field_element(0), field_element(1), field_element(1), field_element(0)};
}

Point add(const Point& point, const PrecomputedPoint& other, bool negative) {
  const FieldElement a = (point.Y - point.X) * (negative ? other.sum : other.difference);
  const FieldElement b = (point.Y + point.X) * (negative ? other.difference : other.sum);
  const FieldElement c = point.T * other.product;
  const FieldElement d = point.Z + point.Z;
  const FieldElement e = b - a, f = negative ? d + c : d - c, g = negative ? d - c : d + c, h = b + a;
  return {e * f, g * h, f * g, e * h};
}

Point doubled(const Point& point) {
  const FieldElement a = squared(point.X), b = squared(point.Y), z = squared(point.Z);
  const FieldElement h = a + b, e = h - squared(point.X + point.Y), g = a - b, f = z + z + g;
  return {e * f, g * h, f * g, e * h};
}

PrecomputedPoint precompute(const Point& point, const FieldElement& inverse_z) {
  const FieldElement x = point.X * inverse_z, y = point.Y * inverse_z;
  return {field_element(1) * (y + x), field_element(1) * (y - x), x * y * (curve_d() + curve_d())};
}

Bytes32 to_bytes(const Point& point) {
  const FieldElement inverse_z = inverse(point.Z);
  Bytes32 bytes = to_bytes(point.Y * inverse_z);
  bytes[31] |= static_cast<std::uint8_t>((to_bytes(point.X * inverse_z)[0] & 1) << 7);
  return bytes;
}

std::optional<Point> decode_point(const Bytes32& bytes) {
  FieldElement y;
  for (unsigned bit = 0; bit < 255; ++bit)
    y.limbs[bit / kLimbBits] |= std::uint64_t{(bytes[bit / 8] >> (bit % 8)) & 1U} << (bit % kLimbBits);
  // Recover x from the curve equation, which gives x^2 = u / v.
  const FieldElement square = squared(y);
  const FieldElement u = field_element(1) * (square - field_element(1)),
                     v = field_element(1) * (square * curve_d() + field_element(1));
  const FieldElement v3 = squared(v) * v;
  FieldElement x = u * v3 * root_power(u * squared(v3) * v);
  if (!(squared(x) * v == u)) x = x * root_of_minus_one();
  if (!(squared(x) * v == u)) return std::nullopt;
  if ((to_bytes(x)[0] & 1) != bytes[31] >> 7) x = field_element(1) * (field_element(0) - x);
  return Point{x, y, field_element(1), x * y};
}

bool has_small_order(const Point& point) {
  const Point eight = doubled(doubled(doubled(point)));
  return eight.X == field_element(0) && eight.Y == eight.Z;
}

Point base_point() {
  Bytes32 bytes = to_bytes(field_element(4) * inverse(field_element(5)));  // y = 4/5, and x is even
  return *decode_point(bytes);
}

}  // namespace kimberlite::curve
