// A PKCS#11 module that behaves like a smart card, which SoftHSM does not. Its card shows no key before a login, has
// three keys without ids, wants the PIN for each signature of the key "strict", and locks at the third wrong PIN.
//
// The card's state is in the folder MOCK_CARD, so that it outlives a process and a test can change it:
// - `inserted` exists while the card is in its reader. Writing other text into it ends all sessions, as reinserting
// does.
// - `keypad` exists if the reader has a keypad, on which the user always types the right PIN.
// - `wrong-pins` has one byte for each wrong PIN since the last right one.
// - `calls` gets a line for each login and each signature.
#include <p11-kit/pkcs11.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace {

constexpr CK_SLOT_ID kSlot = 7;
constexpr std::string_view kPin = "246810";
constexpr std::size_t kWrongPinsMax = 3;
constexpr std::array<std::string_view, 3> kLabels{"root", "office", "strict"};

std::filesystem::path state_file(const char* name) {
  return std::filesystem::path(std::getenv("MOCK_CARD")) / name;
}

std::optional<std::string> read_state(const char* name) {
  std::ifstream file(state_file(name));
  return file ? std::optional(std::string(std::istreambuf_iterator<char>(file), {})) : std::nullopt;
}

void append_state(const char* name, std::string_view text) {
  std::ofstream(state_file(name), std::ios::app) << text;
}

struct KeyPair {
  std::array<unsigned char, crypto_sign_PUBLICKEYBYTES> public_key{};
  std::array<unsigned char, crypto_sign_SECRETKEYBYTES> secret_key{};
};

// Object 2n + 1 is the public half of key n, and object 2n + 2 is its private half.
std::size_t key_of(CK_OBJECT_HANDLE object) {
  return (object - 1) / 2;
}

KeyPair pair_of(CK_OBJECT_HANDLE object) {
  std::array<unsigned char, crypto_sign_SEEDBYTES> seed{};
  std::ranges::copy(kLabels.at(key_of(object)), seed.begin());
  KeyPair pair;
  crypto_sign_seed_keypair(pair.public_key.data(), pair.secret_key.data(), seed.data());
  return pair;
}

template <typename T>
std::string bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::map<CK_ATTRIBUTE_TYPE, std::string> attributes_of(CK_OBJECT_HANDLE object) {
  const bool is_public = object % 2 == 1;
  std::map<CK_ATTRIBUTE_TYPE, std::string> all{{CKA_CLASS, bytes_of(is_public ? CKO_PUBLIC_KEY : CKO_PRIVATE_KEY)},
                                               {CKA_KEY_TYPE, bytes_of(CKK_EC_EDWARDS)},
                                               {CKA_LABEL, std::string(kLabels.at(key_of(object)))},
                                               {CKA_ID, ""}};
  if (is_public)
    all[CKA_EC_POINT] = "\x04\x20" + bytes_of(pair_of(object).public_key);
  else
    all[CKA_ALWAYS_AUTHENTICATE] = bytes_of(static_cast<CK_BBOOL>(all[CKA_LABEL] == "strict"));
  return all;
}

struct Session {
  std::vector<CK_OBJECT_HANDLE> found;
  CK_OBJECT_HANDLE signing_key{};
  bool signature_authorized{};
};

struct Card {
  std::optional<std::string> insertion;
  std::map<CK_SESSION_HANDLE, Session> sessions;
  CK_SESSION_HANDLE last_session{};
  bool logged_in{};
};

/// Returns the card, after ending its sessions if it has left the reader since the last call.
Card& card() {
  static Card state;
  if (const auto insertion = read_state("inserted"); insertion != state.insertion)
    state = {insertion, {}, state.last_session, false};
  return state;
}

template <typename Use>
CK_RV with_session(CK_SESSION_HANDLE handle, const Use& use) {
  if (!card().insertion) return CKR_DEVICE_REMOVED;
  const auto session = card().sessions.find(handle);
  return session == card().sessions.end() ? CKR_SESSION_HANDLE_INVALID : use(session->second);
}

