#include "cli/home/token_key.h"

#include <algorithm>
#include <array>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <string_view>
#include <vector>

#include "cli/home/passphrase.h"
#include "cli/home/token_session.h"
#include "cli/home/token_uri.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {

namespace {

constexpr std::string_view kTrialSignatureTag = "kimberlite/v1/trial-signature";

/// The results with which modules report that a token was removed, or that its session or login has ended.
constexpr std::array<CK_RV, 9> kDisconnected{
    CKR_DEVICE_REMOVED,        CKR_DEVICE_ERROR,       CKR_TOKEN_NOT_PRESENT,
    CKR_SESSION_CLOSED,        CKR_SLOT_ID_INVALID,    CKR_SESSION_HANDLE_INVALID,
    CKR_OBJECT_HANDLE_INVALID, CKR_KEY_HANDLE_INVALID, CKR_USER_NOT_LOGGED_IN};

bool is_disconnected(CK_RV status) {
  return std::ranges::contains(kDisconnected, status);
}

class TokenKey;

/// This process's use of hardware tokens. `mutex` guards the other members, and every call to a module.
struct Tokens {
  std::mutex mutex;
  std::map<std::string, std::shared_ptr<TokenKey>> opened;                ///< keyed by URI
  std::map<std::pair<CK_FUNCTION_LIST*, CK_SLOT_ID>, Error> without_pin;  ///< tokens for which no PIN was obtained
  std::optional<Error> rejection;
};

Tokens& process_tokens() {
  // Never destroyed, because the modules are unloaded first when the program ends.
  static Tokens& tokens = *std::make_unique<Tokens>().release();
  return tokens;
}

/// A public key object that matches a URI, with the session in which it was found.
struct TokenMatch {
  std::shared_ptr<TokenSession> session;
  TokenObject object;
};

Result<std::vector<std::shared_ptr<TokenSession>>> open_sessions(const TokenUri& uri) {
  TRY_ASSIGN(const auto tokens, uri.find_tokens());
  std::vector<std::shared_ptr<TokenSession>> sessions;
  for (const TokenSlot& token : tokens)
    if (auto session = TokenSession::open(token)) sessions.push_back(std::move(session));
  return sessions;
}

std::vector<TokenMatch> find_public_keys(const TokenUri& uri,
                                         const std::vector<std::shared_ptr<TokenSession>>& sessions) {
  std::vector<TokenMatch> matches;
  for (const auto& session : sessions)
    for (TokenObject& object : session->find_keys(CKO_PUBLIC_KEY, uri.key_attributes()))
      matches.push_back({session, std::move(object)});
  return matches;
}

/// One key on a token. Call its functions with the lock of process_tokens() held.
class TokenKey {
 public:
  /// `pin` is used for the first login, instead of asking for one.
  TokenKey(TokenUri uri, std::string file, std::optional<SecretText> pin)
      : uri_(std::move(uri)), file_(std::move(file)), unused_pin_(std::move(pin)) {}

  /// Finds the key pair and logs in. After the first success, accepts only the same public key.
  Result<void> connect() {
    TRY_ASSIGN(const auto sessions, open_sessions(uri_));
    const std::vector<TokenMatch> visible = find_public_keys(uri_, sessions);
    TRY_ASSIGN(const auto matches, visible.empty() ? find_hidden_keys(sessions) : visible);
    if (matches.size() > 1) return uri_.error("the URI matches more than one key", "Add object= or id= to select one.");
    const auto& [session, object] = matches.front();
    if (!object.public_key)
      return uri_.error("the token does not reveal an Ed25519 public key for this key",
                        "Generate an Ed25519 key pair, and keep both of its halves on the token.");
    if (public_key_ && public_key_ != object.public_key)
      return uri_.error("the connected token has a different key than before", "Insert the original card.");
    TRY(log_in(*session));
    std::vector<TokenObject> halves = other_halves(object, session->find_keys(CKO_PRIVATE_KEY, {}));
    if (halves.size() != 1)
      return uri_.error("the token has no single private key with the id and label of this public key",
                        "Give both halves of the key pair an id that no other key has, with the token's own software.");
    private_key_ = std::move(halves.front());
    if (!private_key_.needs_pin_to_sign) unused_pin_.reset();
    public_key_ = object.public_key;
    session_ = session;
    return {};
  }

  /// REQUIRES: connect() has succeeded once.
  [[nodiscard]] const PublicKey& public_key() const { return *public_key_; }
  [[nodiscard]] bool needs_pin_to_sign() const { return private_key_.needs_pin_to_sign; }

  Result<Signature> sign(std::string_view message) {
    Signature signature;
    TRY_ASSIGN(CK_RV status, session_ ? try_to_sign(message, signature) : CKR_SESSION_CLOSED);
    if (is_disconnected(status)) {
      session_.reset();
      TRY(connect());
      TRY_ASSIGN(status, try_to_sign(message, signature));
    }
    if (status != CKR_OK)
      return uri_.error("the hardware token did not sign a message of " + std::to_string(message.size()) +
                            " bytes: " + p11_kit_strerror(status),
                        "Check that the token is connected, that the key may sign, and the token's size limit.");
    if (!verify_signature(*public_key_, message, signature))
      return uri_.error("the token's signature is not valid for this public key",
                        "Give both halves of the key pair an id that no other key has, with the token's own software.");
    return signature;
  }

