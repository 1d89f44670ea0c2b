// Tests the reading of .xlsx workbooks, including damaged and oversized ones. workbook_number_test.cc tests number
// formats.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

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

TEST(Xlsx, ReadsHiddenRowsButNeedsAVisibleSheet) {
  const std::string rows = R"(<row hidden="1"><c><v>5</v></c></row>)";
  EXPECT_EQ(read(Xlsx{.rows = rows}), "[2026]\n1: 5!\n");
  EXPECT_THAT(read(Xlsx{.rows = rows, .sheet_state = R"( state="hidden")"}), HasSubstr("hidden"));
  EXPECT_THAT(read(Xlsx{.rows = rows, .sheet_state = R"( state="veryHidden")"}), HasSubstr("hidden"));
}

TEST(Xlsx, MarksHiddenSheets) {
  const Parts parts = Xlsx{.rows = "<row><c><v>5</v></c></row>", .sheet_state = R"( state="show")"}.parts();
  EXPECT_EQ(read(archive_of(
                with_replaced(parts, "</sheets>", R"(<sheet name="Old" r:id="s1" state="veryHidden"/></sheets>)"))),
            "[2026]\n1: 5!\n[Old] hidden\n1: 5!\n");
}

TEST(Xlsx, IgnoresExtensionsAndElementsOfOtherParents) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row><c s="1"><v>44917</v><extLst><v>1</v></extLst></c><c s="2"><v>5</v></c>
                                 <e:c xmlns:e="extension"><e:v>6</e:v></e:c><c xmlns="extension"><v>7</v></c></row>)",
                      .after_rows = "<extLst><ext><sheetData><row><c><v>8</v></c></row></sheetData></ext></extLst>",
                      .book = R"(<workbookPr date1904="1"/><extLst><ext><x14:workbookPr xmlns:x14="x14"/>
                                 <sheets><sheet name="Other" r:id="s1"/></sheets></ext></extLst>)",
                      .styles = R"(<numFmts><numFmt numFmtId="164" formatCode="0.00"/></numFmts><fonts><font/></fonts>
                                   <dxfs><dxf><font><strike/></font><numFmt numFmtId="164" formatCode="d"/></dxf></dxfs>
                                   <cellStyleXfs><xf/></cellStyleXfs>
                                   <cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="164" fontId="1"/></cellXfs>)"}),
            "[2026]\n1: 2026-12-23!|5.00!\n");
}

TEST(Xlsx, ReadsOneBranchOfAlternateContent) {
  for (const std::string branches :
       {R"(<mc:Choice><xf numFmtId="2"/></mc:Choice><mc:Choice><xf/></mc:Choice><mc:Fallback><xf/></mc:Fallback>)",
        R"(<mc:Choice><e:xf xmlns:e="extension"/></mc:Choice><mc:Fallback><xf numFmtId="2"/></mc:Fallback>)",
        R"(<mc:Choice><xf numFmtId="2"/></mc:Choice>)"})
    EXPECT_EQ(read(Xlsx{.rows = R"(<row><c s="1"><v>5</v></c><c s="2"><v>46379</v></c></row>)",
                        .styles = R"(<cellXfs><xf/><mc:AlternateContent xmlns:mc="mc">)" + branches +
                                  R"(</mc:AlternateContent><xf numFmtId="14"/></cellXfs>)"}),
              "[2026]\n1: 5.00!|2026-12-23!\n")
        << branches;
}

TEST(Xlsx, ToleratesThePackagesThatProgramsWrite) {
  const Parts parts = Xlsx{.rows = "<row><c><v>5</v></c></row>"}.parts();
  Parts backslashes = with_replaced(parts, "worksheets/", "worksheets\\");
  for (auto& [name, text] : backslashes) std::ranges::replace(name, '/', '\\');
  for (const Parts& variant :
       {backslashes, without_part(parts, "xl/styles.xml"), without_part(parts, "xl/sharedStrings.xml"),
        without_part(parts, "_rels/.rels"), with_replaced(parts, "<sst></sst>", ""),
        with_replaced(parts, "worksheets/sheet1", "xl/Worksheets/sheet%31"),
        with_replaced(parts, "<worksheet>", "\n <?xml version=\"1.0\"?><worksheet>")})
    EXPECT_EQ(read(archive_of(variant)), "[2026]\n1: 5!\n");

  const Parts shared = Xlsx{.rows = R"(<row><c t="s"><v>0</v></c></row>)", .texts = "<si><t>a</t></si>"}.parts();
  EXPECT_EQ(read(archive_of(with_replaced(shared, "/sharedStrings", "/other"))), "[2026]\n1: a\n");
  EXPECT_THAT(read(archive_of(without_part(shared, "xl/sharedStrings.xml"))), HasSubstr("text of a cell is missing"));
  EXPECT_THAT(read(archive_of(without_part(parts, "xl/worksheets/sheet1.xml"))),
              HasSubstr("\"xl/worksheets/sheet1.xml\" is missing"));
  EXPECT_THAT(read(archive_of(with_replaced(parts, "/worksheet\"", "/chartsheet\""))),
              HasSubstr("no sheet with cells"));
}

