#include "node/registers/workbook/xlsx.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "node/registers/workbook/grid.h"
#include "node/registers/workbook/number.h"
#include "node/registers/workbook/row_count.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of sheets, formats, styles or relationships. Excel allows 64,000 styles.
constexpr std::size_t kListMax = 100'000;
/// The name that nearly all programs give to the main part.
constexpr const char* kUsualBookPart = "xl/workbook.xml";

Result<void> check_list(std::size_t size) {
  if (size < kListMax) return {};
  return workbook_exceeds(kListMax, "sheets or styles");
}

/// Reads a .rels part, which lists the parts that another part refers to.
class Relations : public PartReader {
 public:
  struct Relation {
    std::string kind;  ///< such as "worksheet"
    std::string part;  ///< such as "xl/worksheets/sheet1.xml"
  };

  /// `source` is the referring part, or empty for the package itself.
  Relations(WorkbookArchive& archive, const std::filesystem::path& source)
      : archive_(archive),
        folder_(source.parent_path()),
        own_part_((folder_ / "_rels" / (source.filename().string() + ".rels")).generic_string()) {}

  Result<void> read() { return archive_.read(own_part_, *this); }
  Result<void> read_if_present() { return archive_.read_optional(own_part_, *this); }

  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    if (element.name != "Relationship") return element.is_root();
    check(check_list(by_id_.size()));
    const std::string_view type = attributes["Type"];
    std::string target(attributes["Target"]);
    std::ranges::replace(target, '\\', '/');
    std::string part = (folder_ / target).lexically_normal().relative_path().generic_string();
    // Some programs omit the leading slash of an absolute target.
    if (!archive_.has(part) && archive_.has(target)) part = target;
    by_id_[std::string(attributes["Id"])] = {std::string(type.substr(type.rfind('/') + 1)), std::move(part)};
    return false;
  }

  [[nodiscard]] Relation of(std::string_view id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? Relation{} : found->second;
  }
  /// Returns the name of the first part of this kind that the archive has. If there is none, returns `usual_name`
  /// within the folder of the referring part.
  [[nodiscard]] std::string part_of(std::string_view kind, std::string_view usual_name = {}) const {
    for (const auto& [id, relation] : by_id_)
      if (relation.kind == kind && archive_.has(relation.part)) return relation.part;
    return usual_name.empty() ? std::string() : (folder_ / usual_name).generic_string();
  }

 private:
  WorkbookArchive& archive_;
  std::filesystem::path folder_;
  std::string own_part_;
  std::map<std::string, Relation, std::less<>> by_id_;
};

/// Reads workbook.xml: the list of sheets, and the settings that apply to all of them.
class Book : public PartReader {
 public:
  struct Sheet {
    std::string name;
    std::string id;
    bool hidden{};
  };

  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    if (element.is("sheets", "sheet")) {
      check(check_list(sheets.size()));
      sheets.push_back({.name = std::string(attributes["name"]),
                        .id = std::string(attributes["id"]),
                        .hidden = attributes["state"] == "hidden" || attributes["state"] == "veryHidden"});
    }
    if (element.is("workbook", "workbookPr") && attributes.flag("date1904")) day_zero = kDayZeroOf1904;
    if (element.is("workbook", "calcPr")) computes_when_opened = attributes.flag("fullCalcOnLoad");
    return element.is_root() || element.is("workbook", "sheets");
  }

  std::vector<Sheet> sheets;
  std::optional<std::int32_t> day_zero;  ///< see format_cell
  bool computes_when_opened{};
};

/// Reads styles.xml: the number format of each cell style, and whether its font is struck through.
class BookStyles : public PartReader {
 public:
  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    const int id = static_cast<int>(number_in(attributes["numFmtId"], 0));
    if (element.is("numFmts", "numFmt")) {
      check(check_list(codes_.size()));
      codes_.insert_or_assign(id, FormatCode(attributes["formatCode"]));
    } else if (element.is("fonts", "font")) {
      check(check_list(struck_fonts_.size()));
      struck_fonts_.push_back(false);
      return true;
    } else if (element.is("font", "strike") && !struck_fonts_.empty()) {
      struck_fonts_.back() = attributes.flag("val", true);
    } else if (element.is("cellXfs", "xf")) {
      check(check_list(styles_.size()));
      styles_.push_back({.code = &codes_.try_emplace(id, built_in_format(id)).first->second,
                         .font = number_in(attributes["fontId"], 0)});
    }
    return element.is_root() || element.is("styleSheet", "numFmts") || element.is("styleSheet", "fonts") ||
           element.is("styleSheet", "cellXfs");
  }

  [[nodiscard]] const NumberFormat& format_of(std::size_t style, std::string_view number) const {
    return style < styles_.size() ? styles_[style].code->section_for(number) : kAsStored;
  }
  [[nodiscard]] bool is_struck(std::size_t style) const {
    return style < styles_.size() && styles_[style].font < struck_fonts_.size() && struck_fonts_[styles_[style].font];
  }

 private:
  struct Style {
    const FormatCode* code{};  ///< points into `codes_`
    std::size_t font{};
  };

  std::map<int, FormatCode> codes_;
  std::vector<bool> struck_fonts_;
  std::vector<Style> styles_;
};

