// Reads a register of certificates. See row_readers.h.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/export/ledger_download.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/certificate_rows.h"
#include "node/registers/rows/register_sums.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/rows/row_readers.h"
#include "node/registers/rows/same_certificate.h"
#include "node/registers/sheet/row_content.h"
#include "proto/base/digits.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

/// Why a certificate may lack some of its rows.
struct IncompleteRows {
  std::string_view cause;
  std::string_view remedy;
};

constexpr IncompleteRows kPartlyHidden{"another row with this certificate is hidden", "Show that row, or delete it."};
constexpr IncompleteRows kPartlyCancelled{
    "a further row of this certificate is marked as cancelled or detained",
    "Mark its first row too, or delete the further row if its goods are not on the certificate."};
constexpr IncompleteRows kMayBeContinued{
    "the next row has words instead of a number, so it may belong to this certificate",
    "Enter its certificate number."};

/// Returns true if the event occurs at most once per certificate. Notes and events with an `id` field may repeat.
bool occurs_once(const EventKind& event) {
  const bool is_note = !event.option->on().empty() && event.option->to_size() == 0;
  return !is_note && event.type->FindFieldByName("id") == nullptr;
}

enum class RowKind {
  kCertificate,
  kContinued,   ///< has no number, and adds goods or list entries to the certificate above it
  kTotal,       ///< has a cell that begins with a word for "total"
  kNote,        ///< has figures, but none that an event could use
  kNumberOnly,  ///< has a certificate number and no other data for its event
};

/// Returns true if the row has an HS code, and only a trader's name begins with a word for "total".
bool has_only_trader_named_total(Row row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < std::min(row.cells.size(), columns.size()); ++at)
    if (is_trader_key(columns[at].key) || is_company_key(columns[at].key)) row.cells[at].clear();
  return !columns.value(row, "hs").empty() && !is_total_row(row);
}

/// Classifies a row before its values are parsed. `has_number` is true if its cell has a valid certificate number.
RowKind kind_of_row(const Row& row, bool has_number, const RegisterColumns& columns) {
  std::size_t read = 0;
  std::size_t full = 0;
  bool has_own_cells = false;
  bool has_own_columns = false;
  for (std::size_t at = 0; at < columns.size(); ++at) {
    if (at == columns.number() || !is_value_key(columns[at].key)) continue;
    ++read;
    full += is_filled(row, at) ? 1 : 0;
    if (columns[at].is_detail) continue;
    has_own_columns = true;
    has_own_cells = has_own_cells || is_filled(row, at);
  }
  const std::string number = cell_text(row, columns.number());
  // A register of exports that is read as shipments also lists the certificates that have not left yet.
  if (has_number) return (has_own_columns ? has_own_cells : full > 0) ? RowKind::kCertificate : RowKind::kNumberOnly;
  if (is_total_row(row) && !has_only_trader_named_total(row, columns)) return RowKind::kTotal;
  // A mostly empty row with words in the number column is a note, such as the name of a month beside its sum.
  const bool has_digits = number.find_first_of("0123456789") != std::string::npos;
  if (full == 0 || (!number.empty() && !has_digits && 2 * full < read)) return RowKind::kNote;
  if (!number.empty()) return RowKind::kCertificate;
  for (std::size_t at = 0; at < columns.size(); ++at)
    if (holds_goods(columns[at].field) && is_figure(cell_text(row, at))) return RowKind::kContinued;
  return RowKind::kNote;
}

/// Returns true if the row has no data other than amounts and counts. A row of totals that lacks a label looks like
/// this.
bool has_only_sums(const Row& row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < columns.size(); ++at)
    if (!can_sum(columns[at].field) && is_value_key(columns[at].key) && is_filled(row, at)) return false;
  return true;
}

/// Returns true if the row has details other than goods, such as a date or a destination, in cells of its own. A row
/// without a number may then be another certificate, whose number was forgotten.
bool has_own_details(const Row& row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < columns.size(); ++at) {
    const bool is_detail =
        is_value_key(columns[at].key) && !holds_goods(columns[at].field) && columns[at].key != kOriginKey;
    if (is_detail && !row.is_merged(at) && is_filled(row, at)) return true;
  }
  return false;
}

