// Fuzzes workbooks, as whole files and as XML parts in a valid archive, and number formats. Parsed rows must be in
// order and not blank, and exact cells must be numbers or dates. Every error must have a message.
#include <algorithm>
#include <string>
#include <string_view>

#include "edits.h"
#include "node/registers/workbook.h"
#include "node/registers/workbook/number.h"
#include "proto/base/assert.h"
#include "tests/unit/registers/workbook_file.h"

namespace {

using namespace kimberlite;

constexpr const char* kRows =
    R"(<row r="2"><c r="A2" t="s"><v>0</v></c><c r="C2" s="1"><v>46379</v></c><c s="2"><v>134.52</v></c></row>)"
    R"(<row><c t="inlineStr"><is><r><t>a</t></r></is></c><c t="b"><f>A2</f><v>1</v></c><c t="e"><v>#REF!</v></c></row>)";
constexpr const char* kMerged = R"(<mergeCells><mergeCell ref="A2:B3"/></mergeCells>)";
constexpr const char* kTables =
    R"(<t:table t:name="2026"><t:table-column t:default-cell-style-name="c"/><t:table-row t:number-rows-repeated="2">)"
    R"(<t:table-cell o:value-type="float" o:value="134.52"/><t:table-cell t:number-columns-repeated="3">)"
    R"(<o:annotation><x:p>b</x:p></o:annotation>)"
    R"(<x:p>a<x:s x:c="2"/></x:p></t:table-cell><t:table-cell o:value-type="date" o:date-value="2026-12-23"/>)"
    R"(</t:table-row></t:table>)";
constexpr const char* kStyles =
    R"(<n:currency-style s:name="N1"><n:currency-symbol>E</n:currency-symbol><n:number n:decimal-places="2"/>)"
    R"(</n:currency-style><s:style s:name="c" s:family="table-cell" s:data-style-name="N1"/>)";

void check(std::string_view workbook) {
  const auto grids = registers::read_workbook(workbook);
  KIMBERLITE_ASSERT(grids || !grids.error().message.empty(), "an error has a message");
  if (!grids) return;
  for (const registers::Grid& grid : *grids) {
    KIMBERLITE_ASSERT(std::ranges::is_sorted(grid.comments, {}, &registers::CellComment::line),
                      "comments are in order");
    std::uint64_t last = 0;
    for (const registers::Row& row : grid.rows) {
      KIMBERLITE_ASSERT(row.line > last, "rows are in order");
      last = row.line;
      KIMBERLITE_ASSERT(!row.cells.empty() && !row.cells.back().empty(), "no row ends with empty cells");
      for (std::size_t cell = 0; cell < row.cells.size(); ++cell)
        KIMBERLITE_ASSERT(!row.is_exact(cell) || row.cells[cell].find_first_not_of("0123456789.-") == std::string::npos,
                          "an exact cell is a number or a day");
    }
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text = fuzz::text_of(data, size);
  check(text);
  static const std::string kValid = registers::test::archive_of(registers::test::Xlsx{.rows = kRows}.parts());
  check(fuzz::apply_edits(kValid, data, size));
  for (const std::string& rows : {text, fuzz::apply_edits(kRows, data, size)})
    check(registers::test::archive_of(registers::test::Xlsx{.rows = rows,
                                                            .after_rows = fuzz::apply_edits(kMerged, data, size),
                                                            .formats = "dd/mm/yyyy\n#,##0.00",
                                                            .texts = "<si><t>BW-0002601</t></si>"}
                                          .parts()));
  check(registers::test::ods_of(text));
  check(registers::test::ods_of(fuzz::apply_edits(kTables, data, size), kStyles));
  check(registers::test::ods_of(kTables, fuzz::apply_edits(kStyles, data, size)));
  const registers::CellValue value =
      registers::format_cell("134.52", registers::FormatCode(text).section_for("134.52"));
  KIMBERLITE_ASSERT(!value.text.empty(), "every format shows a number");
  KIMBERLITE_ASSERT(!value.exact || value.text == "1900-05-13" || value.text.contains("134.52"),
                    "no format changes an amount");
  return 0;
}
