#include "proto/base/printable.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>

#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

struct Range {
  std::uint32_t first;
  std::uint32_t last;
};

constexpr std::array kHidden{Range{0x0000, 0x001F}, Range{0x007F, 0x009F}, Range{0x061C, 0x061C}, Range{0x200E, 0x200F},
                             Range{0x2028, 0x202E}, Range{0x2066, 0x2069}, Range{0xFEFF, 0xFEFF}};

/// Invisible code points: the soft hyphen, fillers, zero-width spaces, the blank Braille pattern, tags and
/// noncharacters.
constexpr std::array kInvisibleRanges{
    Range{0x00AD, 0x00AD}, Range{0x034F, 0x034F}, Range{0x115F, 0x1160}, Range{0x17B4, 0x17B5},  Range{0x180B, 0x180E},
    Range{0x200B, 0x200B}, Range{0x2060, 0x2065}, Range{0x206A, 0x206F}, Range{0x2800, 0x2800},  Range{0x3164, 0x3164},
    Range{0xFDD0, 0xFDEF}, Range{0xFFA0, 0xFFA0}, Range{0xFFF0, 0xFFFB}, Range{0xE0000, 0xE0FFF}};
constexpr std::array kBlankRanges{Range{' ', ' '},       Range{0x00A0, 0x00A0}, Range{0x1680, 0x1680},
                                  Range{0x2000, 0x200A}, Range{0x202F, 0x202F}, Range{0x205F, 0x205F},
                                  Range{0x3000, 0x3000}};
constexpr std::array kCombiningMarks{Range{0x0300, 0x036F}, Range{0x1AB0, 0x1AFF}, Range{0x1DC0, 0x1DFF},
                                     Range{0x20D0, 0x20FF}, Range{0xFE20, 0xFE2F}};
/// The maximum number of combining marks on one letter. Vietnamese needs two, and transcriptions of African languages
/// three.
constexpr int kCombiningMarksMax = 4;

template <std::size_t N>
bool is_in(const std::array<Range, N>& ranges, std::uint32_t code_point) {
  return std::ranges::any_of(
      ranges, [code_point](const Range& range) { return code_point >= range.first && code_point <= range.last; });
}

/// Returns true for the last two code points of each plane, which Unicode reserves as noncharacters.
bool is_noncharacter(std::uint32_t code_point) {
  return (code_point & 0xFFFE) == 0xFFFE;
}

std::string escaped(std::uint32_t code_point) {
  constexpr std::size_t kBytes = sizeof "\\u0000FFFF";
  std::array<char, kBytes> text{};
  std::snprintf(text.data(), text.size(), "\\u%04X", static_cast<unsigned>(code_point));
  return text.data();
}

std::string escape_hidden(std::string_view text, bool lines) {
  std::string out;
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    const auto byte = static_cast<unsigned char>(text.front());
    const std::size_t size = next.bytes == 0 ? 1 : next.bytes;
    const std::uint32_t value = next.bytes == 0 ? byte : static_cast<std::uint32_t>(next.value);
    const bool hidden = next.bytes == 0 || (is_in(kHidden, value) && !(lines && byte == '\n'));
    out += hidden ? escaped(value) : std::string(text.substr(0, size));
    text.remove_prefix(size);
  }
  return out;
}

}  // namespace

std::string printable(std::string_view text) {
  return escape_hidden(text, false);
}

std::string printable_lines(std::string_view text) {
  return escape_hidden(text, true);
}

bool is_fully_visible(std::string_view text) {
  // Fast path for ASCII: this runs on every envelope, and most text is ASCII.
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; }))
    return text.empty() || text.find_first_not_of(' ') != std::string_view::npos;
  bool blank = !text.empty();
  int marks = 0;
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    const auto value = static_cast<std::uint32_t>(next.value);
    marks = is_in(kCombiningMarks, value) ? marks + 1 : 0;
    if (next.bytes == 0 || is_in(kHidden, value) || is_in(kInvisibleRanges, value) || is_noncharacter(value) ||
        marks > kCombiningMarksMax)
      return false;
    blank = blank && is_in(kBlankRanges, value);
    text.remove_prefix(next.bytes);
  }
  return !blank;
}

std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max) {
  std::size_t size = 0;
  while (size < text.size()) {
    const std::size_t next = size + std::max<std::size_t>(first_code_point(text.substr(size)).bytes, 1);
    if (next > bytes_max) break;
    size = next;
  }
  return text.substr(0, size);
}

}  // namespace kimberlite
