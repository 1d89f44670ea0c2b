#include "node/office/texts.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

#include "node/ledger/contacts/addresses.h"
#include "proto/base/printable.h"
#include "proto/base/utf8.h"

namespace kimberlite::office {
namespace {

std::size_t count_characters(std::string_view utf8) {
  const auto starts_character = [](char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) != 0x80U; };
  return static_cast<std::size_t>(std::ranges::count_if(utf8, starts_character));
}

}  // namespace

Result<std::string> clean_text(std::string_view text, const TextRule& rule, const std::string& field) {
  if (!is_utf8(text)) return fail(Reason::NOT_UTF8, field, "the text must be in UTF-8", "Type it again.");
  std::string clean = absl::StrReplaceAll(std::string(text), {{"\r\n", "\n"}});
  absl::StripAsciiWhitespace(&clean);
  if (const std::size_t characters = count_characters(clean); characters > rule.characters_max)
    return fail(Reason::TEXT_TOO_LONG, field,
                "the text has " + std::to_string(characters) + " characters, but may have at most " +
                    std::to_string(rule.characters_max),
                "Shorten it.");
  if (rule.allows_line_breaks && printable_lines(clean) != clean)
    return fail(Reason::FIELD_OUT_OF_RANGE, field, "the text must not contain tabs or other control characters",
                "Type it instead of pasting it.");
  if (!rule.allows_line_breaks && !is_fully_visible(clean))
    return fail(Reason::FIELD_OUT_OF_RANGE, field, "the text must be one line without invisible characters",
                "Type it instead of pasting it.");
  return clean;
}

bool is_email_address(std::string_view text) {
  return ledger::is_plain_email_address(text);
}

}  // namespace kimberlite::office
