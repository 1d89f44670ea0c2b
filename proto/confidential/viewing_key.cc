#include "proto/confidential/viewing_key.h"

#include <algorithm>
#include <utility>

#include "proto/base/encoding.h"
#include "proto/base/text_file.h"
#include "proto/confidential/sodium_bytes.h"

namespace kimberlite {
namespace {

static_assert(kViewingKeyBytes == crypto_box_PUBLICKEYBYTES && kViewingKeyBytes == crypto_box_SECRETKEYBYTES &&
              kSeedBoxBytes == kValueSeedBytes + crypto_box_SEALBYTES);

constexpr int kViewingKeyBase64 = sodium_base64_VARIANT_ORIGINAL;

}  // namespace

bool is_viewing_public_key(std::string_view bytes) {
  if (bytes.size() != kViewingKeyBytes) return false;
  sodium_bytes::initialize();
  // The product of a weak key and any secret key is zero, which libsodium reports as a failure.
  const std::array<unsigned char, kViewingKeyBytes> any_secret{};
  std::array<unsigned char, kViewingKeyBytes> product{};
  return crypto_scalarmult(product.data(), any_secret.data(), sodium_bytes::in(bytes)) == 0;
}

std::string encrypt_seed(std::string_view seed, std::string_view public_key) {
  KIMBERLITE_ASSERT(seed.size() == kValueSeedBytes && public_key.size() == kViewingKeyBytes,
                    "a seed and a viewing key have 32 bytes");
  sodium_bytes::initialize();
  std::string box(kSeedBoxBytes, '\0');
  const int status =
      crypto_box_seal(sodium_bytes::out(box), sodium_bytes::in(seed), seed.size(), sodium_bytes::in(public_key));
  KIMBERLITE_ASSERT(status == 0, "the viewing key is not weak");
  return box;
}

ViewingKey ViewingKey::generate() {
  sodium_bytes::initialize();
  ViewingKey key;
  randombytes_buf(key.secret_.data(), key.secret_.size());
  key.derive_public_key();
  return key;
}

std::optional<ViewingKey> ViewingKey::from_secret(std::string_view bytes) {
  if (bytes.size() != kViewingKeyBytes) return std::nullopt;
  ViewingKey key;
  std::ranges::copy(bytes, key.secret_.begin());
  key.derive_public_key();
  return key;
}

std::optional<ViewingKey> ViewingKey::parse(std::string_view file_text) {
  const SecretText normalized(normalize_text_file(file_text));
  std::optional<ViewingKey> found;
  for (std::string_view rest = normalized.view(); !rest.empty();) {
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t")));
    if (line.empty() || line.starts_with('#')) continue;
    if (found || !line.starts_with(kViewingKeyLinePrefix)) return std::nullopt;
    line.remove_prefix(kViewingKeyLinePrefix.size());
    ViewingKey key;
    std::size_t bytes = 0;
    if (sodium_base642bin(key.secret_.data(), key.secret_.size(), line.data(), line.size(), nullptr, &bytes, nullptr,
                          kViewingKeyBase64) != 0 ||
        bytes != kViewingKeyBytes)
      return std::nullopt;
    key.derive_public_key();
    found = key;
  }
  return found;
}

ViewingKey::~ViewingKey() {
  sodium_memzero(secret_.data(), secret_.size());
}

void ViewingKey::derive_public_key() {
  sodium_bytes::initialize();
  public_key_.assign(kViewingKeyBytes, '\0');
  crypto_scalarmult_base(sodium_bytes::out(public_key_), secret_.data());
}

SecretText ViewingKey::file_text() const {
  std::string text = std::string(kPublicKeyComment) + to_hex(public_key_) + "\n" + std::string(kViewingKeyLinePrefix);
  // The text gets its final size before the secret is written, so that no reallocation leaves a copy.
  const std::size_t start = text.size();
  text.resize(start + sodium_base64_encoded_len(secret_.size(), kViewingKeyBase64));
  sodium_bin2base64(&text[start], text.size() - start, secret_.data(), secret_.size(), kViewingKeyBase64);
  text.back() = '\n';
  return SecretText(std::move(text));
}

std::optional<std::string> ViewingKey::decrypt_seed(std::string_view box) const {
  if (box.size() != kSeedBoxBytes) return std::nullopt;
  std::string seed(kValueSeedBytes, '\0');
  if (crypto_box_seal_open(sodium_bytes::out(seed), sodium_bytes::in(box), box.size(), sodium_bytes::in(public_key_),
                           secret_.data()) != 0)
    return std::nullopt;
  return seed;
}

}  // namespace kimberlite
