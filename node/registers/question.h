// A question for the user about something in a sheet that is ambiguous or would not be imported. Thread-safe: plain
// values.
#pragma once

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

/// These values of Question::part are not sections of a map. The answer is an option of the import.
inline constexpr std::string_view kSheetOption = "sheet";
inline constexpr std::string_view kEventOption = "event";

struct Question {
  std::string part;      ///< section of the RegisterMap that stores the answer, or kSheetOption or kEventOption
  std::string name;      ///< key of the answer in the section `part`: a column label, or the text in question
  std::string_view why;  ///< a code such as "other_unit", which the console uses to look up a translation of `text`
  boost::json::object values;        ///< named values for the translated text
  std::string text;                  ///< the question in English
  std::vector<std::string> choices;  ///< possible answers, the most likely first; empty: free text
  /// If true, the sheet could be misread without an answer, so nothing may be signed. If false, only some rows fail.
  bool blocking{};
  /// The answer that the user gave for another layout. It is also the first of `choices`, if there are any.
  std::optional<std::string> suggested = {};

  /// Returns true if the answer is an option of the import, and is not stored in a map.
  [[nodiscard]] bool is_option() const { return part == kSheetOption || part == kEventOption; }
};

inline boost::json::object to_json(const Question& question) {
  boost::json::object object{{"part", question.part},    {"name", question.name},
                             {"why", question.why},      {"values", question.values},
                             {"text", question.text},    {"choices", boost::json::value_from(question.choices)},
                             {"must", question.blocking}};
  if (question.suggested) object["suggested"] = *question.suggested;
  return object;
}

}  // namespace kimberlite::registers