/// Decodes the escapes for ASCII characters that XML cannot hold: "\r" for "_x000D_".
std::string without_escapes(std::string text) {
  constexpr std::size_t kEscapeBytes = 7;
  for (std::size_t at = text.find("_x"); at != std::string::npos; at = text.find("_x", at + 1)) {
    unsigned sign = 0;
    const char* digits = text.data() + at + 2;
    if (text.size() < at + kEscapeBytes || text[at + kEscapeBytes - 1] != '_') continue;
    if (std::from_chars(digits, digits + 4, sign, 16).ptr != digits + 4 || sign >= 0x80) continue;
    text.replace(at, kEscapeBytes, 1, static_cast<char>(sign));
  }
  return text;
}

/// The base of the readers of parts with rich texts. It concatenates the runs of a text, and skips phonetic runs.
class RichTextReader : public PartReader {
 public:
  void on_text(std::string_view text) override {
    if (in_piece_) check(add_text(piece_, text));
  }

 protected:
  struct Text {
    std::string text;
    TextStrike strike;
  };

  /// Handles an element inside the text's container. Returns true if the element should be entered.
  bool open_in_text(const PartElement& element, const PartAttributes& attributes) {
    if (element.is("rPr", "strike")) run_is_struck_ = attributes.flag("val", true);
    if (element.name != "t") return element.name == "r" || element.is("r", "rPr");
    in_piece_ = true;
    keeps_blanks_ = attributes["space"] == "preserve";
    piece_.clear();
    return true;
  }
  void close_in_text(const PartElement& element) {
    if (element.name == "r") run_is_struck_.reset();
    if (!std::exchange(in_piece_, false)) return;
    text_.strike.add_run(piece_, run_is_struck_);
    check(add_text(text_.text, keeps_blanks_ ? piece_ : trimmed(piece_)));
  }
  Text take_text() {
    text_.text = without_escapes(std::move(text_.text));
    return std::exchange(text_, {});
  }

 private:
  Text text_;
  std::string piece_;
  std::optional<bool> run_is_struck_;
  bool in_piece_{};
  bool keeps_blanks_{};
};

/// Reads the shared string table, to which cells refer by index.
class SharedStrings : public RichTextReader {
 public:
  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    if (element.depth > 2) return open_in_text(element, attributes);
    return element.is_root() || element.name == "si";
  }
  void on_close(const PartElement& element) override {
    close_in_text(element);
    if (element.name != "si") return;
    const Text item = take_text();
    all_ += item.text;
    ends_.push_back(static_cast<std::uint32_t>(all_.size()));
    strikes_.push_back(item.strike);
    if (all_.size() > GridBudget{}.text_bytes || ends_.size() > GridBudget{}.cells)
      check(workbook_fault("this workbook has too much text", "Split it into smaller workbooks."));
  }

  [[nodiscard]] std::optional<std::string_view> at(std::size_t number) const {
    if (number >= ends_.size()) return std::nullopt;
    const std::uint32_t begin = number == 0 ? 0 : ends_[number - 1];
    return std::string_view(all_).substr(begin, ends_[number] - begin);
  }
  /// REQUIRES: at(number) has a value.
  [[nodiscard]] TextStrike strike_at(std::size_t number) const { return strikes_[number]; }

 private:
  std::string all_;
  std::vector<std::uint32_t> ends_;
  std::vector<TextStrike> strikes_;
};

struct BookContext {
  Book book;
  BookStyles styles;
  SharedStrings texts;
};

/// Returns the column index of a cell reference, such as 2 for "C5", or nullopt if it does not begin with a letter.
std::optional<std::size_t> column_of(std::string_view cell) {
  std::size_t column = 0;
  for (const char sign : cell) {
    if (sign == '$') continue;
    const int letter = sign | 0x20;
    if (letter < 'a' || letter > 'z' || column > kColumnsMax) break;
    column = column * 26 + static_cast<std::size_t>(letter - 'a' + 1);
  }
  return column == 0 ? std::nullopt : std::optional(column - 1);
}

std::uint64_t line_of(std::string_view cell) {
  return number_in(cell.substr(std::min(cell.find_first_of("0123456789"), cell.size())), 0);
}

