#include "cli/home/token_uri.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <map>
#include <utility>

namespace kimberlite::cli {
namespace {

/// Names one more folder from which `module-path` may load a module.
constexpr const char* kModuleFolderVariable = "KIMBERLITE_TOKEN_MODULES";
constexpr CK_SLOT_ID kAnySlot = static_cast<CK_SLOT_ID>(-1);

/// Returns the attributes of a URI's path or query for which the callback `keeps` returns true, given their name.
template <typename Keeps>
std::string filter_attributes(const std::string& attributes, const std::string& separator, Keeps keeps) {
  std::vector<std::string> kept = absl::StrSplit(attributes, separator, absl::SkipEmpty());
  std::erase_if(kept, [&](const std::string& attribute) {
    std::string name = absl::AsciiStrToLower(attribute.substr(0, attribute.find('=')));
    std::erase_if(name, [](char c) { return absl::ascii_isspace(c); });
    return !keeps(name);
  });
  return absl::StrJoin(kept, separator);
}

/// REQUIRES: p11-kit has recognized every attribute of the URI's path.
std::string without_secrets(std::string_view uri) {
  const std::size_t path_begin = uri.find(':') + 1;
  const std::size_t path_end = std::min(uri.find('?'), uri.size());
  const std::string path = filter_attributes(std::string(uri.substr(path_begin, path_end - path_begin)), ";",
                                             [](const std::string& name) { return name != "pin-value"; });
  const std::string query = filter_attributes(
      std::string(uri.substr(std::min(path_end + 1, uri.size()))), "&",
      [](const std::string& name) { return name == "pin-source" || name == "module-name" || name == "module-path"; });
  return "pkcs11:" + path + (query.empty() ? "" : "?") + query;
}

/// Returns true if the file is in a folder for installed software. A key file may come from another person, so it must
/// not be able to make this program run a file that the same person has sent.
bool is_installed_software(const std::filesystem::path& file) {
  const char* chosen = std::getenv(kModuleFolderVariable);
  return std::ranges::any_of(std::array{"/usr", "/opt", chosen == nullptr ? "" : chosen}, [&](const char* folder) {
    std::error_code missing;
    const auto inside = file.lexically_relative(std::filesystem::canonical(folder, missing));
    return !missing && !inside.empty() && *inside.begin() != "..";
  });
}

/// Returns the modules that are registered with p11-kit. They stay loaded until the process exits.
std::vector<CK_FUNCTION_LIST*> registered_modules() {
  static CK_FUNCTION_LIST** const loaded = p11_kit_modules_load_and_initialize(0);
  std::vector<CK_FUNCTION_LIST*> modules;
  for (CK_FUNCTION_LIST** module = loaded; module != nullptr && *module != nullptr; ++module)
    modules.push_back(*module);
  return modules;
}

/// Returns true if `name` is the module's name in p11-kit, or its file name without "lib" and ".so".
bool has_module_name(CK_FUNCTION_LIST* module, const std::string& name) {
  using Text = std::unique_ptr<char, decltype(&std::free)>;
  const Text registered(p11_kit_module_get_name(module), std::free);
  const Text file(p11_kit_module_get_filename(module), std::free);
  const std::string stem = file ? std::filesystem::path(file.get()).stem().string() : "";
  return (registered && name == registered.get()) || name == stem || "lib" + name == stem;
}

std::vector<CK_SLOT_ID> slots_with_token(CK_FUNCTION_LIST* module) {
  CK_ULONG count = 0;
  module->C_GetSlotList(CK_TRUE, nullptr, &count);
  std::vector<CK_SLOT_ID> slots(count);
  if (count == 0 || module->C_GetSlotList(CK_TRUE, slots.data(), &count) != CKR_OK) return {};
  slots.resize(count);
  return slots;
}

}  // namespace

Result<TokenUri> TokenUri::parse(std::string_view text) {
  TokenUri uri;
  const SecretText terminated{std::string(text)};
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the view covers a whole std::string.
  if (p11_kit_uri_parse(terminated.view().data(), P11_KIT_URI_FOR_ANY, uri.parsed_.get()) != P11_KIT_URI_OK)
    return fail(Reason::BAD_REQUEST, "URI", "this is not a valid PKCS#11 URI",
                "Use a URI such as \"pkcs11:token=Ministry;object=root\".");
  if (p11_kit_uri_any_unrecognized(uri.parsed_.get()) != 0)
    return fail(Reason::BAD_REQUEST, "URI",
                "the URI has an attribute that RFC 7512 does not define, or a value that is too long",
                "Check the spelling, and put module-path, module-name and pin-source after a \"?\".");
  uri.text_ = without_secrets(text);
  return uri;
}

std::optional<SecretText> TokenUri::pin_value() const {
  const char* pin = p11_kit_uri_get_pin_value(parsed_.get());
  return pin == nullptr ? std::nullopt : std::optional(SecretText(pin));
}

std::string TokenUri::pin_file() const {
  const char* source = p11_kit_uri_get_pin_source(parsed_.get());
  std::string_view file = source == nullptr ? "" : source;
  for (const std::string_view scheme : {"file://", "file:"})
    if (file.starts_with(scheme)) file.remove_prefix(scheme.size());
  return std::string(file);
}

std::vector<CK_ATTRIBUTE> TokenUri::key_attributes() const {
  CK_ULONG count = 0;
  const CK_ATTRIBUTE* all = p11_kit_uri_get_attributes(parsed_.get(), &count);
  std::vector<CK_ATTRIBUTE> attributes;
  // The attribute `type` selects one half of a key pair, and both halves are needed.
  std::copy_if(all, all + count, std::back_inserter(attributes),
               [](const CK_ATTRIBUTE& one) { return one.type != CKA_CLASS; });
  return attributes;
}

std::unexpected<Error> TokenUri::error(std::string_view cause, Remedy remedy) const {
  return fail(Reason::BAD_REQUEST, text_, cause, std::move(remedy));
}

Result<std::vector<CK_FUNCTION_LIST*>> TokenUri::load_modules() const {
  const char* path = p11_kit_uri_get_module_path(parsed_.get());
  if (path == nullptr) {
    std::vector<CK_FUNCTION_LIST*> modules = registered_modules();
    if (const char* name = p11_kit_uri_get_module_name(parsed_.get()))
      std::erase_if(modules, [name](CK_FUNCTION_LIST* module) { return !has_module_name(module, name); });
    if (!modules.empty()) return modules;
    return error("no matching PKCS#11 module is registered with p11-kit",
                 "Install the token's module, and register it or add ?module-path=FILE to the URI.");
  }
  std::error_code missing;
  const auto file = std::filesystem::canonical(path, missing);
  if (missing || !is_installed_software(file))
    return error("module-path must name an existing file in /usr, in /opt, or in the folder that the variable " +
                     std::string(kModuleFolderVariable) + " names",
                 "Check the path.");
  static std::map<std::string, CK_FUNCTION_LIST*> loaded;
  CK_FUNCTION_LIST*& module = loaded[file.string()];
  if (module == nullptr) module = p11_kit_module_load(file.c_str(), 0);
  const CK_RV status = module == nullptr ? CKR_GENERAL_ERROR : p11_kit_module_initialize(module);
  if (status != CKR_OK && status != CKR_CRYPTOKI_ALREADY_INITIALIZED)
    return error("the file in module-path cannot be loaded as a PKCS#11 module",
                 "Check it with the token's own software.");
  return std::vector{module};
}

bool TokenUri::matches(CK_FUNCTION_LIST* module, CK_SLOT_ID slot) const {
  P11KitUri* uri = parsed_.get();
  CK_INFO library{};
  CK_SLOT_INFO reader{};
  CK_TOKEN_INFO token{};
  return (p11_kit_uri_get_slot_id(uri) == kAnySlot || p11_kit_uri_get_slot_id(uri) == slot) &&
         module->C_GetInfo(&library) == CKR_OK && p11_kit_uri_match_module_info(uri, &library) == 1 &&
         module->C_GetSlotInfo(slot, &reader) == CKR_OK && p11_kit_uri_match_slot_info(uri, &reader) == 1 &&
         module->C_GetTokenInfo(slot, &token) == CKR_OK && p11_kit_uri_match_token_info(uri, &token) == 1 &&
         (token.flags & (CKF_TOKEN_INITIALIZED | CKF_USER_PIN_INITIALIZED)) != 0;
}

Result<std::vector<TokenSlot>> TokenUri::find_tokens() const {
  TRY_ASSIGN(const auto modules, load_modules());
  std::vector<TokenSlot> tokens;
  for (CK_FUNCTION_LIST* module : modules)
    for (const CK_SLOT_ID slot : slots_with_token(module))
      if (matches(module, slot)) tokens.push_back({module, slot});
  if (tokens.empty())
    return error("no connected hardware token matches this URI",
                 "Insert the card or plug in the token, and try again. If it is connected, check the URI, and that the "
                 "token's module is registered with p11-kit.");
  return tokens;
}

}  // namespace kimberlite::cli
