#include "node/registers/rows/dates_and_amounts.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <vector>

#include "proto/base/civil_time.h"
#include "proto/base/digits.h"

namespace kimberlite::registers {

std::optional<LongAmount> long_amount(std::string_view text, Notation notation, AmountUnit unit) {
  constexpr std::size_t kDecimals = 2;
  constexpr std::size_t kNoiseDigits = 3;
  const std::size_t mark = text.find_last_of(".,", text.find_last_of("0123456789"));
  if (mark == std::string_view::npos) return std::nullopt;
  const std::size_t end = std::min(text.find_first_not_of("0123456789", mark + 1), text.size());
  const std::size_t cut = mark + 1 + kDecimals;
  if (end <= cut || parse_typed_amount(text, notation, unit)) return std::nullopt;
  const char other = text[mark] == '.' ? ',' : '.';
  if (notation.decimal_separator == '\0' && parse_typed_amount(text, {other}, unit)) return std::nullopt;
  const auto down = parse_typed_amount(std::string(text.substr(0, cut)).append(text.substr(end)), notation, unit);
  if (!down) return std::nullopt;
  std::string_view rest = text.substr(cut, end - cut);
  rest = rest.substr(0, rest.find_last_not_of('0') + 1);
  return LongAmount{.down = *down,
                    .nearest = *down + (rest >= "5" ? 1 : 0),
                    .is_noise = rest.size() > kNoiseDigits && (rest.starts_with("000") || rest.starts_with("999"))};
}

std::string short_date(std::string_view text, char order) {
  constexpr std::size_t kShortDateBytesMax = 8;
  const std::string date(text.substr(0, text.find(' ')));
  const std::size_t mark = date.find_first_of("/-.");
  if (date.size() > kShortDateBytesMax || mark == std::string::npos || (date[mark] == '.' && order != 'd')) return {};
  const std::vector<std::string> parts = absl::StrSplit(date, date[mark]);
  const auto is_part = [](const std::string& part) { return only_digits(part) && part.size() <= 2; };
  if (parts.size() != 3 || !std::ranges::all_of(parts, is_part)) return {};
  const std::string& year = parts[order == 'y' ? 0 : 2];
  const std::string& month = parts[order == 'm' ? 0 : 1];
  const std::string& day = parts[order == 'd' ? 0 : order == 'm' ? 1 : 2];
  const auto parsed = parse_typed_date(absl::StrCat("20", year, "-", month, "-", day).append(text.substr(date.size())));
  return parsed ? format_date(*parsed) : std::string();
}

bool is_short_date(std::string_view text) {
  return std::ranges::any_of(kDateOrders, [&](char order) { return !short_date(text, order).empty(); });
}

bool may_be_date(std::string_view text) {
  return parse_typed_date(text, {0, 'd'}) || parse_typed_date(text, {0, 'm'}) || is_short_date(text);
}

}  // namespace kimberlite::registers
