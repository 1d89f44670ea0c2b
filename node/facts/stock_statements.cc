#include "node/facts/stock_statements.h"

#include <absl/strings/ascii.h>

#include <cstddef>

#include "proto/base/formats.h"

namespace kimberlite::facts {
namespace {

// node/console/generate_types passes these on to the web console.
constexpr std::string_view kIncludedPhrase = "in opening stock";
constexpr std::string_view kExcludedPhrase = "not in opening stock";
constexpr std::string_view kCoveredPhrase = "written off as ";

}  // namespace

std::string stock_statement_in(std::string_view note) {
  std::string text(note);
  absl::RemoveExtraAsciiWhitespace(&text);
  if (text.ends_with('.')) text.pop_back();
  const std::string phrase = absl::AsciiStrToLower(text);
  if (phrase == kIncludedPhrase) return "included";
  if (phrase == kExcludedPhrase) return "excluded";
  const std::string id = phrase.starts_with(kCoveredPhrase) ? text.substr(kCoveredPhrase.size()) : "";
  return is_record_id(id) ? "written_off:" + id : "";
}

// A number counts even inside a longer word. A surplus number only makes a task ask for confirmation, but a missed one
// would hide the write-off from the task, and invite a second one.
std::set<std::string> numbers_in_cause(std::string_view cause) {
  constexpr std::size_t kPrefixLetters = 2;
  const std::string text = absl::AsciiStrToUpper(std::string(cause));
  std::set<std::string> numbers;
  for (auto hyphen = text.find('-', kPrefixLetters); hyphen != std::string::npos; hyphen = text.find('-', hyphen + 1)) {
    const std::size_t begin = hyphen - kPrefixLetters;
    const std::string number = text.substr(begin, text.find_first_not_of("0123456789", hyphen + 1) - begin);
    if (is_certificate_number(number)) numbers.insert(number);
  }
  return numbers;
}

}  // namespace kimberlite::facts
