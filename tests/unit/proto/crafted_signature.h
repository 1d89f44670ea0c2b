// Builds signatures that no honest signer makes, with libsodium's arithmetic only. Random bytes almost never satisfy
// the verification equation, so the guards of a verifier are reached only by signatures built like these.
#pragma once

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/crypto/ed25519.h"
#include "proto/crypto/frequent_signer.h"

namespace kimberlite::test {

/// A little-endian scalar, or an encoded point.
using CurveBytes = std::array<std::uint8_t, 32>;

/// The number of points of small order.
inline constexpr unsigned kCofactor = 8;

/// With T a point of order 8: A = [secret]B + [key_torsion]T and R = [nonce]B + [r_torsion]T. A scalar of zero gives a
/// point of small order. S = (nonce + k secret mod L) + orders_added L.
struct SignatureRecipe {
  CurveBytes secret{};
  CurveBytes nonce{};
  unsigned key_torsion{};
  unsigned r_torsion{};
  unsigned orders_added{};  ///< at most 15, so that S fits into 32 bytes
};

struct CraftedSignature {
  PublicKey key;
  Signature signature;
};

inline CurveBytes curve_bytes(std::string_view hex) {
  CurveBytes bytes{};
  std::ranges::copy(from_hex(hex).value(), bytes.begin());
  return bytes;
}

/// Reduces up to 64 little-endian bytes modulo the group order.
inline CurveBytes reduced_scalar(const std::uint8_t* bytes, std::size_t size) {
  std::array<std::uint8_t, 64> wide{};
  std::copy_n(bytes, size, wide.begin());
  CurveBytes scalar;
  crypto_core_ed25519_scalar_reduce(scalar.data(), wide.data());
  return scalar;
}

/// Returns [scalar]B + [torsion]T. REQUIRES: the scalar is reduced.
inline CurveBytes point_with_torsion(const CurveBytes& scalar, unsigned torsion) {
  static const CurveBytes kOrder8 = curve_bytes("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05");
  CurveBytes point{};
  // libsodium refuses to return the identity.
  if (crypto_scalarmult_ed25519_base_noclamp(point.data(), scalar.data()) != 0) point = {1};
  for (; torsion > 0; --torsion) {
    const int added = crypto_core_ed25519_add(point.data(), point.data(), kOrder8.data());
    KIMBERLITE_ASSERT(added == 0, "both points are on the curve");
  }
  return point;
}

inline CraftedSignature craft_signature(const SignatureRecipe& recipe, std::string_view message) {
  static const CurveBytes kOrder = curve_bytes("edd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010");
  const CurveBytes secret = reduced_scalar(recipe.secret.data(), recipe.secret.size());
  const CurveBytes nonce = reduced_scalar(recipe.nonce.data(), recipe.nonce.size());
  const CurveBytes r = point_with_torsion(nonce, recipe.r_torsion);
  CraftedSignature made{.key = {point_with_torsion(secret, recipe.key_torsion)}};

  const std::string hashed = std::string(r.begin(), r.end()).append(made.key.view()).append(message);
  std::array<std::uint8_t, 64> hash{};
  crypto_hash_sha512(hash.data(), reinterpret_cast<const unsigned char*>(hashed.data()), hashed.size());
  CurveBytes product;
  CurveBytes s;
  crypto_core_ed25519_scalar_mul(product.data(), reduced_scalar(hash.data(), hash.size()).data(), secret.data());
  crypto_core_ed25519_scalar_add(s.data(), nonce.data(), product.data());
  for (unsigned added = 0; added < recipe.orders_added; ++added) sodium_add(s.data(), kOrder.data(), s.size());

  std::ranges::copy(s, std::ranges::copy(r, made.signature.bytes.begin()).out);
  return made;
}

/// Returns the verdict of the fast path, without the fallback to libsodium.
inline bool fast_path_accepts(const PublicKey& key, std::string_view message, const Signature& signature) {
  const auto signer = FrequentSigner::for_key(key);
  return signer && signer->accepts(message, signature);
}

}  // namespace kimberlite::test
