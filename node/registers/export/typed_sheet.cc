#include "node/registers/export/typed_sheet.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_replace.h>
#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <semaphore>
#include <utility>

#include "node/registers/workbook/archive.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/base/whole_number.h"

namespace kimberlite::registers {
namespace {

/// How long a workbook waits for the one that is being written.
constexpr std::chrono::seconds kWriterWaitMax{3};
/// The bounds of a column's width, in characters.
constexpr std::size_t kColumnWidthMin = 14;
constexpr std::size_t kColumnWidthMax = 44;
constexpr double kHeadingHeightPoints = 48;
/// A spreadsheet keeps this many digits of a number.
constexpr std::size_t kSpreadsheetDigitsMax = 15;

std::unexpected<Error> workbook_not_written() {
  return fail(Reason::UNAVAILABLE, "format", "the workbook could not be written",
              "Ask the node's operator to check the free space on its disk.");
}

/// The number format of each CellType.
constexpr std::array kFormatCodes{"@", "0", "#,##0.00", "yyyy\\-mm\\-dd", "yyyy\\-mm\\-dd hh:mm:ss"};

/// Returns the number that a spreadsheet stores for the text, or nullopt if the cell must hold text.
std::optional<double> number_to_store(const std::string& text, CellType type) {
  constexpr double kSerialOf1970 = 25'569;
  constexpr double kDaySeconds = 86'400;
  if (type == CellType::kText) return std::nullopt;
  if (type == CellType::kDate) {
    const auto day = parse_date(text);
    return day ? std::optional(kSerialOf1970 + *day) : std::nullopt;
  }
  if (type == CellType::kTime) {
    const auto time = parse_time(text);
    if (!time) return std::nullopt;
    const std::int64_t seconds = time->value / 1'000;
    return kSerialOf1970 + (static_cast<double>(seconds) / kDaySeconds);
  }
  const auto number = parse_whole_number<std::int64_t>(text);
  if (!number || text.size() > kSpreadsheetDigitsMax) return std::nullopt;
  return static_cast<double>(*number) / (type == CellType::kHundredths ? 100 : 1);
}

/// Escapes what the library does not: text that looks like an escape, and three characters that XML forbids.
std::string text_to_store(std::string text, CellType type) {
  if (type == CellType::kHundredths && text.size() > kSpreadsheetDigitsMax) text.insert(text.size() - 2, ".");
  return absl::StrReplaceAll(
      text,
      {{"_x", "_x005F_x"}, {absl::string_view("\0", 1), "_x0000_"}, {"\uFFFE", "_xFFFE_"}, {"\uFFFF", "_xFFFF_"}});
}

/// Returns a new format, which the workbook owns. Its indent keeps a number apart from the text in the next column.
lxw_format* add_aligned_format(lxw_workbook* book, CellType type) {
  lxw_format* format = workbook_add_format(book);
  format_set_align(format, type == CellType::kText ? LXW_ALIGN_LEFT : LXW_ALIGN_RIGHT);
  format_set_indent(format, 1);
  return format;
}

/// Shows a text without a cell, because a further row or sheet would disturb the programs that read the workbook.
void add_sheet_notice(lxw_worksheet* sheet, std::string text) {
  lxw_data_validation prompt{};
  prompt.validate = LXW_VALIDATION_TYPE_ANY;
  prompt.input_message = text.data();
  worksheet_data_validation_cell(sheet, 0, 0, &prompt);
  worksheet_set_footer(sheet, text.c_str());
}

class SheetFiller {
 public:
  SheetFiller(lxw_workbook* book, lxw_worksheet* sheet, const std::vector<TypedColumn>& columns) : sheet_(sheet) {
    worksheet_set_row(sheet, 0, kHeadingHeightPoints, nullptr);
    worksheet_freeze_panes(sheet, 1, 1);
    for (const TypedColumn& column : columns) {
      const auto index = static_cast<lxw_col_t>(columns_.size());
      columns_.push_back({.typed = column, .index = index, .format = add_aligned_format(book, column.type)});
      format_set_num_format(columns_.back().format, kFormatCodes.at(std::to_underlying(column.type)));
      lxw_format* heading = add_aligned_format(book, column.type);
      format_set_bold(heading);
      format_set_text_wrap(heading);
      format_set_align(heading, LXW_ALIGN_VERTICAL_TOP);
      format_set_bottom(heading, LXW_BORDER_THIN);
      worksheet_write_string(sheet, 0, index, std::string(column.heading).c_str(), heading);
      ++cells_;
    }
  }

  /// Writes all rows, and returns the number of cells in the sheet.
  Result<std::size_t> fill(const std::function<Result<TypedRows>()>& next_rows) {
    auto rows = next_rows();
    for (; rows && !rows->empty(); rows = next_rows()) {
      for (const auto& row : *rows) {
        ++row_;
        for (FilledColumn& column : columns_) TRY(write_cell(row, column));
      }
    }
    TRY(rows);
    for (const FilledColumn& column : columns_)
      worksheet_set_column(sheet_, column.index, column.index, static_cast<double>(column.width), column.format);
    worksheet_autofilter(sheet_, 0, 0, row_, columns_.back().index);
    return cells_;
  }

