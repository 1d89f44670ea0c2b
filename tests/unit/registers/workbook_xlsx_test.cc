// Tests the reading of .xlsx workbooks, including damaged and oversized ones. workbook_number_test.cc tests number
// formats.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/registers/workbook.h"
#include "node/registers/workbook/archive.h"
#include "node/registers/workbook/grid.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::HasSubstr;

TEST(Xlsx, ReadsCellsAsDisplayed) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row r="3"><c r="A3" t="s"><v>0</v></c><c r="C3" s="1"><v>46379</v></c></row>
                                 <row r="5"><c r="A5"><v>134.52000000000001</v></c><c r="B5" t="b"><v>1</v></c>
                                            <c r="C5" t="e"><v>#REF!</v></c><c r="XFD5" s="1"/></row>
                                 <row r="6"><c r="A6" t="inlineStr"><is><t> </t></is></c></row>)",
                      .formats = "dd/mm/yyyy",
                      .texts = "<si><t>BW-0002601</t></si>"}),
            "[2026]\n3: BW-0002601||2026-12-23!\n5: 134.52!|TRUE|#REF!\n");
}

TEST(Xlsx, ReadsRichTextPhoneticRunsAndEscapes) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c><c t="s"><v>2</v></c>
                                      <c t="inlineStr"><is><r><t>a</t></r><r><t>b</t></r></is></c></row>)",
                      .texts = R"(<si><r><t>BW-</t></r><r><t xml:space="preserve">26 </t></r><r><t>01</t></r></si>
                                  <si><t>日本</t><rPh sb="0" eb="2"><t>ニホン</t></rPh></si>
                                  <si><t>one_x000D_&#10;two_x005F_x</t></si>)"}),
            "[2026]\n1: BW-26 01|日本|one\r\ntwo_x|ab\n");
}

TEST(Xlsx, ElementsMayHavePrefixes) {
  Parts parts = Xlsx{.rows = ""}.parts();
  for (auto& [name, text] : parts)
    if (name == "xl/worksheets/sheet1.xml")
      text = R"(<x:worksheet xmlns:x="m"><x:sheetData><x:row r="1"><x:c r="B1"><x:v>5</x:v></x:c></x:row></x:sheetData>
                </x:worksheet>)";
  EXPECT_EQ(read(archive_of(parts)), "[2026]\n1: |5!\n");
}

TEST(Xlsx, FormulasYieldTheirResultOrTheirText) {
  const std::string rows = R"(<row><c><f>A2*2</f><v>5</v></c><c><f>A2*2</f><v></v></c><c><f>A2*2</f></c>
                              <c><f>A2*2</f><v>0</v></c><c t="str"><f>IF(A2,"","x")</f><v></v></c><c><v>0</v></c></row>)";
  EXPECT_EQ(read(Xlsx{.rows = rows}), "[2026]\n1: 5!|=A2*2|=A2*2|0!||0!\n");
  EXPECT_EQ(read(Xlsx{.rows = rows, .book = R"(<calcPr fullCalcOnLoad="1"/>)"}),
            "[2026]\n1: 5!|=A2*2|=A2*2|=A2*2|=IF(A2,\"\",\"x\")|0!\n")
      << "programs that do not evaluate formulas write 0";
}

TEST(Xlsx, MergedCellsAllHaveTheValue) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row r="1"><c r="A1" t="str"><v>Register</v></c></row>
                                 <row r="3"><c r="A3"><v>1</v></c><c r="B3"><v>2</v></c></row>
                                 <row r="4"><c r="B4"><v>3</v></c></row><row r="6"><c r="B6"><v>4</v></c></row>)",
                      .after_rows = R"(<mergeCells><mergeCell ref="A1:XFD1"/><mergeCell ref="A3:A5"/>
                                       <mergeCell ref="A6:A1048576"/></mergeCells>)"}),
            "[2026]\n1: Register|Register\n3: 1!|2!\n4: 1!|3!\n6: |4!\n");
}

TEST(Xlsx, DaysMayCountFrom1904) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row><c s="1"><v>44917</v></c></row>)",
                      .formats = "d/m/yy",
                      .book = R"(<workbookPr date1904="1"/>)"}),
            "[2026]\n1: 2026-12-23!\n");
}

TEST(Xlsx, SkipsHiddenSheetsButNotHiddenRows) {
  const std::string rows = R"(<row hidden="1"><c><v>5</v></c></row>)";
  EXPECT_EQ(read(Xlsx{.rows = rows}), "[2026]\n1: 5!\n");
  EXPECT_THAT(read(Xlsx{.rows = rows, .sheet_state = R"( state="hidden")"}), HasSubstr("hidden"));
  EXPECT_THAT(read(Xlsx{.rows = rows, .sheet_state = R"( state="veryHidden")"}), HasSubstr("hidden"));
}

