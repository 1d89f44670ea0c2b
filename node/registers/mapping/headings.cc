#include "node/registers/mapping/headings.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <map>
#include <optional>

#include "proto/base/assert.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

/// A known text, and the key under which headings.json lists it.
struct Heading {
  std::string name;
  std::string key;
};

struct Headings {
  /// the keys of each normalized heading, with the most likely field first
  std::map<std::string, std::vector<std::string>, std::less<>> columns;
  std::map<std::string, std::string, std::less<>> local_dates;
  std::map<std::string, std::string, std::less<>> statistics;
  /// units that may follow a heading, such as "ct", each with the field that it applies to
  std::vector<Heading> units;
  std::vector<Heading> other_units;    ///< units that no field uses, in words, each with its usual name
  std::vector<Heading> other_symbols;  ///< such units that contain a sign, such as "€" or "R$", in upper case
  std::vector<std::string> ledger_units;
  std::map<std::string, std::vector<std::string>, std::less<>> words;  ///< by list: normalized, the longest first
};

/// The letters of U+00C0 to U+00FF without their accents.
constexpr std::string_view kWithoutAccents = "aaaaaaaceeeeiiiidnooooo ouuuuytsaaaaaaaceeeeiiiidnooooo ouuuuyty";

bool is_between(char32_t value, char32_t first, char32_t last) {
  return value >= first && value <= last;
}

/// Normalizes one character to the form used in headings.json: lower case without accents, a space for a sign, and
/// kUnknownLetter for a letter of another script. `bytes` is the UTF-8 encoding of `value`.
std::string normalize_letter(char32_t value, std::string_view bytes) {
  constexpr char32_t kFirstAccent = 0xC0;
  constexpr char32_t kFullWidthOffset = 0xFEE0;
  if (is_between(value, 0xFF01, 0xFF5E)) value -= kFullWidthOffset;
  if (value < 0x80) {
    if (is_between(value, 'A', 'Z')) value += 'a' - 'A';
    return {is_between(value, 'a', 'z') || is_between(value, '0', '9') ? static_cast<char>(value) : ' '};
  }
  if (is_between(value, kFirstAccent, kFirstAccent + kWithoutAccents.size() - 1))
    return {kWithoutAccents[value - kFirstAccent]};
  // Some systems save an accent as a character of its own.
  if (is_between(value, 0x300, 0x36F)) return {};
  // Cyrillic capitals: U+0410 to U+042F are the basic Russian alphabet, and U+0400 to U+040F are additional letters.
  if (is_between(value, 0x400, 0x42F)) {
    const char32_t small = value + (value < 0x410 ? 0x50 : 0x20);
    return {static_cast<char>(0xC0 | (small >> 6U)), static_cast<char>(0x80 | (small & 0x3FU))};
  }
  const bool letter = is_between(value, 0x430, 0x52F) || is_between(value, 0x620, 0x64A) ||  // Cyrillic, Arabic
                      is_between(value, 0x4E00, 0x9FFF);                                     // Chinese
  if (letter) return std::string(bytes);
  const bool is_sign = value < kFirstAccent || is_between(value, 0x600, 0x66D) ||  // Latin-1 signs, Arabic marks
                       is_between(value, 0x2000, 0x2BFF) || is_between(value, 0x3000, 0x303F) ||
                       is_between(value, 0xFE00, 0xFF20) || is_between(value, 0xFFE0, 0xFFE6) || value == 0x58F ||
                       value == 0xE3F;  // the signs of the dram and the baht
  return is_sign ? " " : std::string(kUnknownLetter);
}

/// Returns true for a unit such as "€" or "R$". Normalization removes signs, so it is searched for in the raw text.
bool has_sign(std::string_view unit) {
  return normalized_words(unit).empty() || unit.find_first_of("$/'") != std::string_view::npos ||
         unit.contains("\u20B5");
}

void sort_longest_first(std::vector<std::string>& words) {
  std::ranges::sort(words, std::greater<>(), [](const std::string& word) { return std::pair(word.size(), word); });
}

