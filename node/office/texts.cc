#include "node/office/texts.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <vector>

#include "proto/base/printable.h"
#include "proto/base/utf8.h"

namespace kimberlite::office {
namespace {

/// The limits of RFC 5321 and RFC 1035.
constexpr std::size_t kLocalPartBytesMax = 64;
constexpr std::size_t kDomainLabelBytesMax = 63;

std::size_t count_characters(std::string_view utf8) {
  const auto starts_character = [](char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) != 0x80U; };
  return static_cast<std::size_t>(std::ranges::count_if(utf8, starts_character));
}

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

bool is_mail_domain(const std::string& text) {
  const std::vector<std::string> labels = absl::StrSplit(text, '.');
  const auto is_label = [](const std::string& label) {
    return is_word_with(label, "-") && label.size() <= kDomainLabelBytesMax && !label.starts_with('-') &&
           !label.ends_with('-');
  };
  return labels.size() >= 2 && std::ranges::all_of(labels, is_label) &&
         absl::ascii_isalpha(static_cast<unsigned char>(labels.back().front()));
}

}  // namespace

Result<std::string> clean_text(std::string_view text, const TextRule& rule, const std::string& field) {
  if (!is_utf8(text)) return fail(Reason::NOT_UTF8, field, "the text must be in UTF-8. Type it again.");
  std::string clean = absl::StrReplaceAll(std::string(text), {{"\r\n", "\n"}});
  absl::StripAsciiWhitespace(&clean);
  if (const std::size_t characters = count_characters(clean); characters > rule.characters_max)
    return fail(Reason::TEXT_TOO_LONG, field,
                "the text has " + std::to_string(characters) + " characters, but may have at most " +
                    std::to_string(rule.characters_max) + ". Shorten it.");
  if (rule.allows_line_breaks && printable_lines(clean) != clean)
    return fail(Reason::FIELD_OUT_OF_RANGE, field,
                "the text must not contain tabs or other control characters. Type it instead of pasting it.");
  if (!rule.allows_line_breaks && !is_fully_visible(clean))
    return fail(Reason::FIELD_OUT_OF_RANGE, field,
                "the text must be one line without invisible characters. Type it instead of pasting it.");
  return clean;
}

bool is_email_address(std::string_view text) {
  const std::vector<std::string> parts = absl::StrSplit(std::string(text), '@');
  return text.size() <= kEmailRule.characters_max && parts.size() == 2 && is_local_part(parts[0]) &&
         is_mail_domain(parts[1]);
}

}  // namespace kimberlite::office
