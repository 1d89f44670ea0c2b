#include "node/registers/mapping/column_cells.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/dates_and_amounts.h"
#include "node/registers/rows/origin_cells.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

/// The number of non-empty cells that are sampled to classify a column.
constexpr std::size_t kSampleMax = 200;
/// The Harmonised System chapter for precious stones. It distinguishes HS codes from other six-digit numbers.
constexpr std::string_view kHsChapter = "71";
/// A column clearly matches a field if this many cells out of ten parse. The margin allows for typing errors.
constexpr std::size_t kClearMatchTenths = 9;

/// Returns "BW" for "BW-TRADER-01", or an empty string if the text is not a trader or office code.
std::string prefix_of(std::string_view text) {
  const std::string code = to_upper_ascii(normalize_characters(text));
  const bool is_code = code.size() > 3 && code[2] == '-' && is_participant_code(code.substr(0, 2)) &&
                       is_holder_code(code) && !is_certificate_number(code);
  return is_code ? code.substr(0, 2) : std::string();
}

bool parses_as_amount(std::string_view text, AmountUnit unit) {
  return parse_typed_amount(text, {'.'}, unit) || parse_typed_amount(text, {','}, unit) ||
         long_amount(text, {'.'}, unit).has_value();
}

bool parses_as_field(const FieldDescriptor& field, const std::string& text, const ParticipantNames& participants) {
  if (shape_of(field) == Shape::kHundredths) return parses_as_amount(text, unit_of(field));
  if (shape_of(field) == Shape::kDate) return may_be_date(text);
  if (field.message_type() != nullptr)
    return parses_as_field(*field.message_type()->field(0), text.substr(0, text.find(':')), participants);
  const v1::FieldOption& option = field_option(field);
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_UINT32)
    return only_digits(normalize_count(text, {'.'}).value_or(""));
  if (const auto* type = field.enum_type()) return enum_value_named(*type, english_choice(field, text)) != nullptr;
  if (option.form() == v1::FieldOption::CERTIFICATE_NUMBER) return !number_in_cell(text).empty();
  if (option.form() == v1::FieldOption::HS_CODE) return normalize_code(option, text).starts_with(kHsChapter);
  if (field.name() == "origins" || field.name() == "origin")
    return parse_origin_cell(text, participants).unreadable.empty();
  return option.form() != v1::FieldOption::CODE || known_country_of(text, participants);
}

/// Returns true if the field's values can be recognized by their format: enum names, certificate numbers and HS codes.
bool has_distinctive_form(const FieldDescriptor& field) {
  const FieldDescriptor& value = field.message_type() == nullptr ? field : *field.message_type()->field(0);
  const auto form = field_option(value).form();
  return field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM || form == v1::FieldOption::CERTIFICATE_NUMBER ||
         form == v1::FieldOption::HS_CODE;
}

}  // namespace

ColumnCells::ColumnCells(const std::vector<Row>& rows, std::size_t column, const ParticipantNames& participants)
    : rows_(rows), column_(column), participants_(participants) {
  for (const Row& row : rows) {
    if (sample_.size() >= kSampleMax) break;
    if (std::string cell = cell_text(row, column); !cell.empty()) sample_.push_back(std::move(cell));
  }
}

std::size_t ColumnCells::readable(const FieldDescriptor& field) const {
  const auto [known, is_new] = readable_.try_emplace(&field);
  if (is_new)
    known->second = static_cast<std::size_t>(std::ranges::count_if(
        sample_, [&](const std::string& cell) { return parses_as_field(field, cell, participants_); }));
  return known->second;
}

bool ColumnCells::may_be(const FieldDescriptor& field) const {
  return 2 * readable(field) >= sample_.size();
}

bool ColumnCells::clearly_match(const FieldDescriptor& field) const {
  if (sample_.empty()) return false;
  const auto most = [&](std::size_t count) { return 10 * count >= kClearMatchTenths * sample_.size(); };
  if (shape_of(field) == Shape::kHundredths) {
    // Only a unit in the cell, such as "ct" or "US$", distinguishes carats from dollars.
    const AmountUnit other = unit_of(field) == AmountUnit::kCarats ? AmountUnit::kDollars : AmountUnit::kCarats;
    return most(static_cast<std::size_t>(std::ranges::count_if(sample_, [&](const std::string& cell) {
      return parses_as_amount(cell, unit_of(field)) && !parses_as_amount(cell, other);
    })));
  }
  return has_distinctive_form(field) && most(readable(field));
}

bool ColumnCells::equal(const ColumnCells& other) const {
  return std::ranges::all_of(rows_,
                             [&](const Row& row) { return cell_text(row, column_) == cell_text(row, other.column_); });
}

std::string ColumnCells::certificate() const {
  for (const std::string& cell : sample_)
    if (std::string number = number_in_cell(cell); !number.empty()) return number;
  return {};
}

std::set<std::string> ColumnCells::prefixes() const {
  std::set<std::string> found;
  for (const std::string& cell : sample_) {
    const std::string prefix = prefix_of(cell);
    if (prefix.empty()) return {};
    found.insert(prefix);
  }
  return found;
}

}  // namespace kimberlite::registers