const Headings& known_headings() {
  static const Headings kHeadings = [] {
    const boost::json::value file = boost::json::parse(kHeadingsFile);
    const auto read = [&](std::string_view part) {
      std::vector<Heading> all;
      for (const auto& [key, names] : file.at(part).as_object())
        for (const auto& name : names.as_array()) all.push_back({std::string(name.as_string()), std::string(key)});
      return all;
    };
    Headings known;
    for (const auto& [name, key] : read("columns")) known.columns[name].push_back(key);
    for (const auto& [name, key] : read("local_dates")) known.local_dates[normalized_words(name)] = key;
    for (const auto& [name, key] : read("statistics")) known.statistics[normalized_words(name)] = key;
    known.units = read("units");
    for (const auto& [name, key] : known.units)
      if (key == "usd" || key == "carats") known.ledger_units.push_back(name);
    sort_longest_first(known.ledger_units);
    for (const auto& [name, key] : read("other_units"))
      if (has_sign(name))
        known.other_symbols.push_back({to_upper_ascii(name), key});
      else
        known.other_units.push_back({normalized_words(name), key});
    for (const auto& [word, list] : read("words")) known.words[list].push_back(normalized_words(word));
    for (auto& [list, words] : known.words) sort_longest_first(words);
    return known;
  }();
  return kHeadings;
}

const std::vector<std::string>& words_of(WordList list) {
  const auto found = known_headings().words.find(list.name);
  KIMBERLITE_ASSERT(found != known_headings().words.end(), "headings.json has every list of words");
  return found->second;
}

/// Returns the position of `phrase` as whole words in the normalized text, or npos. Chinese has no spaces between
/// words, so it matches anywhere.
std::size_t find_phrase(std::string_view words, std::string_view phrase) {
  const bool is_chinese = first_code_point(phrase).value >= 0x4E00;
  for (std::size_t at = words.find(phrase); at != std::string_view::npos; at = words.find(phrase, at + 1)) {
    const std::size_t end = at + phrase.size();
    if (is_chinese || ((at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' '))) return at;
  }
  return std::string_view::npos;
}

std::string without_phrases(const std::vector<std::string>& phrases, std::string_view text) {
  std::string words = normalized_words(text);
  for (const std::string& phrase : phrases)
    for (std::size_t at = find_phrase(words, phrase); at != std::string::npos; at = find_phrase(words, phrase))
      words.replace(at, phrase.size(), " ");
  return normalized_words(words);
}

/// Finds a unit such as "R$" in the text. Returns its name, and the text without it.
std::optional<Heading> take_other_symbol(std::string_view text) {
  const auto is_letter = [](char c) { return c >= 'A' && c <= 'Z'; };
  std::string upper = to_upper_ascii(text);
  for (const auto& [symbol, name] : known_headings().other_symbols) {
    for (std::size_t at = upper.find(symbol); at != std::string::npos; at = upper.find(symbol, at + 1)) {
      const std::size_t end = at + symbol.size();
      // "US$" does not contain the Singapore dollar, "S$".
      if (is_letter(symbol.front()) && at > 0 && is_letter(upper[at - 1])) continue;
      if (is_letter(symbol.back()) && end < upper.size() && is_letter(upper[end]) && symbol.front() != '/') continue;
      return Heading{upper.replace(at, symbol.size(), " "), name};
    }
  }
  return std::nullopt;
}

/// Removes `word` from the start or end of the heading `words`. For example, removing "eur" turns "value eur" and "eur
/// value" into "value". Returns nullopt if the word is at neither end.
std::optional<std::string_view> without_outer_word(std::string_view words, std::string_view word) {
  if (word.empty() || words.size() <= word.size()) return std::nullopt;
  if (words.ends_with(word) && words[words.size() - word.size() - 1] == ' ')
    words.remove_suffix(word.size() + 1);
  else if (words.starts_with(word) && words[word.size()] == ' ')
    words.remove_prefix(word.size() + 1);
  else
    return std::nullopt;
  for (const std::string_view one : {" in", " en", " em", " \u0432"})
    if (words.ends_with(one)) words.remove_suffix(one.size());
  return words;
}

std::vector<std::string> keys_of_words(std::optional<std::string_view> words) {
  const auto& columns = known_headings().columns;
  const auto found = words ? columns.find(*words) : columns.end();
  return found == columns.end() ? std::vector<std::string>() : found->second;
}

/// Looks up a normalized heading that has no unit, or has the unit of its field.
HeadingMeaning meaning_in_ledger_units(std::string_view words) {
  if (auto keys = keys_of_words(words); !keys.empty()) return {std::move(keys), false, {}};
  for (const auto& [unit, key] : known_headings().units) {
    const auto keys = keys_of_words(without_outer_word(words, unit));
    if (std::ranges::contains(keys, key)) return {{key}, true, {}};
  }
  return {};
}

/// Returns the key of the amount that a heading mentions anywhere, if any.
std::vector<std::string> amount_keys_in(std::string_view words) {
  if (contains_word(Word::kAmount, words)) return {"usd"};
  return contains_word(Word::kWeight, words) ? std::vector<std::string>{"carats"} : std::vector<std::string>();
}

