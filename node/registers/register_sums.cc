#include "node/registers/register_sums.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "node/registers/cell_values.h"
#include "proto/base/decimal.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

std::string text_of(std::int64_t amount, const FieldDescriptor& field) {
  return shape_of(field) == Shape::kHundredths ? format_hundredths(amount) : std::to_string(amount);
}

}  // namespace

bool RegisterSums::can_sum(const FieldDescriptor& field) {
  return !field.is_repeated() &&
         (shape_of(field) == Shape::kHundredths || field.cpp_type() == FieldDescriptor::CPPTYPE_UINT32);
}

RegisterSums::RegisterSums(std::vector<Column> columns, const Notations& notations,
                           const RegisterMap::Answers& accepted)
    : columns_(std::move(columns)), sums_(columns_.size()), notations_(notations), accepted_(accepted) {}

std::optional<std::int64_t> RegisterSums::amount(const Row& row, const Column& column) const {
  const std::string cell = cell_text(row, column.place);
  const auto known = notations_.find(column.field);
  const Notation notation = known == notations_.end() ? Notation{} : known->second;
  if (shape_of(*column.field) == Shape::kHundredths) {
    const auto read = parse_typed_amount(cell, notation, unit_of(*column.field));
    return read ? std::optional(*read) : std::nullopt;
  }
  const auto count = normalize_count(cell, notation);
  std::int64_t number = 0;
  if (!count) return std::nullopt;
  const auto [end, error] = std::from_chars(count->data(), count->data() + count->size(), number);
  return error == std::errc() && end == count->data() + count->size() ? std::optional(number) : std::nullopt;
}

void RegisterSums::add(const Row& row, bool is_sent) {
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    if (cell_text(row, columns_[at].place).empty()) continue;
    const auto read = amount(row, columns_[at]);
    sums_[at].readable = sums_[at].readable && read;
    for (Sum* sum : {&sums_[at].all, &sums_[at].since_last}) {
      sum->written += read.value_or(0);
      sum->sent += is_sent ? read.value_or(0) : 0;
    }
  }
}

bool RegisterSums::is_one_of(std::int64_t amount, const Sums& sums) {
  const std::array known{sums.all.sent, sums.all.written, sums.since_last.sent, sums.since_last.written};
  return std::ranges::find(known, amount) != known.end();
}

bool RegisterSums::is_sum(const Row& row) const {
  bool any = false;
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    if (cell_text(row, columns_[at].place).empty()) continue;
    const auto read = amount(row, columns_[at]);
    if (!read || !is_one_of(*read, sums_[at])) return false;
    any = true;
  }
  return any;
}

void RegisterSums::compare(const Row& row, std::vector<Question>& questions) {
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    const FieldDescriptor& field = *columns_[at].field;
    const auto read = amount(row, columns_[at]);
    const std::string cell = cell_text(row, columns_[at].place);
    if (read && sums_[at].readable) {
      const bool agrees = is_one_of(*read, sums_[at]);
      matching_totals_ += agrees ? 1 : 0;
      if (!agrees && !accepted_.contains(cell)) {
        const std::string sum = text_of(sums_[at].all.sent, field);
        questions.push_back({"totals",
                             cell,
                             "total_differs",
                             {{"line", row.line}, {"field", json_name(field)}, {"total", cell}, {"sum", sum}},
                             absl::StrCat("The total of ", json_name(field), " on line ", row.line, " is ", cell,
                                          ", but the rows above it add up to ", sum,
                                          ". Look for a missing or wrong row, or answer \"differs\" to import anyway."),
                             {"differs"},
                             true});
      }
    }
    sums_[at].since_last = {};
  }
}

}  // namespace kimberlite::registers
