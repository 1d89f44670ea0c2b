#include "node/registers/headings.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <string>

#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

/// A known heading, and the JSON key of the field that it usually means.
struct Heading {
  std::string name;  ///< in lower case, without accents and punctuation
  std::string key;
};

struct Headings {
  std::vector<Heading> columns;
  /// units that may follow a heading, such as "ct", each with the field that it applies to
  std::vector<Heading> units;
  std::vector<Heading> other_units;  ///< units that no field uses, each with its usual symbol
  std::vector<std::string> totals;
  std::vector<std::string> cancelled;
};

const Headings& known_headings() {
  static const Headings kHeadings = [] {
    const boost::json::value file = boost::json::parse(kHeadingsFile);
    const auto read = [&](std::string_view part) {
      std::vector<Heading> all;
      for (const auto& [key, names] : file.at(part).as_object())
        for (const auto& name : names.as_array()) all.push_back({std::string(name.as_string()), std::string(key)});
      return all;
    };
    const auto words = [](const boost::json::value& list) {
      std::vector<std::string> all;
      for (const auto& word : list.as_array()) all.emplace_back(word.as_string());
      return all;
    };
    return Headings{read("columns"), read("units"), read("other_units"), words(file.at("words").at("total")),
                    words(file.at("words").at("cancelled"))};
  }();
  return kHeadings;
}

/// The letters of U+00C0 to U+00FF without their accents.
constexpr std::string_view kWithoutAccents = "aaaaaaaceeeeiiiidnooooo ouuuuytsaaaaaaaceeeeiiiidnooooo ouuuuyty";

bool is_between(char32_t value, char32_t first, char32_t last) {
  return value >= first && value <= last;
}

/// Normalizes one character to the form used in headings.json: lower case without accents, or a space if it is not a
/// letter or digit. `bytes` is the UTF-8 encoding of `value`.
std::string normalize_letter(char32_t value, std::string_view bytes) {
  constexpr char32_t kFirstAccent = 0xC0;
  if (value < 0x80) {
    if (is_between(value, 'A', 'Z')) value += 'a' - 'A';
    return {is_between(value, 'a', 'z') || is_between(value, '0', '9') ? static_cast<char>(value) : ' '};
  }
  if (is_between(value, kFirstAccent, kFirstAccent + kWithoutAccents.size() - 1))
    return {kWithoutAccents[value - kFirstAccent]};
  // Cyrillic capitals: U+0410 to U+042F are the basic Russian alphabet, and U+0400 to U+040F are additional letters.
  if (is_between(value, 0x400, 0x42F)) {
    const char32_t small = value + (value < 0x410 ? 0x50 : 0x20);
    return {static_cast<char>(0xC0 | (small >> 6U)), static_cast<char>(0x80 | (small & 0x3FU))};
  }
  const bool letter = is_between(value, 0x430, 0x52F) || is_between(value, 0x620, 0x64A) ||  // Cyrillic, Arabic
                      is_between(value, 0x4E00, 0x9FFF);                                     // Chinese
  return letter ? std::string(bytes) : " ";
}

/// Normalizes a heading: "numero du certificat" for "Numéro du certificat:", and "weight ct" for "Weight (ct)".
std::string heading_words(std::string_view name) {
  std::string words;
  while (!name.empty()) {
    const CodePoint next = first_code_point(name);
    if (next.bytes == 0) return {};
    const std::string letter = normalize_letter(next.value, name.substr(0, next.bytes));
    name.remove_prefix(next.bytes);
    if (letter != " " || (!words.empty() && words.back() != ' ')) words += letter;
  }
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

/// Removes `word` from the start or end of the heading `words`. For example, removing "eur" turns "value eur" and "eur
/// value" into "value". Returns nullopt if the word is at neither end.
std::optional<std::string> without_word(std::string_view words, std::string_view word) {
  if (word.empty() || words.size() <= word.size()) return std::nullopt;
  if (words.ends_with(" " + std::string(word)))
    words.remove_suffix(word.size() + 1);
  else if (words.starts_with(std::string(word) + " "))
    words.remove_prefix(word.size() + 1);
  else
    return std::nullopt;
  for (const std::string_view one : {" in", " en", " em", " \u0432"})
    if (words.ends_with(one)) words.remove_suffix(one.size());
  return std::string(words);
}

std::vector<std::string> keys_of_words(std::string_view words) {
  std::vector<std::string> keys;
  for (const auto& [heading, key] : known_headings().columns)
    if (heading == words) keys.push_back(key);
  return keys;
}

/// Returns true for a symbol such as "€". Normalization removes symbols, so they are searched for in the raw heading.
bool is_currency_symbol(std::string_view unit) {
  return heading_words(unit).empty();
}

bool begins_with_word(std::string_view cell, const std::vector<std::string>& words) {
  constexpr std::size_t kCellBytesMax = 200;
  if (cell.size() > kCellBytesMax) return false;
  const std::string normalized = heading_words(cell);
  return std::ranges::any_of(
      words, [&](const std::string& word) { return normalized == word || normalized.starts_with(word + " "); });
}

}  // namespace

HeadingMeaning meaning_of_heading(std::string_view name) {
  const std::string words = heading_words(name);
  const Headings& known = known_headings();
  HeadingMeaning meaning{keys_of_words(words), false, {}};
  for (const auto& [unit, sign] : known.other_units)
    if (is_currency_symbol(unit) && name.find(unit) != std::string_view::npos) meaning.other_unit = sign;
  if (!meaning.keys.empty()) return meaning;
  for (const auto& [unit, key] : known.units) {
    const auto base = without_word(words, unit);
    const auto keys = base ? keys_of_words(*base) : std::vector<std::string>();
    if (std::ranges::find(keys, key) != keys.end()) return {{key}, true, {}};
  }
  for (const auto& [unit, sign] : known.other_units) {
    const auto base = is_currency_symbol(unit) ? std::nullopt : without_word(words, heading_words(unit));
    if (base) meaning.keys = keys_of_words(*base);
    if (!meaning.keys.empty()) return {std::move(meaning.keys), false, sign};
  }
  return meaning;
}

bool is_total_label(std::string_view cell) {
  return begins_with_word(cell, known_headings().totals);
}

bool is_cancelled_label(std::string_view cell) {
  return begins_with_word(cell, known_headings().cancelled);
}

}  // namespace kimberlite::registers
