#include "node/office/erasure/mentions.h"

#include <algorithm>
#include <map>

#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"

namespace kimberlite::office {
namespace {

/// The shortest search keys of several words and of one word. Shorter ones are often ordinary language.
constexpr std::size_t kPhraseBytesMin = 7;
constexpr std::size_t kSingleWordLettersMin = 12;

/// Thai, Lao, Chinese and Japanese have no spaces between words.
bool is_unspaced_letter(char32_t letter) {
  return (letter >= 0x0e00 && letter <= 0x0eff) || (letter >= 0x2e80 && letter <= 0x9fff);
}

bool is_combining_accent(char32_t letter) {
  return (letter >= 0x0300 && letter <= 0x036f) || (letter >= 0x064b && letter <= 0x065f);
}

/// A text's search key. The maps lead from the places in the key where words start and end to those in the text.
struct KeyedWords {
  std::string key;
  std::size_t letters{};
  std::map<std::size_t, std::size_t> starts;
  std::map<std::size_t, std::size_t> ends;
};

KeyedWords keyed_words(std::string_view text) {
  KeyedWords words;
  bool is_in_word = false;
  for (std::size_t at = 0, bytes = 0; at < text.size(); at += bytes) {
    const CodePoint letter = first_code_point(text.substr(at));
    bytes = std::max<std::size_t>(letter.bytes, 1);
    const std::string key = search_key(text.substr(at, bytes));
    if (key.empty() && !(is_in_word && is_combining_accent(letter.value))) {
      is_in_word = false;
      continue;
    }
    if (is_in_word && !is_unspaced_letter(letter.value))
      words.ends.erase(words.key.size());
    else
      words.starts[words.key.size()] = at;
    words.key += key;
    ++words.letters;
    words.ends[words.key.size()] = at + bytes;
    is_in_word = !is_unspaced_letter(letter.value);
  }
  return words;
}

std::vector<TextSpan> spans_of_keys(const KeyedWords& words, const std::set<std::string>& keys) {
  std::vector<TextSpan> spans;
  for (const std::string& key : keys)
    for (const auto& [place, start] : words.starts) {
      if (words.key.compare(place, key.size(), key) != 0) continue;
      if (const auto end = words.ends.find(place + key.size()); end != words.ends.end())
        spans.push_back({start, end->second - start});
    }
  return spans;
}

}  // namespace

Mentions::Mentions(const std::set<std::string>& own, const std::set<std::string>& others) {
  std::multimap<std::string, std::string> details_by_key;
  for (const std::string& detail : own) {
    const KeyedWords words = keyed_words(detail);
    if (words.starts.size() > 1 ? words.key.size() < kPhraseBytesMin : words.letters < kSingleWordLettersMin) {
      too_short_.insert(detail);
      continue;
    }
    searched_.insert(words.key);
    searched_details_.insert(detail);
    details_by_key.emplace(words.key, detail);
  }
  for (const std::string& other : others) {
    const std::string other_key = search_key(other);
    for (const auto& [key, detail] : details_by_key) {
      if (!other_key.contains(key) || spans_of_keys(keyed_words(other), {key}).empty()) continue;
      spared_.insert(other_key);
      shared_.insert(detail);
    }
  }
}

std::vector<TextSpan> Mentions::find(std::string_view text) const {
  // Most texts mention nobody, and splitting them into words is slow.
  const std::string whole = search_key(text);
  if (std::ranges::none_of(searched_, [&](const std::string& key) { return whole.contains(key); })) return {};
  const KeyedWords words = keyed_words(text);
  std::vector<TextSpan> spans = spans_of_keys(words, searched_);
  for (const TextSpan spared : spans_of_keys(words, spared_))
    std::erase_if(spans, [spared](TextSpan span) {
      return span.start >= spared.start && span.start + span.bytes <= spared.start + spared.bytes;
    });
  return spans;
}

void mask(std::string& text, TextSpan span) {
  if (span.start <= text.size() && span.bytes <= text.size() - span.start)
    text.replace(span.start, span.bytes, span.bytes, '*');
}

}  // namespace kimberlite::office