TEST(Xlsx, DocumentTypesAreRefused) {
  Parts parts = Xlsx{.rows = ""}.parts();
  for (auto& [name, text] : parts)
    if (name == "xl/worksheets/sheet1.xml")
      text = R"(<!DOCTYPE worksheet [<!ENTITY a "5">]><worksheet><sheetData><row><c><v>&a;</v></c></row></sheetData>
                </worksheet>)";
  EXPECT_THAT(read(archive_of(parts)), HasSubstr("DOCTYPE declaration"));
}

TEST(Xlsx, ReportsDamage) {
  const std::string valid = archive_of(Xlsx{.rows = R"(<row><c t="s"><v>7</v></c></row>)"}.parts());
  EXPECT_THAT(read(valid), HasSubstr("damaged")) << "shared string 7 does not exist";
  EXPECT_THAT(read(valid.substr(0, valid.size() / 2)), HasSubstr("damaged"));
  EXPECT_THAT(read(Xlsx{.rows = "<row>"}), HasSubstr("damaged"));
  EXPECT_THAT(read(Xlsx{.rows = R"(<row r="2"><c><v>1</v></c></row><row r="1"><c><v>1</v></c></row>)"}),
              HasSubstr("damaged"));
  EXPECT_THAT(read(Xlsx{.rows = R"(<row><c r="XFE1"><v>1</v></c></row>)"}), HasSubstr("damaged"));
  EXPECT_THAT(read(Xlsx{.rows = R"(<row r="1048577"><c><v>1</v></c></row>)"}), HasSubstr("damaged"));
  Parts parts = Xlsx{.rows = ""}.parts();
  parts.erase(parts.begin() + 3);
  EXPECT_THAT(read(archive_of(parts)), HasSubstr("damaged")) << "the sheet is missing";
}

TEST(Workbook, EnforcesSizeLimits) {
  EXPECT_THAT(read(std::string(kFileBytesMax + 1, 'x')), HasSubstr("64 MB"));
  EXPECT_THAT(read(Xlsx{.rows = "<row><c t=\"str\"><v>" + std::string(kCellBytesMax + 1, 'x') + "</v></c></row>"}),
              HasSubstr("a cell"));
  EXPECT_THAT(read(Xlsx{.rows = "<row " + std::string(5 * kCellBytesMax, ' ') + "/>"}), HasSubstr("damaged"))
      << "the tag is too long";
  std::string nested;
  for (int depth = 0; depth < 100'000; ++depth) nested += "<row>";
  EXPECT_THAT(read(Xlsx{.rows = nested}), HasSubstr("damaged"));
  std::string names;
  for (int name = 0; name < 100'000; ++name) names += "<r" + std::to_string(name) + "/>";
  EXPECT_THAT(read(Xlsx{.rows = names}), HasSubstr("damaged"));
  std::string entries = "PK\x03\x04";
  for (std::size_t part = 0; part <= kPartsMax; ++part) entries += "PK\x01\x02";
  EXPECT_THAT(read(entries), HasSubstr("more than 20000 files"));
}

TEST(Workbook, EnforcesTheGridBudget) {
  const auto fill = [](GridBudget budget) -> Result<Grid> {
    GridBuilder builder("", budget);
    TRY(builder.put(1, 2, {.text = "abcd"}));
    TRY(builder.repeat_row(2));
    TRY(builder.merge({.first_line = 1, .last_line = 3, .first_column = 2, .last_column = 2}));
    return std::move(builder).finish();
  };
  EXPECT_TRUE(fill({.rows = 3, .cells = 9, .merged_areas = 1, .text_bytes = 20}));
  EXPECT_FALSE(fill({.rows = 2, .cells = 9, .merged_areas = 1, .text_bytes = 20}));
  EXPECT_FALSE(fill({.rows = 3, .cells = 8, .merged_areas = 1, .text_bytes = 20}));
  EXPECT_FALSE(fill({.rows = 3, .cells = 9, .merged_areas = 0, .text_bytes = 20}));
  EXPECT_FALSE(fill({.rows = 3, .cells = 9, .merged_areas = 1, .text_bytes = 19}));
}

TEST(Workbook, IdentifiesOtherArchives) {
  EXPECT_TRUE(is_archive(archive_of({{"a", "b"}})));
  EXPECT_FALSE(is_archive("event,number\n"));
  EXPECT_THAT(read(archive_of({{"xl/workbook.bin", ""}})), HasSubstr(".xlsb"));
  EXPECT_THAT(read(archive_of({{"word/document.xml", ""}})), HasSubstr("Word"));
  EXPECT_THAT(read(archive_of({{"Index/Document.iwa", ""}})), HasSubstr("Numbers"));
  EXPECT_THAT(read(archive_of({{"register.xlsx", ""}})), HasSubstr("\"register.xlsx\""));
  EXPECT_THAT(read(archive_of({{"scan.jpg", ""}})), HasSubstr("contains no spreadsheet"));
}

}  // namespace
}  // namespace kimberlite::registers::test