/// Returns the normalized heading without a date format such as "dd/mm/yyyy".
std::string without_date_format(std::string_view name) {
  const std::string words = normalized_words(name);
  std::string_view heading = words;
  for (const auto& [format, key] : known_headings().units)
    if (key == "issue_date") heading = without_outer_word(heading, format).value_or(heading);
  return std::string(heading);
}

}  // namespace

std::string normalized_words(std::string_view text) {
  std::string words;
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    if (next.bytes == 0) return {};
    const std::string letter = normalize_letter(next.value, text.substr(0, next.bytes));
    text.remove_prefix(next.bytes);
    if (letter != " " || (!words.empty() && words.back() != ' ')) words += letter;
  }
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

std::vector<std::string> split_words(const std::string& text) {
  return absl::StrSplit(text, ' ', absl::SkipEmpty());
}

HeadingMeaning meaning_of_heading(std::string_view name) {
  const auto symbol = take_other_symbol(name);
  // A translation into an unsupported script may follow a known heading.
  std::string words = normalized_words(symbol ? symbol->name : name);
  words = normalized_words(absl::StrReplaceAll(words, {{std::string(kUnknownLetter), ""}}));
  HeadingMeaning meaning = meaning_in_ledger_units(words);
  if (symbol) {
    // The slash in "Weight/ct" does not mean "per carat".
    HeadingMeaning whole = meaning_in_ledger_units(normalized_words(name));
    if (name.contains('/') && whole.is("carats") && symbol->key == "per carat") return whole;
    return {meaning.keys.empty() ? amount_keys_in(words) : std::move(meaning.keys), false, symbol->key};
  }
  if (!meaning.keys.empty()) return meaning;
  for (const auto& [unit, sign] : known_headings().other_units) {
    const auto base = without_outer_word(words, unit);
    if (auto keys = base ? meaning_in_ledger_units(*base).keys : meaning.keys; !keys.empty())
      return {std::move(keys), false, sign};
  }
  if (auto keys = amount_keys_in(words); !keys.empty() && !other_unit_in(name).empty())
    return {std::move(keys), false, other_unit_in(name)};
  return meaning;
}

std::string local_date_key_of(std::string_view name) {
  const auto& dates = known_headings().local_dates;
  const auto found = dates.find(without_date_format(name));
  return found == dates.end() ? std::string() : found->second;
}

bool is_bare_date_heading(std::string_view name) {
  return is_word(Word::kDate, without_date_format(name));
}

std::string statistics_key_of(std::string_view name) {
  const auto& statistics = known_headings().statistics;
  const auto found = statistics.find(normalized_words(name));
  return found == statistics.end() ? std::string() : found->second;
}

bool is_word(WordList list, std::string_view text) {
  return std::ranges::count(words_of(list), normalized_words(text)) > 0;
}

bool begins_with_word(WordList list, std::string_view text) {
  const std::string words = normalized_words(text);
  return std::ranges::any_of(words_of(list), [&](const std::string& word) {
    return words.starts_with(word) && (words.size() == word.size() || words[word.size()] == ' ');
  });
}

bool contains_word(WordList list, std::string_view text) {
  const std::string words = normalized_words(text);
  return std::ranges::any_of(words_of(list),
                             [&](const std::string& word) { return find_phrase(words, word) != std::string::npos; });
}

std::string without_words(WordList list, std::string_view text) {
  return without_phrases(words_of(list), text);
}

bool mentions_cancellation(std::string_view text) {
  return contains_word(Word::kCancelled, text) || begins_with_word(Word::kUnissued, text);
}

bool is_ledger_unit(std::string_view text) {
  const bool has_name = text.contains('$') || !normalized_words(text).empty();
  return has_name && without_ledger_units(text).empty() && other_unit_in(text).empty();
}

std::string without_ledger_units(std::string_view text) {
  return without_phrases(known_headings().ledger_units, text);
}

std::string other_unit_in(std::string_view text) {
  constexpr std::size_t kAbbreviationBytesMax = 2;
  if (const auto symbol = take_other_symbol(text)) return symbol->key;
  // The currency of Sierra Leone is part of the country's name.
  const std::string words = absl::StrReplaceAll(normalized_words(text), {{"sierra leone", "sierra"}});
  for (const auto& [unit, name] : known_headings().other_units) {
    // An abbreviation such as "g" may be a person's initial, unless it stands alone or refers to the amounts.
    const bool may_be_initial = unit.size() <= kAbbreviationBytesMax && words != unit;
    if (find_phrase(words, unit) == std::string::npos) continue;
    if (!may_be_initial || contains_word(Word::kWeight, words) || contains_word(Word::kAmount, words)) return name;
  }
  return {};
}

}  // namespace kimberlite::registers
