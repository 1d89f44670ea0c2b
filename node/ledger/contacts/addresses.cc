#include "node/ledger/contacts/addresses.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

namespace kimberlite::ledger {
namespace {

constexpr std::size_t kPhoneDigitsMin = 7;
constexpr std::size_t kPhoneDigitsMax = 15;
/// The limits of RFC 5321 and RFC 1035.
constexpr std::size_t kMailAddressBytesMax = 254;
constexpr std::size_t kLocalPartBytesMax = 64;
constexpr std::size_t kDomainLabelBytesMax = 63;

/// Returns true if the text is not empty, and has only ASCII letters, digits and characters of `punctuation`.
bool is_word_with(std::string_view text, std::string_view punctuation) {
  return !text.empty() && std::ranges::all_of(text, [&](char character) {
    return absl::ascii_isalnum(static_cast<unsigned char>(character)) || punctuation.contains(character);
  });
}

bool is_local_part(const std::string& text) {
  const std::vector<std::string> atoms = absl::StrSplit(text, '.');
  return text.size() <= kLocalPartBytesMax && !text.starts_with('-') &&
         std::ranges::all_of(atoms, [](const std::string& atom) { return is_word_with(atom, "_+-'"); });
}

bool is_domain_name(const std::string& text) {
  const std::vector<std::string> labels = absl::StrSplit(text, '.');
  const auto is_label = [](const std::string& label) {
    return is_word_with(label, "-") && label.size() <= kDomainLabelBytesMax && !label.starts_with('-') &&
           !label.ends_with('-');
  };
  return labels.size() >= 2 && std::ranges::all_of(labels, is_label) &&
         absl::ascii_isalpha(static_cast<unsigned char>(labels.back().front()));
}

}  // namespace

bool is_international_phone_number(std::string_view text) {
  if (!text.starts_with('+') || text.starts_with("+0")) return false;
  const std::vector<std::string> groups = absl::StrSplit(std::string(text.substr(1)), absl::ByAnyChar(" -"));
  std::size_t digits = 0;
  for (const std::string& group : groups) {
    if (group.empty() || group.find_first_not_of("0123456789") != std::string::npos) return false;
    digits += group.size();
  }
  return digits >= kPhoneDigitsMin && digits <= kPhoneDigitsMax;
}

bool is_plain_email_address(std::string_view text) {
  const std::vector<std::string> parts = absl::StrSplit(std::string(text), '@');
  return text.size() <= kMailAddressBytesMax && parts.size() == 2 && is_local_part(parts[0]) &&
         is_domain_name(parts[1]);
}

bool is_https_address(std::string_view text) {
  constexpr std::string_view kScheme = "https://";
  if (!text.starts_with(kScheme)) return false;
  text.remove_prefix(kScheme.size());
  return is_word_with(text, "/.-_~%?=&#+,") && is_domain_name(std::string(text.substr(0, text.find('/'))));
}

}  // namespace kimberlite::ledger
