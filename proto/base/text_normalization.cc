#include "proto/base/text_normalization.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <optional>
#include <utility>

#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

/// Applies Unicode compatibility normalization. Returns nullopt if the text is not UTF-8.
std::optional<std::string> normalized(std::string_view text, int form) {
  utf8proc_uint8_t* bytes = nullptr;
  const utf8proc_ssize_t size =
      utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), static_cast<utf8proc_ssize_t>(text.size()),
                   &bytes, static_cast<utf8proc_option_t>(form | UTF8PROC_STABLE | UTF8PROC_COMPAT | UTF8PROC_IGNORE));
  const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owner(bytes, &std::free);
  if (size < 0) return std::nullopt;
  return std::string(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
}

/// Returns the ASCII equivalent of a code point, or 0 if it needs no replacement.
char ascii_equivalent(char32_t sign) {
  constexpr char32_t kArabicZero = 0x660;
  constexpr char32_t kPersianZero = 0x6F0;
  constexpr char32_t kMinus = 0x2212;
  for (const char32_t zero : {kArabicZero, kPersianZero})
    if (sign >= zero && sign < zero + 10) return static_cast<char>('0' + (sign - zero));
  if (is_unicode_space(sign)) return ' ';
  if (sign == kMinus || utf8proc_category(static_cast<utf8proc_int32_t>(sign)) == UTF8PROC_CATEGORY_PD) return '-';
  switch (sign) {
    case 0x2018:  // quotation marks
    case 0x2019:
    case 0x66C:  // Arabic thousands separator
      return '\'';
    case 0x60C:  // Arabic comma, Arabic decimal separator and ideographic comma
    case 0x66B:
    case 0x3001:
      return ',';
    case 0x61B:
      return ';';
    default:
      return '\0';
  }
}

/// Calls the callback `take` with each code point and its bytes. REQUIRES: `text` is UTF-8.
template <typename Take>
void each_code_point(std::string_view text, Take take) {
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    take(next.value, text.substr(0, next.bytes));
    text.remove_prefix(next.bytes);
  }
}

/// Returns the value of a decimal digit of any script. Unicode encodes digits in runs from zero to nine.
char ascii_digit(utf8proc_int32_t digit) {
  utf8proc_int32_t first = digit;
  while (utf8proc_category(first - 1) == UTF8PROC_CATEGORY_ND) --first;
  return static_cast<char>('0' + (digit - first) % 10);
}

/// The lower-case letters that have no decomposition, each with what people type in its place.
constexpr std::pair<char32_t, std::string_view> kPlainLetters[] = {
    {U'æ', "ae"},      {U'œ', "oe"}, {U'ø', "o"}, {U'ł', "l"},
    {U'đ', "d"},       {U'ı', "i"},  {0x640, ""},  // the Arabic tatweel, which only stretches a word
    {0x629, "\u0647"},                             // teh marbuta and heh
    {0x649, "\u064a"},                             // alef maksura and yeh
};

/// Nearly all cells of a large import are such text, which needs no Unicode tables.
bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

std::string normalize_characters(std::string_view text) {
  std::string signs;
  if (is_printable_ascii(text)) {
    signs = text;
  } else {
    const auto composed = normalized(text, UTF8PROC_COMPOSE);
    if (!composed) return std::string(text);
    each_code_point(*composed, [&](char32_t value, std::string_view bytes) {
      if (const char sign = ascii_equivalent(value); sign != '\0')
        signs += sign;
      else
        signs += bytes;
    });
  }
  const std::size_t first = signs.find_first_not_of(' ');
  return first == std::string::npos ? "" : signs.substr(first, signs.find_last_not_of(' ') + 1 - first);
}

std::string to_upper_ascii(std::string_view text) {
  std::string large(text);
  for (char& c : large) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return large;
}

std::string name_key(std::string_view name) {
  std::string key;
  if (is_printable_ascii(name)) {
    for (const char c : name) {
      if (c >= 'A' && c <= 'Z') key += static_cast<char>(c - 'A' + 'a');
      if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) key += c;
    }
    return key;
  }
  const auto plain = normalized(name, UTF8PROC_DECOMPOSE);
  each_code_point(plain.value_or(""), [&](char32_t value, std::string_view /*bytes*/) {
    const auto code_point = static_cast<utf8proc_int32_t>(value);
    const utf8proc_category_t kind = utf8proc_category(code_point);
    const bool is_letter = kind >= UTF8PROC_CATEGORY_LU && kind <= UTF8PROC_CATEGORY_LO;
    const bool is_number = kind >= UTF8PROC_CATEGORY_ND && kind <= UTF8PROC_CATEGORY_NO;
    if (!is_letter && !is_number) return;
    std::array<utf8proc_uint8_t, 4> small{};
    const utf8proc_ssize_t size = utf8proc_encode_char(utf8proc_tolower(code_point), small.data());
    key.append(reinterpret_cast<const char*>(small.data()), static_cast<std::size_t>(size));
  });
  return key;
}

std::string search_key(std::string_view text) {
  std::string key;
  // A search computes the key of every seal, so ASCII takes a fast path.
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) {
    for (const char c : text) {
      if (c >= 'A' && c <= 'Z') key += static_cast<char>(c - 'A' + 'a');
      if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) key += c;
    }
    return key;
  }
  const std::string folded = name_key(normalized(text, UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD).value_or(""));
  each_code_point(folded, [&](char32_t value, std::string_view bytes) {
    const auto code_point = static_cast<utf8proc_int32_t>(value);
    const auto* plain = std::ranges::find(kPlainLetters, value, &std::pair<char32_t, std::string_view>::first);
    if (utf8proc_category(code_point) == UTF8PROC_CATEGORY_ND)
      key += ascii_digit(code_point);
    else
      key += plain == std::end(kPlainLetters) ? bytes : plain->second;
  });
  return key;
}

}  // namespace kimberlite
