#include "proto/crypto/signature_rules.h"

#include <sodium.h>

#include <array>
#include <map>
#include <memory>
#include <string>

#include "proto/base/encoding.h"

namespace kimberlite {
namespace {

constexpr std::string_view kKey = "0f7608783489684c04726001595638e5258c2ed0bdb3d18d9e3453ea8bb458ad";
constexpr std::string_view kMixedKey = "c668425144eca1e8f9a8e178986f150a310e6f426cbc38a42c17a9e0c0e71982";
constexpr bool kInvalidKey = false;

// In the example names, "a part of order 8" means that a point of order 8 was added to an honest key or to R. "Only the
// cofactor takes away" means that the verification equation holds only after multiplying it by the cofactor 8. Some
// implementations accept such a signature, but here it is invalid.
constexpr std::array kExamples = {
    SignatureExample{"an ordinary signature", true, kKey, "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "2b562bee3165777b1371bad0fb32456bed7b83e3b24d5e87469b9fcc5d63610f"},
    SignatureExample{"of another message", false, kKey, "rough diamonds!",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "2b562bee3165777b1371bad0fb32456bed7b83e3b24d5e87469b9fcc5d63610f"},
    SignatureExample{"S is not below the group order", false, kKey, "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "182a214b4cc889d3e90db273da2c2480ed7b83e3b24d5e87469b9fcc5d63611f"},
    SignatureExample{"key with a part of order 8 that k mod L takes away", true, kMixedKey, "3",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "3e70d617d41c9543a1923363c2a9d53565e7430ce13c40b864afc967f954600f"},
    SignatureExample{"key with a part of order 8 that only the cofactor takes away", false, kMixedKey, "10",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "9bba55f5dab358f560b7feee5004c744a8ff3fe92b7888248548079e23f7d207"},
    SignatureExample{"R with a part of order 8 that only the cofactor takes away", false, kKey, "rough diamonds",
                     "186ed2bdbd1a36f6437c5168b0221914018ea4f32a1c3fcd1c1794d64fbd596e"
                     "2eee41564ba0b0fa1b4cbd6e5c8122739304d01625d844643a9fa8ef811c380d"},
    SignatureExample{"key and R with parts of order 8 that cancel", true, kMixedKey, "11",
                     "186ed2bdbd1a36f6437c5168b0221914018ea4f32a1c3fcd1c1794d64fbd596e"
                     "43404c9ce62b200d16f005f0d42b8156021768de93109b92423c9b1af0489d0e"},
    SignatureExample{"key of order 1", false, "0100000000000000000000000000000000000000000000000000000000000000",
                     "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "e878dca548664051e5e695d8c157b538a506f9a3dd9f0e9cfed7f4de62238207",
                     kInvalidKey},
    SignatureExample{"key of order 8", false, "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a", "9",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "e878dca548664051e5e695d8c157b538a506f9a3dd9f0e9cfed7f4de62238207",
                     kInvalidKey},
    SignatureExample{"key of order 1, y not below p", false,
                     "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f", "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "e878dca548664051e5e695d8c157b538a506f9a3dd9f0e9cfed7f4de62238207",
                     kInvalidKey},
    SignatureExample{"R of order 1", false, kKey, "rough diamonds",
                     "0100000000000000000000000000000000000000000000000000000000000000"
                     "715d823b7cf463d563b32a722cb2554ee2929ceb0b04420561d3721a3ee43c0e"},
    SignatureExample{"R of order 8", false, kMixedKey, "1",
                     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a"
                     "2710abaee4f464763115a51adac5e98a39a02ba18723ed694f5af7d7e9c64d07"},
    SignatureExample{"R of order 1, y not below p", false, kKey, "rough diamonds",
                     "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f"
                     "7608dda66f95a1e06e3b499ba4260d1c04f00bd3d505f4275e623169c2a5df07"},
    SignatureExample{"key that is no point", false, "0200000000000000000000000000000000000000000000000000000000000000",
                     "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "e878dca548664051e5e695d8c157b538a506f9a3dd9f0e9cfed7f4de62238207",
                     kInvalidKey},
    SignatureExample{"key of large order, y not below p", false,
                     "f0ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f", "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "e878dca548664051e5e695d8c157b538a506f9a3dd9f0e9cfed7f4de62238207",
                     kInvalidKey},
    SignatureExample{"R with the wrong sign of x", false,
                     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488", "rough diamonds",
                     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d8a"
                     "11ee0dab432a243cd316ceb01e5258c9f0c7e6dabfcf58b77af64b7605b3300f"},
    SignatureExample{"S with its highest bit set", false, kKey, "rough diamonds",
                     "b31b20f50426242514d81b383548bd90de72fd0b8cf2382a88f9f52ce5076b23"
                     "2b562bee3165777b1371bad0fb32456bed7b83e3b24d5e87469b9fcc5d63618f"},
};

PublicKey key_in(const SignatureExample& example) {
  return PublicKey::from_bytes(from_hex(example.key).value()).value();
}

Signature signature_in(const SignatureExample& example) {
  return Signature::from_bytes(from_hex(example.signature).value()).value();
}

/// Returns the error message for an example that a verifier got wrong.
std::string wrong_verdict_on(const SignatureExample& example) {
  return std::string(example.valid ? "it rejects a valid signature (" : "it accepts an invalid signature (") +
         std::string(example.name) + ")";
}

}  // namespace

std::span<const SignatureExample> signature_examples() {
  return kExamples;
}

Result<void> check_signature_library(VerifySignature verify) {
  for (const SignatureExample& example : kExamples) {
    if (verify(key_in(example), example.message, signature_in(example)) == example.valid) continue;
    return fail(Reason::BAD_CONFIGURATION, std::string("libsodium ") + sodium_version_string(),
                wrong_verdict_on(example) +
                    ", so this program would disagree with the network about which signatures are valid",
                "Install libsodium 1.0.18, which this release was tested with.");
  }
  return {};
}

Result<void> check_fast_verification() {
  constexpr const char* kField = "fast signature check";
  // Many examples share a key, and every command runs this check, so each key's tables are built once.
  std::map<PublicKey, std::unique_ptr<const FrequentSigner>> signers;
  for (const SignatureExample& example : kExamples) {
    const PublicKey key = key_in(example);
    auto& signer = signers[key];
    if (!signer) signer = FrequentSigner::for_key(key);
    if (signer && !example.valid_key)
      return fail(Reason::BAD_CONFIGURATION, kField,
                  "this program failed its self-test, because its signature check accepts an invalid key (" +
                      std::string(example.name) + ")",
                  "Do not use this build, and report the error to the developers.");
    if ((signer && signer->accepts(example.message, signature_in(example))) != example.valid)
      return fail(Reason::BAD_CONFIGURATION, kField, wrong_verdict_on(example));
  }
  return {};
}

}  // namespace kimberlite
