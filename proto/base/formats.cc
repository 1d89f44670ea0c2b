#include "proto/base/formats.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "proto/base/host_port.h"
#include "proto/base/printable.h"
#include "proto/base/text_normalization.h"

namespace kimberlite {
namespace {

bool is_capital(char c) {
  return c >= 'A' && c <= 'Z';
}
bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
bool is_code_character(char c) {
  return is_capital(c) || is_digit(c) || c == '-';
}
bool is_id_character(char c) {
  return is_code_character(c) || (c >= 'a' && c <= 'z');
}

template <typename Predicate>
bool all_of(std::string_view text, std::size_t least, std::size_t most, Predicate predicate) {
  return text.size() >= least && text.size() <= most && std::ranges::all_of(text, predicate);
}

bool starts_with_prefix(std::string_view text, std::string_view separator) {
  return is_participant_code(text.substr(0, 2)) && text.substr(2).starts_with(separator);
}

/// The characters that users type between the parts of a certificate number.
constexpr std::string_view kNumberSeparators = " ._/:-";

/// Returns the text in upper case. From the URL in a QR code, returns only the certificate number.
std::string typed_number_text(std::string_view text) {
  std::string typed = to_upper_ascii(normalize_characters(text));
  if (const std::size_t mark = typed.rfind('#'); mark != std::string::npos)
    typed = typed.substr(mark + 1, typed.find('.', mark) - mark - 1);
  return typed;
}

/// Returns true if the text after a prefix can only be one serial number, whatever its leading zeros. A further group
/// of digits may be a year, and a letter may belong to a code, so joining them would name another certificate.
bool is_one_serial(std::string_view rest) {
  constexpr std::size_t kThousandsDigits = 3;
  const std::size_t first = rest.find_first_not_of(std::string(kNumberSeparators) + '0');
  if (first == std::string_view::npos) return false;
  if (std::ranges::all_of(rest.substr(first), is_digit)) return true;
  // Spaces can also group the thousands of a complete number.
  return std::ranges::all_of(rest, [](char c) { return is_digit(c) || c == ' '; }) &&
         std::cmp_equal(std::ranges::count_if(rest, is_digit), kNumberDigits) &&
         rest.size() - rest.rfind(' ') == kThousandsDigits + 1;
}

Remedy suggest_number(const std::string& number) {
  return number.empty() ? "" : "Did you mean " + number + "?";
}

}  // namespace

bool is_participant_code(std::string_view text) {
  return all_of(text, 2, 2, is_capital);
}

bool is_party_code(std::string_view text) {
  return all_of(text, 2, 8, is_capital);
}

bool is_certificate_number(std::string_view text) {
  return starts_with_prefix(text, "-") && all_of(text.substr(3), kNumberDigits, kNumberDigitsMax, is_digit);
}

bool is_recorded_id(std::string_view text) {
  const std::size_t hyphen = text.rfind('-');
  if (hyphen == std::string_view::npos || !is_certificate_number(text.substr(0, hyphen))) return false;
  std::string_view importer = text.substr(hyphen + 1);
  if (!importer.empty() && importer.back() >= '2' && importer.back() <= '9') importer.remove_suffix(1);
  return is_participant_code(importer);
}

bool is_certificate_id(std::string_view text) {
  return is_certificate_number(text) || is_recorded_id(text);
}

std::string_view printed_number_of(std::string_view id) {
  return is_recorded_id(id) ? id.substr(0, id.rfind('-')) : id;
}

TypedNumber parse_typed_number(std::string_view text) {
  constexpr std::size_t kPrefixLetters = 2;
  const std::string typed = typed_number_text(text);
  std::string prefix = typed.substr(0, kPrefixLetters);
  const bool has_letter = std::ranges::any_of(prefix, is_capital);
  std::ranges::replace(prefix, '0', 'O');
  const std::size_t first = typed.find_first_not_of(kNumberSeparators, prefix.size());
  if (!is_participant_code(prefix) || !has_letter || first == std::string::npos) return {};
  const std::string rest = typed.substr(first, typed.find_last_not_of(kNumberSeparators) + 1 - first);
  if (std::ranges::none_of(rest, is_digit)) return {};
  std::string digits;
  for (const char c : rest) {
    if (kNumberSeparators.contains(c)) continue;
    const char digit = c == 'O' ? '0' : c == 'I' || c == 'L' ? '1' : c;
    if (!is_digit(digit)) return {};
    digits += digit;
  }
  const bool is_whole = rest.size() == digits.size() && is_certificate_number(prefix + "-" + digits);
  const std::string number = is_whole ? prefix + "-" + digits : "";
  digits.erase(0, digits.find_first_not_of('0'));
  if (number.empty() && digits.size() == kNumberDigitsMax && std::ranges::all_of(rest, is_digit))
    return {.number = {}, .suggestion = prefix + "-" + digits};
  if (number.size() == kPrefixLetters + 1 + kNumberDigits || !is_one_serial(rest) || digits.size() > kNumberDigits)
    return {.number = number, .suggestion = {}};
  return {.number = number, .suggestion = prefix + "-" + std::string(kNumberDigits - digits.size(), '0') + digits};
}

TypedNumber parse_typed_id(std::string_view text) {
  std::string typed = typed_number_text(text);
  typed.erase(typed.find_last_not_of(kNumberSeparators) + 1);
  if (const std::size_t last = typed.find_last_of(kNumberSeparators); last != std::string::npos) {
    std::string id = parse_typed_number(typed.substr(0, last)).number + "-" + typed.substr(last + 1);
    if (is_recorded_id(id)) return {.number = std::move(id), .suggestion = {}};
  }
  return parse_typed_number(text);
}

Explanation invalid_number_message(std::string_view text) {
  if (is_technical_number(text))
    return {quoted_excerpt(text) + " is the number of a technical certificate",
            "Give the number of the returned goods' own certificate, which `kimberlite show " + std::string(text) +
                "` prints."};
  if (is_recorded_id(text))
    return {quoted_excerpt(text) + " is the id of a recorded certificate",
            "Give the number as it is printed, " + std::string(printed_number_of(text)) + "."};
  return {quoted_excerpt(text) + " is not a certificate number such as BW-0002601",
          suggest_number(parse_typed_number(text).suggestion)};
}

Explanation unknown_number_message(std::string_view number) {
  return {"no certificate " + std::string(number) + " is on the ledger",
          suggest_number(parse_typed_id(number).suggestion)};
}

bool is_technical_number(std::string_view text) {
  return text.size() == 10 && starts_with_prefix(text, "-T") && all_of(text.substr(4), 6, 6, is_digit);
}

bool is_holder_code(std::string_view text) {
  return all_of(text, 1, kHolderCodeBytesMax, is_code_character);
}

bool is_record_id(std::string_view text) {
  return all_of(text, 1, kHolderCodeBytesMax, is_id_character);
}

bool is_hs_code(std::string_view text) {
  return all_of(text, 6, 6, is_digit);
}

bool is_host_port(std::string_view text) {
  constexpr std::size_t kHostBytesMax = 255;
  const auto address = parse_host_port(text, {});
  if (!address || address->port == 0) return false;
  const std::string port = ":" + std::to_string(address->port);
  const bool in_brackets = text == "[" + address->host + "]" + port;
  return (in_brackets || (text == address->host + port && !address->host.contains(':'))) &&
         text.size() - port.size() <= kHostBytesMax &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c < '\x7f'; });
}

std::string quoted_excerpt(std::string_view text) {
  constexpr std::size_t kBytesMax = 40;
  return "'" + printable(utf8_prefix(text, kBytesMax)) + (text.size() > kBytesMax ? "...'" : "'");
}

}  // namespace kimberlite
