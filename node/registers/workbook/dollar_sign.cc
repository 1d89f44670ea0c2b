#include "node/registers/workbook/dollar_sign.h"

#include <array>
#include <charconv>
#include <cstdint>
#include <string>
#include <utility>

namespace kimberlite::registers {
namespace {

/// Dollars, pesos and escudos whose code begins with their country's code.
constexpr auto kNationalDollars =
    std::to_array<std::string_view>({"ARS", "AUD", "BBD", "BMD", "BND", "BRL", "BSD", "BZD", "CAD", "CLP", "COP",
                                     "CUP", "CVE", "DOP", "FJD", "GYD", "HKD", "JMD", "KYD", "LRD", "MOP", "MXN",
                                     "NAD", "NIO", "NZD", "SBD", "SGD", "SRD", "TOP", "TTD", "TWD", "UYU", "WST"});

/// Dollars that further countries use.
constexpr auto kSharedDollars = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"AUD", "CC CX KI NF NR TV"}, {"NZD", "CK NU PN TK"}, {"XCD", "AG AI DM GD KN LC MS VC"}});

/// The Windows locales of the countries above.
constexpr auto kDollarLocales = std::to_array<std::pair<std::uint32_t, std::string_view>>(
    {{0x0404, "TW"}, {0x0416, "BR"}, {0x045D, "CA"}, {0x047A, "CL"}, {0x047C, "CA"}, {0x0481, "NZ"}, {0x080A, "MX"},
     {0x083E, "BN"}, {0x085D, "CA"}, {0x0C04, "HK"}, {0x0C09, "AU"}, {0x0C0C, "CA"}, {0x1004, "SG"}, {0x1009, "CA"},
     {0x1404, "MO"}, {0x1409, "NZ"}, {0x1C0A, "DO"}, {0x2009, "JM"}, {0x2409, "AG"}, {0x240A, "CO"}, {0x2809, "BZ"},
     {0x2C09, "TT"}, {0x2C0A, "AR"}, {0x340A, "CL"}, {0x380A, "UY"}, {0x3C09, "HK"}, {0x4809, "SG"}, {0x4C0A, "NI"},
     {0x5C0A, "CU"}, {0x8009, "NA"}, {0x8036, "NA"}});

}  // namespace

std::string_view other_dollar_of_country(std::string_view country) {
  if (country.size() != 2) return {};
  const std::string code{static_cast<char>(country[0] & ~0x20), static_cast<char>(country[1] & ~0x20)};
  for (const std::string_view currency : kNationalDollars)
    if (currency.starts_with(code)) return currency;
  for (const auto& [currency, countries] : kSharedDollars)
    if (countries.contains(code)) return currency;
  return {};
}

std::string_view other_dollar_of_locale(std::string_view locale) {
  // The part behind a comma, and the upper bits of a number, select a calendar and digits.
  constexpr std::uint32_t kLanguageBits = 0xFFFF;
  locale = locale.substr(0, locale.find(','));
  if (locale.contains('-')) return other_dollar_of_country(locale.substr(locale.rfind('-') + 1));
  std::uint32_t id = 0;
  std::from_chars(locale.data(), locale.data() + locale.size(), id, 16);
  for (const auto& [known, country] : kDollarLocales)
    if (known == (id & kLanguageBits)) return other_dollar_of_country(country);
  return {};
}

}  // namespace kimberlite::registers
