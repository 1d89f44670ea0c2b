#include "node/net/tls_identity.h"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <algorithm>
#include <array>
#include <boost/system/system_error.hpp>
#include <iterator>
#include <memory>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::net {
namespace {

struct KeyDeleter {
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
};
struct CertificateDeleter {
  void operator()(X509* certificate) const { X509_free(certificate); }
};
using KeyPointer = std::unique_ptr<EVP_PKEY, KeyDeleter>;
using CertificatePointer = std::unique_ptr<X509, CertificateDeleter>;

constexpr long kCertificateLifeSeconds = 10L * 365 * 24 * 3600;

std::unexpected<Error> openssl_failed(std::string_view step) {
  std::array<char, 256> text{};
  ERR_error_string_n(ERR_get_error(), text.data(), text.size());
  ERR_clear_error();
  return fail(Reason::BAD_CONFIGURATION, "tls", std::string(step) + " failed: " + text.data(),
              "Check that the system's OpenSSL supports TLS 1.3 and Ed25519.");
}

KeyPointer openssl_key(const SecretKey& node_key) {
  std::string seed = node_key.seed();
  std::array<unsigned char, SecretKey::kSeedSize> raw{};
  KIMBERLITE_ASSERT(seed.size() == raw.size(), "a key's seed has 32 bytes");
  std::ranges::copy(seed, raw.begin());
  KeyPointer key(EVP_PKEY_new_raw_private_key_ex(nullptr, "ED25519", nullptr, raw.data(), raw.size()));
  OPENSSL_cleanse(raw.data(), raw.size());
  OPENSSL_cleanse(seed.data(), seed.size());
  return key;
}

/// Creates a self-signed certificate with a readable subject and the key's first bytes as its serial number.
CertificatePointer self_issued(EVP_PKEY* key, const PublicKey& public_key) {
  CertificatePointer certificate(X509_new());
  if (!certificate) return nullptr;
  const std::string subject = "kimberlite node " + public_key.hex().substr(0, 16);
  std::array<unsigned char, 64> subject_bytes{};
  std::ranges::copy(subject, subject_bytes.begin());
  std::uint64_t serial = 0;
  for (std::size_t i = 0; i < 7; ++i) serial = (serial << 8) | public_key.bytes[i];
  X509_NAME* name = X509_get_subject_name(certificate.get());
  constexpr long kVersion3 = 2;
  const bool made = X509_set_version(certificate.get(), kVersion3) == 1 &&
                    ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate.get()), serial + 1) == 1 &&
                    X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0) != nullptr &&
                    X509_gmtime_adj(X509_getm_notAfter(certificate.get()), kCertificateLifeSeconds) != nullptr &&
                    X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, subject_bytes.data(),
                                               static_cast<int>(subject.size()), -1, 0) == 1 &&
                    X509_set_issuer_name(certificate.get(), name) == 1 &&
                    X509_set_pubkey(certificate.get(), key) == 1 && X509_sign(certificate.get(), key, nullptr) > 0;
  if (!made) return nullptr;
  return certificate;
}

std::optional<PublicKey> ed25519_key_of(X509* certificate) {
  EVP_PKEY* key = certificate == nullptr ? nullptr : X509_get0_pubkey(certificate);
  PublicKey result;
  std::size_t size = result.bytes.size();
  if (key == nullptr || EVP_PKEY_get_id(key) != EVP_PKEY_ED25519 ||
      EVP_PKEY_get_raw_public_key(key, result.bytes.data(), &size) != 1 || size != result.bytes.size()) {
    return std::nullopt;
  }
  return result;
}

/// Returns the ex_data index under which a session stores its PinnedKeys. Asio already uses the "app data" slot.
int pinned_slot() {
  static const int slot = SSL_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return slot;
}

/// OpenSSL callback that replaces X.509 chain verification: accepts the peer's certificate if its key is one of the
/// pinned keys. TLS itself proves that the peer holds the private key.
int verify_pinned(X509_STORE_CTX* store, void* /*unused*/) {
  const void* session = X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx());
  auto* pinned = session == nullptr
                     ? nullptr
                     : static_cast<PinnedKeys*>(SSL_get_ex_data(static_cast<const SSL*>(session), pinned_slot()));
  if (pinned != nullptr) {
    pinned->seen = ed25519_key_of(X509_STORE_CTX_get0_cert(store));
    if (pinned->admits_seen()) return 1;
  }
  X509_STORE_CTX_set_error(store, X509_V_ERR_APPLICATION_VERIFICATION);
  return 0;
}

