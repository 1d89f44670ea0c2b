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
#include "proto/base/civil_time.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of sheets, formats, styles or relationships. Excel allows 64,000 styles.
constexpr std::size_t kListMax = 100'000;

Result<void> check_list(std::size_t size) {
  if (size < kListMax) return {};
  return std::unexpected(workbook_fault("this workbook has more than " + std::to_string(kListMax) +
                                        " sheets or styles. Copy the rows that you need into a new workbook."));
}

/// Reads a .rels part, which lists the parts that another part refers to.
class Relations : public PartReader {
 public:
  struct Relation {
    std::string kind;  ///< such as "worksheet"
    std::string part;  ///< such as "xl/worksheets/sheet1.xml"
  };

  /// `folder` contains the referring part. Relative targets are resolved against it.
  explicit Relations(std::filesystem::path folder) : folder_(std::move(folder)) {}

  void on_open(std::string_view element, const PartAttributes& attributes) override {
    if (element != "Relationship") return;
    check(check_list(by_id_.size()));
    const std::string_view type = attributes["Type"];
    std::string part = (folder_ / attributes["Target"]).lexically_normal().generic_string();
    if (part.starts_with('/')) part.erase(0, 1);
    by_id_[std::string(attributes["Id"])] = {std::string(type.substr(type.rfind('/') + 1)), std::move(part)};
  }

  [[nodiscard]] Relation of(std::string_view id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? Relation{} : found->second;
  }
  /// Returns the name of the first part of this kind, or an empty string.
  [[nodiscard]] std::string part_of(std::string_view kind) const {
    for (const auto& [id, relation] : by_id_)
      if (relation.kind == kind) return relation.part;
    return {};
  }

 private:
  std::filesystem::path folder_;
  std::map<std::string, Relation, std::less<>> by_id_;
};

/// Reads workbook.xml: the list of visible sheets, and the settings that apply to all of them.
class Book : public PartReader {
 public:
  struct Sheet {
    std::string name;
    std::string id;
  };

  void on_open(std::string_view element, const PartAttributes& attributes) override {
    const auto is_set = [&](std::string_view name) { return attributes[name] == "1" || attributes[name] == "true"; };
    if (element == "sheet" && (attributes["state"].empty() || attributes["state"] == "visible")) {
      check(check_list(visible.size()));
      visible.push_back({std::string(attributes["name"]), std::string(attributes["id"])});
    }
    if (element == "workbookPr") from_1904 = is_set("date1904");
    if (element == "calcPr") computes_when_opened = is_set("fullCalcOnLoad");
  }

  std::vector<Sheet> visible;
  bool from_1904{};
  bool computes_when_opened{};
};

/// Reads styles.xml: the number format of each cell style.
class BookStyles : public PartReader {
 public:
  void on_open(std::string_view element, const PartAttributes& attributes) override {
    const int id = static_cast<int>(number_in(attributes["numFmtId"], 0));
    if (element == "numFmt") {
      check(check_list(own_.size()));
      own_[id] = number_format(attributes["formatCode"]);
    }
    if (element == "cellXfs") in_cells_ = true;
    if (element != "xf" || !in_cells_) return;
    check(check_list(of_cells_.size()));
    const auto own = own_.find(id);
    of_cells_.push_back(own == own_.end() ? number_format(built_in_format(id)) : own->second);
  }
  void on_close(std::string_view element) override {
    if (element == "cellXfs") in_cells_ = false;
  }

  [[nodiscard]] const NumberFormat& of(std::size_t style) const {
    static const NumberFormat kAsStored;
    return style < of_cells_.size() ? of_cells_[style] : kAsStored;
  }

 private:
  std::map<int, NumberFormat> own_;
  std::vector<NumberFormat> of_cells_;
  bool in_cells_{};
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

/// Concatenates the runs of a rich text. Phonetic runs are skipped.
class RichText {
 public:
  void open(std::string_view element, const PartAttributes& attributes) {
    if (element == "rPh") in_phonetic_ = true;
    if (element != "t") return;
    in_piece_ = !in_phonetic_;
    keeps_blanks_ = attributes["space"] == "preserve";
    piece_.clear();
  }
  Result<void> add(std::string_view text) { return in_piece_ ? add_text(piece_, text) : Result<void>{}; }
  Result<void> close(std::string_view element) {
    if (element == "rPh") in_phonetic_ = false;
    if (element != "t" || !in_piece_) return {};
    in_piece_ = false;
    return add_text(text_, keeps_blanks_ ? piece_ : trimmed(piece_));
  }
  std::string take() { return without_escapes(std::exchange(text_, {})); }

 private:
  std::string text_;
  std::string piece_;
  bool in_piece_{};
  bool in_phonetic_{};
  bool keeps_blanks_{};
};

/// Reads the shared string table, to which cells refer by index.
class SharedStrings : public PartReader {
 public:
  void on_open(std::string_view element, const PartAttributes& attributes) override { text_.open(element, attributes); }
  void on_text(std::string_view text) override { check(text_.add(text)); }
  void on_close(std::string_view element) override {
    check(text_.close(element));
    if (element != "si") return;
    all_ += text_.take();
    ends_.push_back(static_cast<std::uint32_t>(all_.size()));
    if (all_.size() > GridBudget{}.text_bytes || ends_.size() > GridBudget{}.cells)
      check(std::unexpected(workbook_fault("this workbook has too much text. Split it into smaller workbooks.")));
  }

  [[nodiscard]] std::optional<std::string_view> at(std::size_t number) const {
    if (number >= ends_.size()) return std::nullopt;
    const std::uint32_t begin = number == 0 ? 0 : ends_[number - 1];
    return std::string_view(all_).substr(begin, ends_[number] - begin);
  }

