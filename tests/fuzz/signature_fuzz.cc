// Checks that the fast signature path and libsodium give the same verdict on every key, message and signature. An input
// holds a recipe for a signature that satisfies the equation or nearly does, a message, and edits to the key and
// signature.
#include <algorithm>

#include "crafted_signature.h"
#include "edits.h"
#include "proto/base/assert.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kimberlite;
  constexpr std::size_t kScalarBytes = sizeof(test::CurveBytes);
  constexpr std::size_t kChoiceBytes = 4;
  constexpr std::size_t kMessageBytes = 4;
  constexpr std::size_t kFixedBytes = kChoiceBytes + kMessageBytes + 2 * kScalarBytes;
  if (size < kFixedBytes) return 0;

  test::SignatureRecipe recipe{
      .key_torsion = data[0] % test::kCofactor, .r_torsion = data[1] % test::kCofactor, .orders_added = data[2] % 16U};
  const std::string message = fuzz::text_of(data + kChoiceBytes, kMessageBytes);
  const std::uint8_t* scalars = data + kChoiceBytes + kMessageBytes;
  // A fuzzer rarely zeroes 32 bytes at once, so one control bit per scalar leaves it at zero.
  if ((data[3] & 1U) == 0) std::copy_n(scalars, kScalarBytes, recipe.secret.begin());
  if ((data[3] & 2U) == 0) std::copy_n(scalars + kScalarBytes, kScalarBytes, recipe.nonce.begin());

  const test::CraftedSignature crafted = test::craft_signature(recipe, message);
  const std::string both = fuzz::apply_edits(std::string(crafted.key.view()).append(crafted.signature.view()),
                                             data + kFixedBytes, size - kFixedBytes);
  const PublicKey key = *PublicKey::from_bytes(both.substr(0, PublicKey::kSize));
  const Signature signature = *Signature::from_bytes(both.substr(PublicKey::kSize));
  KIMBERLITE_ASSERT(test::fast_path_accepts(key, message, signature) == libsodium_accepts(key, message, signature),
                    "the fast path and libsodium give the same verdict");
  return 0;
}
