#include "node/registers/workbook/ods_styles.h"

#include <algorithm>
#include <array>

#include "node/registers/workbook/dollar_sign.h"

namespace kimberlite::registers {
namespace {

constexpr std::size_t kOdsStylesMax = 100'000;
/// The maximum length of a chain of parent styles that is followed.
constexpr int kAncestorsMax = 16;
constexpr int kDigitsMax = 255;

constexpr std::array<std::string_view, 7> kFormatElements{
    "number-style", "currency-style", "percentage-style", "date-style", "time-style", "text-style", "boolean-style"};

bool is_format(std::string_view element) {
  return std::ranges::contains(kFormatElements, element);
}

int digits_in(std::string_view attribute, int otherwise) {
  return static_cast<int>(std::min<std::size_t>(number_in(attribute, static_cast<std::size_t>(otherwise)), kDigitsMax));
}

/// Returns whether text properties strike text through, or nullopt if they do not decide that.
std::optional<bool> line_through_in(const PartAttributes& attributes) {
  const std::string_view style = attributes["text-line-through-style"];
  const std::string_view type = attributes["text-line-through-type"];
  if (style.empty() && type.empty()) return std::nullopt;
  return style != "none" && type != "none";
}

}  // namespace

bool OdsStyles::on_open(const PartElement& element, const PartAttributes& attributes) {
  if (formats_.size() + cells_.size() + texts_.size() + hidden_.size() + flat_rows_.size() > kOdsStylesMax) {
    check(workbook_exceeds(kOdsStylesMax, "styles"));
    return false;
  }
  if (element.depth <= 2) return element.is_root() || element.name == "styles" || element.name == "automatic-styles";
  if (format_ != nullptr) return open_in_format(element, attributes);
  if (element.parent == "style") {
    if (element.name == "table-properties" && !attributes.flag("display", true)) hidden_.insert(style_name_);
    if (element.name == "table-row-properties" && is_zero_length(attributes["row-height"]) &&
        !attributes.flag("use-optimal-row-height"))
      flat_rows_.insert(style_name_);
    if (element.name == "text-properties" && style_ != nullptr) style_->struck = line_through_in(attributes);
    return false;
  }
  if (element.name == "style") {
    open_style(attributes);
    return true;
  }
  if (!is_format(element.name)) return false;
  format_ = &formats_[std::string(attributes["name"])];
  *format_ = {.own = {.is_day = element.name == "date-style" || element.name == "time-style",
                      .is_percent = element.name == "percentage-style",
                      .other_dollar = std::string(other_dollar_of_country(attributes["country"]))}};
  literal_.clear();
  has_digits_ = false;
  is_scaled_ = false;
  return true;
}

void OdsStyles::open_style(const PartAttributes& attributes) {
  const std::string_view family = attributes["family"];
  style_name_ = attributes["name"];
  style_ = nullptr;
  if (family != "table-cell" && family != "text" && family != "paragraph") return;
  style_ = &(family == "table-cell" ? cells_ : texts_)[style_name_];
  *style_ = {.format = std::string(attributes["data-style-name"]),
             .parent = std::string(attributes["parent-style-name"])};
}

bool OdsStyles::open_in_format(const PartElement& element, const PartAttributes& attributes) {
  constexpr std::string_view kValue = "value()";
  const std::string_view name = element.name;
  NumberFormat& format = format_->own;
  if (name == "number" || name == "scientific-number" || name == "fraction") {
    format.before = unit_before(std::exchange(literal_, {}));
    has_digits_ = true;
    if (name != "number") return false;  // scientific and fraction formats add no zeros
    format.digits_min = digits_in(attributes["min-integer-digits"], 1);
    format.decimals_min = digits_in(attributes["min-decimal-places"], digits_in(attributes["decimal-places"], 0));
    is_scaled_ = number_in(attributes["display-factor"], 1) > 1;
    return true;
  }
  if (name == "currency-symbol" && !attributes["country"].empty())
    format.other_dollar = other_dollar_of_country(attributes["country"]);
  if (name == "text" || name == "currency-symbol" || name == "embedded-text") {
    in_literal_ = true;
    digits_behind_ = digits_in(attributes["position"], 0);
    return true;
  }
  if (name == "map" && attributes["condition"].starts_with(kValue) && format_->others.size() < kFormatSectionsMax)
    if (const auto condition = FormatCondition::parse(attributes["condition"].substr(kValue.size())))
      format_->others.emplace_back(*condition, attributes["apply-style-name"]);
  return false;
}

void OdsStyles::on_text(std::string_view text) {
  if (in_literal_) check(add_text(literal_, text));
}

void OdsStyles::on_close(const PartElement& element) {
  in_literal_ = false;
  if (format_ == nullptr) return;
  NumberFormat& format = format_->own;
  if (element.name == "embedded-text") format.add_within(digits_behind_, std::exchange(literal_, {}));
  if (!is_format(element.name)) return;
  // The percent sign arrives as a literal, but `is_percent` already adds it.
  if (format.is_percent) std::erase(literal_, '%');
  if (has_digits_) format.after = unit_after(is_scaled_ ? without_scale_word(literal_) : literal_);
  format_ = nullptr;
}

const NumberFormat& OdsStyles::cell_format(std::string_view style, std::string_view number) const {
  for (int ancestors = 0; ancestors < kAncestorsMax; ++ancestors) {
    const auto cell = cells_.find(style);
    if (cell == cells_.end()) break;
    style = cell->second.parent;
    const auto format = formats_.find(cell->second.format);
    if (format == formats_.end()) continue;
    for (const auto& [condition, name] : format->second.others)
      if (const auto other = formats_.find(name); other != formats_.end() && condition.holds_for(number))
        return other->second.own;
    return format->second.own;
  }
  return kAsStored;
}

std::optional<bool> OdsStyles::strikes(const Styles& styles, std::string_view style) {
  for (int ancestors = 0; ancestors < kAncestorsMax && !style.empty(); ++ancestors) {
    const auto found = styles.find(style);
    if (found == styles.end()) break;
    if (found->second.struck) return found->second.struck;
    style = found->second.parent;
  }
  return std::nullopt;
}

}  // namespace kimberlite::registers
