// Tests the reading of .ods workbooks, as LibreOffice and other programs write them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::HasSubstr;

/// Returns the XML of a sheet with these rows.
std::string table(const std::string& rows, const std::string& name = "2026", const std::string& style = "ta1") {
  return "<table:table table:name=\"" + name + "\" table:style-name=\"" + style + "\">" + rows + "</table:table>";
}

std::string text_cell(const std::string& text, const std::string& attributes = {}) {
  return "<table:table-cell office:value-type=\"string\" " + attributes + "><text:p>" + text +
         "</text:p></table:table-cell>";
}

TEST(Ods, ReadsCellsAsDisplayed) {
  EXPECT_EQ(read(ods_of(table(R"(<table:table-row table:number-rows-repeated="2"><table:table-cell/></table:table-row>
                           <table:table-row>)" +
                              text_cell("BW<text:s text:c=\"2\"/><text:span>1</text:span><text:line-break/>x") +
                              R"(<table:table-cell office:value-type="date" office:date-value="2026-12-23T10:00:00"/>
                           <table:table-cell office:value-type="float" office:value="134.52000000000001"/>
                           <table:table-cell office:value-type="boolean" office:boolean-value="true"/>
                           <table:table-cell table:number-columns-repeated="16380"/></table:table-row>
                           <table:table-row table:number-rows-repeated="1048573"><table:table-cell
                             table:number-columns-repeated="16384"/></table:table-row>)"))),
            "[2026]\n3: BW  1\nx|2026-12-23!|134.52!|TRUE\n");
}

TEST(Ods, ExpandsRepeatedRowsAndCells) {
  EXPECT_EQ(read(ods_of(table("<table:table-row table:number-rows-repeated=\"2\">" +
                              text_cell("a", "table:number-columns-repeated=\"2\"") +
                              "</table:table-row><table:table-row>" + text_cell("b") + "</table:table-row>"))),
            "[2026]\n1: a|a\n2: a|a\n3: b\n");
  EXPECT_THAT(read(ods_of(table("<table:table-row table:number-rows-repeated=\"1048576\">" + text_cell("a") +
                                "</table:table-row>"))),
              HasSubstr("1000000 rows"));
}

TEST(Ods, NumbersHaveTheFormatOfCellRowOrColumn) {
  const std::string styles = R"(
    <number:number-style style:name="N1"><number:number number:decimal-places="2" number:min-integer-digits="1"/>
      <number:text> ct</number:text></number:number-style>
    <number:currency-style style:name="N2P0"><number:currency-symbol>€</number:currency-symbol><number:text> </number:text>
      <number:number number:decimal-places="2"/></number:currency-style>
    <number:currency-style style:name="N2"><number:text>-</number:text><number:number number:decimal-places="0"/>
      <style:map style:condition="value()>=0" style:apply-style-name="N2P0"/></number:currency-style>
    <number:currency-style style:name="N3"><number:currency-symbol/><number:number/></number:currency-style>
    <number:percentage-style style:name="N4"><number:number number:decimal-places="1"/><number:text>%</number:text>
      </number:percentage-style>
    <number:number-style style:name="N5"><number:number number:decimal-places="0" number:min-integer-digits="6">
      <number:embedded-text number:position="2">.</number:embedded-text></number:number></number:number-style>
    <number:number-style style:name="N6"><number:scientific-number number:decimal-places="0"/><number:text> g</number:text>
      </number:number-style>
    <style:style style:name="gram" style:family="table-cell" style:data-style-name="N6"/>
    <style:style style:name="ct" style:family="table-cell" style:data-style-name="N1"/>
    <style:style style:name="bold" style:family="table-cell" style:parent-style-name="ct"/>
    <style:style style:name="eur" style:family="table-cell" style:data-style-name="N2"/>
    <style:style style:name="local" style:family="table-cell" style:data-style-name="N3"/>
    <style:style style:name="part" style:family="table-cell" style:data-style-name="N4"/>
    <style:style style:name="hs" style:family="table-cell" style:data-style-name="N5"/>)";
  const auto number = [](const std::string& style, const std::string& kind = "float", const std::string& value = "5") {
    return "<table:table-cell office:value-type=\"" + kind + "\" office:value=\"" + value + "\"" +
           (style.empty() ? "" : " table:style-name=\"" + style + "\"") +
           "><text:p>5,00\u00A0F</text:p></table:table-cell>";
  };
  EXPECT_EQ(read(ods_of(table(R"(<table:table-column table:number-columns-repeated="2"/>
                                 <table:table-column table:default-cell-style-name="ct"/>
                                 <table:table-row>)" +
                              number("bold") + number("eur", "currency") + number("") + number("local", "currency") +
                              number("part", "percentage", "0.245") + number("hs", "float", "710231") +
                              number("gram", "float", "24.9") +
                              R"(</table:table-row><table:table-row table:default-cell-style-name="eur">)" +
                              number("") + "</table:table-row>"),
                        styles)),
            "[2026]\n1: 5.00 ct|€ 5.00|5.00 ct|F 5|24.5%|710231!|24.9 g\n2: € 5.00\n");
}