template <std::size_t Size>
void pad(unsigned char (&field)[Size], std::string_view text) {
  std::ranges::fill(field, ' ');
  std::ranges::copy(text, field);
}

CK_RV get_info(CK_INFO* info) {
  *info = {};
  pad(info->manufacturerID, "Mock Makers");
  pad(info->libraryDescription, "Mock module");
  return CKR_OK;
}

CK_RV get_slot_list(CK_BBOOL /*with_token*/, CK_SLOT_ID* slots, CK_ULONG* count) {
  *count = card().insertion ? 1 : 0;
  if (slots != nullptr && *count == 1) *slots = kSlot;
  return CKR_OK;
}

CK_RV get_slot_info(CK_SLOT_ID /*slot*/, CK_SLOT_INFO* info) {
  *info = {};
  pad(info->slotDescription, "Mock reader");
  pad(info->manufacturerID, "Mock Makers");
  return CKR_OK;
}

CK_RV get_token_info(CK_SLOT_ID /*slot*/, CK_TOKEN_INFO* info) {
  if (!card().insertion) return CKR_TOKEN_NOT_PRESENT;
  *info = {};
  pad(info->label, "Card");
  pad(info->manufacturerID, "Mock Makers");
  pad(info->model, "Mock card");
  pad(info->serialNumber, "0042");
  const std::size_t wrong = read_state("wrong-pins").value_or("").size();
  info->flags = CKF_TOKEN_INITIALIZED | CKF_LOGIN_REQUIRED | CKF_USER_PIN_INITIALIZED |
                (wrong == kWrongPinsMax - 1 ? CKF_USER_PIN_FINAL_TRY : 0) |
                (wrong >= kWrongPinsMax ? CKF_USER_PIN_LOCKED : 0) |
                (read_state("keypad") ? CKF_PROTECTED_AUTHENTICATION_PATH : 0);
  return CKR_OK;
}

CK_RV open_session(CK_SLOT_ID /*slot*/, CK_FLAGS /*flags*/, void* /*user*/, CK_NOTIFY /*notify*/,
                   CK_SESSION_HANDLE* handle) {
  if (!card().insertion) return CKR_TOKEN_NOT_PRESENT;
  *handle = ++card().last_session;
  card().sessions[*handle] = {};
  return CKR_OK;
}

CK_RV close_session(CK_SESSION_HANDLE handle) {
  card().sessions.erase(handle);
  if (card().sessions.empty()) card().logged_in = false;
  return CKR_OK;
}

CK_RV get_session_info(CK_SESSION_HANDLE handle, CK_SESSION_INFO* info) {
  return with_session(handle, [&](Session&) {
    *info = {kSlot, card().logged_in ? CKS_RO_USER_FUNCTIONS : CKS_RO_PUBLIC_SESSION, CKF_SERIAL_SESSION, 0};
    return CKR_OK;
  });
}

CK_RV login(CK_SESSION_HANDLE handle, CK_USER_TYPE user, unsigned char* pin, CK_ULONG size) {
  return with_session(handle, [&](Session& session) {
    append_state("calls", user == CKU_USER ? "login\n" : "authorize\n");
    if (read_state("wrong-pins").value_or("").size() >= kWrongPinsMax) return CKR_PIN_LOCKED;
    if (user == CKU_CONTEXT_SPECIFIC && session.signing_key == 0) return CKR_OPERATION_NOT_INITIALIZED;
    if (pin == nullptr ? !read_state("keypad") : std::string_view(reinterpret_cast<char*>(pin), size) != kPin) {
      append_state("wrong-pins", "x");
      return CKR_PIN_INCORRECT;
    }
    std::filesystem::remove(state_file("wrong-pins"));
    (user == CKU_USER ? card().logged_in : session.signature_authorized) = true;
    return CKR_OK;
  });
}