TEST(Xlsx, ToleratesTheCellsThatProgramsWrite) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row><c r="b3" t="b"><v>false</v></c><c t="inlineStr"><v>a</v></c>
                                 <c><is><t>b</t></is></c></row>)"}),
            "[2026]\n3: |FALSE|a|b\n");
}

TEST(Xlsx, MarksStruckRows) {
  EXPECT_EQ(read(Xlsx{.rows = R"(<row><c><v>1</v></c><c s="1"><v>1</v></c></row>
                                 <row><c s="2"><v>2</v></c><c s="1"/></row>
                                 <row s="1" customFormat="1"><c><v>3</v></c></row>
                                 <row s="1" customFormat="1"><c s="0"><v>4</v></c></row>
                                 <row><c r="C5"><v>5</v></c></row>
                                 <row><c t="s"><v>0</v></c></row>
                                 <row><c t="s" s="1"><v>1</v></c></row>
                                 <row><c t="inlineStr"><is><r><rPr><strike/></rPr><t>h</t></r></is></c></row>
                                 <row><c s="1"><v>9</v></c></row><row><c r="B10"><v>10</v></c></row>)",
                      .after_rows = R"(<mergeCells><mergeCell ref="A9:A10"/></mergeCells>)",
                      .texts = R"(<si><r><t>a</t></r><r><rPr><strike/></rPr><t>b</t></r></si>
                                  <si><r><rPr><strike val="0"/></rPr><t>c</t></r><r><rPr><strike/></rPr><t> </t></r></si>)",
                      .before_rows = R"(<cols><col min="3" max="4" style="1"/></cols>)",
                      .styles = R"(<fonts><font/><font><strike/></font><font><strike val="0"/></font></fonts>
                                   <cellXfs><xf/><xf fontId="1"/><xf fontId="2"/></cellXfs>)"}),
            "[2026]\n1: 1!|1! (struck)\n2: 2!\n3: 3! (struck)\n4: 4!\n5: ||5! (struck)\n6: ab (struck)\n7: c\n"
            "8: h (struck)\n9: 9! (struck)\n10: 9!|10! (struck)\n");
}

TEST(Xlsx, ReadsCommentsInLineOrder) {
  Parts parts = Xlsx{.rows = "<row><c><v>5</v></c></row>"}.parts();
  parts.emplace_back("xl/worksheets/_rels/sheet1.xml.rels",
                     R"(<Relationships><Relationship Id="c" Type="t/comments" Target="../c.xml"/></Relationships>)");
  EXPECT_EQ(read(archive_of(parts)), "[2026]\n1: 5!\n") << "the comments are named but absent";
  parts.emplace_back("xl/c.xml", R"(<comments><authors><author>Neo</author></authors><commentList>
      <comment ref="A7"><text><r><t>can</t></r><r><t>celled</t></r></text></comment>
      <comment ref="B1"><text><t>[Threaded] Notice ?linkid=870924&#10;&#10;void</t></text></comment>
      <comment ref="B2"><text><t> </t></text></comment></commentList></comments>)");
  EXPECT_EQ(read(archive_of(parts)), "[2026]\n1: 5!\ncomment 1: void\ncomment 7: cancelled\n");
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

TEST(Workbook, CommentsShareTheBudget) {
  GridBudget budget{.text_bytes = 5, .comments = 2};
  GridBuilder builder("", budget);
  EXPECT_TRUE(builder.comment(1, "abcd"));
  EXPECT_THAT(builder.comment(2, "ab").error().message.text(), HasSubstr("too much text"));
  EXPECT_THAT(builder.comment(3, "a").error().message.text(), HasSubstr("1000000 comments"));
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
