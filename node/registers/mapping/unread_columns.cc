#include "node/registers/mapping/unread_columns.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_cells.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/compound_headings.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/statistics/statistics_keys.h"
#include "node/registers/stock/allocated_rows.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/digits.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

/// The reasons in RegisterMap::ignored. Stored maps contain these texts.
constexpr std::string_view kEmptyColumn = "empty";
constexpr std::string_view kRowNumbers = "row numbers";
constexpr std::string_view kRecordDates = "dates of entry";
constexpr std::string_view kAlways = "always ";
/// Like kAlways, for a text that the user was asked about.
constexpr std::string_view kOnly = "only ";
constexpr std::string_view kUnitPrice = "price per carat";
constexpr std::string_view kPolishedFigures = "figures after polishing";
constexpr std::string_view kFromLedger = "from the ledger";
constexpr std::string_view kCopyOf = "copy of ";

/// The maximum number of distinct texts per column that are searched for cancellations and units. A column with more
/// is searched for cancellations only at the start of its cells.
constexpr std::size_t kDistinctTextsMax = 2'000;

/// The content of one column, without the rows of totals.
struct ColumnContent {
  std::set<std::string> texts;  ///< at most kDistinctTextsMax
  std::string first;
  std::size_t filled{};
  bool only_whole_numbers = true;
  std::string cancellation;  ///< the first cell that mentions one, or an exception such as "detained"
  std::string other_unit;    ///< the first cell that names a unit that the ledger does not use
};

/// Returns a blocking question about a column that has cells such as `example`.
Question cells_question(const std::string& label, std::string_view why, const std::string& example, std::string text,
                        std::vector<std::string> choices) {
  return {"columns", label, why, {{"text", example}}, std::move(text), std::move(choices), true};
}

class UnreadColumns {
 public:
  UnreadColumns(const Table& table, const ParticipantNames& participants, SheetReading& reading)
      : table_(table), participants_(participants), reading_(reading) {
    const std::size_t event = place_of_key("action");
    const std::size_t number = place_of_key(kNumberKey);
    for (const Row& row : table.rows) {
      if (reading.kind == SheetKind::kEvents ? !has_amounts(cell_text(row, event)) : is_total_row(row)) continue;
      rows_.push_back(&row);
      const bool continues = number < table_.labels.size() && (!is_filled(row, number) || row.is_merged(number));
      records_ += continues || filled_cells(row) < 2 ? 0 : 1;
    }
  }

  /// Reviews one column. `before` is the reason for which it was ignored earlier, or empty. Returns its new key.
  std::string review(const std::string& label, std::string_view before) {
    const std::size_t column = index_of(table_.labels, label);
    if (is_ledger_heading(label)) {
      reading_.map.ignored[label] = kFromLedger;
      return {};
    }
    const ColumnContent content = content_of(column, before == kAnyText);
    if (answers_cancellation(label, content)) return std::string(kCancelledKey);
    const std::vector<std::string> reasons = reasons_to_ignore(column, content, !before.empty());
    std::optional<Question> question;
    if (content.filled > 0 && std::ranges::count(reasons, before) == 0) {
      question = alarm_about(column, content);
      if (!question && before != kAnyText && (reasons.empty() || !before.empty()))
        question = question_about(column, content, before);
    }
    if (question && question->choices.size() == 1 && reading_.kind != SheetKind::kStatistics) {
      reading_.notices.insert("The column \"" + excerpt_of(label) + "\" fits no field, so it is ignored");
      before = kAnyText;
    } else if (question) {
      // The answer "" then holds only while the text stays the same.
      if (question->why == "constant_column")
        reading_.map.ignored[label] = std::string(kOnly) + excerpt_of(content.first);
      reading_.ask(*std::move(question));
      return std::string(kUndecidedKey);
    }
    reading_.map.ignored[label] = before.empty() ? reasons.front() : std::string(before);
    return {};
  }