/// Reads the comments of one sheet. Excel also stores a copy of each threaded comment in this part.
class SheetComments : public RichTextReader {
 public:
  explicit SheetComments(GridBuilder& grid) : grid_(grid) {}

  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    constexpr std::size_t kTextDepth = 4;
    if (element.depth > kTextDepth) return open_in_text(element, attributes);
    if (!element.is("commentList", "comment"))
      return element.is_root() || element.is("comments", "commentList") || element.is("comment", "text");
    line_ = line_of(attributes["ref"]);
    return true;
  }
  void on_close(const PartElement& element) override {
    close_in_text(element);
    if (element.name != "comment") return;
    // The copy of a threaded comment begins with a notice from Excel, which ends with this link in every language.
    constexpr std::string_view kNoticeEnd = "linkid=870924";
    std::string text = take_text().text;
    if (const std::size_t at = text.find(kNoticeEnd); text.starts_with('[') && at != std::string::npos)
      text.erase(0, text.find_first_not_of(" \r\n", at + kNoticeEnd.size()));
    if (line_ > 0) check(grid_.comment(line_, std::move(text)));
  }

 private:
  GridBuilder& grid_;
  std::uint64_t line_{};
};

struct XlsxCell {
  std::size_t column{};
  std::string type;
  std::size_t style{};
  bool has_struck_font{};
  std::optional<std::string> formula;
  std::optional<std::string> value;
};

/// Reads the cells of one sheet. Hidden rows are included, and marked.
class SheetCells : public RichTextReader {
 public:
  SheetCells(const BookContext& context, GridBuilder& grid) : context_(context), grid_(grid) {}

  bool on_open(const PartElement& element, const PartAttributes& attributes) override {
    into_ = nullptr;
    if (cell_) {
      if (element.parent != "c") return open_in_text(element, attributes);
      if (element.name == "f") into_ = &cell_->formula.emplace();
      if (element.name == "v") into_ = &cell_->value.emplace();
      return into_ != nullptr || element.name == "is";
    }
    if (element.is("row", "c")) {
      open_cell(attributes);
      return true;
    }
    if (element.is("sheetData", "row")) {
      open_row(attributes);
      return true;
    }
    if (element.is("cols", "col")) style_columns(attributes);
    if (element.is("mergeCells", "mergeCell")) merge(attributes["ref"]);
    return element.is_root() || (element.depth == 2 && (element.name == "sheetData" || element.name == "cols" ||
                                                        element.name == "mergeCells"));
  }
  void on_text(std::string_view text) override {
    if (into_ != nullptr) check(add_text(*into_, text));
    RichTextReader::on_text(text);
  }
  void on_close(const PartElement& element) override {
    into_ = nullptr;
    if (!cell_) return;
    close_in_text(element);
    if (element.name != "c") return;
    check(put_cell(*cell_));
    cell_.reset();
  }

 private:
  struct StyledColumns {
    std::size_t first{};  ///< number of the first column, from 1
    std::size_t style{};
  };

  void open_row(const PartAttributes& attributes) {
    row_has_number_ = !attributes["r"].empty();
    line_ = number_in(attributes["r"], line_ + 1);
    next_column_ = 0;
    grid_.set_rows_hidden(attributes.flag("hidden") || is_zero_length(attributes["ht"]));
    const std::size_t style = number_in(attributes["s"], 0);
    row_style_ = attributes.flag("customFormat", style != 0) ? std::optional(style) : std::nullopt;
  }

  void open_cell(const PartAttributes& attributes) {
    const std::string_view reference = attributes["r"];
    if (!row_has_number_ && next_column_ == 0) line_ = std::max(line_, line_of(reference));
    const std::size_t column = column_of(reference).value_or(next_column_);
    const std::string_view style = attributes["s"];
    cell_ = XlsxCell{.column = column, .type = std::string(attributes["t"]), .style = number_in(style, 0)};
    cell_->has_struck_font = context_.styles.is_struck(style.empty() ? inherited_style(column) : cell_->style);
    next_column_ = column + 1;
  }

  void style_columns(const PartAttributes& attributes) {
    if (column_styles_.size() == kColumnsMax) return;
    const std::size_t first = number_in(attributes["min"], 1);
    column_styles_[number_in(attributes["max"], first)] = {.first = first, .style = number_in(attributes["style"], 0)};
  }

  /// Returns the style of the current row, or else that of the column.
  [[nodiscard]] std::size_t inherited_style(std::size_t column) const {
    if (row_style_) return *row_style_;
    const auto columns = column_styles_.lower_bound(column + 1);
    return columns != column_styles_.end() && columns->second.first <= column + 1 ? columns->second.style : 0;
  }

  /// Returns true if the file holds the formula's result. Programs that do not evaluate formulas omit the result, or
  /// write 0 and request a recalculation when the workbook is opened.
  [[nodiscard]] bool is_computed(const XlsxCell& cell) const {
    if (context_.book.computes_when_opened) return cell.value && !cell.value->empty() && *cell.value != "0";
    return cell.value && (!cell.value->empty() || cell.type == "str");
  }

