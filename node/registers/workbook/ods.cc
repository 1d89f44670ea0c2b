#include "node/registers/workbook/ods.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "node/registers/workbook/grid.h"
#include "node/registers/workbook/number.h"
#include "node/registers/workbook/ods_styles.h"
#include "node/registers/workbook/row_count.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::registers {
namespace {

/// Reads the manifest, and fails if the workbook is encrypted.
class Manifest : public PartReader {
 public:
  Manifest() : PartReader(Namespaces::kAll) {}

  bool on_open(const PartElement& element, const PartAttributes& /*attributes*/) override {
    if (element.name == "encryption-data")
      check(
          workbook_fault("this workbook is protected by a password", "Open it and save it again without a password."));
    return true;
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

bool is_currency_code(std::string_view text) {
  return text.size() == 3 && std::ranges::all_of(text, [](char sign) { return sign >= 'A' && sign <= 'Z'; });
}

/// Returns true if the element only groups the rows or columns of a sheet.
bool groups_rows_or_columns(std::string_view name) {
  return name == "table-rows" || name == "table-header-rows" || name == "table-columns" ||
         name == "table-column-group" || name == "table-header-columns";
}

struct OdsCell {
  std::string kind;  ///< value type, such as "float", "date" or "string"; empty if the cell has no value
  std::string value;
  std::string currency;
  std::string formula;
  std::string style;
  std::string text;  ///< the displayed text
  TextStrike strike;
  std::string comment;
  std::size_t times{};
  std::size_t columns{};  ///< number of columns that the cell spans
  std::size_t rows{};
};

/// Reads content.xml, in which the styles precede the sheets. Hidden rows are included, and marked.
class OdsContent : public PartReader {
 public:
  explicit OdsContent(OdsStyles& styles) : PartReader(Namespaces::kAll), styles_(styles) {}

  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    if (cell_) return open_in_cell(*cell_, element.name, attributes);
    if (in_sheet_) return open_in_sheet(element, attributes);
    if (element.depth == 2) in_styles_ = element.name != "body";
    if (in_styles_) {
      const bool enters = styles_.on_open(element, attributes);
      if (styles_.fault()) check(std::unexpected(*styles_.fault()));
      return enters;
    }
    if (element.is("body", "spreadsheet")) has_sheets_ = true;
    if (element.is("spreadsheet", "table")) open_sheet(attributes);
    if (element.is("calculation-settings", "null-date"))
      day_zero_ = parse_date(date_cell(attributes["date-value"], {}).text).value_or(day_zero_);
    return element.depth <= 2 || in_sheet_ || element.is("body", "spreadsheet") ||
           element.is("spreadsheet", "calculation-settings");
  }

  void on_text(std::string_view text) override {
    if (in_styles_) styles_.on_text(text);
    if (cell_ && !scopes_.empty() && scopes_.back().in_paragraph) append(*cell_, text);
  }

  void on_close(const PartElement& element) override {
    if (in_styles_) {
      styles_.on_close(element);
    } else if (!scopes_.empty()) {
      scopes_.pop_back();
    } else if (cell_) {
      check(put_cell(*cell_));
      cell_.reset();
    } else if (element.name == "table-row") {
      if (row_has_cells_) check(sheets_.back().repeat_row(row_times_ - 1));
      next_line_ += row_times_;
    } else if (element.name == "table") {
      in_sheet_ = false;
    } else if (element.depth == collapsed_depth_) {
      collapsed_depth_.reset();
    }
  }

  /// Returns the sheets. Repeated rows are expanded only now, after all of them have been counted.
  Result<std::vector<Grid>> finish() {
    if (!has_sheets_)
      return workbook_fault("this file is a text document or another document without sheets",
                            "Copy its table into a spreadsheet.");
    std::vector<Grid> grids;
    for (GridBuilder& sheet : sheets_) {
      TRY_ASSIGN(auto grid, std::move(sheet).finish());
      grids.push_back(std::move(grid));
    }
    return grids;
  }

 private:
  static constexpr std::size_t kSheetsMax = 100'000;
  static constexpr std::int32_t kDefaultDayZero = -25'569;  // 1899-12-30

  /// The state of an open element inside a cell.
  struct Scope {
    bool in_comment{};
    bool in_paragraph{};
    std::optional<bool> struck;  ///< nullopt if the cell's style decides
  };

  /// The default cell style of consecutive columns. The member `end` is the index of the first column after them.
  struct ColumnStyle {
    std::size_t end{};
    std::string style;
  };

  void open_sheet(const PartAttributes& attributes) {
    if (sheets_.size() == kSheetsMax) check(workbook_exceeds(kSheetsMax, "sheets"));
    sheets_.emplace_back(std::string(attributes["name"]), budget_, styles_.hides_sheet(attributes["style-name"]));
    in_sheet_ = true;
    next_line_ = 1;
    columns_.clear();
  }

  bool open_in_sheet(const PartElement& element, const PartAttributes& attributes) {
    const bool in_row = element.parent == "table-row";
    if (!in_row && element.name == "table-column") {
      const std::size_t end =
          (columns_.empty() ? 0 : columns_.back().end) + repeated(attributes["number-columns-repeated"]);
      if (columns_.empty() || columns_.back().end < kColumnsMax)
        columns_.push_back({end, std::string(attributes["default-cell-style-name"])});
    } else if (!in_row && element.name == "table-row") {
      row_times_ = repeated(attributes["number-rows-repeated"]);
      row_style_ = attributes["default-cell-style-name"];
      row_has_cells_ = false;
      next_column_ = 0;
      const std::string_view visibility = attributes["visibility"];
      sheets_.back().set_rows_hidden(collapsed_depth_ || visibility == "collapse" || visibility == "filter" ||
                                     styles_.hides_row(attributes["style-name"]));
    } else if (!in_row && element.name == "table-row-group") {
      if (!collapsed_depth_ && !attributes.flag("display", true)) collapsed_depth_ = element.depth;
    } else if (in_row && (element.name == "table-cell" || element.name == "covered-table-cell")) {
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
    } else {
      return !in_row && groups_rows_or_columns(element.name);
    }
    return true;
  }

  /// Enters the paragraphs of the cell and of its comment. Drawings, and the author and date of a comment, are skipped.
  bool open_in_cell(OdsCell& cell, std::string_view name, const PartAttributes& attributes) {
    Scope scope = scopes_.empty() ? Scope{} : scopes_.back();
    const bool begins_paragraph = !scope.in_paragraph && (name == "p" || name == "h");
    if (name == "annotation") {
      scope = {.in_comment = true};
    } else if (begins_paragraph || scope.in_paragraph) {
      if (name == "ruby-text" || name == "frame" || name == "custom-shape") return false;
      scope.in_paragraph = true;
      if (const auto struck = styles_.strikes_text(attributes["style-name"])) scope.struck = struck;
    } else if (!scope.in_comment || (name != "list" && name != "list-item")) {
      return false;
    }
    scopes_.push_back(scope);
    if (name == "s") append(cell, std::string(std::min(repeated(attributes["c"]), kCellBytesMax), ' '));
    if (name == "tab") append(cell, "\t");
    if (name == "line-break" || (begins_paragraph && !(scope.in_comment ? cell.comment : cell.text).empty()))
      append(cell, "\n");
    return true;
  }

  /// Appends text to the cell or to its comment. REQUIRES: a paragraph is open.
  void append(OdsCell& cell, std::string_view text) {
    const Scope& scope = scopes_.back();
    if (!scope.in_comment) cell.strike.add_run(text, scope.struck);
    check(add_text(scope.in_comment ? cell.comment : cell.text, text));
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
    if (cell.kind == "date") return date_cell(cell.value, cell.text);
    if (cell.kind == "float" || cell.kind == "percentage" || cell.kind == "currency") {
      const NumberFormat& format = styles_.cell_format(style_of(cell), cell.value);
      if (cell.kind != "currency") return format_cell(cell.value, format, day_zero_);
      NumberFormat with_currency = format;
      // A currency format without a symbol uses the currency of the author's locale. If the cell names no currency,
      // take it from the displayed text.
      if (format.before.empty() && format.after.empty())
        with_currency.before = (cell.currency.empty() ? currency_in(cell.text) : cell.currency) + " ";
      if (is_currency_code(cell.currency) && cell.currency != "USD") with_currency.other_dollar = cell.currency;
      return format_cell(cell.value, with_currency, day_zero_);
    }
    return {.text = cell.text.empty() ? cell.value : cell.text};
  }

  Result<void> put_cell(const OdsCell& cell) {
    GridBuilder& sheet = sheets_.back();
    if (!is_blank_text(cell.comment))
      for (std::size_t time = 0; time < row_times_; ++time) TRY(sheet.comment(next_line_ + time, cell.comment));
    CellValue value = value_of(cell);
    const bool has_struck_style = styles_.strikes_cell(style_of(cell));
    value.struck = is_blank_text(cell.text) ? has_struck_style : cell.strike.is_struck(has_struck_style);
    const std::size_t column = next_column_;
    next_column_ += cell.times;
    if (is_blank_text(value.text)) return {};
    for (std::size_t time = 0; time < cell.times; ++time) TRY(sheet.put(next_line_, column + time, value));
    row_has_cells_ = true;
    if (cell.columns == 1 && cell.rows == 1) return {};
    return sheet.merge({.first_line = next_line_,
                        .last_line = next_line_ + cell.rows - 1,
                        .first_column = column,
                        .last_column = column + cell.columns - 1});
  }

  OdsStyles& styles_;
  GridBudget budget_;
  std::vector<GridBuilder> sheets_;
  std::int32_t day_zero_{kDefaultDayZero};  ///< see format_cell
  std::optional<OdsCell> cell_;
  std::vector<ColumnStyle> columns_;
  std::string row_style_;
  std::uint64_t next_line_{1};
  std::size_t row_times_{1};
  std::size_t next_column_{};
  bool row_has_cells_{};
  std::optional<std::size_t> collapsed_depth_;  ///< depth of the outermost open group of rows that is collapsed
  std::vector<Scope> scopes_;                   ///< one for each open element inside the cell
  bool in_styles_{};
  bool in_sheet_{};
  bool has_sheets_{};
};

}  // namespace

Result<std::vector<Grid>> read_ods(WorkbookArchive& archive) {
  Manifest manifest;
  if (archive.has("META-INF/manifest.xml")) TRY(archive.read("META-INF/manifest.xml", manifest));
  TRY(check_ods_row_count(archive, "content.xml"));
  OdsStyles styles;
  TRY(archive.read_optional("styles.xml", styles));
  OdsContent content(styles);
  TRY(archive.read("content.xml", content));
  return content.finish();
}

}  // namespace kimberlite::registers