  /// Lists the alarming cells of a column that may hold any text.
  void watch(const std::string& label) {
    const std::size_t column = index_of(table_.labels, label);
    const bool is_mark = mentions_cancellation(label);
    const auto is_alarming = [&](const std::string& cell) {
      // Goods that are written off are expected to be "seized" or "polished".
      return (is_mark && cell != "-" && !is_word(Word::kNo, cell)) || mentions_cancellation(cell) ||
             names_other_unit(cell, false) ||
             (reading_.kind != SheetKind::kWriteOffs && contains_word(Word::kException, cell));
    };
    std::set<std::string> harmless{""};
    for (const Row* row : rows_) {
      std::string cell = cell_text(*row, column);
      if (harmless.contains(cell) || (!is_mark && only_digits(cell))) continue;
      if (is_alarming(cell))
        reading_.alarming_remarks.emplace(row->line, std::pair(label, excerpt_of(cell)));
      else if (harmless.size() < kDistinctTextsMax)
        harmless.insert(std::move(cell));
    }
  }

 private:
  /// Returns true if the event has a weight or value. In an event sheet, a remark can change the meaning only of these.
  static bool has_amounts(const std::string& event) {
    const EventKind* kind = event_kind_named(event);
    return kind != nullptr &&
           (field_named(*kind->type, "carats") != nullptr || field_named(*kind->type, "usd") != nullptr);
  }

  /// Returns true for a column "Cancelled" whose cells say yes or no.
  [[nodiscard]] bool answers_cancellation(const std::string& label, const ColumnContent& content) const {
    const auto is_answer = [](const std::string& text) {
      return is_word(Word::kYes, text) || is_word(Word::kNo, text);
    };
    return (reading_.kind == SheetKind::kRegister || reading_.kind == SheetKind::kWriteOffs) &&
           reading_.map.event != kVoidEvent &&
           (is_word(Word::kCancelled, label) ||
            (is_word(Word::kException, label) && reading_.map.event == kReceiptEvent)) &&
           std::ranges::all_of(content.texts, is_answer);
  }

  [[nodiscard]] std::size_t place_of_key(std::string_view key) const {
    return reading_.kind == SheetKind::kEvents ? index_of(table_.labels, key, column_key)
                                               : reading_.map.find(table_.labels, key);
  }

  /// If the column may hold any text (`is_lenient`), only units that are known by name count as units.
  [[nodiscard]] ColumnContent content_of(std::size_t column, bool is_lenient) const {
    ColumnContent content;
    const bool holds_units = !is_lenient && is_word(Word::kUnit, table_.labels[column]);
    for (const Row* row : rows_) {
      const std::string cell = cell_text(*row, column);
      if (cell.empty()) continue;
      if (content.filled++ == 0) content.first = cell;
      content.only_whole_numbers = content.only_whole_numbers && only_digits(std::string_view(cell).substr(
                                                                     0, cell.size() - (cell.ends_with('.') ? 1 : 0)));
      if (content.texts.contains(cell)) continue;
      if (content.texts.size() < kDistinctTextsMax) content.texts.insert(cell);
      if (content.cancellation.empty() && (mentions_cancellation(cell) || begins_with_word(Word::kException, cell)))
        content.cancellation = cell;
      if (content.other_unit.empty() && content.texts.size() < kDistinctTextsMax && names_other_unit(cell, holds_units))
        content.other_unit = cell;
    }
    return content;
  }

  /// A sentence or a name may contain a word that is also a unit, so only short texts count.
  static bool names_other_unit(const std::string& cell, bool holds_units) {
    constexpr std::ptrdiff_t kSpacesMax = 2;
    if (holds_units) return !is_ledger_unit(cell);
    if (cell.size() == 1 && cell != "g" && !normalized_words(cell).empty()) return false;  // a grade or an initial
    return std::ranges::count(cell, ' ') <= kSpacesMax && std::ranges::none_of(cell, is_decimal_digit) &&
           !other_unit_in(cell).empty() && !is_word(Word::kNo, cell) && !country_of(cell, {});
  }

