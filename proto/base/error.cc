#include "proto/base/error.h"

namespace kimberlite {

Error::Error() = default;
Error::Error(Reason code, std::string_view path, Explanation explanation)
    : reason(code), field(path), message(std::move(explanation)) {}
Error::Error(Reason code, std::string_view path, std::string_view cause, Remedy remedy)
    : reason(code), field(path), message(cause, std::move(remedy)) {}
Error::Error(const Error&) = default;
Error::Error(Error&&) noexcept = default;
Error& Error::operator=(const Error&) = default;
Error& Error::operator=(Error&&) noexcept = default;
Error::~Error() = default;

std::string Error::without_remedy() const {
  std::string text(reason_name(reason));
  if (!field.empty()) text.append(" ").append(field);
  text.append(": ").append(message.text());
  return text;
}

std::string Error::to_string() const {
  std::string text = without_remedy();
  return message.has_own_remedy() ? text : text.append(". ").append(reason_remedy(reason));
}

std::unexpected<Error> fail(Reason reason, std::string_view field, Explanation message) {
  return std::unexpected(Error(reason, field, std::move(message)));
}

std::unexpected<Error> fail(Reason reason, std::string_view field, std::string_view cause, Remedy remedy) {
  return std::unexpected(Error(reason, field, cause, std::move(remedy)));
}

}  // namespace kimberlite
