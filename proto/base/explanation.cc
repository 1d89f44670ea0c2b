#include "proto/base/explanation.h"

#include <utility>

namespace kimberlite {

Remedy::Remedy() = default;
Remedy::Remedy(std::string_view words) {
  if (!words.empty()) text_ = std::string(words);
}
Remedy::Remedy(const char* words) : Remedy(std::string_view(words)) {}
Remedy::Remedy(const std::string& words) : Remedy(std::string_view(words)) {}
Remedy::Remedy(std::optional<std::string> text, std::vector<std::string> corrections, std::string field)
    : text_(std::move(text)), corrections_(std::move(corrections)), field_(std::move(field)) {}
Remedy::Remedy(const Remedy&) = default;
Remedy::Remedy(Remedy&&) noexcept = default;
Remedy& Remedy::operator=(const Remedy&) = default;
Remedy& Remedy::operator=(Remedy&&) noexcept = default;
Remedy::~Remedy() = default;

Remedy Remedy::none() {
  return {"", {}, ""};
}

const std::optional<std::string>& Remedy::text() const {
  return text_;
}

const std::vector<std::string>& Remedy::corrections() const {
  return corrections_;
}

const std::string& Remedy::field() const {
  return field_;
}

Remedy operator+(Remedy first, const Remedy& second) {
  if (second.text_) first.text_ = first.text_.value_or("") + *second.text_;
  first.corrections_.insert(first.corrections_.end(), second.corrections_.begin(), second.corrections_.end());
  if (first.field_.empty()) first.field_ = second.field_;
  return first;
}

Remedy by_correction(std::string_view event) {
  const std::string name(event);
  return " (event " + name + ")" + Remedy(std::nullopt, {name}, "");
}

Remedy in_field(std::string_view field) {
  const std::string name(field);
  return " (" + name + ")" + Remedy(std::nullopt, {}, name);
}

Explanation::Explanation() = default;
Explanation::Explanation(std::string_view words, Remedy remedy)
    : cause_(std::string(words)), remedy_(std::move(remedy)) {}
Explanation::Explanation(const char* words) : Explanation(words, Remedy()) {}
Explanation::Explanation(const std::string& words) : Explanation(words, Remedy()) {}
Explanation::Explanation(const Explanation&) = default;
Explanation::Explanation(Explanation&&) noexcept = default;
Explanation& Explanation::operator=(const Explanation&) = default;
Explanation& Explanation::operator=(Explanation&&) noexcept = default;
Explanation::~Explanation() = default;

const std::string& Explanation::cause() const {
  return cause_;
}

const Remedy& Explanation::remedy() const {
  return remedy_;
}

bool Explanation::has_own_remedy() const {
  return remedy_.text().has_value();
}

bool Explanation::empty() const {
  return cause_.empty() && !has_own_remedy();
}

std::string Explanation::text() const {
  return has_own_remedy() ? sentences() : cause_;
}

std::string Explanation::sentences() const {
  std::string remedy = remedy_.text().value_or("");
  if (cause_.empty()) return remedy;
  return cause_ + (remedy.empty() ? "." : ". ") + remedy;
}

Explanation Explanation::prefixed(std::string_view prefix) const {
  return {std::string(prefix) + cause_, remedy_};
}

void Explanation::add_remedy(const Remedy& more) {
  const bool both_have_words = !remedy_.text().value_or("").empty() && !more.text().value_or("").empty();
  remedy_ = remedy_ + (both_have_words ? " " : "") + more;
}

}  // namespace kimberlite
