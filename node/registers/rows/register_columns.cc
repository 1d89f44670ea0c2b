#include "node/registers/rows/register_columns.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/dates_and_amounts.h"
#include "node/registers/statistics/statistics_keys.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/whole_number.h"
#include "proto/crypto/digest.h"
#include "proto/messages/schema.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

/// The examples by which the user names a date order, in the order of kDateOrders.
constexpr std::array<std::string_view, 3> kDateSamples{"31/12/2026", "12/31/2026", "2026/12/31"};

/// Returns the date order that an answer stands for, or 0 if it is not about dates.
char order_of_sample(std::string_view sample) {
  const auto found = std::ranges::find(kDateSamples, sample);
  return found == kDateSamples.end() ? '\0' : kDateOrders[static_cast<std::size_t>(found - kDateSamples.begin())];
}

/// Fills in a missing decimal separator or date order in the notation `known`. The user's answer `sample` is an example
/// such as "1234,56" or "31/12/2026". Values already inferred from the cells are kept, because the answer may have been
/// given for another file.
Notation with_saved_notation(Notation known, std::string_view sample) {
  if (sample.starts_with("1234") && known.decimal_separator == '\0') known.decimal_separator = sample[4];
  if (order_of_sample(sample) != 'y' && known.date_order == '\0') known.date_order = order_of_sample(sample);
  return known;
}

/// Returns "2026-12-01" for "2026-01-12". A date with a day above 12 cannot have been swapped, and is returned
/// unchanged.
std::string swap_day_and_month(const std::string& date) {
  if (!parse_date(date) || date.substr(8) > "12") return date;
  return date.substr(0, 5) + date.substr(8) + "-" + date.substr(5, 2);
}

/// Returns a field of any event that has this JSON name and holds an amount or a date, or null.
const FieldDescriptor* amount_or_date_named(std::string_view key) {
  for (const EventKind& event : event_kinds()) {
    const FieldDescriptor* field = field_named(*event.type, key);
    if (field != nullptr && !field->is_repeated() &&
        (shape_of(*field) == Shape::kHundredths || shape_of(*field) == Shape::kDate))
      return field;
  }
  return nullptr;
}

ReadColumn read_column(std::string label, const SheetReading& reading) {
  std::string key = reading.map.key_of(label);
  const FieldDescriptor* field = nullptr;
  if (reading.kind == SheetKind::kEvents)
    field = amount_or_date_named(column_key(label));
  else if (is_value_key(key) && reading.kind == SheetKind::kStatistics)
    field = statistics_field(key);
  else if (is_value_key(key))
    field = column_field(*event_kind_named(reading.map.event), key);
  const std::string& event = reading.map.event;
  const bool is_detail = is_company_key(key) ||
                         (is_printed_key(event, key) && !records_printed_certificates(event, reading.rules_version));
  return {std::move(label), std::move(key), field, is_detail};
}

}  // namespace

bool can_sum(const FieldDescriptor* field) {
  return field != nullptr && !field->is_repeated() &&
         (shape_of(*field) == Shape::kHundredths || field->cpp_type() == FieldDescriptor::CPPTYPE_UINT32);
}

bool is_measurement(const FieldDescriptor* field) {
  return can_sum(field) &&
         (shape_of(*field) == Shape::kHundredths || field_option(*field).default_() == v1::FieldOption::AS_DECLARED);
}

bool holds_goods(const FieldDescriptor* field) {
  return can_sum(field) || (field != nullptr && field->is_repeated());
}

bool is_date_field(const FieldDescriptor* field) {
  return field != nullptr && shape_of(*field) == Shape::kDate;
}

RegisterColumns::RegisterColumns(const Table& table, SheetReading& reading)
    : table_(table), reading_(reading), has_failed_rows_(problem_column(table.names) < table.names.size()) {
  for (const std::string& label : table.labels) {
    const ReadColumn& column = columns_.emplace_back(read_column(label, reading));
    const std::string key = reading.key_of_column(column.label);
    traits_.push_back({.repeats_above = !has_failed_rows_ && !is_measurement(column.field) &&
                                        answer_in(reading.map.empty, column.label) == "above",
                       .names_companies = is_trader_key(key) || is_company_key(key) ||
                                          (key == "trader" && reading.kind == SheetKind::kWriteOffs)});
  }
  number_ = find(kNumberKey);
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    const FieldDescriptor* field = columns_[at].field;
    if (field == nullptr) continue;
    learn_notation(at);
    if (shape_of(*field) == Shape::kHundredths) ask_about_rounding(at);
    if (shape_of(*field) == Shape::kDate) ask_about_short_dates(at);
  }
}

std::size_t RegisterColumns::find(std::string_view key) const {
  return index_of(columns_, key, &ReadColumn::key);
}

