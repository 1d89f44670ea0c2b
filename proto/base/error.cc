#include "proto/base/error.h"

namespace kimberlite {

std::string Error::without_remedy() const {
  std::string text(reason_name(reason));
  if (!field.empty()) text.append(" ").append(field);
  text.append(": ").append(message);
  return text;
}

std::string Error::to_string() const {
  std::string text = without_remedy();
  const bool suggests_fix = message.ends_with('.') || message.ends_with('?');
  return suggests_fix ? text : text.append(". ").append(reason_remedy(reason));
}

}  // namespace kimberlite
