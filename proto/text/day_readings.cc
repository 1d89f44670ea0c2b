#include "proto/text/day_readings.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <charconv>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "proto/base/civil_time.h"
#include "proto/base/digits.h"
#include "proto/base/text_normalization.h"

namespace kimberlite {
namespace {

struct Words {
  std::map<std::string, std::string> months;  ///< the month number for each name; the map's keys come from name_key()
  std::set<std::string> filler_words;
  std::set<std::string> ordinal_suffixes;
};

const Words& known_words() {
  static const Words kWords = [] {
    const boost::json::value file = boost::json::parse(kMonthsFile);
    Words words;
    for (const auto& [number, names] : file.at("months").as_object())
      for (const auto& name : names.as_array()) words.months[name_key(name.as_string())] = number;
    for (const auto& word : file.at("beside").as_array()) words.filler_words.insert(name_key(word.as_string()));
    for (const auto& word : file.at("behind_numbers").as_array()) words.ordinal_suffixes.emplace(word.as_string());
    return words;
  }();
  return kWords;
}

/// Returns true for a time such as "0:00", "14:05:11.123", "00:00:00Z" or "12:00 AM".
bool is_time_of_day(std::string_view text) {
  // Accept UTC only at midnight, which is how databases write dates. Any other UTC time may fall on a different local
  // date.
  if (text.ends_with("Z")) return text.starts_with("00:00") && text.find_first_not_of("0:.Z") == std::string_view::npos;
  for (const std::string_view half : {" AM", " PM", "AM", "PM"})
    if (text.ends_with(half)) text.remove_suffix(half.size());
  const std::size_t colon = text.find(':');
  return (colon == 1 || colon == 2) && only_digits(text.substr(0, colon)) &&
         std::ranges::all_of(text, [](char c) { return is_decimal_digit(c) || c == ':' || c == '.'; });
}

std::string_view without_time(std::string_view text) {
  for (std::size_t at = text.find_first_of(" T"); at != std::string_view::npos; at = text.find_first_of(" T", at + 1))
    if (is_time_of_day(text.substr(at + 1))) return text.substr(0, at);
  return text;
}

/// Returns the number of a month from its name or an unambiguous prefix of it, or "" if none matches.
std::string month_named(const std::string& key) {
  constexpr std::size_t kLettersMin = 3;
  if (key.size() < kLettersMin) return "";
  std::string number;
  const auto& months = known_words().months;
  for (auto month = months.lower_bound(key); month != months.end() && month->first.starts_with(key); ++month) {
    if (month->first == key) return month->second;
    if (!number.empty() && number != month->second) return "";
    number = month->second;
  }
  return number;
}

/// Formats the parts as an ISO date. Returns "" if a part has the wrong number of digits.
std::string iso_date(std::string_view year, std::string_view month, std::string_view day) {
  if (year.size() != 4 || month.empty() || month.size() > 2 || day.size() > 2) return "";
  const auto two = [](std::string_view digits) { return (digits.size() < 2 ? "0" : "") + std::string(digits); };
  return std::string(year) + "-" + two(month) + "-" + two(day);
}

bool above_twelve(std::string_view digits) {
  return digits.size() == 2 && digits > "12";
}

DayReadings unambiguous_date(const std::string& date) {
  return {date, date, '\0'};
}

/// Reads a date that is written as one number: 20070131, or a spreadsheet's count of days since 1899-12-30.
DayReadings readings_of_number(const std::string& digits) {
  constexpr std::int32_t kFirstOfSpreadsheets = -25'569;
  constexpr std::string_view kFrom = "36526";  // 2000-01-01
  constexpr std::string_view kTo = "73050";    // 2099-12-31
  if (digits.size() == 8) return unambiguous_date(iso_date(digits.substr(0, 4), digits.substr(4, 2), digits.substr(6)));
  if (digits.size() != kFrom.size() || digits < kFrom || digits > kTo) return {};
  std::int32_t day = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), day);
  return unambiguous_date(format_date(kFirstOfSpreadsheets + day));
}

/// Reads a date with a month name: "31 Jan 2007", "January 31st, 2007", "mercredi 31 janvier 2007" or "31-Jan-07".
DayReadings readings_with_month_name(const std::vector<std::string>& parts) {
  std::string month;
  std::vector<std::string> numbers;
  for (const std::string& part : parts) {
    const std::string digits = part.substr(0, std::min(part.find_first_not_of("0123456789"), part.size()));
    const std::string key = name_key(part.substr(digits.size()));
    if (!digits.empty() && (key.empty() || known_words().ordinal_suffixes.contains(key))) {
      numbers.push_back(digits);
      continue;
    }
    const std::string named = digits.empty() ? month_named(key) : "";
    if (!named.empty() && month.empty())
      month = named;
    else if (!digits.empty() || !known_words().filler_words.contains(key))
      return {};
  }
  if (numbers.size() != 2 || month.empty()) return {};
  if (numbers[0].size() == 4) return unambiguous_date(iso_date(numbers[0], month, numbers[1]));
  return unambiguous_date(iso_date(numbers[1].size() == 2 ? "20" + numbers[1] : numbers[1], month, numbers[0]));
}

}  // namespace

DayReadings day_readings(std::string_view text) {
  std::string typed = to_upper_ascii(normalize_characters(text));
  for (const auto& [sign, mark] : {std::pair{"\u5E74", "-"}, {"\u6708", "-"}, {"\u65E5", ""}, {" \u0433.", ""}})
    for (std::size_t at = typed.find(sign); at != std::string::npos; at = typed.find(sign, at))
      typed.replace(at, std::string_view(sign).size(), mark);
  std::vector<std::string> parts{""};
  std::array<std::string, 2> marks;  // the separators between the first three parts
  for (const char c : without_time(typed)) {
    if (!std::string_view(" -/.,").contains(c)) {
      parts.back() += c;
      continue;
    }
    if (parts[0].empty()) return {};
    if (!parts.back().empty()) parts.emplace_back();
    if (c != ' ' && parts.size() <= 3) marks.at(parts.size() - 2) += c;
  }
  if (parts.back().empty()) parts.pop_back();
  if (!std::ranges::all_of(parts, only_digits)) return readings_with_month_name(parts);
  if (parts.size() == 1) return readings_of_number(parts[0]);
  if (parts.size() != 3 || marks[0].size() != 1 || marks[0] != marks[1] || marks[0] == ",") return {};
  if (parts[0].size() == 4) return unambiguous_date(iso_date(parts[0], parts[1], parts[2]));
  // Dates that are separated by points have the day first in every locale.
  const char known = marks[0] == "." || above_twelve(parts[0]) ? 'd' : above_twelve(parts[1]) ? 'm' : '\0';
  return {iso_date(parts[2], parts[1], parts[0]), iso_date(parts[2], parts[0], parts[1]), known};
}

}  // namespace kimberlite
