#include "node/registers/mapping/saved_maps.h"

#include <algorithm>
#include <ranges>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "proto/crypto/digest.h"

namespace kimberlite::registers {
namespace {

/// Returns the labels that are headings of the user's own, sorted.
std::vector<std::string> sorted_headings(std::vector<std::string> labels) {
  std::erase_if(labels, [](const std::string& label) {
    return label.starts_with("column ") || column_key(label) == kProblemKey;
  });
  std::ranges::sort(labels);
  return labels;
}

std::optional<std::string> earlier_answer(const Question& question, const RegisterMap& other,
                                          const SheetReading& reading) {
  // Most layouts have a default basis that nobody chose.
  if (question.part == "default" && question.name == "basis") return std::nullopt;
  if (question.part != "columns") {
    const std::string answer(answer_to(question, other));
    const bool is_valid =
        question.part == "values" || question.choices.empty() || std::ranges::count(question.choices, answer) > 0;
    return !answer.empty() && is_valid ? std::optional(answer) : std::nullopt;
  }
  const std::string key = other.key_of(question.name);
  // These questions are about the cells of this file, which the user had not seen when ignoring the column.
  const bool is_alarm = question.why == "unread_cancelled" || question.why == "unread_unit";
  if (key.empty()) return other.is_dismissed(question.name) && !is_alarm ? std::optional(key) : std::nullopt;
  const bool is_free = !is_value_key(key) || is_repeatable_key(key) || !reading.map.has_key(key);
  // Between rival columns, the key in a layout that had only one of them was no choice.
  const bool has_rivals = question.why == "two_columns" || question.why == "received_weight";
  const bool is_valid = std::ranges::count(column_keys(reading.map.event, reading.rules_version), key) > 0;
  return is_free && is_valid && !has_rivals ? std::optional(key) : std::nullopt;
}

}  // namespace

std::string layout_id(const std::vector<std::string>& labels, const std::string& event) {
  constexpr std::size_t kDigits = 16;
  std::string all = event;
  for (const std::string& label : labels)
    if (column_key(label) != kProblemKey) all += label + "\n";
  return sha256(all).hex().substr(0, kDigits);
}

std::vector<RegisterMap> maps_of_same_headings(std::vector<RegisterMap> others,
                                               const std::vector<std::string>& labels) {
  const std::vector<std::string> headings = sorted_headings(labels);
  std::erase_if(others, [&](const RegisterMap& other) {
    const auto theirs = other.columns | std::views::keys;
    return other.event.empty() || sorted_headings({theirs.begin(), theirs.end()}) != headings;
  });
  return others;
}

void suggest_answers(const std::vector<RegisterMap>& others, SheetReading& reading) {
  for (Question& question : reading.questions) {
    for (auto other = others.begin(); other != others.end() && !question.suggested; ++other)
      question.suggested = earlier_answer(question, *other, reading);
    if (!question.suggested || question.choices.empty()) continue;
    std::erase(question.choices, *question.suggested);
    question.choices.insert(question.choices.begin(), *question.suggested);
  }
}

}  // namespace kimberlite::registers
