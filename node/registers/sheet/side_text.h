// Reviews the content around a table: titles, notes, cell comments, further tables and other sheets. Such content can
// change what the rows mean, as "values in EUR" does. So it is ignored only if every word of it is known to be
// harmless, or if the user dismissed it. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Returns true for a cell such as "NIL" or "-", which stands for a weight of 0 in a sheet of write-offs.
bool is_nil_return(const std::string& cell);

class SideText {
 public:
  /// `answers` holds the user's answers about notes. REQUIRES: `reading` outlives this object.
  SideText(const RegisterMap& answers, SheetReading& reading);

  /// Reviews the sheet's name, titles and comments, and removes notes and repeated headings from `table.rows`. Rows
  /// below the table's own headings in another order are reordered. Rows below other headings are removed, unless the
  /// user answered that they have the same columns.
  void separate(Table& table);
  /// Finishes separate() once `reading.map` is set. Text in a mapped column is data, so a row that has only such text
  /// is joined to the row above it or asked about.
  void settle_texts(Table& table);
  /// Reviews a row that has figures but produces no event.
  void review_note(const Row& row);
  /// Reviews the label of a total, which may name a unit.
  void review_total(const Row& row);

 private:
  /// Where a text stands.
  enum class Place {
    kTitle,         ///< above the header
    kSection,       ///< on a row of its own below the header
    kHeadings,      ///< on such a row, as the headings of another table
    kAmongFigures,  ///< on a row with figures, such as an average
    kLabel,         ///< in the name of the sheet, or beside a total
    kComment,
  };
  /// Lists the text, or asks about it. Returns true if the rows below it must be skipped.
  bool review(std::uint64_t line, const std::string& text, Place place);
  bool take_data_row(Row& row, const Table& table);
  [[nodiscard]] std::string_view answer_about(const std::string& text) const;
  [[nodiscard]] bool may_continue_cells(const std::string& text) const;
  bool take_continued_cells(const Row& row, Row* above, const std::vector<ReadColumn>& columns, Table& table);

  SheetReading& reading_;
  std::map<std::string, std::string> answers_;  ///< by text, as masked_text() returns it
  bool ignores_all_{};
  bool expects_cancellations_{};
  bool has_status_column_{};
  bool skips_rows_{};
  bool skips_table_{};  ///< the skipped rows belong to another table, not to a section of this one
  std::uint64_t last_certificate_line_ = UINT64_MAX;
  std::vector<std::size_t> order_;
  std::vector<Row> texts_;               ///< the rows without figures that wait for settle_texts()
  std::map<std::size_t, Row> sections_;  ///< the rows of skipped sections, by their index in SheetReading::skipped
};

/// Asks about each column of values that the workbook formats as another country's dollars.
void review_other_dollars(const Table& table, SheetReading& reading);

/// Lists the workbook's other sheets. Unless the user chose the sheet (`is_chosen`), asks about those with a table, or
/// with a name such as "Cancelled".
void review_other_sheets(const Table& table, bool is_chosen, const RegisterMap& answers, SheetReading& reading);

}  // namespace kimberlite::registers
