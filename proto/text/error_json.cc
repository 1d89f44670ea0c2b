#include "proto/text/error_json.h"

#include <boost/json/array.hpp>
#include <boost/json/value.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite {
namespace {

Remedy remedy_of_released_text(std::string_view text) {
  constexpr std::string_view kMark = "(event correct.";
  std::vector<std::string> corrections;
  for (std::size_t at = text.find(kMark); at != std::string_view::npos; at = text.find(kMark, at + 1)) {
    const std::string_view name = text.substr(text.find(' ', at) + 1);
    corrections.emplace_back(name.substr(0, name.find_first_of(" )")));
  }
  std::string field;
  for (const std::string name : {"late_cause", "duplicate_cause", "correction_cause"})
    if (text.contains("(" + name + ")")) field = name;
  return {std::string(text), std::move(corrections), std::move(field)};
}

}  // namespace

Explanation printable_explanation(const Explanation& explanation) {
  const Remedy& remedy = explanation.remedy();
  const auto text = remedy.text() ? std::optional(printable(*remedy.text())) : std::nullopt;
  return {printable(explanation.cause()), Remedy(text, remedy.corrections(), printable(remedy.field()))};
}

void add_explanation(boost::json::object& object, const Explanation& explanation) {
  const Remedy& remedy = explanation.remedy();
  boost::json::object parts{{"cause", explanation.cause()}};
  if (remedy.text()) parts["remedy"] = *remedy.text();
  if (!remedy.corrections().empty())
    parts["corrections"] = boost::json::array(remedy.corrections().begin(), remedy.corrections().end());
  if (!remedy.field().empty()) parts["field"] = remedy.field();
  object["message"] = explanation.text();
  object["explanation"] = std::move(parts);
}

boost::json::object error_to_json(const Error& error) {
  boost::json::object object{{"reason", reason_name(error.reason)}, {"field", printable(error.field)}};
  add_explanation(object, printable_explanation(error.message));
  return object;
}

Explanation explanation_in(const boost::json::object& object) {
  const boost::json::value* value = object.if_contains("explanation");
  if (value == nullptr || !value->is_object()) return explanation_of_released_text(text_at(object, "message"));
  const boost::json::object& parts = value->get_object();
  std::vector<std::string> corrections;
  if (const auto* list = parts.if_contains("corrections"); list != nullptr && list->is_array()) {
    for (const boost::json::value& name : list->get_array())
      if (name.is_string()) corrections.emplace_back(name.get_string());
  }
  const auto text = parts.contains("remedy") ? std::optional(text_at(parts, "remedy")) : std::nullopt;
  return {text_at(parts, "cause"), Remedy(text, std::move(corrections), text_at(parts, "field"))};
}

Explanation explanation_of_released_text(std::string_view message) {
  // In those releases, only a message with its own remedy ends like a sentence.
  if (!message.ends_with('.') && !message.ends_with('?')) return {message, Remedy()};
  const std::size_t end = message.find(". ");
  if (end == std::string_view::npos) return {message.substr(0, message.size() - 1), Remedy::none()};
  return {message.substr(0, end), remedy_of_released_text(message.substr(end + 2))};
}

}  // namespace kimberlite