 private:
  RichText text_;
  std::string all_;
  std::vector<std::uint32_t> ends_;
};

struct BookContext {
  Book book;
  BookStyles styles;
  SharedStrings texts;
};

/// Returns the column index of a cell reference, such as 2 for "C5", or nullopt if it does not begin with a letter.
std::optional<std::size_t> column_of(std::string_view cell) {
  std::size_t column = 0;
  for (const char letter : cell) {
    if (letter < 'A' || letter > 'Z' || column > kColumnsMax) break;
    column = column * 26 + static_cast<std::size_t>(letter - 'A' + 1);
  }
  return column == 0 ? std::nullopt : std::optional(column - 1);
}

std::uint64_t line_of(std::string_view cell) {
  return number_in(cell.substr(std::min(cell.find_first_of("0123456789"), cell.size())), 0);
}

struct XlsxCell {
  std::size_t column{};
  std::string type;
  std::size_t style{};
  std::optional<std::string> formula;
  std::optional<std::string> value;
};

/// Reads the cells of one sheet. Rows hidden by a filter are included, because they are still part of the register.
class SheetCells : public PartReader {
 public:
  SheetCells(const BookContext& context, GridBuilder& grid) : context_(context), grid_(grid) {}

  void on_open(std::string_view element, const PartAttributes& attributes) override {
    into_ = nullptr;
    if (element == "row") {
      line_ = number_in(attributes["r"], line_ + 1);
      next_column_ = 0;
    } else if (element == "c") {
      cell_ = XlsxCell{.column = column_of(attributes["r"]).value_or(next_column_),
                       .type = std::string(attributes["t"]),
                       .style = number_in(attributes["s"], 0)};
      next_column_ = cell_->column + 1;
    } else if (element == "mergeCell") {
      merge(attributes["ref"]);
    } else if (cell_) {
      if (element == "f") into_ = &cell_->formula.emplace();
      if (element == "v") into_ = &cell_->value.emplace();
      text_.open(element, attributes);
    }
  }
  void on_text(std::string_view text) override {
    if (into_ != nullptr) check(add_text(*into_, text));
    if (cell_) check(text_.add(text));
  }
  void on_close(std::string_view element) override {
    into_ = nullptr;
    if (!cell_) return;
    check(text_.close(element));
    if (element != "c") return;
    auto value = value_of(*cell_);
    if (value)
      check(grid_.put(line_, cell_->column, std::move(*value)));
    else
      check(std::unexpected(value.error()));
    cell_.reset();
  }

 private:
  /// Returns true if the file holds the formula's result. Programs that do not evaluate formulas omit the result, or
  /// write 0 and request a recalculation when the workbook is opened.
  [[nodiscard]] bool is_computed(const XlsxCell& cell) const {
    if (context_.book.computes_when_opened) return cell.value && !cell.value->empty() && *cell.value != "0";
    return cell.value && (!cell.value->empty() || cell.type == "str");
  }

  Result<CellValue> value_of(const XlsxCell& cell) {
    std::string inline_text = text_.take();
    if (cell.formula && !is_computed(cell)) return CellValue{.text = "=" + *cell.formula};
    if (cell.type == "inlineStr") return CellValue{.text = std::move(inline_text)};
    const std::string value(trimmed(cell.value ? *cell.value : std::string_view()));
    if (value.empty()) return CellValue{};
    if (cell.type == "s") {
      const auto text = context_.texts.at(number_in(value, SIZE_MAX));
      if (!text)
        return std::unexpected(
            workbook_fault("this workbook is damaged, because the text of a cell is missing. Open it in the program "
                           "that created it, and save it again."));
      return CellValue{.text = std::string(*text)};
    }
    if (cell.type == "b") return CellValue{.text = value == "0" ? "FALSE" : "TRUE"};
    if (cell.type == "str" || cell.type == "e") return CellValue{.text = without_escapes(*cell.value)};
    if (cell.type == "d") {
      const std::string day = value.substr(0, value.find('T'));
      return parse_date(day) ? CellValue{.text = day, .exact = true} : CellValue{.text = value};
    }
    return format_cell(value, context_.styles.of(cell.style), context_.book.from_1904);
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
  std::size_t next_column_{};
  std::optional<XlsxCell> cell_;  ///< the cell that is being read
  std::string* into_{};           ///< destination of the next text: the cell's formula or value, or null
  RichText text_;
};

}  // namespace

Result<std::vector<Grid>> read_xlsx(WorkbookArchive& archive) {
  Relations package("");
  TRY(archive.read("_rels/.rels", package));
  const std::filesystem::path main = package.part_of("officeDocument");
  Relations relations(main.parent_path());
  TRY(archive.read((main.parent_path() / "_rels" / main.filename()).generic_string() + ".rels", relations));
  BookContext context;
  TRY(archive.read(main.generic_string(), context.book));
  if (const std::string styles = relations.part_of("styles"); !styles.empty())
    TRY(archive.read(styles, context.styles));
  if (const std::string texts = relations.part_of("sharedStrings"); !texts.empty())
    TRY(archive.read(texts, context.texts));
  std::vector<Grid> grids;
  GridBudget budget;
  for (const Book::Sheet& sheet : context.book.visible) {
    const auto relation = relations.of(sheet.id);
    if (relation.kind != "worksheet") continue;  // for example, a chart sheet
    GridBuilder builder(sheet.name, budget);
    SheetCells cells(context, builder);
    TRY(archive.read(relation.part, cells));
    TRY_ASSIGN(auto grid, std::move(builder).finish());
    grids.push_back(std::move(grid));
  }
  return grids;
}

}  // namespace kimberlite::registers
