#include "node/registers/register_rows.h"

#include <algorithm>
#include <memory>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/registers/cell_values.h"
#include "node/registers/event_sheet.h"
#include "node/registers/register_columns.h"
#include "node/registers/row_kind.h"
#include "node/registers/same_certificate.h"
#include "proto/base/formats.h"
#include "proto/base/utf8.h"
#include "proto/event.h"
#include "proto/text/event_countries.h"
#include "proto/text/event_json.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

/// The maximum number of questions about unknown codes. More than that suggests that the column is mapped wrongly.
constexpr std::size_t kUnknownCodesMax = 20;

/// Returns true if the event occurs at most once per certificate. Notes and events with an `id` field may repeat.
bool occurs_once(const EventKind& event) {
  const bool is_note = !event.option->on().empty() && event.option->to_size() == 0;
  return !is_note && event.type->FindFieldByName("id") == nullptr;
}

void add_to_totals(const v1::Event& event, Totals& totals) {
  const auto content = open_event(event);
  const auto& type = *content->kind->type;
  const auto& reflection = *content->message->GetReflection();
  ++totals.certificates;
  bool dated = false;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor* field = type.field(index);
    if (RegisterSums::can_sum(*field)) {
      totals.sums[json_name(*field)] += field->cpp_type() == FieldDescriptor::CPPTYPE_UINT32
                                            ? reflection.GetUInt32(*content->message, field)
                                            : reflection.GetInt64(*content->message, field);
    } else if (!dated && shape_of(*field) == Shape::kDate && reflection.HasField(*content->message, field)) {
      const std::int32_t day = reflection.GetInt32(*content->message, field);
      const auto [first, last] = totals.days.value_or(std::pair(day, day));
      totals.days = {std::min(first, day), std::max(last, day)};
      dated = true;
    }
  }
}

class RegisterReader {
 public:
  RegisterReader(Table& table, const RegisterMap& map, const ParticipantNames& participants)
      : table_(table),
        map_(map),
        participants_(participants),
        event_(*event_kind_named(map.event)),
        columns_(table, map, event_, result_.questions),
        sums_(columns_.summable_columns(), columns_.notations(), map.totals) {}

  RegisterRows run() {
    ask_about_empty_cells();
    for (Row& row : table_.rows) process_row(std::move(row));
    if (occurs_once(event_)) reject_duplicate_numbers(result_.lines);
    result_.totals.matching_totals = sums_.matching_totals();
    for (const ImportLine& line : result_.lines)
      if (line.event) add_to_totals(*line.event, result_.totals);
    return std::move(result_);
  }

 private:
  /// Adds a question for each column that has an empty cell below a filled one, because the two cells may have been
  /// merged. This is done only for fields whose absence would go unnoticed: dates that have a default, and optional
  /// fields that users normally fill in.
  void ask_about_empty_cells() {
    for (std::size_t at = 0; at < columns_.all().size(); ++at) {
      const auto& [label, key, field] = columns_.all()[at];
      if (field == nullptr || map_.empty.contains(label)) continue;
      const v1::FieldOption& option = field_option(*field);
      const bool matters = option.default_() == v1::FieldOption::OFFICE_DAY ||
                           option.default_() == v1::FieldOption::VALIDITY || (option.optional() && option.asked());
      if (!matters || !has_empty_below_full(at)) continue;
      result_.questions.push_back(
          {"empty",
           label,
           "empty_cells",
           {},
           "Some cells in this column are empty. Do they repeat the value above, or have no value?",
           {"above", "none"},
           true});
    }
  }

  [[nodiscard]] bool has_empty_below_full(std::size_t column) const {
    bool full = false;
    for (const Row& row : table_.rows) {
      const bool is_cut = table_.sheets.empty() && row.cells.size() < table_.names.size();
      if (is_cut || kind_of_row(row, columns_, table_.names) != RowKind::kCertificate) continue;
      const bool is_empty = cell_text(row, column).empty();
      if (is_empty && full) return true;
      full = full || !is_empty;
    }
    return false;
  }

  void skip(const Row& row, std::string_view why) { result_.skipped.push_back({row.line, why}); }

  void process_row(Row row) {
    switch (kind_of_row(row, columns_, table_.names)) {
      case RowKind::kCancelled:
        sums_.add(row, false);
        return skip(row, "cancelled");
      case RowKind::kHeading:
        return skip(row, "heading");
      case RowKind::kNote:
        return skip(row, "note");
      case RowKind::kNumberOnly:
        return skip(row, "number");
      case RowKind::kTotal:
        sums_.compare(row, result_.questions);
        return skip(row, "total");
      case RowKind::kContinued:
        if (has_only_sums(row, columns_) && sums_.is_sum(row)) {
          sums_.compare(row, result_.questions);
          return skip(row, "total");
        }
        return add(std::move(row), true);
      case RowKind::kCertificate:
        const bool continued = repeats_last_number(row);
        return add(std::move(row), continued);
    }
  }

  /// Returns true if the row has the same certificate number as the previous line.
  [[nodiscard]] bool repeats_last_number(const Row& row) const {
    return !last_number_.empty() && last_number_ == number_in_cell(cell_text(row, columns_.number()));
  }

