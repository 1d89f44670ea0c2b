#include "node/registers/workbook/ods.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "node/registers/workbook/grid.h"
#include "node/registers/workbook/number.h"
#include "node/registers/workbook/ods_styles.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::registers {
namespace {

/// Reads the manifest, and fails if the workbook is encrypted.
class Manifest : public PartReader {
 public:
  void on_open(std::string_view element, const PartAttributes& /*attributes*/) override {
    if (element == "encryption-data")
      check(std::unexpected(
          workbook_fault("this workbook is protected by a password. Open it and save it again without a password.")));
  }
};

/// Parses a repeat or span count. Empty rows and cells are often repeated up to the end of the sheet.
std::size_t repeated(std::string_view attribute) {
  return std::clamp<std::size_t>(number_in(attribute, 1), 1, kLinesMax);
}

/// Returns the currency symbol of a displayed amount: "$" for "$ 1,234.50".
std::string currency_in(std::string_view amount) {
  std::string currency = normalize_characters(amount);
  std::erase_if(currency, [](char sign) { return std::string_view("0123456789.,' -()").contains(sign); });
  return currency;
}

struct OdsCell {
  std::string kind;  ///< value type, such as "float", "date" or "string"; empty if the cell has no value
  std::string value;
  std::string currency;
  std::string formula;
  std::string style;
  std::string text;  ///< the displayed text
  std::size_t times{};
  std::size_t columns{};  ///< number of columns that the cell spans
  std::size_t rows{};
};

/// Reads content.xml, in which the styles precede the sheets. Rows hidden by a filter are included, because they are
/// still part of the register.
class OdsContent : public PartReader {
 public:
  explicit OdsContent(OdsStyles& styles) : styles_(styles) {}

  void on_open(std::string_view element, const PartAttributes& attributes) override {
    ++depth_;
    if (element == "spreadsheet") {
      spreadsheet_at_ = depth_;
    } else if (spreadsheet_at_ == 0) {
      styles_.on_open(element, attributes);
      check_styles();
    } else if (element == "table" && depth_ == spreadsheet_at_ + 1 && !styles_.hides_sheet(attributes["style-name"])) {
      sheet_.emplace(std::string(attributes["name"]), budget_);
      next_line_ = 1;
      columns_.clear();
    } else if (sheet_ && cell_) {
      open_in_cell(element, attributes);
    } else if (sheet_) {
      open_in_sheet(element, attributes);
    }
  }

  void on_text(std::string_view text) override {
    if (spreadsheet_at_ == 0) styles_.on_text(text);
    if (cell_ && paragraph_at_ > 0 && aside_at_ == 0) check(add_text(cell_->text, text));
  }

  void on_close(std::string_view element) override {
    if (spreadsheet_at_ == 0) styles_.on_close(element);
    if (depth_ == aside_at_) aside_at_ = 0;
    if (depth_ == paragraph_at_) paragraph_at_ = 0;
    if (cell_ && depth_ == cell_at_) {
      check(put_cell());
      cell_.reset();
    } else if (sheet_ && !cell_ && element == "table-row") {
      if (row_has_cells_) check(sheet_->repeat_row(row_times_ - 1));
      next_line_ += row_times_;
    } else if (sheet_ && depth_ == spreadsheet_at_ + 1) {
      auto grid = std::move(*sheet_).finish();
      if (grid)
        grids.push_back(std::move(*grid));
      else
        check(std::unexpected(grid.error()));
      sheet_.reset();
    }
    --depth_;
  }

  [[nodiscard]] bool has_sheets() const { return spreadsheet_at_ > 0; }

  std::vector<Grid> grids;

 private:
  /// The default cell style of consecutive columns. The member `end` is the index of the first column after them.
  struct ColumnStyle {
    std::size_t end{};
    std::string style;
  };

  void check_styles() {
    if (styles_.fault()) check(std::unexpected(*styles_.fault()));
  }

  void open_in_sheet(std::string_view element, const PartAttributes& attributes) {
    if (element == "table-column") {
      const std::size_t end =
          (columns_.empty() ? 0 : columns_.back().end) + repeated(attributes["number-columns-repeated"]);
      if (columns_.empty() || columns_.back().end < kColumnsMax)
        columns_.push_back({end, std::string(attributes["default-cell-style-name"])});
    } else if (element == "table-row") {
      row_times_ = repeated(attributes["number-rows-repeated"]);
      row_style_ = attributes["default-cell-style-name"];
      row_has_cells_ = false;
      next_column_ = 0;
    } else if (element == "table-cell" || element == "covered-table-cell") {
      cell_at_ = depth_;
      cell_.emplace();
      cell_->kind = attributes["value-type"];
      for (const std::string_view name : {"value", "date-value", "boolean-value", "string-value"})
        if (cell_->value.empty()) cell_->value = attributes[name];
      cell_->currency = attributes["currency"];
      cell_->formula = attributes["formula"];
      cell_->style = attributes["style-name"];
      cell_->times = repeated(attributes["number-columns-repeated"]);
      cell_->columns = repeated(attributes["number-columns-spanned"]);
      cell_->rows = repeated(attributes["number-rows-spanned"]);
    }
  }

