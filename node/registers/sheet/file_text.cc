#include "node/registers/sheet/file_text.h"

#include <absl/cleanup/cleanup.h>
#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "node/registers/sheet/file_kind.h"
#include "node/registers/workbook.h"
#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kUtf16LittleMark = "\xFF\xFE";
constexpr std::string_view kUtf16BigMark = "\xFE\xFF";

Result<std::string> convert(std::string_view bytes, const std::string& encoding) {
  // A slash would start iconv options such as //IGNORE, which silently drop characters.
  const bool is_name = encoding.find('/') == std::string::npos;
  const iconv_t conversion = ::iconv_open("UTF-8", is_name ? encoding.c_str() : "none");
  if (reinterpret_cast<std::intptr_t>(conversion) == -1) {
    return fail(Reason::BAD_REQUEST, "--encoding", "the encoding \"" + encoding + "\" is not supported on this machine",
                "Use a name such as windows-1252 or windows-1251.");
  }
  const absl::Cleanup close_conversion = [conversion] { ::iconv_close(conversion); };
  std::string input(bytes);  // iconv takes a non-const pointer, although it does not modify the input
  char* in = input.data();
  std::size_t left = input.size();
  std::string text;
  std::array<char, 65'536> buffer{};
  while (left > 0) {
    char* out = buffer.data();
    std::size_t space_left = buffer.size();
    const std::size_t done = ::iconv(conversion, &in, &left, &out, &space_left);
    text.append(buffer.data(), buffer.size() - space_left);
    if (done == static_cast<std::size_t>(-1) && errno != E2BIG) {
      const auto line = 1 + std::ranges::count(text, '\n');
      return fail(Reason::BAD_REQUEST, "line " + std::to_string(line), "this line is not valid " + encoding + " text",
                  "Name the file's actual encoding, or save the file as UTF-8.");
    }
  }
  return text;
}

/// Detects UTF-16 without a byte order mark: one of the two bytes of a leading ASCII character is zero.
bool is_unmarked_utf16(std::string_view bytes) {
  return bytes.size() > 1 && (bytes[0] == '\0') != (bytes[1] == '\0');
}

}  // namespace

std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), line.size() + 1));
  return line;
}

Result<std::string> text_of_file(std::string_view bytes, const std::string& encoding, std::string_view name) {
  if (auto fault = unsupported_file_error(bytes, name)) return std::unexpected(std::move(*fault));
  if (is_archive(bytes))
    return fail(Reason::BAD_REQUEST, "file", "this file is a workbook or another archive, not a text file",
                "Save the sheet as CSV (\"CSV UTF-8\" in Excel).");
  std::string from = encoding;
  if (from.empty() && (bytes.starts_with(kUtf16LittleMark) || bytes.starts_with(kUtf16BigMark))) from = "UTF-16";
  if (from.empty() && is_unmarked_utf16(bytes)) from = bytes[0] == '\0' ? "UTF-16BE" : "UTF-16LE";
  TRY_ASSIGN(std::string text, from.empty() ? std::string(bytes) : convert(bytes, from));
  text = std::string(without_byte_order_mark(text));
  // Old Macintosh programs end lines with a single CR. A line break inside a cell may still be LF.
  for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1))
    if (!std::string_view(text).substr(at).starts_with("\r\n")) text[at] = '\n';
  return text;
}

}  // namespace kimberlite::registers
