#include "proto/crypto/frequent_signer.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "proto/base/assert.h"
#include "proto/crypto/edwards25519.h"

namespace kimberlite {
namespace curve {

/// A table for fast multiplication of one fixed point. The scalar is split into signed windows of `Width` bits. For
/// each window, the table holds the multiples 1 to 2^(Width - 1) of the point, scaled by the window's position.
template <unsigned Width>
class MultiplesTable {
 public:
  explicit MultiplesTable(Point point) {
    std::vector<Point> points;
    points.reserve(kWindows * kHalf);
    for (std::size_t window = 0; window < kWindows; ++window) {
      const PrecomputedPoint once = precompute(point, inverse(point.Z));
      for (std::size_t times = 1; times < kHalf; ++times) {
        points.push_back(point);
        point = add(point, once);
      }
      points.push_back(point);
      point = doubled(point);
    }
    // Batch inversion: invert the product of all Z coordinates once, and derive each inverse from the partial products.
    std::vector<FieldElement> before{field_element(1)};
    for (const Point& each : points) before.push_back(before.back() * each.Z);
    FieldElement rest = inverse(before.back());
    for (std::size_t at = points.size(); at-- > 0; rest = rest * points[at].Z)
      table_[at] = precompute(points[at], rest * before[at]);
  }

  /// Returns sum + [scalar]P, or sum - [scalar]P if `negative` is set. `scalar` is little-endian and below 2^253.
  Point add_to(Point sum, const Bytes32& scalar, bool negative) const {
    // The table rarely stays in the CPU cache between two signatures, so request all entries before the first addition.
    std::array<std::pair<const PrecomputedPoint*, bool>, kWindows> terms{};
    unsigned carry = 0;
    for (std::size_t window = 0; window < kWindows; ++window) {
      unsigned digit = carry + bits(scalar, window * Width);
      carry = digit > kHalf ? 1 : 0;
      if (carry != 0) digit = 2 * kHalf - digit;
      if (digit == 0) continue;
      const PrecomputedPoint& term = table_[window * kHalf + digit - 1];
      terms[window] = {&term, negative != (carry != 0)};
      for (const FieldElement* part : {&term.sum, &term.difference, &term.product}) __builtin_prefetch(&part->limbs[2]);
    }
    for (const auto& [term, subtracts] : terms)
      if (term != nullptr) sum = add(sum, *term, subtracts);
    return sum;
  }

 private:
  static constexpr unsigned kScalarBits = 254;  // one bit more than the group order, for the last carry
  static constexpr std::size_t kWindows = (kScalarBits + Width - 1) / Width;
  static constexpr std::size_t kHalf = std::size_t{1} << (Width - 1);

  static unsigned bits(const Bytes32& scalar, std::size_t from) {
    unsigned both = scalar[from / 8];
    if (from / 8 + 1 < scalar.size()) both |= unsigned{scalar[from / 8 + 1]} << 8;
    return (both >> (from % 8)) & (2 * kHalf - 1);
  }

