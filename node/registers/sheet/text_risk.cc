#include "node/registers/sheet/text_risk.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <span>
#include <vector>

#include "node/registers/mapping/headings.h"
#include "node/registers/statistics/report_period.h"
#include "proto/base/digits.h"
#include "proto/base/printable.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {
namespace {

/// Only this much of a text is analyzed. A longer text is never harmless.
constexpr std::size_t kAnalyzedBytesMax = 1'000;
/// The most words in the name of a country.
constexpr std::size_t kCountryWordsMax = 6;

/// Returns true for a normalized word that is part of a date or period, such as "2026", "05", "1st", "q3" or "march".
bool is_date_word(const std::string& word) {
  if (only_digits(word)) return word.size() <= 2 || is_year(word);
  const std::size_t digits = std::min(word.find_first_not_of("0123456789"), word.size());
  if (digits > 0 && digits <= 2 && is_word(Word::kTitle, word.substr(digits))) return true;
  return month_number(word) > 0 || (std::ranges::any_of(word, is_decimal_digit) && parse_written_period(word));
}

struct Countries {
  std::set<std::string> named;  ///< codes of the countries that are named in full
  std::string rest;             ///< the other words; it also lacks country codes
};

Countries split_countries(std::string_view text) {
  constexpr std::size_t kCodeBytesMax = 3;
  const std::vector<std::string> words = split_words(normalized_words(text));
  Countries found;
  for (std::size_t at = 0; at < words.size();) {
    std::size_t count = std::min(kCountryWordsMax, words.size() - at);
    for (; count > 0; --count) {
      const std::string name = absl::StrJoin(std::span(words).subspan(at, count), " ");
      const auto country = name.contains(kUnknownLetter) || only_digits(name) ? std::nullopt : country_of(name, {});
      if (country && name.size() > kCodeBytesMax) found.named.insert(country->code);
      // Many short words are also codes, so a code counts only in capitals.
      if (country &&
          (name.size() > kCodeBytesMax || (is_known_country(country->code) && text.contains(to_upper_ascii(name)))))
        break;
    }
    if (count == 0) found.rest.append(words[at]).append(" ");
    at += std::max<std::size_t>(count, 1);
  }
  return found;
}

/// Returns true if the text consists only of words that never change the meaning of a table.
bool has_only_title_words(std::string_view text) {
  std::string rest = without_ledger_units(split_countries(text).rest);
  for (const WordList list : {Word::kTotal, Word::kValid, Word::kWeight, Word::kAmount, Word::kProduction,
                              Word::kExports, Word::kImports, Word::kTitle})
    rest = without_words(list, rest);
  return std::ranges::all_of(split_words(rest), [](const std::string& word) {
    return is_date_word(word) || is_word(Word::kQuarter, word) || is_word(Word::kHalfYear, word);
  });
}

bool mentions_amounts(std::string_view text) {
  const std::string words = without_ledger_units(text);
  return contains_word(Word::kAmount, words) || contains_word(Word::kWeight, words) ||
         contains_word(Word::kUnit, words);
}

/// Returns true if the text names a unit, unless that is probably part of a name, as in "Rand Refinery Building".
bool states_other_unit(std::string_view text) {
  const std::string unit = other_unit_in(text);
  if (unit.empty()) return false;
  if (unit == "per carat" || unit == "%") return contains_word(Word::kAmount, text);
  const std::string normalized = normalized_words(text);
  const std::vector<std::string> words = split_words(normalized);
  const auto is_in = [](const std::string& word) {
    return word == "in" || word == "en" || word == "em" || word == "\u0432";
  };
  const bool is_code_or_sign =
      text.contains(unit) || text.contains('(') || text.contains("000") || other_unit_in(normalized).empty();
  return words.size() <= 2 || is_code_or_sign || mentions_amounts(text) || std::ranges::any_of(words, is_in);
}

/// Returns true if the text could name another country's dollar, as "Value in AU $" does.
bool may_name_other_dollar(std::string_view text) {
  const std::vector<std::string> words = split_words(normalized_words(text));
  const auto has = [&](std::string_view word) { return std::ranges::count(words, word) > 0; };
  if ((!text.contains('$') && !has("dollar") && !has("dollars")) || has("us") || has("usd")) return false;
  return std::ranges::any_of(words, [&](const std::string& word) {
    // "Au" is also a French word, so it counts only in capitals beside the sign.
    const std::string code = to_upper_ascii(word);
    const bool is_beside_sign = text.contains(code + " $") || text.contains("$ " + code);
    const auto country = is_word(Word::kTitle, word) && !is_beside_sign ? std::nullopt : country_of(word, {});
    return country && country->code != "US";
  });
}

/// Returns true for a line such as "Signed: G. Rand, 5 January", in which the other words are a name and a date.
bool is_signature(std::string_view text) {
  constexpr std::size_t kNameWordsMax = 5;
  if (!begins_with_word(Word::kSignature, text) || mentions_amounts(text) || text.contains('$')) return false;
  const auto words = split_words(without_words(Word::kSignature, text));
  const auto is_name = [](const std::string& word) { return !is_date_word(word) && !is_word(Word::kTitle, word); };
  const auto has_figure = [](const std::string& word) {
    return !is_date_word(word) && std::ranges::any_of(word, is_decimal_digit);
  };
  return static_cast<std::size_t>(std::ranges::count_if(words, is_name)) <= kNameWordsMax &&
         std::ranges::none_of(words, has_figure) &&
         (std::ranges::count(words, "in") == 0 || other_unit_in(text).empty());
}

}  // namespace

Risk risk_of(std::string_view text) {
  const std::string_view start = utf8_prefix(text, kAnalyzedBytesMax);
  if (!is_utf8(start)) return Risk::kUnknown;
  if (mentions_cancellation(start)) return Risk::kCancelled;
  if (contains_word(Word::kCumulative, start) || contains_word(Word::kException, start))
    return states_other_unit(start) ? Risk::kUnit : Risk::kAmounts;
  if (start.size() == text.size() && is_signature(text)) return Risk::kNone;
  if (states_other_unit(start)) return Risk::kUnit;
  if (may_name_other_dollar(start)) return Risk::kAmounts;
  if (start.size() == text.size() && has_only_title_words(text)) return Risk::kNone;
  return mentions_amounts(start) ? Risk::kAmounts : Risk::kUnknown;
}

std::set<std::string> countries_in(std::string_view text) {
  return split_countries(utf8_prefix(text, kAnalyzedBytesMax)).named;
}

std::string masked_text(const std::string& text, bool with_figures) {
  if (mentions_cancellation(text)) return text;
  const auto is_masked = [&](const std::string& part) {
    return is_date_word(part) || (with_figures && only_digits(part));
  };
  std::vector<std::string> words = split_words(text);
  for (std::string& word : words) {
    const auto parts = split_words(normalized_words(word));
    if (!parts.empty() && std::ranges::all_of(parts, is_masked) && other_unit_in(word).empty()) word = "#";
  }
  return absl::StrJoin(words, " ");
}

}  // namespace kimberlite::registers
