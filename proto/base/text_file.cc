#include "proto/base/text_file.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

constexpr std::string_view kLittleEndianMark = "\xFF\xFE";
constexpr std::string_view kBigEndianMark = "\xFE\xFF";

void append_utf16_as_utf8(std::string_view bytes, std::string& text) {
  constexpr std::int32_t kHighSurrogate = 0xD800;
  constexpr std::int32_t kLowSurrogate = 0xDC00;
  constexpr std::int32_t kSurrogateKind = 0xFC00;
  constexpr std::int32_t kReplacement = 0xFFFD;
  const std::size_t high_byte = bytes.starts_with(kBigEndianMark) ? 0 : 1;
  const auto unit = [&](std::size_t at) -> std::int32_t {
    if (at + 1 >= bytes.size()) return kReplacement;
    return static_cast<std::uint8_t>(bytes[at + high_byte]) << 8 | static_cast<std::uint8_t>(bytes[at + 1 - high_byte]);
  };
  // A program that does not know UTF-16 may have appended a newline of one byte.
  if (bytes.size() % 2 == 1 && bytes.ends_with('\n')) bytes.remove_suffix(1);
  for (std::size_t at = 0; at < bytes.size(); at += 2) {
    std::int32_t point = unit(at);
    if ((point & kSurrogateKind) == kHighSurrogate && (unit(at + 2) & kSurrogateKind) == kLowSurrogate) {
      at += 2;
      point = 0x10000 + ((point - kHighSurrogate) << 10) + (unit(at) - kLowSurrogate);
    }
    std::array<utf8proc_uint8_t, 4> encoded{};
    const auto size = utf8proc_encode_char(utf8proc_codepoint_valid(point) ? point : kReplacement, encoded.data());
    text.append(reinterpret_cast<const char*>(encoded.data()), static_cast<std::size_t>(size));
  }
}

}  // namespace

bool is_marked_utf16(std::string_view bytes) {
  return bytes.starts_with(kLittleEndianMark) || bytes.starts_with(kBigEndianMark);
}

std::string decode_text_file(std::string_view bytes) {
  // The spare bytes hold a final newline, and force a heap buffer, which a move does not copy.
  constexpr std::size_t kSpareBytes = 32;
  const bool is_utf16 = is_marked_utf16(bytes);
  std::string text;
  text.reserve((is_utf16 ? bytes.size() / 2 * 3 : bytes.size()) + kSpareBytes);
  if (is_utf16)
    append_utf16_as_utf8(bytes, text);
  else
    text.append(bytes);

  // A file that was converted twice can have two marks.
  std::string_view rest = without_byte_order_mark(without_byte_order_mark(text));
  std::size_t size = 0;
  while (!rest.empty()) {
    const std::size_t returns = std::min(rest.find_first_not_of('\r'), rest.size());
    rest.remove_prefix(returns);
    if (!rest.starts_with('\n'))
      for (std::size_t count = 0; count < returns; ++count) text[size++] = '\n';
    if (rest.empty()) break;
    text[size++] = rest.front();
    rest.remove_prefix(1);
  }
  text.resize(size);
  return text;
}

std::string normalize_text_file(std::string_view bytes) {
  std::string text = decode_text_file(bytes);
  text.push_back('\n');
  std::size_t size = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char next = text[at];
    while (next == '\n' && size > 0 && (text[size - 1] == ' ' || text[size - 1] == '\t')) --size;
    if (next != '\n' || size > 0) text[size++] = next;
  }
  while (size > 1 && text[size - 2] == '\n') --size;
  text.resize(size);
  return text;
}

}  // namespace kimberlite
