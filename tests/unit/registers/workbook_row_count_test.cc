// Tests the count that refuses a workbook with too many rows before its cells are stored.
#include <gtest/gtest.h>

#include "node/registers/workbook/grid.h"
#include "node/registers/workbook/row_count.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

std::string xml_repeated(std::string_view xml, std::size_t times) {
  std::string all;
  for (std::size_t time = 0; time < times; ++time) all += xml;
  return all;
}

TEST(WorkbookRowCount, CountsTheXlsxRowsOfAllSheetsThatHaveAValue) {
  constexpr std::size_t kSheets = 100;
  const std::string bytes =
      archive_of({{"full", xml_repeated(R"(<x:row><x:c t="s"><x:v>1</x:v></x:c></x:row>)", kRowsMax / kSheets)},
                  {"blank", R"(<row s="1"/><row><c s="1"/><c t="s"><v>0</v></c><c t="str"><f>A1</f><v></v></c>
                    <c t="inlineStr"><is><t> </t><t>&#32;</t></is></c></row>)"},
                  {"one", R"(<row><c s="1"/><c t="inlineStr"><is><t>a</t></is></c></row>)"}});
  auto archive = WorkbookArchive::open(bytes);
  ASSERT_TRUE(archive);
  const auto is_blank_string = [](std::size_t number) { return number == 0; };
  std::vector<std::string> parts(kSheets, "full");
  parts.emplace_back("blank");
  EXPECT_TRUE(check_xlsx_row_count(*archive, parts, is_blank_string));
  parts.emplace_back("one");
  const auto refused = check_xlsx_row_count(*archive, parts, is_blank_string);
  ASSERT_FALSE(refused);
  EXPECT_TRUE(refused.error().message.text().contains("The limit is 1000000 rows"));
}

TEST(WorkbookRowCount, RepeatedOdsRowsCountUnlessTheyAreEmpty) {
  const auto rows = [](std::size_t times, const std::string& cell) {
    return "<table:table-row table:number-rows-repeated=\"" + std::to_string(times) + "\">" + cell +
           "</table:table-row>";
  };
  const std::string number = R"(<table:table-cell office:value-type="float" office:value="1"/>)";
  const std::string full =
      rows(kLinesMax, "<table:table-cell><text:p> </text:p></table:table-cell>") + rows(kRowsMax - 1, number);
  const std::string text = "<table:table-cell><text:p>a</text:p></table:table-cell>";
  // Only a part that could hold too many rows without repeating any is counted.
  const std::string padding(100 * kRowsMax, ' ');
  const std::string bytes =
      archive_of({{"most", full + rows(1, text) + padding}, {"more", full + rows(2, text) + padding}});
  auto archive = WorkbookArchive::open(bytes);
  ASSERT_TRUE(archive);
  EXPECT_TRUE(check_ods_row_count(*archive, "most"));
  EXPECT_FALSE(check_ods_row_count(*archive, "more"));
}

}  // namespace
}  // namespace kimberlite::registers::test