 private:
  /// Logs in and searches again, because some tokens show no key before that. Never returns an empty list.
  Result<std::vector<TokenMatch>> find_hidden_keys(std::vector<std::shared_ptr<TokenSession>> sessions) {
    const auto has_other_type = [this](const auto& session) { return session->has_any_key(uri_.key_attributes()); };
    const auto other_type =
        uri_.error("the key that matches this URI is not an Ed25519 key", "Generate an Ed25519 key.");
    if (!uri_.key_attributes().empty() && std::ranges::any_of(sessions, has_other_type)) return other_type;
    // This leaves out p11-kit's own store of CA certificates, which every URI without token= matches.
    std::erase_if(sessions, [](const auto& session) {
      return (session->flags().value_or(0) & (CKF_LOGIN_REQUIRED | CKF_USER_PIN_INITIALIZED)) == 0;
    });
    if (sessions.size() != 1)
      return uri_.error("no connected token shows a key that matches this URI",
                        "Insert the token. If it shows its keys only after a login, add token= or serial= to the URI, "
                        "so that no other token gets its PIN.");
    const std::shared_ptr<TokenSession>& session = sessions.front();
    TRY(log_in(*session));
    std::vector<TokenMatch> matches = find_public_keys(uri_, sessions);
    if (!matches.empty()) return matches;
    // The URI may name the private half, whose label often differs from that of the public half.
    for (TokenObject& secret : session->find_keys(CKO_PRIVATE_KEY, uri_.key_attributes())) {
      std::vector<TokenObject> halves = other_halves(secret, session->find_keys(CKO_PUBLIC_KEY, {}));
      matches.push_back({session, std::move(halves.size() == 1 ? halves.front() : secret)});
    }
    if (!matches.empty()) return matches;
    if (has_other_type(session)) return other_type;
    return uri_.error("the token has no key that matches this URI", "List its keys with the token's own software.");
  }

  Result<void> log_in(const TokenSession& session) {
    return session.needs_login() ? present_pin(session, CKU_USER) : Result<void>();
  }

  /// Returns the PIN, or nullopt if the user enters it on the reader's keypad.
  Result<std::optional<SecretText>> obtain_pin(const TokenSession& session, CK_FLAGS flags) {
    const bool last_try = (flags & CKF_USER_PIN_FINAL_TRY) != 0;
    auto given = std::exchange(unused_pin_, std::nullopt);
    if (given && !last_try) return given;
    if ((flags & CKF_PROTECTED_AUTHENTICATION_PATH) != 0 && !has_pin_file(uri_.pin_file())) {
      std::cerr << (last_try ? kLastPinWarning : "") << "Enter the PIN for " << printable(file_)
                << " on the reader's keypad.\n";
      return std::nullopt;
    }
    Tokens& tokens = process_tokens();
    const std::pair place(session.token().module, session.token().slot);
    if (const auto earlier = tokens.without_pin.find(place); earlier != tokens.without_pin.end())
      return std::unexpected(earlier->second);
    auto pin = read_token_pin(file_, uri_.pin_file(), last_try);
    if (pin) return *std::move(pin);
    // A key that has been open asks again at its next signature, because its user may simply have missed the prompt.
    if (public_key_) return std::unexpected(pin.error());
    if (last_try) tokens.rejection = pin.error();
    return std::unexpected(tokens.without_pin.emplace(place, pin.error()).first->second);
  }

  /// Logs in as `user`, which is CKU_USER for the session or CKU_CONTEXT_SPECIFIC for one signature.
  Result<void> present_pin(const TokenSession& session, CK_USER_TYPE user) {
    std::optional<Error>& rejection = process_tokens().rejection;
    if (rejection) return std::unexpected(*rejection);
    const auto reject = [&](std::string_view cause, Remedy remedy) {
      return std::unexpected(rejection.emplace(uri_.error(cause, std::move(remedy)).error()));
    };
    const auto removed = uri_.error("the hardware token was removed", "Insert it, and try again.");
    const auto flags = session.flags();
    if (!flags) return removed;
    if ((*flags & CKF_USER_PIN_LOCKED) != 0)
      return reject("the token's PIN is locked", "Unlock it with the tool that came with the token.");
    TRY_ASSIGN(auto pin, obtain_pin(session, *flags));
    // PKCS#11 declares the PIN as writable, but no module changes it.
    auto* digits = pin ? reinterpret_cast<unsigned char*>(const_cast<char*>(pin->view().data())) : nullptr;
    const CK_RV status = session.module().C_Login(session.handle(), user, digits, pin ? pin->view().size() : 0);
    if (status == CKR_DEVICE_REMOVED || status == CKR_TOKEN_NOT_PRESENT || status == CKR_SESSION_HANDLE_INVALID)
      return removed;
    if (status != CKR_OK && status != CKR_USER_ALREADY_LOGGED_IN)
      return reject(std::string("the hardware token rejected the PIN: ") + p11_kit_strerror(status),
                    "The PIN was tried only once. Check it before you run the command again, because a few wrong PINs "
                    "lock the token.");
    // The PIN of a login also authorizes the first signature, so that one signature needs only one prompt.
    if (pin && user == CKU_USER) unused_pin_.emplace(*std::move(pin));
    return {};
  }

