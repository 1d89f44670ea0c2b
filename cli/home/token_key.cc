#include "cli/home/token_key.h"

#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/home/passphrase.h"

namespace kimberlite::cli {

namespace {

std::unexpected<Error> token_error(const std::string& uri, std::string why) {
  return fail(Reason::BAD_REQUEST, uri, std::move(why));
}

/// Returns the null-terminated list of PKCS#11 modules. They stay loaded until the process exits.
CK_FUNCTION_LIST** modules() {
  static CK_FUNCTION_LIST** const loaded = p11_kit_modules_load_and_initialize(0);
  return loaded;
}

template <typename T>
CK_ATTRIBUTE attribute(CK_ATTRIBUTE_TYPE type, T& value) {
  return {type, &value, sizeof value};
}

/// An open PKCS#11 session with the token that holds a key, and the key's identifiers.
struct TokenKey {
  CK_FUNCTION_LIST* module{};
  CK_SLOT_ID slot{};
  CK_SESSION_HANDLE session{};
  PublicKey public_key;
  std::string id;  ///< CKA_ID, shared by the public and private key objects

  TokenKey() = default;
  TokenKey(const TokenKey&) = delete;
  TokenKey& operator=(const TokenKey&) = delete;
  ~TokenKey() {
    if (module != nullptr) module->C_CloseSession(session);
  }
};

std::string value_of(const TokenKey& token, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) {
  CK_ATTRIBUTE wanted{type, nullptr, 0};
  if (token.module->C_GetAttributeValue(token.session, object, &wanted, 1) != CKR_OK ||
      wanted.ulValueLen == CK_UNAVAILABLE_INFORMATION)
    return {};
  std::string value(wanted.ulValueLen, '\0');
  wanted.pValue = value.data();
  return token.module->C_GetAttributeValue(token.session, object, &wanted, 1) == CKR_OK ? value : std::string();
}

/// Parses a CKA_EC_POINT value: either the raw point or, as most modules return it, a DER octet string.
std::optional<PublicKey> key_of_point(std::string_view point) {
  constexpr std::string_view kOctetsOf32 = "\x04\x20";
  if (point.size() == kOctetsOf32.size() + PublicKey::kSize && point.starts_with(kOctetsOf32))
    point.remove_prefix(kOctetsOf32.size());
  return PublicKey::from_bytes(point);
}

using Uri = std::unique_ptr<P11KitUri, decltype(&p11_kit_uri_free)>;

/// Appends an entry to `found` for each Ed25519 key in `slot` that matches the URI, up to two.
void find_keys_on_token(CK_FUNCTION_LIST* module, CK_SLOT_ID slot, P11KitUri* uri,
                        std::vector<std::shared_ptr<TokenKey>>& found) {
  CK_OBJECT_CLASS kind = CKO_PUBLIC_KEY;
  CK_KEY_TYPE type = CKK_EC_EDWARDS;
  std::vector<CK_ATTRIBUTE> wanted{attribute(CKA_CLASS, kind), attribute(CKA_KEY_TYPE, type)};
  CK_ULONG named = 0;
  const CK_ATTRIBUTE* names = p11_kit_uri_get_attributes(uri, &named);
  std::copy_if(names, names + named, std::back_inserter(wanted),
               [](const CK_ATTRIBUTE& one) { return one.type != CKA_CLASS; });
  constexpr CK_ULONG kKeysMax = 2;  // Two matches are enough to detect an ambiguous URI.
  std::array<CK_OBJECT_HANDLE, kKeysMax> objects{};
  CK_ULONG count = 0;
  auto token = std::make_shared<TokenKey>();
  if (module->C_OpenSession(slot, CKF_SERIAL_SESSION, nullptr, nullptr, &token->session) != CKR_OK) return;
  token->module = module;
  token->slot = slot;
  module->C_FindObjectsInit(token->session, wanted.data(), wanted.size());
  module->C_FindObjects(token->session, objects.data(), kKeysMax, &count);
  module->C_FindObjectsFinal(token->session);
  if (count == 0) return;
  token->id = value_of(*token, objects[0], CKA_ID);
  token->public_key = key_of_point(value_of(*token, objects[0], CKA_EC_POINT)).value_or(PublicKey{});
  found.insert(found.end(), count, token);
}

Result<std::shared_ptr<TokenKey>> find_token_key(const std::string& uri) {
  if (modules() == nullptr)
    return token_error(
        uri,
        "no PKCS#11 module is configured on this machine. Install the token's module and register it with p11-kit.");
  const Uri parsed(p11_kit_uri_new(), p11_kit_uri_free);
  if (p11_kit_uri_parse(uri.c_str(), P11_KIT_URI_FOR_ANY, parsed.get()) != P11_KIT_URI_OK)
    return token_error(uri,
                       "this is not a valid PKCS#11 URI. Use a URI such as \"pkcs11:token=Ministry;object=root\".");
  std::vector<std::shared_ptr<TokenKey>> found;
  for (CK_FUNCTION_LIST** module = modules(); *module != nullptr; ++module) {
    CK_ULONG count = 0;
    (*module)->C_GetSlotList(CK_TRUE, nullptr, &count);
    std::vector<CK_SLOT_ID> slots(count);
    if (count == 0 || (*module)->C_GetSlotList(CK_TRUE, slots.data(), &count) != CKR_OK) continue;
    for (const CK_SLOT_ID slot : slots) {
      CK_TOKEN_INFO token{};
      if ((*module)->C_GetTokenInfo(slot, &token) == CKR_OK && p11_kit_uri_match_token_info(parsed.get(), &token) == 1)
        find_keys_on_token(*module, slot, parsed.get(), found);
    }
  }
  if (found.empty())
    return token_error(
        uri,
        "no connected hardware token has an Ed25519 key that matches this URI. Check that the token is plugged in.");
  if (found.size() > 1) return token_error(uri, "the URI matches more than one key. Add object= or id= to select one.");
  if (found[0]->public_key == PublicKey{})
    return token_error(
        uri, "the hardware token did not return the public key. Check the key with the tool that came with the token.");
  return found[0];
}

/// This process's logins to hardware tokens. `mutex` guards the other members.
struct TokenLogins {
  std::mutex mutex;
  std::map<std::string, std::pair<std::shared_ptr<TokenKey>, CK_OBJECT_HANDLE>> opened;  ///< keyed by URI
  std::map<std::pair<CK_FUNCTION_LIST*, CK_SLOT_ID>, Error> without_pin;  ///< tokens for which no PIN was obtained
  std::optional<Error> rejection;
};

TokenLogins& token_logins() {
  // Never destroyed, because the modules are unloaded first when the program ends.
  static TokenLogins& logins = *std::make_unique<TokenLogins>().release();
  return logins;
}

/// Returns whether the process is logged in to the token. A login covers all sessions, so a second key needs no PIN.
bool is_logged_in(const TokenKey& token) {
  CK_SESSION_INFO session{};
  return token.module->C_GetSessionInfo(token.session, &session) == CKR_OK && session.state == CKS_RO_USER_FUNCTIONS;
}

Result<void> log_in(const TokenKey& token, const std::string& uri, const std::string& file, TokenLogins& logins) {
  if (is_logged_in(token)) return {};
  const auto reject = [&](std::string why) {
    logins.rejection = token_error(uri, std::move(why)).error();
    return std::unexpected(*logins.rejection);
  };
  CK_TOKEN_INFO info{};
  if (const CK_RV status = token.module->C_GetTokenInfo(token.slot, &info); status != CKR_OK)
    return token_error(uri, std::string("cannot read the state of the hardware token: ") + p11_kit_strerror(status) +
                                ". Reconnect the token and try again.");
  if ((info.flags & CKF_USER_PIN_LOCKED) != 0)
    return reject("the token's PIN is locked. Unlock it with the tool that came with the token.");
  const std::pair place(token.module, token.slot);
  if (const auto earlier = logins.without_pin.find(place); earlier != logins.without_pin.end())
    return std::unexpected(earlier->second);
  const bool last_try = (info.flags & CKF_USER_PIN_FINAL_TRY) != 0;
  const auto pin = read_token_pin(file, last_try);
  if (!pin) {
    if (last_try) logins.rejection = pin.error();
    return std::unexpected(logins.without_pin.emplace(place, pin.error()).first->second);
  }
  std::string typed(pin->view());
  const CK_RV status = token.module->C_Login(token.session, CKU_USER, reinterpret_cast<unsigned char*>(typed.data()),
                                             static_cast<CK_ULONG>(typed.size()));
  const SecretText wiped(std::move(typed));
  if (status == CKR_OK || status == CKR_USER_ALREADY_LOGGED_IN) return {};
  return reject(std::string("the hardware token rejected the PIN: ") + p11_kit_strerror(status) +
                ". The PIN was tried only once. Check it before you run the command again, because a few wrong PINs "
                "lock the token.");
}

Result<CK_OBJECT_HANDLE> find_private_key(TokenKey& token, const std::string& uri) {
  CK_OBJECT_CLASS kind = CKO_PRIVATE_KEY;
  std::array wanted{attribute(CKA_CLASS, kind),
                    CK_ATTRIBUTE{CKA_ID, token.id.data(), static_cast<CK_ULONG>(token.id.size())}};
  CK_OBJECT_HANDLE object = 0;
  CK_ULONG count = 0;
  token.module->C_FindObjectsInit(token.session, wanted.data(), wanted.size());
  token.module->C_FindObjects(token.session, &object, 1, &count);
  token.module->C_FindObjectsFinal(token.session);
  if (count == 0)
    return token_error(uri,
                       "the hardware token has no private key with the same id as this public key. Check the key pair "
                       "with the tool that came with the token.");
  return object;
}

Signature sign(const TokenKey& token, CK_OBJECT_HANDLE key, std::string_view message) {
  CK_MECHANISM mechanism{CKM_EDDSA, nullptr, 0};
  Signature signature;
  CK_ULONG size = Signature::kSize;
  std::string bytes(message);
  CK_RV status = token.module->C_SignInit(token.session, &mechanism, key);
  if (status == CKR_OK)
    status = token.module->C_Sign(token.session, reinterpret_cast<unsigned char*>(bytes.data()),
                                  static_cast<CK_ULONG>(bytes.size()), signature.bytes.data(), &size);
  if (status != CKR_OK || !verify_signature(token.public_key, message, signature))
    throw std::runtime_error(std::string("the hardware token did not produce a valid signature: ") +
                             p11_kit_strerror(status));
  return signature;
}

}  // namespace

Result<PublicKey> token_public_key(const std::string& uri) {
  TRY_ASSIGN(const auto token, find_token_key(uri));
  return token->public_key;
}

Result<SecretKey> open_token_key(const std::string& uri, const std::string& file) {
  TokenLogins& logins = token_logins();
  const std::lock_guard lock(logins.mutex);
  if (logins.rejection) return std::unexpected(*logins.rejection);
  auto& opened = logins.opened;
  auto known = opened.find(uri);
  if (known == opened.end()) {
    TRY_ASSIGN(const auto token, find_token_key(uri));
    TRY(log_in(*token, uri, file, logins));
    TRY_ASSIGN(const auto secret, find_private_key(*token, uri));
    known = opened.emplace(uri, std::pair(token, secret)).first;
  }
  const auto& [token, secret] = known->second;
  return SecretKey::from_external_signer(token->public_key, [token, secret](std::string_view message) {
    static std::mutex signing;  // A PKCS#11 session supports only one operation at a time.
    const std::lock_guard one(signing);
    return sign(*token, secret, message);
  });
}

Result<void> check_no_pin_rejected() {
  TokenLogins& logins = token_logins();
  const std::lock_guard lock(logins.mutex);
  if (logins.rejection) return std::unexpected(*logins.rejection);
  return {};
}

}  // namespace kimberlite::cli
