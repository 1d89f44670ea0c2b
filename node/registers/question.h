// A question for the user about something ambiguous in a register. Thread-safe: plain values.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

struct Question {
  std::string part;      ///< section of the RegisterMap that stores the answer, or "sheet" for the choice of a sheet
  std::string name;      ///< key of the answer in the section `part`: a column label, or the ambiguous text
  std::string_view why;  ///< a code such as "other_unit", which the console uses to look up a translation of `text`
  boost::json::object values;        ///< named values for the translated text
  std::string text;                  ///< the question in English
  std::vector<std::string> choices;  ///< possible answers, the most likely first; empty: free text
  /// If true, the register would be misread without an answer, so nothing may be signed. If false, only some rows fail.
  bool blocking{};
};

}  // namespace kimberlite::registers