TEST(Ods, FormatsNeverChangeAnAmount) {
  const std::string styles = R"(
    <number:number-style style:name="N1"><number:number number:decimal-places="0" number:display-factor="1000"/>
      <number:text>K</number:text></number:number-style>
    <number:number-style style:name="N2"><number:number number:decimal-places="2"/>
      <style:map style:condition="value()&gt;=1000" style:apply-style-name="N2P0"/></number:number-style>
    <number:number-style style:name="N2P0"><number:number number:decimal-places="0"/><number:text> g</number:text>
      </number:number-style>
    <style:style style:name="scaled" style:family="table-cell" style:data-style-name="N1"/>
    <style:style style:name="mapped" style:family="table-cell" style:data-style-name="N2"/>)";
  EXPECT_EQ(read(ods_of(table(R"(<table:table-row>
      <table:table-cell office:value-type="float" office:value="10508.82" table:style-name="scaled"/>
      <table:table-cell office:value-type="float" office:value="12.4" table:style-name="mapped"/>
      <table:table-cell office:value-type="float" office:value="1000.49" table:style-name="mapped"/>
      <table:table-cell office:value-type="currency" office:value="1.525" office:currency="USD"/></table:table-row>)"),
                        styles)),
            "[2026]\n1: 10508.82!|12.40!|1000.49 g|USD 1.5250\n");
}

TEST(Ods, NumbersInADateFormatCountFromTheNullDate) {
  const std::string styles = R"(<number:date-style style:name="N1"><number:day/></number:date-style>
      <style:style style:name="day" style:family="table-cell" style:data-style-name="N1"/>)";
  const std::string sheet = table(R"(<table:table-row>
      <table:table-cell office:value-type="float" office:value="44917" table:style-name="day"/></table:table-row>)");
  EXPECT_EQ(read(ods_of(sheet, styles)), "[2026]\n1: 2022-12-22!\n");
  EXPECT_EQ(read(ods_of(R"(<table:calculation-settings><table:null-date table:date-value="1904-01-01"/>
                           </table:calculation-settings>)" +
                            sheet,
                        styles)),
            "[2026]\n1: 2026-12-23!\n");
}

TEST(Ods, ReadsGroupedRowsButNotTablesInDrawings) {
  const std::string row = "<table:table-row>" + text_cell("a") + "</table:table-row>";
  EXPECT_EQ(read(ods_of(table("<table:shapes><draw:frame>" + table(row) + "</draw:frame></table:shapes>" +
                              "<table:table-row-group>" + row + "</table:table-row-group>"))),
            "[2026]\n1: a\n");
}

TEST(Ods, MarksStruckRows) {
  const std::string styles = R"(
    <style:style style:name="s" style:family="table-cell"><style:text-properties style:text-line-through-style="solid"/></style:style>
    <style:style style:name="child" style:family="table-cell" style:parent-style-name="s"/>
    <style:style style:name="plain" style:family="table-cell" style:parent-style-name="s">
      <style:text-properties style:text-line-through-style="none"/></style:style>
    <style:style style:name="T1" style:family="text"><style:text-properties style:text-line-through-type="single"/></style:style>)";
  std::string rows = R"(<table:table-column/><table:table-column table:default-cell-style-name="s"/>)";
  for (const std::string& cells :
       {text_cell("a", R"(table:style-name="child")"), text_cell("b", R"(table:style-name="plain")") + text_cell(" "),
        text_cell(R"(c<text:span text:style-name="T1">d</text:span>)"), text_cell("e") + text_cell("f")})
    rows += "<table:table-row>" + cells + "</table:table-row>";
  EXPECT_EQ(read(ods_of(table(rows), styles)), "[2026]\n1: a (struck)\n2: b\n3: cd (struck)\n4: e|f (struck)\n");
}

TEST(Ods, FormulasYieldTheirResultOrTheirText) {
  EXPECT_EQ(read(ods_of(table(R"(<table:table-row>
      <table:table-cell table:formula="of:=[.A2]*2" office:value-type="float" office:value="5"><text:p>5</text:p></table:table-cell>
      <table:table-cell table:formula="of:=[.A2]*2"/>
      <table:table-cell table:formula="of:=1/0" office:value-type="string" office:string-value="" calcext:value-type="error">
        <text:p>#DIV/0!</text:p></table:table-cell>
      <table:table-cell table:formula="of:=1/0" office:value-type="float" office:value="0"><text:p>#DIV/0!</text:p>
        </table:table-cell></table:table-row>)"))),
            "[2026]\n1: 5!|=[.A2]*2|#DIV/0!|#DIV/0!\n");
}

TEST(Ods, ReadsCommentsAndHiddenSheets) {
  EXPECT_EQ(
      read(ods_of(
          table("<table:table-row><table:table-cell office:value-type=\"string\"><office:annotation>"
                "<dc:creator>Neo</dc:creator><dc:date>2026-12-23</dc:date><text:p>a "
                "note</text:p><text:p>more</text:p></office:annotation><text:p>seen</text:p><text:p>twice</text:p>"
                "</table:table-cell></table:table-row>") +
              table("<table:table-row>" + text_cell("x") + "</table:table-row>", "Old", "ta2"),
          R"(<style:style style:name="ta2" style:family="table"><style:table-properties table:display="false"/>
                           </style:style>)")),
      "[2026]\n1: seen\ntwice\ncomment 1: a note\nmore\n[Old] hidden\n1: x\n");
}

TEST(Ods, MergedCellsAllHaveTheValue) {
  EXPECT_EQ(read(ods_of(table("<table:table-row>" + text_cell("a", R"(table:number-rows-spanned="2")") +
                              text_cell("b") + "</table:table-row><table:table-row><table:covered-table-cell/>" +
                              text_cell("c") + "</table:table-row>"))),
            "[2026]\n1: a|b\n2: a|c\n");
}

TEST(Ods, RejectsEncryptedFilesAndTextDocuments) {
  EXPECT_THAT(read(archive_of({{"META-INF/manifest.xml", "<m:manifest xmlns:m=\"m\"><m:encryption-data/></m:manifest>"},
                               {"content.xml", "x"}})),
              HasSubstr("password"));
  EXPECT_THAT(read(archive_of({{"content.xml", "<document><text/></document>"}})), HasSubstr("without sheets"));
}

}  // namespace
}  // namespace kimberlite::registers::test