/// Infers the decimal separator and date order separately for each column, because weighing scales and spreadsheets
/// format numbers differently.
void RegisterColumns::learn_notation(std::size_t column) {
  const auto& [label, key, field, is_detail] = columns_[column];
  const bool is_day = shape_of(*field) == Shape::kDate;
  if (field->message_type() == nullptr && !is_day && !can_sum(field)) return;
  FileNotationLearner learner;
  std::string cell;
  for (const Row& row : table_.rows) {
    // A cell that repeats the one above it, as dates and codes often do, shows nothing new.
    if (row.is_exact(column)) continue;
    if (const std::string above = std::exchange(cell, cell_text(row, column)); cell == above) continue;
    if (field->message_type() == nullptr)
      learner.add(*field, cell);
    else if (const auto list = value_of_cell(field, cell))
      learner.add({{key, *list}}, *field->containing_type());
  }
  Notations learned = learner.learned();
  if (field->message_type() != nullptr) return notations_.merge(learned);
  if (is_day && learned[field].date_order != '\0') ask_about_swapped_dates(column);
  const Notation known = with_saved_notation(learned[field], answer_in(reading_.map.notation, label));
  traits_[column].notation = known;
  // Several columns of parts share one field.
  if (!is_part_key(key)) notations_[field] = known;
  const std::string example = excerpt_of(learner.first_ambiguous(*field));
  if (example.empty() || (is_day ? known.date_order : known.decimal_separator) != '\0') return;
  reading_.ask_nonblocking("notation", label, is_day ? "either_day" : "either_amount", {{"text", example}},
                           "\"" + example + "\" can be read as two different " + (is_day ? "dates" : "amounts") +
                               ". Which format does this column use?",
                           is_day ? std::vector<std::string>(kDateSamples.begin(), kDateSamples.begin() + 2)
                                  : std::vector<std::string>{"1234.56", "1234,56"});
}

/// Asks whether day and month were swapped. A spreadsheet with a US locale stores 01/12/2026 as 12 January, but leaves
/// 23/12/2026 as text. That depends on the computer that saved the file, so the answer's key identifies these dates.
void RegisterColumns::ask_about_swapped_dates(std::size_t column) {
  constexpr std::size_t kHashDigits = 8;
  std::string dates;
  std::string example;
  for (const Row& row : table_.rows) {
    const std::string date = row.is_exact(column) ? cell_text(row, column) : std::string();
    if (swap_day_and_month(date) == date) continue;
    dates += date;
    if (example.empty()) example = date;
  }
  if (example.empty()) return;
  const std::string& label = columns_[column].label;
  const std::string name = label + " (" + sha256(dates).hex().substr(0, kHashDigits) + ")";
  const std::string_view answer = answer_in(reading_.map.swapped, name);
  traits_[column].swaps_day_and_month = answer == "swapped";
  if (!answer.empty()) return;
  const std::string other = swap_day_and_month(example);
  reading_.ask_blocking(
      "swapped", name, "turned_days", {{"column", label}, {"stored", example}, {"swapped", other}},
      "Some dates in this column are text. The spreadsheet converted the others, and may have swapped day "
      "and month. Answer \"correct\" if " +
          example + " is right, or \"swapped\" if " + other + " was meant.",
      {"correct", "swapped"});
}

void RegisterColumns::ask_about_short_dates(std::size_t column) {
  std::string orders(kDateOrders);  // those in which every short date is valid
  std::string example;
  for (const Row& row : table_.rows) {
    const std::string cell = cell_text(row, column);
    if (!is_short_date(cell)) continue;
    std::erase_if(orders, [&](char order) { return short_date(cell, order).empty(); });
    if (example.empty()) example = excerpt_of(cell);
  }
  if (example.empty() || orders.empty()) return;
  const std::string& label = columns_[column].label;
  char& order = traits_[column].short_date_order;
  for (const char one : {order_of_sample(answer_in(reading_.map.notation, label)), traits_[column].notation.date_order})
    if (order == '\0' && orders.contains(one)) order = one;
  if (orders.size() == 1) order = orders.front();
  if (order != '\0') return;
  std::vector<std::string> choices;
  for (const char one : orders) choices.emplace_back(kDateSamples.at(kDateOrders.find(one)));
  reading_.ask_nonblocking(
      "notation", label, "either_day", {{"text", example}},
      "\"" + example + "\" has a two-digit year. In which order does this column write day, month and year?",
      std::move(choices));
}

void RegisterColumns::ask_about_rounding(std::size_t column) {
  const auto& [label, key, field, is_detail] = columns_[column];
  if (reading_.map.rounding.contains(label)) return;
  for (const Row& row : table_.rows) {
    const std::string cell = cell_text(row, column);
    const auto long_one = long_amount(cell, traits_[column].notation, unit_of(*field));
    if (!long_one || long_one->is_noise) continue;
    const std::string example = excerpt_of(row.cells[column]);
    return reading_.ask_nonblocking(
        "rounding", label, "long_amount", {{"text", example}, {"line", row.line}},
        "\"" + example + "\" on line " + std::to_string(row.line) +
            " has more than the two decimals that the ledger stores. Should such amounts be rounded "
            "to the nearest hundredth, rounded down, or rejected?",
        {"nearest", "down", std::string(kReject)});
  }
}

