#include "node/registers/rows/long_amounts.h"

#include <algorithm>
#include <string>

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

}  // namespace kimberlite::registers