std::optional<Protocol> protocol_named(std::string_view name) {
  const auto* const found = std::ranges::find(kProtocolNames, name);
  if (found == kProtocolNames.end()) return std::nullopt;
  return static_cast<Protocol>(found - kProtocolNames.begin());
}

/// Returns the protocols up to `newest` in the ALPN wire format: newest first, each as a length byte and a name.
std::vector<unsigned char> protocol_list(Protocol newest) {
  std::vector<unsigned char> wire;
  for (std::size_t count = static_cast<std::size_t>(newest) + 1; count > 0; --count) {
    const std::string_view name = kProtocolNames[count - 1];
    wire.push_back(static_cast<unsigned char>(name.size()));
    std::ranges::copy(name, std::back_inserter(wire));
  }
  return wire;
}

/// Selects the first of the client's protocols that this node supports.
int select_alpn(SSL* /*session*/, const unsigned char** chosen, unsigned char* chosen_size,
                const unsigned char* offered, unsigned int offered_size, void* /*unused*/) {
  const std::string_view wire(reinterpret_cast<const char*>(offered), offered_size);
  for (unsigned int at = 0; at < offered_size; at += offered[at] + 1U) {
    const std::string_view name = wire.substr(at + 1, offered[at]);
    if (!protocol_named(name)) continue;
    *chosen = offered + at + 1;
    *chosen_size = static_cast<unsigned char>(name.size());
    return SSL_TLSEXT_ERR_OK;
  }
  return SSL_TLSEXT_ERR_ALERT_FATAL;
}

}  // namespace

Result<boost::asio::ssl::context> make_tls_context(const SecretKey& node_key, Protocol newest) {
  const KeyPointer key = openssl_key(node_key);
  if (!key) return openssl_failed("reading the node key");
  const CertificatePointer certificate = self_issued(key.get(), node_key.public_key());
  if (!certificate) return openssl_failed("creating the node's TLS certificate for peer connections");
  try {
    boost::asio::ssl::context context(boost::asio::ssl::context::tls);
    SSL_CTX* native = context.native_handle();
    SSL_CTX_set_options(native, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(native, verify_pinned, nullptr);
    SSL_CTX_set_alpn_select_cb(native, select_alpn, nullptr);
    // OpenSSL's macros require mutable strings.
    std::string signatures = "ed25519";
    std::string groups = "X25519";
    const auto protocols = protocol_list(newest);
    const bool configured =
        SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION) == 1 &&
        SSL_CTX_set_max_proto_version(native, TLS1_3_VERSION) == 1 && SSL_CTX_set_num_tickets(native, 0) == 1 &&
        SSL_CTX_set1_sigalgs_list(native, signatures.data()) == 1 &&
        SSL_CTX_set1_groups_list(native, groups.data()) == 1 &&
        SSL_CTX_set_alpn_protos(native, protocols.data(), static_cast<unsigned int>(protocols.size())) == 0 &&
        SSL_CTX_use_certificate(native, certificate.get()) == 1 && SSL_CTX_use_PrivateKey(native, key.get()) == 1;
    if (!configured) return openssl_failed("configuring TLS");
    return context;
  } catch (const boost::system::system_error& error) {
    return fail(Reason::BAD_CONFIGURATION, "tls", error.what());
  }
}

void pin_keys(SSL* session, PinnedKeys& pinned) {
  KIMBERLITE_ASSERT(SSL_set_ex_data(session, pinned_slot(), &pinned) == 1,
                    "the pinned keys can be attached to a TLS session");
}

std::optional<Protocol> agreed_protocol(const SSL* session) {
  const unsigned char* name = nullptr;
  unsigned int size = 0;
  SSL_get0_alpn_selected(session, &name, &size);
  return name == nullptr ? std::nullopt : protocol_named({reinterpret_cast<const char*>(name), size});
}

}  // namespace kimberlite::net