std::string RegisterColumns::resolved_amount(std::string cell, std::size_t column) const {
  const FieldDescriptor& field = *columns_[column].field;
  const Notation notation = traits_[column].notation;
  if (shape_of(field) != Shape::kHundredths)
    return normalize_count(cell) ? cell : normalize_count(cell, notation).value_or(cell);
  if (parse_typed_amount(cell, {}, unit_of(field))) return cell;
  if (const auto parsed = parse_typed_amount(cell, notation, unit_of(field))) return format_hundredths(*parsed);
  const auto long_one = long_amount(cell, notation, unit_of(field));
  const std::string_view rounding = answer_in(reading_.map.rounding, columns_[column].label);
  if (long_one && (long_one->is_noise || rounding == "nearest")) return format_hundredths(long_one->nearest);
  return long_one && rounding == "down" ? format_hundredths(long_one->down) : cell;
}

std::string RegisterColumns::resolved_date(std::string cell, std::size_t column) const {
  const ColumnTraits& traits = traits_[column];
  if (traits.short_date_order != '\0')
    if (std::string date = short_date(cell, traits.short_date_order); !date.empty()) return date;
  const auto day =
      traits.notation.date_order == '\0' ? std::nullopt : std::optional(parse_typed_date(cell, traits.notation));
  return day && *day ? format_date(**day) : cell;
}

std::string RegisterColumns::value(const Row& row, std::size_t column) const {
  std::string cell = column < columns_.size() ? cell_text(row, column) : std::string();
  if (cell.empty() || traits_[column].names_companies) return cell;
  if (column == number_)
    if (std::string number = number_in_cell(cell); !number.empty() && has_only_label_before_number(cell)) return number;
  if (traits_[column].swaps_day_and_month && row.is_exact(column)) return swap_day_and_month(cell);
  if (const auto known = reading_.map.values.find(cell); known != reading_.map.values.end()) cell = known->second;
  const FieldDescriptor* field = columns_[column].field;
  if (can_sum(field)) return resolved_amount(std::move(cell), column);
  return is_date_field(field) ? resolved_date(std::move(cell), column) : cell;
}

std::string RegisterColumns::value_or_above(const Row& row, std::size_t column) {
  std::string cell = value(row, column);
  if (column >= columns_.size() || !traits_[column].repeats_above) return cell;
  if (!cell.empty()) traits_[column].above = std::move(cell);
  return traits_[column].above;
}

std::optional<ValueMark> RegisterColumns::mark_of(const Row& row, std::size_t column) const {
  if (column >= columns_.size()) return std::nullopt;
  const ColumnTraits& traits = traits_[column];
  const auto& [label, key, field, is_detail] = columns_[column];
  if (const auto how = table_.completed.find({row.line, column}); how != table_.completed.end()) return how->second;
  const RegisterMap& map = reading_.map;
  // Most registers need none of these, and this runs for every cell.
  if (!traits.repeats_above && !traits.swaps_day_and_month && row.merged.empty() && map.values.empty() &&
      map.rounding.empty())
    return std::nullopt;
  const std::string cell = cell_text(row, column);
  if (cell.empty()) return traits.above.empty() ? std::nullopt : std::optional(ValueMark::kAbove);
  if (row.is_merged(column) && column != number_) return ValueMark::kAbove;
  const bool is_swapped = traits.swaps_day_and_month && row.is_exact(column) && swap_day_and_month(cell) != cell;
  const bool is_rounded =
      can_sum(field) && map.rounding.contains(label) && long_amount(cell, traits.notation, unit_of(*field));
  const bool is_translated = !traits.names_companies && map.values.contains(cell);
  return is_swapped || is_rounded || is_translated ? std::optional(ValueMark::kAnswer) : std::nullopt;
}

Result<std::int64_t> RegisterColumns::amount(const Row& row, std::size_t column) const {
  const FieldDescriptor& field = *columns_[column].field;
  // Most cells need no translation and no rounding, and are then parsed only once.
  if (shape_of(field) == Shape::kHundredths && reading_.map.values.empty())
    if (auto plain = parse_typed_amount(cell_text(row, column), traits_[column].notation, unit_of(field))) return plain;
  const std::string cell = value(row, column);
  if (shape_of(field) == Shape::kHundredths) return parse_typed_amount(cell, traits_[column].notation, unit_of(field));
  TRY_ASSIGN(const auto digits, normalize_count(cell, traits_[column].notation));
  if (const auto count = parse_whole_number<std::uint32_t>(digits)) return *count;
  return fail(Reason::BAD_AMOUNT, "", quoted_excerpt(cell) + " is not a valid count",
              "Write a whole number, such as 12.");
}

void RegisterColumns::ask_about_empty_cells(std::size_t column, bool blocking) {
  const std::string& label = columns_[column].label;
  if (has_failed_rows_ || reading_.map.empty.contains(label)) return;
  const std::string text = "Some cells in this column are empty. Do they repeat the value above, or have no value?";
  reading_.ask({"empty", label, "empty_cells", {}, text, {"above", "none"}, blocking});
}

}  // namespace kimberlite::registers