 private:
  struct FilledColumn {
    TypedColumn typed;
    lxw_col_t index{};
    lxw_format* format{};  ///< owned by the workbook
    std::size_t width = kColumnWidthMin;
  };

  Result<void> write_cell(const std::vector<std::string>& row, FilledColumn& column) {
    const std::string& text = row.at(column.index);
    if (text.empty()) return {};
    ++cells_;
    bytes_ += text.size();
    if (bytes_ > kTypedSheetBytesMax)
      return fail(Reason::BAD_REQUEST, "format", "these rows have too much text for one workbook",
                  "Select fewer rows.");
    // Capitals and the separators of a number need more room than digits.
    const std::size_t width = column.typed.type == CellType::kTime ? text.size() : (text.size() * 4 / 3) + 4;
    column.width = std::clamp(width, column.width, kColumnWidthMax);
    const auto number = number_to_store(text, column.typed.type);
    const lxw_error error = number
                                ? worksheet_write_number(sheet_, row_, column.index, *number, column.format)
                                : worksheet_write_string(sheet_, row_, column.index,
                                                         text_to_store(text, column.typed.type).c_str(), column.format);
    if (error == LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED)
      return fail(Reason::BAD_REQUEST, std::string(column.typed.heading),
                  "the text for " + row.front() + " exceeds the 32,767 characters of a cell",
                  "Select other rows, or download CSV.");
    if (error != LXW_NO_ERROR) return workbook_not_written();
    return {};
  }

  lxw_worksheet* sheet_;
  std::vector<FilledColumn> columns_;
  lxw_row_t row_{};
  std::size_t cells_{};
  std::size_t bytes_{};
};

class WrittenCells : public PartReader {
 public:
  bool on_open(const PartElement& element, const PartAttributes& /*attributes*/) override {
    if (!element.is("row", "c")) return true;
    ++count;
    return false;
  }
  std::size_t count{};
};

/// Returns true if all parts are well-formed, and have this many cells. The library ignores failed writes to its
/// temporary files, so a full disk would otherwise drop rows unnoticed.
bool is_whole_workbook(std::string_view bytes, std::size_t cells) {
  auto archive = WorkbookArchive::open(bytes);
  WrittenCells written;
  for (const char* part :
       {"[Content_Types].xml", "_rels/.rels", "docProps/app.xml", "docProps/core.xml", "xl/workbook.xml",
        "xl/_rels/workbook.xml.rels", "xl/styles.xml", "xl/theme/theme1.xml", "xl/worksheets/sheet1.xml"})
    if (!archive || !archive->read(part, written)) return false;
  return written.count == cells;
}

}  // namespace

Result<std::string> write_typed_sheet(const std::string& name, const std::vector<TypedColumn>& columns,
                                      const std::function<Result<TypedRows>()>& next_rows,
                                      const std::filesystem::path& scratch_folder, std::string_view notice) {
  // The library calls functions that are not thread-safe. One writer also bounds the use of memory, disk and CPU.
  static std::binary_semaphore writer(1);
  if (!writer.try_acquire_for(kWriterWaitMax))
    return fail(Reason::OVERLOADED, "format", "the node is writing another workbook", "Try again in a few seconds.");
  const absl::Cleanup release = [] { writer.release(); };

  // The library would use /tmp in place of an unusable folder.
  if (::access(scratch_folder.c_str(), W_OK | X_OK) != 0) return workbook_not_written();
  const int file = ::memfd_create("workbook", MFD_CLOEXEC);
  if (file < 0) return workbook_not_written();
  const absl::Cleanup close_file = [file] { ::close(file); };
  const std::string path = "/proc/self/fd/" + std::to_string(file);

  std::string folder = scratch_folder;
  lxw_workbook_options options{};
  options.constant_memory = LXW_TRUE;
  options.tmpdir = folder.data();
  lxw_workbook* book = workbook_new_opt(path.c_str(), &options);
  lxw_worksheet* sheet = book == nullptr ? nullptr : workbook_add_worksheet(book, name.c_str());
  if (sheet == nullptr) {
    lxw_workbook_free(book);
    return workbook_not_written();
  }
  if (!notice.empty()) add_sheet_notice(sheet, std::string(notice));
  const Result<std::size_t> cells = SheetFiller(book, sheet, columns).fill(next_rows);
  // Only closing releases the temporary files, so a failed workbook is closed too.
  const lxw_error closed = workbook_close(book);
  TRY(cells);
  auto bytes = read_file(path);
  if (closed != LXW_NO_ERROR || !bytes || !is_whole_workbook(*bytes, *cells)) return workbook_not_written();
  return bytes;
}

}  // namespace kimberlite::registers
