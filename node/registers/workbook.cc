#include "node/registers/workbook.h"

#include <algorithm>
#include <array>
#include <string>

#include "node/registers/workbook/archive.h"
#include "node/registers/workbook/ods.h"
#include "node/registers/workbook/xlsx.h"

namespace kimberlite::registers {
namespace {

struct OtherDocument {
  std::string_view part_ends;  ///< end of a file name that occurs only in archives of this format
  std::string_view cause;
  std::string_view remedy;
};

constexpr std::array kOtherDocuments{
    OtherDocument{"xl/workbook.bin", "this workbook is in the binary Excel format (.xlsb)",
                  "Open it and save it as .xlsx."},
    OtherDocument{"word/document.xml", "this file is a Word document", "Copy its table into a spreadsheet."},
    OtherDocument{"ppt/presentation.xml", "this file is a presentation", "Copy its table into a spreadsheet."},
    OtherDocument{".iwa", "this file is an Apple Numbers or Pages document",
                  "Export it as .xlsx (File > Export To > Excel)."},
};

/// Returns the error for a ZIP archive that is not a workbook. It names a spreadsheet inside the archive, if there is
/// one.
std::unexpected<Error> no_workbook(const WorkbookArchive& archive) {
  for (const std::string_view ending : {".xlsx", ".xlsm", ".ods", ".xls", ".csv", ".tsv", ".txt"})
    if (const std::string name = archive.part_ending(ending); !name.empty())
      return workbook_fault("this file is a ZIP archive that contains \"" + name + "\"",
                            "Extract that file and use it instead.");
  return workbook_fault("this file is a ZIP archive that contains no spreadsheet", "Use an .xlsx, .ods or CSV file.");
}

}  // namespace

bool is_archive(std::string_view bytes) {
  return bytes.starts_with("PK\x03\x04") || bytes.starts_with("PK\x05\x06");
}

Result<std::vector<Grid>> read_workbook(std::string_view bytes) {
  if (bytes.size() > kFileBytesMax)
    return workbook_fault("this file is larger than " + std::to_string(kFileBytesMax / (1024 * 1024)) + " MB",
                          "Copy the rows that you need into a new workbook.");
  TRY_ASSIGN(auto archive, WorkbookArchive::open(bytes));
  for (const auto& [part_ends, cause, remedy] : kOtherDocuments)
    if (!archive.part_ending(part_ends).empty()) return workbook_fault(cause, remedy);
  const bool is_ods = archive.has("content.xml");
  if (!is_ods && !is_xlsx(archive)) return no_workbook(archive);
  auto sheets = is_ods ? read_ods(archive) : read_xlsx(archive);
  if (sheets && sheets->empty())
    return workbook_fault("this workbook has no sheet with cells", "Use the workbook that has your rows.");
  if (sheets && std::ranges::all_of(*sheets, &Grid::hidden))
    return workbook_fault("all sheets of this workbook are hidden", "Unhide the sheet that you want to import.");
  return sheets;
}

}  // namespace kimberlite::registers