  Result<void> put_cell(const XlsxCell& cell) {
    Text rich = take_text();
    const std::string_view stored = trimmed(cell.value ? *cell.value : std::string_view());
    const bool shows_formula = cell.formula && !is_computed(cell);
    if (shows_formula || (rich.text.empty() && cell.type != "s")) {
      CellValue value = shows_formula ? CellValue{.text = "=" + *cell.formula} : plain_value_of(cell, stored);
      value.struck = cell.has_struck_font;
      return grid_.put(line_, cell.column, std::move(value));
    }
    if (cell.type == "s" && !stored.empty()) {
      const std::size_t number = number_in(stored, SIZE_MAX);
      const auto text = context_.texts.at(number);
      if (!text) return damaged_workbook("the text of a cell is missing");
      rich = {.text = std::string(*text), .strike = context_.texts.strike_at(number)};
    }
    const bool is_struck = rich.strike.is_struck(cell.has_struck_font);
    return grid_.put(line_, cell.column, {.text = std::move(rich.text), .struck = is_struck});
  }

  /// Returns the value of a cell that has no rich text. `value` is the cell's trimmed value.
  [[nodiscard]] CellValue plain_value_of(const XlsxCell& cell, std::string_view value) const {
    if (!cell.value || value.empty()) return {};
    if (cell.type == "b") return {.text = value == "0" || value == "false" ? "FALSE" : "TRUE"};
    if (cell.type == "str" || cell.type == "inlineStr" || cell.type == "e")
      return CellValue{.text = without_escapes(*cell.value)};
    if (cell.type == "d") return date_cell(value, value);
    return format_cell(value, context_.styles.format_of(cell.style, value), context_.book.day_zero);
  }

  void merge(std::string_view area) {
    const std::string_view first = area.substr(0, area.find(':'));
    const std::string_view last = area.substr(area.find(':') + 1);
    check(grid_.merge({.first_line = line_of(first),
                       .last_line = line_of(last),
                       .first_column = column_of(first).value_or(0),
                       .last_column = column_of(last).value_or(0)}));
  }

  const BookContext& context_;
  GridBuilder& grid_;
  std::uint64_t line_{};
  bool row_has_number_{};
  std::optional<std::size_t> row_style_;
  std::map<std::size_t, StyledColumns> column_styles_;  ///< by the number of the last column
  std::size_t next_column_{};
  std::optional<XlsxCell> cell_;  ///< the cell that is being read
  std::string* into_{};           ///< destination of the next text: the cell's formula or value, or null
};

Result<Grid> read_xlsx_sheet(WorkbookArchive& archive, const std::string& part, const BookContext& context,
                             GridBuilder builder) {
  SheetCells cells(context, builder);
  TRY(archive.read(part, cells));
  Relations relations(archive, part);
  TRY(relations.read_if_present());
  SheetComments comments(builder);
  TRY(archive.read_optional(relations.part_of("comments"), comments));
  return std::move(builder).finish();
}

}  // namespace

bool is_xlsx(const WorkbookArchive& archive) {
  return archive.has("_rels/.rels") || archive.has(kUsualBookPart);
}

Result<std::vector<Grid>> read_xlsx(WorkbookArchive& archive) {
  Relations package(archive, "");
  TRY(package.read_if_present());
  const std::string main = package.part_of("officeDocument", kUsualBookPart);
  BookContext context;
  TRY(archive.read(main, context.book));
  Relations relations(archive, main);
  TRY(relations.read());
  TRY(archive.read_optional(relations.part_of("styles", "styles.xml"), context.styles));
  TRY(archive.read_optional(relations.part_of("sharedStrings", "sharedStrings.xml"), context.texts));

  std::vector<Book::Sheet> sheets;
  std::vector<std::string> parts;
  for (const Book::Sheet& sheet : context.book.sheets) {
    auto relation = relations.of(sheet.id);
    if (relation.kind != "worksheet") continue;  // for example, a chart sheet
    if (sheet.hidden && !archive.has(relation.part)) continue;
    sheets.push_back(sheet);
    parts.push_back(std::move(relation.part));
  }
  TRY(check_xlsx_row_count(archive, parts,
                           [&](std::size_t number) { return is_blank_text(context.texts.at(number).value_or("")); }));
  std::vector<Grid> grids;
  GridBudget budget;
  for (std::size_t at = 0; at < sheets.size(); ++at) {
    TRY_ASSIGN(auto grid, read_xlsx_sheet(archive, parts[at], context, {sheets[at].name, budget, sheets[at].hidden}));
    grids.push_back(std::move(grid));
  }
  return grids;
}

}  // namespace kimberlite::registers
