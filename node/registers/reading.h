// Everything that the user reviews before a sheet is imported: the column mapping, the open questions, and the rows
// and texts that produce no event. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/register_map.h"
#include "node/registers/question.h"

namespace kimberlite::registers {

/// The maximum number of open questions of one kind. Further questions appear once these are answered.
inline constexpr std::size_t kQuestionsMax = 100;
/// The maximum number of titles and notes that are listed for review.
inline constexpr std::size_t kListedTextsMax = 100;

enum class SheetKind {
  kRegister,    ///< one row for each certificate
  kStatistics,  ///< production or trade by period
  kEvents,      ///< each row names its own event
  kWriteOffs,   ///< one row for each write-off
};

/// A row that produces no event. `why` is one of:
/// - "cancelled": the row is marked as cancelled, or belongs to a cancelled certificate.
/// - "hidden": the workbook hides the row, and the user chose to skip such rows.
/// - "information": a downloaded workbook lists the row only for information, such as another exporter's certificate.
/// - "total", "heading" (repeated headings or column numbers) or "note".
/// - "number": the row has a certificate number and no other data.
/// - "no_receipt" or "no_shipment": the row has no date of receipt or shipment, which means that there was none yet.
///   In a register of exports, such a row still issues its certificate.
/// - "no_write_off": the user chose to skip the row's reason, such as a domestic sale.
/// - "section": the row is below a heading or note whose rows the user chose to skip.
/// - "no_figures", "other_event" or "other_party": a row of statistics that is empty, belongs to the event that the
///   user did not choose, or must be signed by another participant.
struct SkippedRow {
  std::uint64_t line{};
  std::string_view why;
  /// The row's certificate number, unless another row has the same event for that certificate. For a cancelled, hidden
  /// or nil write-off, assign_ids() sets the id that the row would have. Empty if there is neither.
  std::string entry = {};
};

/// A title, note or cell comment that is not imported.
struct ListedText {
  std::uint64_t line{};
  std::string text;
};

/// A summary of the parsed events, which the user checks before signing.
struct Totals {
  std::uint64_t events{};  ///< number of certificates, reports or write-offs
  /// by key of the column mapping: total carats and dollars, in hundredths, and total parcels
  std::map<std::string, std::int64_t> sums;
  /// The earliest and latest value of the events' first date field, such as the issue date, in days since 1970.
  std::optional<std::pair<std::int32_t, std::int32_t>> days;
  std::uint64_t matching_totals{};  ///< number of totals written in the sheet that equal the sum of its rows
};

struct SheetReading {
  SheetKind kind{};
  std::uint32_t rules_version{};  ///< from ReadingOptions
  std::set<std::string> despite;  ///< from ReadingOptions
  std::string layout;             ///< identifies the sheet's column headings; see layout_id()
  std::string event_of_layout;    ///< the event that is part of `layout`; usually empty
  RegisterMap map;
  /// True if the user has seen every column before, or if the sheet's format has fixed headings.
  bool is_reviewed{};
  bool is_download{};                 ///< whether the sheet is a workbook of certificates that a node wrote
  std::vector<std::string> examples;  ///< a sample cell for each column of `map`
  std::vector<Question> questions;
  std::vector<SkippedRow> skipped;
  /// The cancelled, hidden and nil write-offs, until assign_ids() has put their ids into `skipped`.
  std::vector<ImportLine> withdrawn;
  /// By line: the label and the text of each ignored cell that has a word such as "detained".
  std::multimap<std::uint64_t, std::pair<std::string, std::string>> alarming_remarks;
  /// For each event that several rows make up: the line number of its first row, and those of its other rows.
  std::map<std::uint64_t, std::vector<std::uint64_t>> joined;
  std::set<std::uint64_t> incomplete;  ///< first lines of the certificates that failed because a row may be missing
  std::vector<ListedText> texts;
  std::set<std::string> notices;
  Totals totals;
  /// The names and addresses that the sheet gives for the office's own traders, by pseudonym.
  std::map<std::string, CompanyDetails> companies;

  /// Adds a question, unless it is already open or `limit` questions of its kind are.
  void ask(Question question, std::size_t limit = kQuestionsMax);
  /// Adds a question without whose answer nothing may be signed. The arguments are the members of Question.
  void ask_blocking(std::string_view part, std::string_view name, std::string_view why, boost::json::object values,
                    std::string text, std::vector<std::string> choices);
  /// Adds a question without whose answer only some rows fail.
  void ask_nonblocking(std::string_view part, std::string_view name, std::string_view why, boost::json::object values,
                       std::string text, std::vector<std::string> choices, std::size_t limit = kQuestionsMax);
  void skip(std::uint64_t line, std::string_view why, std::string entry = {}) {
    skipped.push_back({line, why, std::move(entry)});
  }
  [[nodiscard]] bool is_despite(std::string_view value) const { return despite.contains(std::string(value)); }
  /// Returns true if the row issues its certificate, and only its shipment is skipped.
  [[nodiscard]] bool is_issued(const SkippedRow& row) const {
    return row.why == "no_shipment" && map.event == kIssueEvent;
  }
  /// Returns the key of the column with this label, also in an event sheet, whose map lists only the other columns.
  [[nodiscard]] std::string key_of_column(const std::string& label) const;
  /// Returns true if the user must answer a question before anything may be signed.
  [[nodiscard]] bool has_blocking_questions() const;
};

/// Returns true if a key of Totals::sums holds hundredths, and false if it holds a count.
bool is_amount_key(std::string_view key);
/// Formats the amount or the count that such a key has.
std::string format_figure(std::string_view key, std::int64_t figure);

/// Prepares a cell's text for use in a question or as the key of an answer. The result is one line of printable UTF-8.
/// A long text is shortened, and ends in a hash of the whole text.
std::string excerpt_of(std::string_view text);

}  // namespace kimberlite::registers
