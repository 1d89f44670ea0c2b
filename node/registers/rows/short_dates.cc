#include "node/registers/rows/short_dates.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <vector>

#include "proto/base/civil_time.h"
#include "proto/base/digits.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {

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

}  // namespace kimberlite::registers
