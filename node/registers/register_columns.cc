#include "node/registers/register_columns.h"

#include <algorithm>

#include "node/registers/cell_values.h"
#include "node/registers/map_proposal.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

bool is_day_sample(const std::string& sample) {
  return sample.find('/') != std::string::npos;
}

/// Fills in a missing decimal separator or date order in the notation `known`. The user's answer `sample` is an example
/// such as "1234,56" or "31/12/2026". Values already inferred from the cells are kept, because the answer may have been
/// given for another file.
Notation with_saved_notation(Notation known, const std::string& sample) {
  if (!is_day_sample(sample) && known.decimal_separator == '\0')
    known.decimal_separator = sample.find(',') == std::string::npos ? '.' : ',';
  if (is_day_sample(sample) && known.date_order == '\0') known.date_order = sample.starts_with("31") ? 'd' : 'm';
  return known;
}

/// Returns "2026-12-01" for "2026-01-12". A date with a day above 12 cannot have been swapped, and is returned
/// unchanged.
std::string swap_day_and_month(const std::string& date) {
  constexpr std::size_t kDateBytes = 10;
  const std::string day = date.size() == kDateBytes ? date.substr(8) : "";
  return day.empty() || day > "12" ? date : date.substr(0, 5) + day + "-" + date.substr(5, 2);
}

}  // namespace

RegisterColumns::RegisterColumns(const Table& table, const RegisterMap& map, const EventKind& event,
                                 std::vector<Question>& questions)
    : map_(map) {
  for (std::string& label : column_labels(table.names)) {
    std::string key = map.key_of(label);
    const FieldDescriptor* field = field_named(*event.type, key);
    const auto empty = map.empty.find(label);
    traits_.push_back({.repeats_above = empty != map.empty.end() && empty->second == "above", .above = {}});
    columns_.push_back({std::move(label), std::move(key), field});
  }
  number_ = static_cast<std::size_t>(std::ranges::find(columns_, kNumberKey, &ReadColumn::key) - columns_.begin());
  const FileNotationLearner learnt = learn(table, event);
  notations_ = learnt.learned();
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    const auto& [label, key, field] = columns_[at];
    if (field == nullptr || field->message_type() != nullptr) continue;
    Notation& known = notations_[field];
    if (traits_[at].has_days && known.date_order == 'd') ask_about_swapped_dates(at, questions);
    if (const auto answer = map.notation.find(label); answer != map.notation.end())
      known = with_saved_notation(known, answer->second);
    ask_about_notation(at, learnt.first_ambiguous(*field), questions);
  }
}

/// Infers the decimal separator and date order separately for each column, because weighing scales and spreadsheets
/// format numbers differently.
FileNotationLearner RegisterColumns::learn(const Table& table, const EventKind& event) {
  FileNotationLearner learner;
  for (const Row& row : table.rows) {
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      const auto& [label, key, field] = columns_[at];
      if (field == nullptr) continue;
      if (row.is_exact(at)) {
        traits_[at].has_days = traits_[at].has_days || shape_of(*field) == Shape::kDate;
        continue;
      }
      const std::string cell = cell_text(row, at);
      if (field->message_type() == nullptr)
        learner.add(*field, cell);
      else if (const auto value = value_of_cell(field, cell))
        learner.add({{key, *value}}, *event.type);
    }
  }
  return learner;
}

/// Asks whether day and month were swapped. A spreadsheet with a US locale stores 01/12/2026 as 12 January, but leaves
/// 23/12/2026 as text.
void RegisterColumns::ask_about_swapped_dates(std::size_t column, std::vector<Question>& questions) {
  const std::string& label = columns_[column].label;
  const auto answer = map_.notation.find(label);
  traits_[column].swaps_day_and_month = answer != map_.notation.end() && answer->second.starts_with("31");
  if (answer != map_.notation.end()) return;
  questions.push_back({"notation",
                       label,
                       "turned_days",
                       {},
                       "Some dates in this column are text, such as 31/12/2026. The spreadsheet converted the others, "
                       "and may have swapped day and month. If all were typed with the day first, choose 31/12/2026. "
                       "To keep the converted dates, choose 2026-12-31.",
                       {"31/12/2026", "2026-12-31"},
                       true});
}

void RegisterColumns::ask_about_notation(std::size_t column, const std::string& example,
                                         std::vector<Question>& questions) const {
  const auto& [label, key, field] = columns_[column];
  const bool is_day = shape_of(*field) == Shape::kDate;
  const Notation& known = notations_.at(field);
  if (example.empty() || (is_day ? known.date_order : known.decimal_separator) != '\0') return;
  questions.push_back(
      {"notation",
       label,
       is_day ? "either_day" : "either_amount",
       {{"text", example}},
       "\"" + example + "\" can be read as two different " + (is_day ? "dates" : "amounts") +
           ". Which format does this column use?",
       is_day ? std::vector<std::string>{"31/12/2026", "12/31/2026"} : std::vector<std::string>{"1234.56", "1234,56"},
       false});
}

std::vector<RegisterSums::Column> RegisterColumns::summable_columns() const {
  std::vector<RegisterSums::Column> all;
  for (std::size_t at = 0; at < columns_.size(); ++at)
    if (columns_[at].field != nullptr && RegisterSums::can_sum(*columns_[at].field))
      all.push_back({at, columns_[at].field});
  return all;
}

std::string RegisterColumns::cell_value(const Row& row, std::size_t column) {
  ColumnTraits& traits = traits_[column];
  std::string cell = cell_text(row, column);
  if (column == number_)
    if (std::string number = number_in_cell(cell); !number.empty()) return number;
  if (traits.swaps_day_and_month && row.is_exact(column)) cell = swap_day_and_month(cell);
  if (traits.repeats_above && cell.empty()) cell = traits.above;
  if (traits.repeats_above) traits.above = cell;
  const auto known = map_.values.find(cell);
  return known == map_.values.end() ? cell : known->second;
}

}  // namespace kimberlite::registers
