#include "cli/home/token_session.h"

#include <string_view>
#include <utility>

namespace kimberlite::cli {
namespace {

/// Parses a CKA_EC_POINT value: either the raw point or, as most modules return it, a DER octet string.
std::optional<PublicKey> key_of_point(std::string_view point) {
  constexpr std::string_view kOctetsOf32 = "\x04\x20";
  if (point.size() == kOctetsOf32.size() + PublicKey::kSize && point.starts_with(kOctetsOf32))
    point.remove_prefix(kOctetsOf32.size());
  return PublicKey::from_bytes(point);
}

}  // namespace

std::shared_ptr<TokenSession> TokenSession::open(const TokenSlot& token) {
  CK_SESSION_HANDLE handle{};
  if (token.module->C_OpenSession(token.slot, CKF_SERIAL_SESSION, nullptr, nullptr, &handle) != CKR_OK) return nullptr;
  return std::shared_ptr<TokenSession>(new TokenSession(token, handle));
}

TokenSession::~TokenSession() {
  module().C_CloseSession(handle_);
}

std::optional<CK_FLAGS> TokenSession::flags() const {
  CK_TOKEN_INFO info{};
  return module().C_GetTokenInfo(token_.slot, &info) == CKR_OK ? std::optional(info.flags) : std::nullopt;
}

bool TokenSession::needs_login() const {
  if ((flags().value_or(CKF_LOGIN_REQUIRED) & (CKF_LOGIN_REQUIRED | CKF_USER_PIN_INITIALIZED)) == 0) return false;
  CK_SESSION_INFO info{};
  return module().C_GetSessionInfo(handle_, &info) != CKR_OK || info.state != CKS_RO_USER_FUNCTIONS;
}

std::vector<CK_OBJECT_HANDLE> TokenSession::find(CK_OBJECT_CLASS kind, std::vector<CK_ATTRIBUTE> attributes) const {
  attributes.push_back({CKA_CLASS, &kind, sizeof kind});
  if (module().C_FindObjectsInit(handle_, attributes.data(), attributes.size()) != CKR_OK) return {};
  std::vector<CK_OBJECT_HANDLE> objects;
  CK_OBJECT_HANDLE object{};
  CK_ULONG count = 0;
  while (objects.size() < kTokenObjectsMax && module().C_FindObjects(handle_, &object, 1, &count) == CKR_OK &&
         count == 1)
    objects.push_back(object);
  module().C_FindObjectsFinal(handle_);
  return objects;
}

std::string TokenSession::read(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) const {
  CK_ATTRIBUTE wanted{type, nullptr, 0};
  if (module().C_GetAttributeValue(handle_, object, &wanted, 1) != CKR_OK ||
      wanted.ulValueLen == CK_UNAVAILABLE_INFORMATION)
    return {};
  std::string value(wanted.ulValueLen, '\0');
  wanted.pValue = value.data();
  return module().C_GetAttributeValue(handle_, object, &wanted, 1) == CKR_OK ? value : std::string();
}

std::vector<TokenObject> TokenSession::find_keys(CK_OBJECT_CLASS kind, std::vector<CK_ATTRIBUTE> attributes) const {
  CK_KEY_TYPE type = CKK_EC_EDWARDS;
  attributes.push_back({CKA_KEY_TYPE, &type, sizeof type});
  std::vector<TokenObject> keys;
  for (const CK_OBJECT_HANDLE object : find(kind, std::move(attributes))) {
    const std::string always = kind == CKO_PRIVATE_KEY ? read(object, CKA_ALWAYS_AUTHENTICATE) : "";
    keys.push_back({object, read(object, CKA_ID), read(object, CKA_LABEL), key_of_point(read(object, CKA_EC_POINT)),
                    !always.empty() && always.front() != CK_FALSE});
  }
  return keys;
}

bool TokenSession::has_any_key(const std::vector<CK_ATTRIBUTE>& attributes) const {
  return !find(CKO_PUBLIC_KEY, attributes).empty() || !find(CKO_PRIVATE_KEY, attributes).empty();
}

std::vector<TokenObject> other_halves(const TokenObject& half, std::vector<TokenObject> candidates) {
  std::erase_if(candidates, [&](const TokenObject& other) { return other.id != half.id; });
  if (candidates.size() > 1)
    std::erase_if(candidates, [&](const TokenObject& other) { return other.label != half.label; });
  return candidates;
}

}  // namespace kimberlite::cli