  std::array<PrecomputedPoint, kWindows * kHalf> table_;
};

}  // namespace curve

namespace {

using curve::Bytes32;
using curve::MultiplesTable;
using curve::Point;

// Window widths in bits. Wider windows need fewer additions, but their tables no longer fit the CPU cache.
constexpr unsigned kBaseWidth = 8;
constexpr unsigned kKeyWidth = 6;

const MultiplesTable<kBaseWidth>& base_multiples() {
  static const auto& multiples = *std::make_unique<const MultiplesTable<kBaseWidth>>(curve::base_point()).release();
  return multiples;
}

/// Reduces a 64-byte little-endian integer modulo the group order.
Bytes32 reduced(const std::array<std::uint8_t, 64>& wide) {
  Bytes32 scalar;
  crypto_core_ed25519_scalar_reduce(scalar.data(), wide.data());
  return scalar;
}

}  // namespace

struct FrequentSigner::Tables {
  MultiplesTable<kKeyWidth> key;
};

// The tests in tests/unit/signature_guards/ remove each check here and in accepts(), one at a time, and confirm that
// the start-up self-check notices.
std::unique_ptr<const FrequentSigner> FrequentSigner::for_key(const PublicKey& key) {
  const auto point = curve::decode_point(key.bytes);
  if (!point) return nullptr;
  if (to_bytes(*point) != key.bytes) return nullptr;
  if (has_small_order(*point)) return nullptr;
  auto tables = std::make_unique<const Tables>(MultiplesTable<kKeyWidth>(*point));
  return std::unique_ptr<const FrequentSigner>(new FrequentSigner(key, std::move(tables)));
}

FrequentSigner::FrequentSigner(const PublicKey& key, std::unique_ptr<const Tables> tables)
    : key_(key), tables_(std::move(tables)) {}

FrequentSigner::~FrequentSigner() = default;

// A signature (R, S) by the key A is valid if S < L, [S]B - [k]A encodes to exactly the bytes of R, and R is not of
// small order. k is the hash of R, A and the message.
bool FrequentSigner::accepts(std::string_view message, const Signature& signature) const {
  Bytes32 encoded_r;
  Bytes32 s;
  std::copy_n(signature.bytes.begin(), encoded_r.size(), encoded_r.begin());
  std::copy_n(signature.bytes.begin() + encoded_r.size(), s.size(), s.begin());
  std::array<std::uint8_t, 64> wide{};
  std::ranges::copy(s, wide.begin());
  if (reduced(wide) != s) return false;
  crypto_hash_sha512_state state;
  crypto_hash_sha512_init(&state);
  crypto_hash_sha512_update(&state, encoded_r.data(), encoded_r.size());
  crypto_hash_sha512_update(&state, key_.bytes.data(), key_.bytes.size());
  crypto_hash_sha512_update(&state, reinterpret_cast<const unsigned char*>(message.data()), message.size());
  crypto_hash_sha512_final(&state, wide.data());
  const Point r = tables_->key.add_to(base_multiples().add_to(curve::identity_point(), s, false), reduced(wide), true);
  if (to_bytes(r) != encoded_r) return false;
  return !has_small_order(r);
}

std::shared_ptr<const FrequentSigner> FrequentSigners::find(const PublicKey& key) {
  const std::lock_guard lock(mutex_);
  const auto found = cache_.find(key);
  if (found == cache_.end()) return nullptr;
  found->second.last_used = ++use_counter_;
  return found->second.signer;
}

void FrequentSigners::count_valid(const PublicKey& key) {
  {
    const std::lock_guard lock(mutex_);
    if (libsodium_only_) return;
    if (valid_counts_.size() >= kCountedSignersMax && !valid_counts_.contains(key)) valid_counts_.clear();
    if (++valid_counts_[key] != kValidSignaturesBeforeTables) return;
  }
  std::shared_ptr<const FrequentSigner> signer = FrequentSigner::for_key(key);
  KIMBERLITE_ASSERT(signer != nullptr, "libsodium accepts signatures of valid keys only");
  const std::lock_guard lock(mutex_);
  valid_counts_.erase(key);
  if (libsodium_only_) return;  // set_libsodium_only() was called while the tables were being built
  if (cache_.size() >= kFrequentSignersMax)
    cache_.erase(std::ranges::min_element(cache_, {}, [](const auto& one) { return one.second.last_used; }));
  cache_[key] = {std::move(signer), ++use_counter_};
}

void FrequentSigners::set_libsodium_only(bool only) {
  const std::lock_guard lock(mutex_);
  libsodium_only_ = only;
  if (only) cache_.clear();
}

FrequentSigners& frequent_signers() {
  // The cache is never destroyed, because some threads verify signatures until the process has ended.
  static FrequentSigners& signers = *std::make_unique<FrequentSigners>().release();
  return signers;
}

}  // namespace kimberlite
