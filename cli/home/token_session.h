// A session with one PKCS#11 token, and the search for an Ed25519 key pair on it. Not thread-safe.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/home/token_uri.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::cli {

/// The maximum number of objects that one search reads from a token.
inline constexpr std::size_t kTokenObjectsMax = 256;

/// One half of a key pair on a token.
struct TokenObject {
  CK_OBJECT_HANDLE handle{};
  std::string id;  ///< empty if the key was generated without an id
  std::string label;
  std::optional<PublicKey> public_key;  ///< nullopt if the object does not reveal an Ed25519 public key
  bool needs_pin_to_sign{};             ///< true if the token wants the PIN for each signature
};

class TokenSession {
 public:
  /// Returns null if the token refuses a session.
  static std::shared_ptr<TokenSession> open(const TokenSlot& token);
  ~TokenSession();
  TokenSession(const TokenSession&) = delete;
  TokenSession& operator=(const TokenSession&) = delete;

  [[nodiscard]] CK_FUNCTION_LIST& module() const { return *token_.module; }
  [[nodiscard]] CK_SESSION_HANDLE handle() const { return handle_; }
  [[nodiscard]] const TokenSlot& token() const { return token_; }
  /// Returns the token's CKF_ flags, or nullopt if it has been removed.
  [[nodiscard]] std::optional<CK_FLAGS> flags() const;
  /// Returns true if the token has a PIN, and this process is not logged in. One login covers all sessions.
  [[nodiscard]] bool needs_login() const;

  /// Returns the visible Edwards-curve keys of this class (CKO_PUBLIC_KEY or CKO_PRIVATE_KEY) that have the attributes.
  [[nodiscard]] std::vector<TokenObject> find_keys(CK_OBJECT_CLASS kind, std::vector<CK_ATTRIBUTE> attributes) const;
  /// Returns true if a visible key of any type has the attributes.
  [[nodiscard]] bool has_any_key(const std::vector<CK_ATTRIBUTE>& attributes) const;

 private:
  TokenSession(const TokenSlot& token, CK_SESSION_HANDLE handle) : token_(token), handle_(handle) {}
  [[nodiscard]] std::vector<CK_OBJECT_HANDLE> find(CK_OBJECT_CLASS kind, std::vector<CK_ATTRIBUTE> attributes) const;
  [[nodiscard]] std::string read(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) const;

  TokenSlot token_;
  CK_SESSION_HANDLE handle_;
};

/// Returns the objects among `candidates` that may be the other half of `half`. Several keys can share an id, or have
/// none, and the label then decides.
std::vector<TokenObject> other_halves(const TokenObject& half, std::vector<TokenObject> candidates);

}  // namespace kimberlite::cli