  [[nodiscard]] bool is_copy(std::size_t column, std::size_t other) const {
    return std::ranges::all_of(rows_, [&](const Row* row) {
      const std::string cell = cell_text(*row, column);
      const std::string original = cell_text(*row, other);
      if (cell == original) return true;
      const auto country = country_of(cell, participants_);
      return (country && country == country_of(original, participants_)) ||
             (!flow_named(cell).empty() && flow_named(cell) == flow_named(original));
    });
  }

  [[nodiscard]] bool is_constant(const ColumnContent& content) const {
    return content.texts.size() == 1 && content.filled >= records_;
  }

  /// Returns every reason for which the column adds nothing. `is_known` is true if it was ignored before.
  [[nodiscard]] std::vector<std::string> reasons_to_ignore(std::size_t column, const ColumnContent& content,
                                                           bool is_known) const {
    if (content.filled == 0) return {std::string(kEmptyColumn)};
    std::vector<std::string> reasons;
    const std::string& name = table_.names[column];
    const bool numbers_rows = is_word(Word::kRowNumber, name) || (normalized_words(name).empty() && column == 0);
    if (content.only_whole_numbers && numbers_rows) reasons.emplace_back(kRowNumbers);
    if (reading_.kind == SheetKind::kStatistics && is_word(Word::kRecordDate, name)) reasons.emplace_back(kRecordDates);
    // Beside a plain "Carats", a column such as "Carats polished" or "Cutting loss" may be the amount to write off.
    const auto is_rough = [](const auto& one) {
      return one.second == "carats" && contains_word(Word::kUnworked, one.first);
    };
    if (reading_.kind == SheetKind::kWriteOffs && names_polished_goods(name) && is_figure(content.first) &&
        std::ranges::any_of(reading_.map.columns, is_rough))
      reasons.emplace_back(kPolishedFigures);
    const std::string& text = content.first;
    const bool is_harmless = is_word(Word::kValid, text) || is_word(Word::kRough, text) || is_ledger_unit(text);
    // A stored map may ignore any constant text. That keeps working, unless the text marks an exception.
    if (is_constant(content) && (is_harmless || (is_known && !contains_word(Word::kException, text))))
      reasons.push_back(std::string(kAlways) + excerpt_of(text));
    if (is_constant(content) && is_known) reasons.push_back(std::string(kOnly) + excerpt_of(text));
    const auto is_value = [](const auto& one) { return one.second.contains("usd"); };
    if (other_unit_in(name) == "per carat" && std::ranges::any_of(reading_.map.columns, is_value) &&
        std::ranges::all_of(content.texts, is_figure))
      reasons.emplace_back(kUnitPrice);
    for (std::size_t other = 0; other < table_.labels.size(); ++other) {
      const std::string key = reading_.map.key_of(table_.labels[other]);
      // A second weight in a list of receipts may be the one that was found, even while it equals the first.
      const bool is_received_weight = key == "carats" && reading_.map.event.starts_with("receipt.");
      if (is_value_key(key) && !is_received_weight && is_copy(column, other))
        reasons.push_back(std::string(kCopyOf) + table_.labels[other]);
    }
    return reasons;
  }

