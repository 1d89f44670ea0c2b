#include "node/registers/workbook/ods_styles.h"

#include <algorithm>
#include <array>
#include <utility>

namespace kimberlite::registers {
namespace {

constexpr std::size_t kOdsStylesMax = 100'000;
/// The maximum length of a chain of parent styles that is followed.
constexpr int kAncestorsMax = 16;
constexpr int kDigitsMax = 255;

constexpr std::array<std::string_view, 7> kFormatElements{
    "number-style", "currency-style", "percentage-style", "date-style", "time-style", "text-style", "boolean-style"};

bool is_format(std::string_view element) {
  return std::ranges::find(kFormatElements, element) != kFormatElements.end();
}

int digits_in(std::string_view attribute, int otherwise) {
  return static_cast<int>(std::min<std::size_t>(number_in(attribute, static_cast<std::size_t>(otherwise)), kDigitsMax));
}

}  // namespace

void OdsStyles::on_open(std::string_view element, const PartAttributes& attributes) {
  if (formats_.size() + cells_.size() + hidden_.size() > kOdsStylesMax)
    return check(std::unexpected(workbook_fault("this workbook has more than " + std::to_string(kOdsStylesMax) +
                                                " styles. Copy the rows that you need into a new workbook.")));
  if (element == "style") {
    style_ = attributes["name"];
    if (attributes["family"] == "table-cell")
      cells_[style_] = {std::string(attributes["data-style-name"]), std::string(attributes["parent-style-name"])};
  } else if (element == "table-properties" && attributes["display"] == "false") {
    hidden_.insert(style_);
  } else if (is_format(element)) {
    format_name_ = attributes["name"];
    format_ = {};
    format_.is_day = element == "date-style" || element == "time-style";
    format_.is_percent = element == "percentage-style";
    literal_.clear();
    positive_.clear();
    has_digits_ = false;
  } else if (format_name_.empty()) {
    return;
  } else if (element == "number" || element == "scientific-number" || element == "fraction") {
    format_.before = unit_before(std::exchange(literal_, {}));
    has_digits_ = true;
    if (element != "number") return;  // scientific and fraction formats keep the number as it is stored
    format_.digits_min = digits_in(attributes["min-integer-digits"], 1);
    if (const std::string_view decimals = attributes["decimal-places"]; !decimals.empty()) {
      format_.decimals_max = digits_in(decimals, 0);
      format_.decimals_min = digits_in(attributes["min-decimal-places"], format_.decimals_max);
    }
    for (std::size_t by = number_in(attributes["display-factor"], 1); by >= 1000; by /= 1000) ++format_.thousands;
  } else if (element == "text" || element == "currency-symbol" || element == "embedded-text") {
    in_literal_ = true;
    digits_behind_ = digits_in(attributes["position"], 0);
  } else if (element == "map" && positive_.empty() && attributes["condition"].starts_with("value()>")) {
    positive_ = attributes["apply-style-name"];
  }
}

void OdsStyles::on_text(std::string_view text) {
  if (in_literal_) check(add_text(literal_, text));
}

void OdsStyles::on_close(std::string_view element) {
  in_literal_ = false;
  if (element == "embedded-text") format_.add_within(digits_behind_, std::exchange(literal_, {}));
  if (format_name_.empty() || !is_format(element)) return;
  // The percent sign arrives as a literal, but `is_percent` already adds it.
  std::erase(literal_, '%');
  if (has_digits_) format_.after = unit_after(std::exchange(literal_, {}));
  const auto positive = formats_.find(positive_);
  formats_[std::exchange(format_name_, {})] = positive == formats_.end() ? format_ : positive->second;
}

const NumberFormat& OdsStyles::cell_format(std::string_view style) const {
  static const NumberFormat kAsStored;
  for (int ancestors = 0; ancestors < kAncestorsMax; ++ancestors) {
    const auto cell = cells_.find(style);
    if (cell == cells_.end()) break;
    if (const auto format = formats_.find(cell->second.format); format != formats_.end()) return format->second;
    style = cell->second.parent;
  }
  return kAsStored;
}

}  // namespace kimberlite::registers
