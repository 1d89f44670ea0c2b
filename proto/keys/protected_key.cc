#include "proto/keys/protected_key.h"

#include <openssl/evp.h>
#include <sodium.h>
#include <utf8proc.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

constexpr std::size_t kSaltBytes = 16;
constexpr std::size_t kGcmNonceBytes = 12;
constexpr std::size_t kTagBytes = 16;
constexpr std::size_t kSeedAt = kSaltBytes + kGcmNonceBytes;
constexpr std::size_t kTagAt = kSeedAt + SecretKey::kSeedSize;
static_assert(kTagAt + kTagBytes == ProtectedKey::kSize);
/// PBKDF2 iterations. One guess at the passphrase takes a large fraction of a second on a fast computer.
constexpr int kRounds = 1'000'000;

/// A buffer that is wiped by its destructor.
template <std::size_t size>
struct SecretBytes {
  SecretBytes() = default;
  SecretBytes(const SecretBytes&) = delete;
  SecretBytes& operator=(const SecretBytes&) = delete;
  ~SecretBytes() { sodium_memzero(bytes.data(), bytes.size()); }
  std::array<unsigned char, size> bytes{};
};

/// Holds the passphrase in Unicode normalization form C, because keyboards encode the same letter in different ways.
class NormalText {
 public:
  /// REQUIRES: `text` is UTF-8.
  explicit NormalText(std::string_view text) {
    const auto* bytes = reinterpret_cast<const utf8proc_uint8_t*>(text.data());
    const auto size = static_cast<utf8proc_ssize_t>(text.size());
    constexpr auto kForm = static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE);
    const utf8proc_ssize_t needed = utf8proc_decompose(bytes, size, nullptr, 0, kForm);
    KIMBERLITE_ASSERT(needed >= 0, "every UTF-8 text can be decomposed");
    points_.resize(static_cast<std::size_t>(needed) + 1);  // one extra element for the terminator that reencode writes
    const utf8proc_ssize_t points = utf8proc_decompose(bytes, size, points_.data(), needed, kForm);
    size_ = utf8proc_reencode(points_.data(), points, kForm);
    KIMBERLITE_ASSERT(size_ >= 0, "decomposed text can be encoded as UTF-8");
  }
  NormalText(const NormalText&) = delete;
  NormalText& operator=(const NormalText&) = delete;
  ~NormalText() { sodium_memzero(points_.data(), points_.size() * sizeof points_.front()); }

  [[nodiscard]] std::string_view view() const {
    return {reinterpret_cast<const char*>(points_.data()), static_cast<std::size_t>(size_)};
  }

 private:
  std::vector<utf8proc_int32_t> points_;  // holds the code points, and then their UTF-8 encoding in place
  utf8proc_ssize_t size_{};
};

using AesKey = SecretBytes<32>;

void derive(std::string_view passphrase, const std::uint8_t* salt, AesKey& key) {
  const NormalText normal(passphrase);
  const int derived = PKCS5_PBKDF2_HMAC(normal.view().data(), static_cast<int>(normal.view().size()), salt, kSaltBytes,
                                        kRounds, EVP_sha256(), static_cast<int>(key.bytes.size()), key.bytes.data());
  KIMBERLITE_ASSERT(derived == 1, "OpenSSL provides PBKDF2");
}

struct FreeCipher {
  void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};
using Cipher = std::unique_ptr<EVP_CIPHER_CTX, FreeCipher>;

enum Direction { kDecrypt = 0, kEncrypt = 1 };

Cipher start(Direction direction, const AesKey& key, const std::uint8_t* nonce) {
  Cipher cipher(EVP_CIPHER_CTX_new());
  const bool started =
      cipher && EVP_CipherInit_ex2(cipher.get(), EVP_aes_256_gcm(), key.bytes.data(), nonce, direction, nullptr) == 1;
  KIMBERLITE_ASSERT(started, "OpenSSL provides AES-256-GCM, whose nonce has 12 bytes");
  return cipher;
}

}  // namespace

ProtectedKey protect_key(const SecretKey& key, std::string_view passphrase) {
  KIMBERLITE_ASSERT(is_utf8(passphrase), "a passphrase is UTF-8");
  ProtectedKey out;
  std::uint8_t* const bytes = out.bytes.data();
  randombytes_buf(bytes, kSeedAt);
  AesKey aes;
  derive(passphrase, bytes, aes);
  std::string seed = key.seed();
  const Cipher cipher = start(kEncrypt, aes, bytes + kSaltBytes);
  int written = 0;
  int rest = 0;
  const bool done = EVP_CipherUpdate(cipher.get(), bytes + kSeedAt, &written,
                                     reinterpret_cast<const unsigned char*>(seed.data()), SecretKey::kSeedSize) == 1 &&
                    EVP_CipherFinal_ex(cipher.get(), bytes + kTagAt, &rest) == 1 &&
                    EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, kTagBytes, bytes + kTagAt) == 1;
  sodium_memzero(seed.data(), seed.size());
  KIMBERLITE_ASSERT(done && written == SecretKey::kSeedSize && rest == 0, "AES-GCM encrypts the 32-byte seed");
  return out;
}

std::optional<SecretKey> open_protected_key(const ProtectedKey& key, std::string_view passphrase) {
  if (!is_utf8(passphrase)) return std::nullopt;
  const std::uint8_t* const bytes = key.bytes.data();
  AesKey aes;
  derive(passphrase, bytes, aes);
  const Cipher cipher = start(kDecrypt, aes, bytes + kSaltBytes);
  std::array<std::uint8_t, kTagBytes> tag{};
  std::copy_n(bytes + kTagAt, kTagBytes, tag.begin());
  SecretBytes<SecretKey::kSeedSize> seed;
  int written = 0;
  const bool fits =
      EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_SET_TAG, kTagBytes, tag.data()) == 1 &&
      EVP_CipherUpdate(cipher.get(), seed.bytes.data(), &written, bytes + kSeedAt, SecretKey::kSeedSize) == 1 &&
      EVP_CipherFinal_ex(cipher.get(), seed.bytes.data() + written, &written) == 1;
  if (!fits) return std::nullopt;
  return SecretKey::from_seed({reinterpret_cast<const char*>(seed.bytes.data()), seed.bytes.size()});
}

std::string format_protected_key(const ProtectedKey& key) {
  return std::string(kProtectedKeyLinePrefix) +
         to_base64({reinterpret_cast<const char*>(key.bytes.data()), key.bytes.size()});
}

std::optional<ProtectedKey> decode_protected_key(std::string_view base64) {
  const auto bytes = from_base64(base64);
  if (!bytes || bytes->size() != ProtectedKey::kSize) return std::nullopt;
  ProtectedKey key;
  std::ranges::copy(*bytes, key.bytes.begin());
  return key;
}

}  // namespace kimberlite