  /// Returns a question if the column mentions a cancellation or another unit.
  [[nodiscard]] std::optional<Question> alarm_about(std::size_t column, const ColumnContent& content) const {
    const std::string& label = table_.labels[column];
    const bool is_answer = std::ranges::any_of(
        content.texts, [](const std::string& text) { return text != "-" && !is_word(Word::kNo, text); });
    const bool is_marked = !content.cancellation.empty() || (is_answer && mentions_cancellation(label));
    if (is_marked && reading_.map.event != kVoidEvent) {
      const std::string example = excerpt_of(content.cancellation.empty() ? content.first : content.cancellation);
      return cells_question(
          label, "unread_cancelled", example,
          "This column may mark rows that must not be imported, with cells such as \"" + example +
              "\". Answer \"cancelled\" to skip such rows, or \"\" to be asked only about such cells.",
          {std::string(kCancelledKey), ""});
    }
    if (content.other_unit.empty()) return std::nullopt;
    const std::string example = excerpt_of(content.other_unit);
    return cells_question(
        label, "unread_unit", example,
        "This column names the unit \"" + example +
            "\", but amounts are read as carats and US dollars. Answer \"unit\" to reject the rows in "
            "other units, or \"\" if the column does not refer to the imported amounts.",
        {std::string(kUnitKey), ""});
  }

  /// Returns true if another column has a figure of the same flow as the key, such as "exports_usd".
  [[nodiscard]] bool has_flow_of(std::string_view key) const {
    const std::string_view flow = key.substr(0, key.find('_') + 1);
    return std::ranges::any_of(reading_.map.columns, [&](const auto& one) { return one.second.starts_with(flow); });
  }

  /// Returns true if a column with these cells is likely to have the key. The user can also choose any other key.
  [[nodiscard]] bool is_likely(const std::string& key, const std::string& label, const ColumnCells& cells,
                               bool has_figures) const {
    const RegisterMap& map = reading_.map;
    const bool is_statistics = reading_.kind == SheetKind::kStatistics;
    const auto* field = is_statistics ? statistics_field(key) : column_field(*event_kind_named(map.event), key);
    if (reading_.kind == SheetKind::kWriteOffs) {
      if (key == "carats") return has_figures && !names_polished_goods(label) && cells.may_be(*field);
      return !map.has_key(key) && key != "year" && !contains_word(Word::kWeight, label) &&
             (key != kOriginKey || cells.may_be(*field));
    }
    if (key == kAllocatedKey) return column_key(label) == key;
    const std::string example = cells.example();
    const bool holds_dates = parse_typed_date(example, {0, 'd'}) && !only_digits(example);
    if (holds_dates && !is_statistics && !is_date_field(field)) return false;
    if (is_printed_key(map.event, key) && !local_date_key_of(label).empty()) return false;
    if (map.event == kIssueEvent && key == kSealsKey)
      return map.has_key(kShipDateKey) && !map.has_key(key) && std::ranges::any_of(example, is_decimal_digit);
    if (is_company_key(key))
      return !has_figures && !map.has_key(key) && example.contains(' ') && !contains_word(Word::kStatus, label) &&
             !country_of(example, participants_);
    if (is_goods_key(key))
      return !rough_code_in(label).empty() && key.ends_with(rough_code_in(label)) && !map.has_key(key);
    if (key == kSourcesKey && cells.certificate().empty()) return false;
    if (key == kDrawnKey && !map.has_key(kSourcesKey)) return false;
    // A column of whole numbers may be a second amount only if its heading says so. Most hold reference numbers.
    const bool is_second = map.has_key(key) || key.starts_with(kDeclaredPrefix) || key == kDrawnKey;
    const bool is_named = contains_word(key.ends_with("usd") ? Word::kAmount : Word::kWeight, label);
    if (is_amount_key(key) && is_second && (!other_unit_in(label).empty() || (only_digits(example) && !is_named)))
      return false;
    if (key == "declared_parcels" && meaning_of_heading(label).keys.empty()) return false;
    // The column may be the right one for an amount that another column has.
    if (map.has_key(key)) return (is_amount_key(key) || key == kOriginKey) && cells.may_be(*field);
    if (field != nullptr && !can_sum(field) && !field->is_repeated() && only_digits(example))
      return key == "hs" && cells.may_be(*field);
    if (is_statistics && field != nullptr && key.contains('_')) return has_flow_of(key) && cells.may_be(*field);
    if (is_statistics && field == nullptr) return !has_figures && (key == "category" || key == "source");
    const v1::FieldOption& option = field_option(*field);
    const bool is_any_text =
        option.form() == v1::FieldOption::HOLDER || field->name().ends_with("cause") || key == "ban_exception";
    return cells.may_be(*field) && (!is_any_text || (option.asked() && !has_figures));
  }

