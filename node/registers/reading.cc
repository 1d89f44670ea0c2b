#include "node/registers/reading.h"

#include <algorithm>

#include "node/registers/mapping/columns.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/crypto/digest.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {

void SheetReading::ask(Question question, std::size_t limit) {
  std::size_t alike = 0;
  for (const Question& open : questions) {
    if (open.part == question.part && open.name == question.name) return;
    alike += open.why == question.why ? 1 : 0;
  }
  if (alike < limit) questions.push_back(std::move(question));
}

void SheetReading::ask_blocking(std::string_view part, std::string_view name, std::string_view why,
                                boost::json::object values, std::string text, std::vector<std::string> choices) {
  ask({std::string(part), std::string(name), why, std::move(values), std::move(text), std::move(choices), true});
}

void SheetReading::ask_nonblocking(std::string_view part, std::string_view name, std::string_view why,
                                   boost::json::object values, std::string text, std::vector<std::string> choices,
                                   std::size_t limit) {
  ask({std::string(part), std::string(name), why, std::move(values), std::move(text), std::move(choices), false},
      limit);
}

std::string SheetReading::key_of_column(const std::string& label) const {
  const bool names_field = kind == SheetKind::kEvents && !map.has_column(label) && is_known_heading(label);
  return names_field ? column_key(label) : map.key_of(label);
}

bool SheetReading::has_blocking_questions() const {
  return std::ranges::any_of(questions, &Question::blocking);
}

bool is_amount_key(std::string_view key) {
  return key.contains("carats") || key.contains("usd");
}

std::string format_figure(std::string_view key, std::int64_t figure) {
  return is_amount_key(key) ? format_hundredths(figure) : std::to_string(figure);
}

std::string excerpt_of(std::string_view text) {
  constexpr std::size_t kBytesMax = 200;
  constexpr std::size_t kHashDigits = 8;
  std::string line(trimmed(text));
  std::ranges::replace_if(line, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  if (line.size() <= kBytesMax) return printable(line);
  return printable(utf8_prefix(line, kBytesMax)) + "... (" + sha256(line).hex().substr(0, kHashDigits) + ")";
}

}  // namespace kimberlite::registers