class RegisterReader : public RowReader {
 public:
  RegisterReader(Table& table, const ReadingOptions& options, SheetReading& reading)
      : RowReader(table, options, reading),
        table_(table),
        date_column_(event_.name == kIssueEvent
                         ? columns_.size()
                         : std::min(columns_.find(kReceiptDateKey), columns_.find(kShipDateKey))),
        problem_column_(problem_column(table.names)) {
    lines_.reserve(table.rows.size());
    // A missing date gets a default, so it is asked about in the first row too.
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      const auto has_value = [&](const Row& row) { return is_filled(row, at); };
      has_values_.push_back(is_date_field(columns_[at].field) && std::ranges::any_of(table.rows, has_value));
      const bool is_waived = reading.is_despite(kEmptyDate) && (!has_values_[at] || columns_.has_failed_rows());
      if (defaults_to_today(event_, columns_[at].key) && !is_waived) needed_dates_.push_back(at);
    }
  }

  std::vector<ImportLine> run() {
    for (Row& row : table_.rows) process_row(std::move(row));
    finish_certificate();
    forget_reissued_numbers();
    if (occurs_once(event_)) reject_duplicate_numbers(lines_);
    for (const ImportLine& line : lines_) add_to_totals(line, reading_.totals);
    if (event_.name == kIssueEvent && reading_.map.supplies(kShipDateKey)) add_shipments();
    return std::move(lines_);
  }

 private:
  /// What the last row with a certificate number was. It decides what a row without a number belongs to.
  enum class Above { kNothing, kCertificate, kCancelled, kWithoutDate };

  /// Adds a question for each empty cell below a filled one, because the two cells may have been merged. The question
  /// blocks the import for fields whose absence would go unnoticed: dates that have a default, and optional fields that
  /// users normally fill in.
  void ask_about_empty_cells(const Row& row) {
    if (row.cells.size() < table_.names.size() || reading_.is_download) return;
    // An office may fill in the printed columns only for the certificates that it must record.
    const bool is_recordable = certificates_.can_record() && has_cell(row, kIssueDateKey);
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      const auto& [label, key, field, is_detail] = columns_[at];
      if (field == nullptr || ((!is_recordable || key == "exporter_trader") && is_printed_key(event_.name, key)))
        continue;
      if (is_shipment_key(event_.name, key) || std::ranges::count(needed_dates_, at) > 0) continue;
      if (is_filled(row, at)) has_values_[at] = true;
      if (is_filled(row, at) || !has_values_[at]) continue;
      const v1::FieldOption& option = field_option(*field);
      const bool goes_unnoticed = option.default_() == v1::FieldOption::VALIDITY ||
                                  (option.optional() && (option.asked() || is_date_field(field)));
      const bool is_required_country =
          option.form() == v1::FieldOption::CODE && !option.optional() && !reading_.map.defaults.contains(key);
      if (goes_unnoticed || is_required_country) columns_.ask_about_empty_cells(at, goes_unnoticed);
    }
  }

  [[nodiscard]] bool has_cell(const Row& row, std::string_view key) const { return !columns_.value(row, key).empty(); }

  /// Returns true for goods that have not left or arrived yet, or whose import confirmation has not come back.
  [[nodiscard]] bool awaits_date(const Row& row) const {
    if (date_column_ == columns_.size() || is_filled(row, date_column_)) return false;
    const std::string_view answer = answer_in(reading_.map.empty, columns_[date_column_].label);
    return answer == kSkip ||
           (event_.name == kPaperReceiptEvent && answer != "above" && !reading_.map.defaults.contains(kReceiptDateKey));
  }

  /// Puts each cert.ship after its cert.issue. A certificate with an error is not shipped.
  void add_shipments() {
    const std::size_t issues = lines_.size();
    for (std::size_t at = 0; at < issues; ++at) {
      if (!lines_[at].event) continue;
      if (auto shipment = shipments_.extract(lines_[at].number))
        lines_.push_back(std::move(shipment.mapped()));
      else
        reading_.skip(lines_[at].number, "no_shipment", event_certificate_number(*lines_[at].event));
    }
    std::ranges::sort(lines_, {}, [](const ImportLine& line) { return std::pair(line.number, line.follows); });
  }

  /// A spoilt form may be followed by a valid row with the same number.
  void forget_reissued_numbers() {
    std::multimap<std::string, SkippedRow*> cancelled;
    for (SkippedRow& row : reading_.skipped)
      if (!row.entry.empty()) cancelled.emplace(row.entry, &row);
    if (cancelled.empty()) return;
    for (const ImportLine& line : lines_) {
      const auto [first, last] =
          cancelled.equal_range(line.event ? event_certificate_number(*line.event) : text_at(line.fields, kNumberKey));
      for (auto found = first; found != last; ++found) found->second->entry.clear();
    }
  }

  /// Returns true for a row of a downloaded workbook that no cert.issue of this office stands for: another
  /// participant's certificate, one that was recorded from paper, a replacement, and one whose price was withheld.
  [[nodiscard]] bool is_for_information(const Row& row) const {
    const auto cell = [&](std::string_view heading) {
      const std::size_t column = index_of(table_.names, heading);
      return column < std::min(table_.names.size(), row.cells.size()) ? row.cells[column] : std::string();
    };
    if (!cell(kRecordIdHeading).empty() || !cell(kReplacesHeading).empty()) return true;
    const std::string exporter = cell(kExportedByHeading);
    return !exporter.empty() &&
           (cell(kValueHeading).empty() || (!options_.party.empty() && exporter != options_.party));
  }

  void process_row(Row row) {
    std::string number = number_in_cell(cell_text(row, columns_.number()));
    if (event_.name == kIssueEvent && reading_.is_download && is_for_information(row)) {
      sums_.add(row, false);
      begin(Above::kNothing, {});
      return reading_.skip(row.line, "information", number);
    }
    const RowKind kind = kind_of_row(row, !number.empty(), columns_);
    const bool is_bare = kind == RowKind::kContinued && has_only_sums(row, columns_);
    if (kind == RowKind::kNote || (is_bare && !has_rows_)) return side_text_.review_note(row);
    if (kind == RowKind::kTotal || (is_bare && (!may_omit_code() || sums_.is_sum(row)))) {
      sums_.compare(row, reading_);
      return side_text_.review_total(row);
    }
    has_rows_ = true;
    // In a file of failed rows, the first row of each certificate has its error.
    const bool continues = (kind == RowKind::kContinued || (!number.empty() && number == last_number_)) &&
                           !is_filled(row, problem_column_);
    const std::string entry = continues ? std::string() : number;
    // A spoilt form may be followed by a valid row with the same number, unless both rows share one cell.
    const bool follows_cancelled = above_ == Above::kCancelled && continues &&
                                   (number.empty() || row.is_merged(columns_.number()) ||
                                    (event_.name != kIssueEvent && skip_reason_ != kHiddenRows && !was_struck_));
    if (const auto why = follows_cancelled ? skip_reason_ : reason_to_skip(row, columns_, reading_); !why.empty()) {
      sums_.add(row, false);
      if (!continues) begin(Above::kCancelled, std::move(number));
      if (above_ == Above::kCertificate && why == kHiddenRows) reject_as_incomplete(kPartlyHidden);
      if (above_ == Above::kCertificate && why != kHiddenRows && !row.struck && occurs_once(event_))
        reject_as_incomplete(kPartlyCancelled);
      skip_reason_ = why;
      was_struck_ = row.struck;
      return reading_.skip(row.line, why, entry);
    }
    if (kind == RowKind::kNumberOnly) {
      if (!continues) begin(Above::kNothing, {});
      return reading_.skip(row.line, "number", entry);
    }
    if (awaits_date(row) && (!continues || above_ == Above::kWithoutDate)) {
      sums_.add(row, false);
      if (!continues) begin(Above::kWithoutDate, std::move(number));
      return reading_.skip(row.line, reading_.map.has_key(kReceiptDateKey) ? "no_receipt" : "no_shipment", entry);
    }
    if (continues && above_ == Above::kCertificate && occurs_once(event_) && (!number.empty() || may_join(row)))
      return join(std::move(row));
    if (kind == RowKind::kCertificate) ask_about_empty_cells(row);
    if (above_ == Above::kCertificate && !draft_->line.fault && kind == RowKind::kCertificate && number.empty() &&
        std::ranges::none_of(cell_text(row, columns_.number()), is_decimal_digit))
      reject_as_incomplete(kMayBeContinued);
    const bool follows_hidden = continues && above_ == Above::kCancelled && skip_reason_ == kHiddenRows;
    begin(Above::kCertificate, std::move(number));
    add(std::move(row));
    if (follows_hidden) reject_as_incomplete(kPartlyHidden);
  }

  /// A certificate must not be signed without some of its goods or sources.
  void reject_as_incomplete(const IncompleteRows& why) {
    reading_.incomplete.insert(draft_->line.number);
    reject_line(draft_->line, {Reason::BAD_REQUEST, "row", why.cause, why.remedy});
  }

  void begin(Above kind, std::string number) {
    above_ = kind;
    last_number_ = std::move(number);
  }

  /// Returns true if a further row of goods needs no HS code of its own. Otherwise a row with only amounts is a total.
  [[nodiscard]] bool may_omit_code() const {
    const std::size_t code = columns_.find("hs");
    return reading_.map.defaults.contains("hs") ||
           (code < columns_.size() && answer_in(reading_.map.empty, columns_[code].label) == "above");
  }

  [[nodiscard]] std::int64_t weight_in(const Row& row) const {
    const std::size_t column = columns_.find("carats");
    return column < columns_.size() ? columns_.amount(row, column).value_or(0) : 0;
  }

  /// Returns true if a row without a number belongs to the certificate above it. Asks if it could be a certificate of
  /// its own.
  bool may_join(const Row& row) {
    if (!has_own_details(row, columns_)) return true;
    const std::string_view answer = answer_in(reading_.map.rows, kRowsWithoutNumber);
    if (!answer.empty()) return answer == kJoin;
    reading_.ask_blocking(
        "rows", kRowsWithoutNumber, "row_without_number", {{"line", row.line}},
        "Line " + std::to_string(row.line) +
            " has details of its own, as a certificate does, but no number. Should such rows be rejected, or "
            "joined to the certificate above them as further goods?",
        {std::string(kReject), std::string(kJoin)});
    return false;
  }

  void join(Row row) {
    // A cell that is merged across the rows of one certificate must count only once.
    for (std::size_t at = 0; at < row.cells.size(); ++at)
      if (row.is_merged(at) && at != columns_.number()) row.cells[at].clear();
    certificates_.settle_repeats(*draft_, row);
    sums_.add(row, true);
    ImportLine& line = draft_->line;
    reading_.joined[line.number].push_back(row.line);
    if (line.last == line.number) unmatched_weight_ = weight_in(draft_->first_row);
    // The shares of sources may add up to the first one by chance, and a total would name no source.
    const std::int64_t weight =
        has_cell(draft_->first_row, kSourcesKey) && has_cell(row, kSourcesKey) ? 0 : weight_in(row);
    const bool completes_first_row = weight > 0 && weight == unmatched_weight_ && line.last > line.number;
    unmatched_weight_ = std::max<std::int64_t>(unmatched_weight_ - weight, -1);
    certificates_.join(*draft_, std::move(row));
    if (!completes_first_row || line.fault) return;
    reject_line(line, {Reason::BAD_AMOUNT, "carats",
                       "the further rows of this certificate add up to its first row, which may be their total",
                       "Put all goods in one row, each as CODE:CARATS:USD."});
  }

  void add(Row row) {
    std::string shared;  // the key of an amount whose cell is merged with that of the certificate above
    for (std::size_t at = 0; at < columns_.size(); ++at)
      if (shared.empty() && can_sum(columns_[at].field) && row.is_merged(at)) shared = columns_[at].key;
    sums_.add(row, true);
    finish_certificate();
    draft_ = certificates_.begin(std::move(row));
    if (!shared.empty()) {
      const Error fault{Reason::BAD_AMOUNT, shared, "one cell is merged across several certificates",
                        "Unmerge it and enter each certificate's own amount."};
      reject_line(draft_->line, fault);
      if (!lines_.empty()) reject_line(lines_.back(), fault);
    }
  }

  void finish_certificate() {
    if (!draft_) return;
    ImportLine& line = lines_.emplace_back(certificates_.finish(*draft_, shipments_));
    draft_.reset();
    for (const std::size_t at : needed_dates_) {
      if (!line.event || line.filled_fields->contains(columns_[at].key)) continue;
      if (auto fault = empty_date_fault(columns_[at], line.number, reading_)) reject_line(line, *std::move(fault));
    }
  }

  Table& table_;
  const EventKind& event_ = *event_kind_named(reading_.map.event);
  CertificateRows certificates_{columns_, companies_, options_.participants, reading_};
  std::size_t date_column_;  ///< the column without whose date the event has not happened yet
  std::size_t problem_column_;
  std::optional<CertificateRows::Draft> draft_;  ///< the last certificate, to which further rows may belong
  std::string_view skip_reason_;                 ///< why the last cancelled or hidden row was skipped
  std::vector<ImportLine> lines_;
  std::map<std::uint64_t, ImportLine> shipments_;  ///< the second events of `lines_`, by line number
  std::vector<std::size_t> needed_dates_;          ///< the columns whose empty cells would become today's date
  std::vector<bool> has_values_;                   ///< for each column, whether a certificate so far had a value in it
  Above above_ = Above::kNothing;
  std::string last_number_;
  bool was_struck_{};  ///< whether that row was struck through, as a clerk does before writing it again
  bool has_rows_{};
  /// the weight in the first row of the last certificate, less that of its further rows; -1 once they exceed it
  std::int64_t unmatched_weight_{};
};

}  // namespace

std::vector<ImportLine> read_register_rows(Table table, const ReadingOptions& options, SheetReading& reading) {
  return RegisterReader(table, options, reading).run();
}

}  // namespace kimberlite::registers