  /// Collects the text of the cell's direct child paragraphs. Paragraphs in notes and drawings are nested deeper, and
  /// are skipped.
  void open_in_cell(std::string_view element, const PartAttributes& attributes) {
    if (element == "p" && depth_ == cell_at_ + 1) {
      if (!cell_->text.empty()) check(add_text(cell_->text, "\n"));
      paragraph_at_ = depth_;
    } else if (paragraph_at_ == 0 || aside_at_ > 0) {
      return;
    } else if (element == "s") {
      check(add_text(cell_->text, std::string(std::min(repeated(attributes["c"]), kCellBytesMax), ' ')));
    } else if (element == "tab" || element == "line-break") {
      check(add_text(cell_->text, element == "tab" ? "\t" : "\n"));
    } else if (element == "annotation" || element == "ruby-text") {
      aside_at_ = depth_;
    }
  }

  [[nodiscard]] std::string_view style_of(const OdsCell& cell) const {
    if (!cell.style.empty()) return cell.style;
    if (!row_style_.empty()) return row_style_;
    const auto column = std::ranges::upper_bound(columns_, next_column_, {}, &ColumnStyle::end);
    return column == columns_.end() ? std::string_view() : column->style;
  }

  [[nodiscard]] CellValue value_of(const OdsCell& cell) const {
    // Some program versions store the value 0 for a failed formula, and show the error only in the cell's displayed
    // text.
    const bool has_failed = cell.text.starts_with('#') || cell.text.starts_with("Err:");
    if (!cell.formula.empty() && (cell.kind.empty() || has_failed))
      return {.text =
                  has_failed ? cell.text : cell.formula.substr(std::min(cell.formula.find('='), cell.formula.size()))};
    if (cell.kind == "boolean") return {.text = cell.value == "true" ? "TRUE" : "FALSE"};
    if (cell.kind == "date") {
      const std::string day = cell.value.substr(0, cell.value.find('T'));
      return parse_date(day) ? CellValue{.text = day, .exact = true} : CellValue{.text = cell.text};
    }
    if (cell.kind == "float" || cell.kind == "percentage" || cell.kind == "currency") {
      const NumberFormat& format = styles_.cell_format(style_of(cell));
      CellValue number = format_cell(cell.value, format);
      // A currency format without a symbol uses the currency of the author's locale. If the cell names no currency,
      // take it from the displayed text.
      if (cell.kind == "currency" && format.before.empty() && format.after.empty())
        number = {.text = (cell.currency.empty() ? currency_in(cell.text) : cell.currency) + " " + number.text};
      return number;
    }
    return {.text = cell.text.empty() ? cell.value : cell.text};
  }

  Result<void> put_cell() {
    const CellValue value = value_of(*cell_);
    const std::size_t column = next_column_;
    next_column_ += cell_->times;
    if (value.text.find_first_not_of(" \t\n") == std::string::npos) return {};
    for (std::size_t time = 0; time < cell_->times; ++time) TRY(sheet_->put(next_line_, column + time, value));
    row_has_cells_ = true;
    if (cell_->columns == 1 && cell_->rows == 1) return {};
    return sheet_->merge({.first_line = next_line_,
                          .last_line = next_line_ + cell_->rows - 1,
                          .first_column = column,
                          .last_column = column + cell_->columns - 1});
  }

  OdsStyles& styles_;
  GridBudget budget_;
  std::optional<GridBuilder> sheet_;  ///< the sheet that is being read
  std::optional<OdsCell> cell_;
  std::vector<ColumnStyle> columns_;
  std::string row_style_;
  std::uint64_t next_line_{1};
  std::size_t row_times_{1};
  std::size_t next_column_{};
  bool row_has_cells_{};
  // `depth_` is the current XML nesting depth. Each member that ends in `_at_` is the depth of the open element of that
  // kind, or 0 if none is open.
  std::size_t depth_{};
  std::size_t spreadsheet_at_{};
  std::size_t cell_at_{};
  std::size_t paragraph_at_{};
  std::size_t aside_at_{};
};

}  // namespace

Result<std::vector<Grid>> read_ods(WorkbookArchive& archive) {
  if (archive.has("META-INF/manifest.xml")) {
    Manifest manifest;
    TRY(archive.read("META-INF/manifest.xml", manifest));
  }
  OdsStyles styles;
  if (archive.has("styles.xml")) TRY(archive.read("styles.xml", styles));
  OdsContent content(styles);
  TRY(archive.read("content.xml", content));
  if (!content.has_sheets())
    return std::unexpected(workbook_fault(
        "this file is a text document or another document without sheets. Copy its table into a spreadsheet."));
  return std::move(content.grids);
}

}  // namespace kimberlite::registers
