// The fast signature path gives the same verdicts as libsodium. tests/unit/signature_guards/ shows that the examples
// detect each missing guard, and tests/fuzz/signature_fuzz.cc searches for other differences.
#include "proto/crypto/frequent_signer.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <random>
#include <string>

#include "crafted_signature.h"
#include "proto/crypto/edwards25519.h"
#include "proto/crypto/signature_rules.h"
#include "vector_file.h"

namespace kimberlite {
namespace {

using Random = std::mt19937_64;

std::string bytes_of(Random& random, std::size_t count) {
  std::string bytes(count, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random());
  return bytes;
}

test::CurveBytes random_scalar(Random& random) {
  test::CurveBytes scalar;
  for (auto& byte : scalar) byte = static_cast<std::uint8_t>(random());
  return scalar;
}

TEST(FrequentSigner, EveryExampleGetsItsVerdictOnBothPaths) {
  for (const SignatureExample& example : signature_examples()) {
    SCOPED_TRACE(example.name);
    const PublicKey key = *PublicKey::from_bytes(test::unhex(example.key));
    const Signature signature = *Signature::from_bytes(test::unhex(example.signature));
    EXPECT_EQ(libsodium_accepts(key, example.message, signature), example.valid);
    EXPECT_EQ(test::fast_path_accepts(key, example.message, signature), example.valid);
    EXPECT_EQ(FrequentSigner::for_key(key) != nullptr, example.valid_key);
  }
  EXPECT_TRUE(check_fast_verification());
}

TEST(FrequentSigner, AgreesWithLibsodiumOnValidAndCorruptedSignatures) {
  Random random(20'261'224);
  constexpr int kKeys = 12;
  constexpr int kSignatures = 400;
  for (int which = 0; which < kKeys; ++which) {
    const SecretKey key = *SecretKey::from_seed(bytes_of(random, SecretKey::kSeedSize));
    const auto signer = FrequentSigner::for_key(key.public_key());
    for (int i = 0; i < kSignatures; ++i) {
      const std::string message = bytes_of(random, random() % 300);
      Signature signature = key.sign(message);
      ASSERT_TRUE(signer->accepts(message, signature));
      signature.bytes.at(random() % Signature::kSize) ^= static_cast<std::uint8_t>(1U << (random() % 8));
      ASSERT_EQ(signer->accepts(message, signature), libsodium_accepts(key.public_key(), message, signature));
    }
  }
}

/// Compares both paths on every point of small order added to R, each with S, S + L and S + 15 L. Returns the number of
/// signatures that they accept.
unsigned accepted_with_every_torsion_of_r(test::SignatureRecipe recipe, const std::string& message) {
  const auto signer = FrequentSigner::for_key(test::craft_signature(recipe, message).key);
  unsigned accepted = 0;
  for (recipe.r_torsion = 0; recipe.r_torsion < test::kCofactor; ++recipe.r_torsion) {
    for (const unsigned orders : {0U, 1U, 15U}) {
      recipe.orders_added = orders;
      const auto [key, signature] = test::craft_signature(recipe, message);
      const bool valid = libsodium_accepts(key, message, signature);
      EXPECT_EQ(signer && signer->accepts(message, signature), valid) << key.hex() << " " << to_hex(signature.view());
      accepted += valid ? 1 : 0;
    }
  }
  return accepted;
}

// About one of the eight values of R satisfies the equation, whatever the orders of the key and of R are.
TEST(FrequentSigner, AgreesWithLibsodiumOnPointsOfSmallAndMixedOrder) {
  Random random(8);
  constexpr int kMessages = 6;
  for (unsigned torsion = 0; torsion < test::kCofactor; ++torsion) {
    unsigned accepted = 0;
    for (int i = 0; i < kMessages; ++i) {
      const std::string message = bytes_of(random, 40);
      const test::CurveBytes secret = random_scalar(random);
      const test::CurveBytes nonce = random_scalar(random);
      accepted += accepted_with_every_torsion_of_r({.secret = secret, .nonce = nonce, .key_torsion = torsion}, message);
      EXPECT_EQ(accepted_with_every_torsion_of_r({.nonce = nonce, .key_torsion = torsion}, message), 0U) << "small key";
      EXPECT_EQ(accepted_with_every_torsion_of_r({.secret = secret, .key_torsion = torsion}, message), 0U) << "small R";
    }
    EXPECT_GT(accepted, 0U) << torsion;
  }
}

TEST(FrequentSigner, LibsodiumOnlyDropsTheTablesAndBuildsNone) {
  FrequentSigners signers;
  const PublicKey key = SecretKey::from_seed(std::string(SecretKey::kSeedSize, 'k'))->public_key();
  const auto has_tables_after_many_signatures = [&] {
    for (std::size_t good = 0; good < kValidSignaturesBeforeTables; ++good) signers.count_valid(key);
    return signers.find(key) != nullptr;
  };
  ASSERT_TRUE(has_tables_after_many_signatures());
  signers.set_libsodium_only(true);
  EXPECT_FALSE(has_tables_after_many_signatures());
  signers.set_libsodium_only(false);
  EXPECT_TRUE(has_tables_after_many_signatures());
}

TEST(FrequentSigner, BuildsTablesAtThresholdAndEvictsLeastRecentlyUsed) {
  FrequentSigners signers;
  Random random(1);
  const auto make_frequent = [&] {
    const PublicKey key = SecretKey::from_seed(bytes_of(random, SecretKey::kSeedSize))->public_key();
    for (std::size_t good = 0; good < kValidSignaturesBeforeTables; ++good) {
      EXPECT_EQ(signers.find(key), nullptr);
      signers.count_valid(key);
    }
    EXPECT_NE(signers.find(key), nullptr);
    return key;
  };
  const PublicKey first = make_frequent();
  const PublicKey second = make_frequent();
  for (std::size_t others = 2; others < kFrequentSignersMax; ++others) make_frequent();
  EXPECT_NE(signers.find(first), nullptr);
  make_frequent();
  EXPECT_NE(signers.find(first), nullptr) << "the key was used most recently";
  EXPECT_EQ(signers.find(second), nullptr);
}

TEST(Edwards25519, PointEncodingRoundTrips) {
  Random random(2);
  int points = 0;
  for (int i = 0; i < 200; ++i) {
    curve::Bytes32 bytes;
    for (auto& byte : bytes) byte = static_cast<std::uint8_t>(random());
    const auto point = curve::decode_point(bytes);
    if (!point) continue;
    ++points;
    EXPECT_EQ(curve::to_bytes(*point), bytes);
    EXPECT_FALSE(curve::has_small_order(*point));
  }
  EXPECT_GT(points, 60);
  EXPECT_TRUE(curve::has_small_order(curve::identity_point()));
}

}  // namespace
}  // namespace kimberlite
