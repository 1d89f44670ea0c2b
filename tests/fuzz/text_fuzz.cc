// Fuzzes the text parsers: decimals, dates, times, hex, base64 and typed values. Parsed values must survive a round
// trip, every number must format, and every text must be made printable.
#include <cstring>

#include "edits.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/host_port.h"
#include "proto/base/printable.h"
#include "proto/base/utf8.h"
#include "proto/text/countries.h"
#include "proto/text/typed_value.h"

namespace {

using namespace kimberlite;

void check_decimal(const std::string& text) {
  const auto value = parse_hundredths(text);
  if (!value) {
    KIMBERLITE_ASSERT(value.error().reason == Reason::BAD_AMOUNT, "every amount error has the reason BAD_AMOUNT");
    return;
  }
  std::string full = text.find('.') == std::string::npos ? text + "." : text;
  while (full.size() - full.find('.') < 3) full += "0";
  KIMBERLITE_ASSERT(format_hundredths(*value) == full, "the parsed amount equals the input");
}

void check_time(const std::string& text) {
  if (const auto day = parse_date(text)) KIMBERLITE_ASSERT(format_date(*day) == text, "a day has one text");
  if (const auto time = parse_time(text)) {
    KIMBERLITE_ASSERT(parse_time(format_time(*time)).value() == *time, "a time survives a round trip");
    KIMBERLITE_ASSERT(format_date(day_of(*time)) == text.substr(0, 10), "the day of a time matches its date part");
  }
}

/// Checks that normalizing a typed value preserves its meaning, and that normalizing it again changes nothing.
void check_typed(const std::string& text) {
  const auto amount = parse_typed_amount(text);
  KIMBERLITE_ASSERT(!amount || parse_typed_amount(format_hundredths(*amount)) == *amount,
                    "a typed amount survives a round trip");
  if (const auto exact = parse_hundredths(text))
    KIMBERLITE_ASSERT(amount == *exact, "lenient parsing does not change an exact amount");
  if (const auto day = parse_typed_date(text))
    KIMBERLITE_ASSERT(parse_typed_date(format_date(*day)) == *day, "a typed date survives a round trip");
  if (const auto day = parse_date(text))
    KIMBERLITE_ASSERT(parse_typed_date(text) == *day, "lenient parsing does not change an exact date");
  const auto [number, suggestion] = parse_typed_number(text);
  KIMBERLITE_ASSERT(number.empty() || parse_typed_number(number).number == number,
                    "a typed number survives a round trip");
  KIMBERLITE_ASSERT(suggestion.empty() || (number != suggestion && is_certificate_number(suggestion)),
                    "a suggestion is a valid certificate number that differs from the parsed number");
  KIMBERLITE_ASSERT(!is_certificate_number(text) || number == text, "a valid certificate number is unchanged");
  if (const auto country = country_of(text, {}))
    KIMBERLITE_ASSERT(country_of(country->code, {}) == country, "a country code resolves to the same country");
  if (const auto list = parse_typed_list(text); list && is_utf8(text))
    for (const std::string& entry : *list)
      KIMBERLITE_ASSERT(parse_typed_list(entry) == std::vector{entry}, "a list entry is not split again");
  const auto address = parse_host_port(text, {});
  KIMBERLITE_ASSERT(!address || parse_host_port(address->to_string(), {}) == *address,
                    "an address survives a round trip");
}

void check_encoding(const std::string& text) {
  KIMBERLITE_ASSERT(from_hex(to_hex(text)) == text && from_base64(to_base64(text)) == text,
                    "bytes survive a round trip through hex and base64");
  if (const auto bytes = from_base64(text)) KIMBERLITE_ASSERT(to_base64(*bytes) == text, "base64 has one form");
}

void check_printable(const std::string& text) {
  const std::string shown = printable(text);
  KIMBERLITE_ASSERT(is_utf8(shown) && printable(shown) == shown,
                    "printable() returns UTF-8 that needs no further escaping");
  const std::string_view beginning = utf8_prefix(text, text.size() / 2);
  KIMBERLITE_ASSERT(beginning.size() <= text.size() / 2 && (!is_utf8(text) || is_utf8(beginning)),
                    "truncation respects the limit and keeps UTF-8 valid");
}

void check_number(std::int64_t number) {
  KIMBERLITE_ASSERT(!format_time(TimeMs{number}).empty() && !format_date(day_of(TimeMs{number})).empty(),
                    "every time can be formatted");
  const std::string text = format_hundredths(number);
  KIMBERLITE_ASSERT(format_hundredths_grouped(number).size() >= text.size(), "every amount can be formatted");
  if (number >= 0 && text.size() <= 19)
    KIMBERLITE_ASSERT(parse_hundredths(text).value() == number, "an amount survives a round trip");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text = fuzz::text_of(data, size);
  check_decimal(text);
  check_time(text);
  check_typed(text);
  for (const char* typed : {"US$ 1.234,50", "31/1/2007 0:00:00", "bw 0000004", "BW 1; BW 2", "[2001:db8::1]:7000"})
    check_typed(fuzz::apply_edits(typed, data, size));
  check_encoding(text);
  check_printable(text);
  std::int64_t number = 0;
  if (size >= sizeof number) {
    std::memcpy(&number, data, sizeof number);
    check_number(number);
  }
  return 0;
}
