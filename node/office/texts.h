// Validates the texts that users store in the office's records. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::office {

struct TextRule {
  std::size_t characters_max{};
  bool allows_line_breaks = false;
};

inline constexpr TextRule kNameRule{200};
inline constexpr TextRule kAddressRule{500, true};
inline constexpr TextRule kEmailRule{254};
inline constexpr TextRule kPhoneRule{40};
/// For remarks, reasons and responses.
inline constexpr TextRule kMessageRule{2'000, true};

/// Returns the text without leading and trailing white space, and with line feeds for CR LF. Fails with NOT_UTF8,
/// TEXT_TOO_LONG, or FIELD_OUT_OF_RANGE for a control character. A text of one line must also have no invisible
/// characters, with which one name could imitate another.
Result<std::string> clean_text(std::string_view text, const TextRule& rule, const std::string& field);

/// Returns true for one plain ASCII address such as name@example.org, which is safe in a mail header and as a program's
/// argument. Display names, quotes, comments, routes, address literals and a leading hyphen are refused.
bool is_email_address(std::string_view text);

}  // namespace kimberlite::office