  /// Returns the field key of the first amount in the row whose cell is merged with the cell above, or an empty string.
  [[nodiscard]] std::string shared_amount(const Row& row) const {
    for (const auto& [place, field] : columns_.summable_columns())
      if (row.is_merged(place)) return json_name(*field);
    return {};
  }

  void add(Row row, bool continues) {
    const bool joins = continues && occurs_once(event_) && !result_.lines.empty();
    // A cell that is merged across the rows of one certificate must count only once.
    for (std::size_t at = 0; joins && at < row.cells.size(); ++at)
      if (row.is_merged(at) && at != columns_.number()) row.cells[at].clear();
    const std::string shared = joins ? std::string() : shared_amount(row);
    sums_.add(row, true);
    std::string number = number_in_cell(cell_text(row, columns_.number()));
    ImportLine line = line_of(std::move(row), joins);
    if (joins) return join_rows(result_.lines.back(), std::move(line), event_, field_sets_);
    last_number_ = std::move(number);
    if (!shared.empty()) {
      const Error fault{
          Reason::BAD_AMOUNT, shared,
          "one cell is merged across several certificates. Unmerge it and enter each certificate's own amount."};
      for (ImportLine* one : {&line, result_.lines.empty() ? &line : &result_.lines.back()}) {
        one->fault = fault;
        one->event = nullptr;
      }
    }
    result_.lines.push_back(std::move(line));
  }

  ImportLine line_of(Row row, bool continues) {
    ImportLine line;
    line.number = line.last = row.line;
    line.fields["action"] = map_.event;
    if (!table_.sheets.empty()) row.cells.resize(std::max(row.cells.size(), table_.names.size()));
    line.fault = check_row_width(row, table_.names.size());
    for (std::size_t at = 0; at < columns_.all().size(); ++at) {
      const ReadColumn& column = columns_.all()[at];
      if (column.key.empty() || column.key == kUndecidedKey || column.key == kCancelledKey) continue;
      const std::string cell = columns_.cell_value(row, at);
      if (cell.empty()) continue;
      auto value = is_utf8(cell) ? value_of_cell(column.field, cell) : std::unexpected(not_utf8_error(column.key));
      std::optional<Error> fault = value ? code_fault(column, cell) : std::optional(value.error());
      if (value) line.fields[column.key] = std::move(*value);
      if (fault && !line.fault) line.fault = std::move(fault);
    }
    for (const auto& [key, value] : map_.defaults)
      if (!line.fields.contains(key)) line.fields[key] = value;
    if (!line.fault && !line.fields.contains(kNumberKey) && !continues)
      line.fault = Error{Reason::MALFORMED_NUMBER, std::string(kNumberKey),
                         "the row has no certificate number. Enter the number, such as BW-0002601."};
    read_line_metadata(line);
    if (!line.fault) read_event(line);
    return line;
  }

  void read_event(ImportLine& line) {
    auto event = event_from_json(line.fields, columns_.notations());
    if (!event) {
      line.fault = event.error();
      return;
    }
    line.event = std::make_shared<v1::Event>(with_complete_goods(*event));
    field_sets_.record_names(line);
    if (std::string notice = normalize_countries(participants_, *line.event); !notice.empty())
      result_.notices.insert(std::move(notice));
  }

  /// Returns an error if the cell is not a valid certificate number, country or trader code. For a country or trader
  /// code, it also adds a question about what the text means.
  std::optional<Error> code_fault(const ReadColumn& column, const std::string& cell) {
    if (column.field == nullptr || column.field->is_repeated()) return std::nullopt;
    const v1::FieldOption& option = field_option(*column.field);
    if (option.form() == v1::FieldOption::CERTIFICATE_NUMBER && !is_certificate_number(cell))
      return Error{Reason::MALFORMED_NUMBER, column.key, invalid_number_message(cell)};
    const bool is_country = option.form() == v1::FieldOption::CODE;
    const bool is_trader = option.form() == v1::FieldOption::HOLDER;
    if (is_country ? country_of(cell, participants_).has_value()
                   : !is_trader || is_holder_code(normalize_code(option, cell)))
      return std::nullopt;
    if (unknown_.size() < kUnknownCodesMax && unknown_.insert(cell).second) {
      result_.questions.push_back(
          {"values",
           cell,
           is_country ? "unknown_country" : "unknown_code",
           {{"field", column.key}},
           "\"" + cell + "\" is not a valid value for " + column.key + ". Which code does it stand for?",
           {},
           false});
    }
    return Error{
        Reason::FIELD_OUT_OF_RANGE, column.key,
        quoted_excerpt(cell) +
            (is_country ? " is not a known country name or code. Use a name such as Botswana or a code such as BW."
                        : " is not a valid code. Use capital letters, digits and hyphens, as in BW-TRADER-01.")};
  }

  Table& table_;
  const RegisterMap& map_;
  const ParticipantNames& participants_;
  const EventKind& event_;
  RegisterRows result_;
  RegisterColumns columns_;
  RegisterSums sums_;
  FilledFieldSets field_sets_;
  std::string last_number_;  ///< certificate number of the previous line; empty if it has none
  std::set<std::string> unknown_;
};

}  // namespace

RegisterRows read_register_rows(Table table, const RegisterMap& map, const ParticipantNames& participants) {
  return RegisterReader(table, map, participants).run();
}

}  // namespace kimberlite::registers
