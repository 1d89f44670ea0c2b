#include "proto/messages/binary_file.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include "kimberlite/v1/all.pb.h"
#include "proto/base/text_file.h"
#include "proto/base/utf8.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

constexpr std::string_view kOuterBlanks = " \t\r\n";
/// The original can itself begin or end with bytes that look like white space. At most this many are tried at each end.
constexpr std::size_t kOwnBlanksMax = 4;
/// Fewer carriage returns than this can be chance bytes of a truncated file.
constexpr std::ptrdiff_t kConvertedLineEndsMin = 6;

template <typename Message>
bool is_canonical_encoding_of(std::string_view bytes) {
  // The file's own parser applies the real limits afterwards.
  const StrictLimits limits{.text_bytes_max = bytes.size(), .repeated_max = bytes.size()};
  Message message;
  return parse_strict(bytes, message, limits).has_value();
}

bool is_signed_binary_file(std::string_view bytes) {
  return !bytes.empty() &&
         (is_canonical_encoding_of<v1::SignedEnvelope>(bytes) || is_canonical_encoding_of<v1::StateProof>(bytes) ||
          is_canonical_encoding_of<v1::Testimony>(bytes) || is_canonical_encoding_of<v1::RescueProposal>(bytes));
}

/// Returns the part of `bytes` that is a well-formed file, if only white space surrounds it.
std::optional<std::string> without_outer_blanks(std::string_view bytes) {
  const std::size_t first = bytes.find_first_not_of(kOuterBlanks);
  if (first == std::string_view::npos) return std::nullopt;
  const std::size_t last = bytes.find_last_not_of(kOuterBlanks) + 1;
  for (std::size_t begin = first - std::min(first, kOwnBlanksMax); begin <= first; ++begin)
    for (std::size_t end = last; end <= std::min(bytes.size(), last + kOwnBlanksMax); ++end)
      if (const auto part = bytes.substr(begin, end - begin); is_signed_binary_file(part)) return std::string(part);
  return std::nullopt;
}

/// Returns the line end that most lines have. Undoing any other could give a well-formed file with the wrong content.
const char* prevailing_line_end(std::string_view bytes) {
  const auto count = [&](std::string_view line_end) {
    std::size_t found = 0;
    for (std::size_t at = bytes.find(line_end); at != std::string_view::npos; at = bytes.find(line_end, at + 1))
      ++found;
    return found;
  };
  const std::size_t lines = count("\n");
  if (lines == 0) return "\r";
  if (2 * count("\r\r\n") > lines) return "\r\r\n";
  return 2 * count("\r\n") > lines ? "\r\n" : "\n";
}

bool has_converted_line_ends(std::string_view bytes) {
  for (std::size_t at = bytes.find('\n'); at != std::string_view::npos; at = bytes.find('\n', at + 1))
    if (at == 0 || bytes[at - 1] != '\r') return false;
  // A text file with Windows line ends is the wrong file, not a damaged one.
  return !is_utf8(bytes) && (bytes.starts_with('\r') || std::ranges::count(bytes, '\r') >= kConvertedLineEndsMin);
}

}  // namespace

Explanation describe_text_damage(std::string_view bytes) {
  std::string damage;
  if (is_marked_utf16(bytes))
    damage = "it was saved as UTF-16 text with a byte order mark, as `>` in PowerShell does";
  else if (without_byte_order_mark(bytes) != bytes)
    damage = "it was saved as text with a byte order mark";
  else if (has_converted_line_ends(bytes))
    damage = "its line ends were converted, as if it were text";
  else
    return {};
  return {"this must be a binary file, but " + damage,
          "Copy the original again without opening it in an editor. To send it by e-mail, put it in a ZIP archive."};
}

Result<std::string> restore_binary_file(std::string bytes, const std::string& file) {
  if (is_signed_binary_file(bytes)) return bytes;
  const std::string unmarked(without_byte_order_mark(bytes));
  for (const char* line_end : {prevailing_line_end(unmarked), "\n"})
    if (auto original = without_outer_blanks(absl::StrReplaceAll(unmarked, {{line_end, "\n"}})))
      return *std::move(original);
  if (Explanation damage = describe_text_damage(bytes); !damage.empty())
    return fail(Reason::MALFORMED, file, std::move(damage));
  return bytes;
}

}  // namespace kimberlite