  /// Returns the answers that fit the column: to ignore it, or a key whose format its cells have.
  [[nodiscard]] std::vector<std::string> choices_for(std::size_t column, const ColumnContent& content) const {
    std::vector<std::string> choices{""};
    const ColumnCells cells(table_.rows, column, participants_);
    const bool has_figures = is_figure(content.first);
    for (const std::string& key : column_keys(reading_.map.event, reading_.rules_version))
      if (is_value_key(key) && is_likely(key, table_.labels[column], cells, has_figures)) choices.push_back(key);
    // A column with a reference, such as an invoice number, in every row marks no row as cancelled.
    const auto is_reference = [](const std::string& text) {
      return !text.contains(' ') && std::ranges::any_of(text, is_decimal_digit);
    };
    if (!has_figures && (content.filled < records_ || !std::ranges::all_of(content.texts, is_reference)))
      choices.emplace_back(kCancelledKey);
    return choices;
  }

  [[nodiscard]] Question question_about(std::size_t column, const ColumnContent& content,
                                        std::string_view before) const {
    const HeadingMeaning meaning = meaning_of_heading(table_.names[column]);
    if (reading_.kind == SheetKind::kStatistics && !meaning.other_unit.empty() && meaning.other_unit != "per carat" &&
        !meaning.keys.empty())
      return other_unit_question(table_.labels[column], meaning.other_unit, meaning.keys.front());
    if (before.empty() && is_constant(content) &&
        (content.filled > 1 || is_word(Word::kNo, content.first) || is_word(Word::kYes, content.first) ||
         contains_word(Word::kStatus, table_.labels[column])) &&
        !is_figure(content.first)) {
      const std::string text = excerpt_of(content.first);
      return cells_question(
          table_.labels[column], "constant_column", text,
          "Every row says \"" + text +
              "\" in this column, which would not be imported. Answer \"\" if that does not change what the rows "
              "mean, or choose what the column holds.",
          choices_for(column, content));
    }
    const auto differs = std::ranges::find_if(content.texts, [&](const std::string& text) {
      return before.substr(before.find(' ') + 1) != excerpt_of(text);
    });
    const bool has_new_text = differs != content.texts.end();
    const std::string example = excerpt_of(before.empty() ? content.first : has_new_text ? *differs : "(empty)");
    return cells_question(
        table_.labels[column], before.empty() ? "unread_column" : "changed_column", example,
        (before.empty() ? "This column would not be imported. It has cells such as \""
                        : "This column was ignored (" + printable(before) + "), but now it has cells such as \"") +
            example + "\". Answer \"\" to ignore it from now on, or choose what it holds.",
        choices_for(column, content));
  }

  const Table& table_;
  const ParticipantNames& participants_;
  SheetReading& reading_;
  std::vector<const Row*> rows_;
  std::size_t records_{};  ///< number of rows that begin a certificate or other record
};

}  // namespace

void review_unread_columns(const Table& table, const RegisterMap& known, const ParticipantNames& participants,
                           SheetReading& reading) {
  RegisterMap& map = reading.map;
  map.ignored.clear();
  if (!map.has_key("")) return;
  UnreadColumns columns(table, participants, reading);
  for (auto& [label, key] : map.columns) {
    const bool is_open = known.key_of(label) == kUndecidedKey;
    if (key.empty() && !known.is_dismissed(label))
      key = columns.review(label, is_open ? "" : answer_in(known.ignored, label));
    const bool has_any_text = map.is_dismissed(label) || answer_in(map.ignored, label) == kAnyText;
    if (has_any_text && map.event != kVoidEvent && !is_ledger_heading(label)) columns.watch(label);
  }
}

}  // namespace kimberlite::registers