CK_RV find_objects_init(CK_SESSION_HANDLE handle, CK_ATTRIBUTE* wanted, CK_ULONG count) {
  return with_session(handle, [&](Session& session) {
    session.found.clear();
    for (CK_OBJECT_HANDLE object = 1; card().logged_in && object <= 2 * kLabels.size(); ++object) {
      auto attributes = attributes_of(object);
      if (std::all_of(wanted, wanted + count, [&](const CK_ATTRIBUTE& one) {
            return attributes[one.type] == std::string_view(static_cast<char*>(one.pValue), one.ulValueLen);
          }))
        session.found.push_back(object);
    }
    return CKR_OK;
  });
}

CK_RV find_objects(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE* objects, CK_ULONG count_max, CK_ULONG* count) {
  return with_session(handle, [&](Session& session) {
    for (*count = 0; *count < count_max && !session.found.empty(); session.found.erase(session.found.begin()))
      objects[(*count)++] = session.found.front();
    return CKR_OK;
  });
}

CK_RV get_attribute_value(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE object, CK_ATTRIBUTE* wanted, CK_ULONG /*count*/) {
  return with_session(handle, [&](Session&) {
    const auto attributes = attributes_of(object);
    const auto value = attributes.find(wanted->type);
    if (value == attributes.end()) return CKR_ATTRIBUTE_TYPE_INVALID;
    if (wanted->pValue != nullptr) std::ranges::copy(value->second, static_cast<char*>(wanted->pValue));
    wanted->ulValueLen = value->second.size();
    return CKR_OK;
  });
}

CK_RV sign_init(CK_SESSION_HANDLE handle, CK_MECHANISM* /*mechanism*/, CK_OBJECT_HANDLE key) {
  return with_session(handle, [&](Session& session) {
    if (!card().logged_in) return CKR_USER_NOT_LOGGED_IN;
    if (session.signing_key != 0) return CKR_OPERATION_ACTIVE;
    session.signing_key = key;
    session.signature_authorized = false;
    return CKR_OK;
  });
}

CK_RV sign(CK_SESSION_HANDLE handle, unsigned char* data, CK_ULONG size, unsigned char* signature, CK_ULONG* /*size*/) {
  return with_session(handle, [&](Session& session) {
    const CK_OBJECT_HANDLE key = std::exchange(session.signing_key, 0);
    const std::string label(kLabels.at(key_of(key)));
    if (label == "strict" && !session.signature_authorized) return CKR_USER_NOT_LOGGED_IN;
    append_state("calls", "sign " + label + "\n");
    crypto_sign_detached(signature, nullptr, data, size, pair_of(key).secret_key.data());
    return CKR_OK;
  });
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): PKCS#11 prescribes the name.
extern "C" __attribute__((visibility("default"))) CK_RV C_GetFunctionList(CK_FUNCTION_LIST** list) {
  static CK_FUNCTION_LIST functions{};
  functions.version = {2, 40};
  functions.C_Initialize = [](void*) { return sodium_init() < 0 ? CKR_GENERAL_ERROR : CKR_OK; };
  functions.C_Finalize = [](void*) { return CKR_OK; };
  functions.C_GetInfo = get_info;
  functions.C_GetSlotList = get_slot_list;
  functions.C_GetSlotInfo = get_slot_info;
  functions.C_GetTokenInfo = get_token_info;
  functions.C_OpenSession = open_session;
  functions.C_CloseSession = close_session;
  functions.C_GetSessionInfo = get_session_info;
  functions.C_Login = login;
  functions.C_FindObjectsInit = find_objects_init;
  functions.C_FindObjects = find_objects;
  functions.C_FindObjectsFinal = [](CK_SESSION_HANDLE) { return CKR_OK; };
  functions.C_GetAttributeValue = get_attribute_value;
  functions.C_SignInit = sign_init;
  functions.C_Sign = sign;
  *list = &functions;
  return CKR_OK;
}