  /// Returns the module's result. Fails only if the token did not accept a PIN for this signature.
  Result<CK_RV> try_to_sign(std::string_view message, Signature& signature) {
    CK_FUNCTION_LIST& module = session_->module();
    CK_MECHANISM mechanism{CKM_EDDSA, nullptr, 0};
    if (const CK_RV status = module.C_SignInit(session_->handle(), &mechanism, private_key_.handle); status != CKR_OK)
      return status;
    if (private_key_.needs_pin_to_sign) {
      if (auto presented = present_pin(*session_, CKU_CONTEXT_SPECIFIC); !presented) {
        session_.reset();  // Closing the session is the only portable way to cancel the signature.
        return std::unexpected(std::move(presented).error());
      }
    }
    std::string bytes(message);
    CK_ULONG size = Signature::kSize;
    return module.C_Sign(session_->handle(), reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(),
                         signature.bytes.data(), &size);
  }

  const TokenUri uri_;
  const std::string file_;
  std::optional<SecretText> unused_pin_;
  std::optional<PublicKey> public_key_;    ///< set by the first connect()
  std::shared_ptr<TokenSession> session_;  ///< null while the token is disconnected
  TokenObject private_key_;
};

Result<SecretKey> open_key(const TokenUri& uri, const std::string& file, std::optional<SecretText> pin) {
  Tokens& tokens = process_tokens();
  const std::lock_guard lock(tokens.mutex);
  if (tokens.rejection) return std::unexpected(*tokens.rejection);
  auto known = tokens.opened.find(uri.text());
  if (known == tokens.opened.end()) {
    auto key = std::make_shared<TokenKey>(uri, file, std::move(pin));
    TRY(key->connect());
    known = tokens.opened.emplace(uri.text(), std::move(key)).first;
  }
  return SecretKey::from_external_signer(known->second->public_key(), [key = known->second](std::string_view message) {
    const std::lock_guard signing(process_tokens().mutex);
    auto signature = key->sign(message);
    if (!signature) throw TokenFailure(std::move(signature).error());
    return *signature;
  });
}

}  // namespace

std::optional<PublicKey> visible_token_key(const std::string& uri) {
  const std::lock_guard lock(process_tokens().mutex);
  const auto parsed = TokenUri::parse(uri);
  const auto sessions = parsed ? open_sessions(*parsed) : std::unexpected(parsed.error());
  const auto matches = sessions ? find_public_keys(*parsed, *sessions) : std::vector<TokenMatch>();
  return matches.size() == 1 ? matches.front().object.public_key : std::nullopt;
}

Result<SecretKey> open_token_key(const std::string& uri, const std::string& file, std::ostream& warnings) {
  const auto parsed = TokenUri::parse(uri);
  if (!parsed) return fail(parsed.error().reason, file, parsed.error().message);
  if (parsed->pin_value())
    warnings << "warning: " << printable(file)
             << " contains a PIN, which is not used. Remove pin-value from the file, and change the token's PIN.\n";
  return open_key(*parsed, file, std::nullopt);
}

Result<TokenKeyReference> test_token_key(const std::string& uri, const std::string& file, std::ostream& warnings) {
  TRY_ASSIGN(const auto parsed, TokenUri::parse(uri));
  auto pin = parsed.pin_value();
  if (pin)
    warnings << "warning: pin-value is used for the trial signature, and is not stored. Your shell's history may "
                "contain the PIN.\n";
  // A script that has no PIN can still create the key file.
  if (!pin && !can_read_token_pin(parsed.pin_file()))
    if (const auto visible = visible_token_key(uri)) return TokenKeyReference{parsed.text(), *visible, false};
  TRY_ASSIGN(const auto key, open_key(parsed, file, std::move(pin)));
  TRY(make_trial_signature(key));
  return TokenKeyReference{parsed.text(), key.public_key(), true};
}

Result<void> make_trial_signature(const SecretKey& key) {
  TRY(catch_token_failure([&key] { return key.sign_tagged(kTrialSignatureTag, ""); }));
  return {};
}

bool needs_pin_for_each_signature(const SecretKey& key) {
  Tokens& tokens = process_tokens();
  const std::lock_guard lock(tokens.mutex);
  return std::ranges::any_of(tokens.opened, [&](const auto& opened) {
    return opened.second->public_key() == key.public_key() && opened.second->needs_pin_to_sign();
  });
}

Result<void> check_no_pin_rejected() {
  Tokens& tokens = process_tokens();
  const std::lock_guard lock(tokens.mutex);
  if (tokens.rejection) return std::unexpected(*tokens.rejection);
  return {};
}

}  // namespace kimberlite::cli
