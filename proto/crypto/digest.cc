#include "proto/crypto/digest.h"

#include <openssl/evp.h>

#include <algorithm>
#include <cstring>
#include <memory>

#include "proto/base/assert.h"
#include "proto/base/encoding.h"

namespace kimberlite {

struct Sha256::Context {
  EVP_MD* algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);
  EVP_MD_CTX* state = EVP_MD_CTX_new();

  void start() const {
    KIMBERLITE_ASSERT(algorithm != nullptr && state != nullptr && EVP_DigestInit_ex2(state, algorithm, nullptr) == 1,
                      "OpenSSL initializes SHA-256");
  }
};

void Sha256::FreeContext::operator()(Context* context) const {
  EVP_MD_CTX_free(context->state);
  EVP_MD_free(context->algorithm);
  delete context;
}

Sha256::Sha256() : context_(new Context) {
  context_->start();
}

void Sha256::add(std::string_view bytes) {
  if (bytes.empty()) return;
  KIMBERLITE_ASSERT(EVP_DigestUpdate(context_->state, bytes.data(), bytes.size()) == 1, "OpenSSL hashes the input");
}

Digest Sha256::finish() {
  Digest digest;
  unsigned size = 0;
  KIMBERLITE_ASSERT(EVP_DigestFinal_ex(context_->state, digest.bytes.data(), &size) == 1 && size == Digest::kSize,
                    "a SHA-256 digest has 32 bytes");
  context_->start();
  return digest;
}

std::string_view Digest::view() const {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

std::string Digest::hex() const {
  return to_hex(view());
}

std::optional<Digest> Digest::from_bytes(std::string_view bytes) {
  if (bytes.size() != kSize) return std::nullopt;
  Digest digest;
  std::ranges::copy(bytes, digest.bytes.begin());
  return digest;
}

std::optional<Digest> Digest::from_hex(std::string_view hex) {
  const std::optional<std::string> bytes = kimberlite::from_hex(hex);
  return bytes ? from_bytes(*bytes) : std::nullopt;
}

Digest sha256(std::string_view a, std::string_view b, std::string_view c) {
  // Fetching the algorithm and creating a context cost more than hashing a short input, so each thread reuses both.
  thread_local Sha256 hasher;
  hasher.add(a);
  hasher.add(b);
  hasher.add(c);
  return hasher.finish();
}

Digest tagged_digest(std::string_view tag, std::string_view bytes) {
  return sha256(tag, "\n", bytes);
}

std::size_t DigestHash::operator()(const Digest& digest) const noexcept {
  std::size_t hash = 0;
  std::memcpy(&hash, digest.bytes.data(), sizeof hash);
  return hash;
}

}  // namespace kimberlite
