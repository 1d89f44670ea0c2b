// Tests what a workbook states but a spreadsheet does not display: hidden rows, and the currency behind a dollar sign.
#include <gtest/gtest.h>

#include <string>

#include "node/registers/workbook.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

/// Lists the hidden lines of the first sheet, and its columns of other dollars.
std::string unseen_in(const std::string& workbook) {
  const auto grids = read_workbook(workbook);
  if (!grids) return grids.error().message.text();
  std::string text;
  for (const Row& row : grids->front().rows)
    if (row.hidden) text += std::to_string(row.line) + " ";
  for (const auto& [column, code] : grids->front().other_dollars) text += std::to_string(column) + "=" + code;
  return text;
}

TEST(Xlsx, MarksHiddenRows) {
  std::string rows;
  for (const std::string attributes : {"", "hidden='1'", "hidden='false' ht='10'", "hidden='true'", "ht='0.00'", ""})
    rows += "<row " + attributes + "><c><v>1</v></c></row>";
  EXPECT_EQ(unseen_in(archive_of(Xlsx{.rows = rows + "<row hidden='1'/><row><c><v>1</v></c></row>"}.parts())),
            "2 4 5 ");
}

TEST(Ods, MarksHiddenRows) {
  const auto row = [](const std::string& attributes) {
    return "<table:table-row " + attributes +
           "><table:table-cell><text:p>a</text:p></table:table-cell></table:table-row>";
  };
  const std::string rows =
      row("table:visibility='visible'") + row("table:visibility='collapse' table:number-rows-repeated='2'") +
      row("table:visibility='filter'") + row("") + row("table:style-name='flat'") +
      "<table:table-row-group table:display='false'><table:table-row-group>" + row("") + "</table:table-row-group>" +
      row("") + "</table:table-row-group><table:table-row-group>" + row("") + "</table:table-row-group>";
  EXPECT_EQ(unseen_in(ods_of("<table:table>" + rows + "</table:table>",
                             "<style:style style:name='flat' style:family='table-row'><style:table-row-properties "
                             "style:row-height='0cm'/></style:style>")),
            "2 3 4 6 7 8 ");
}

TEST(Xlsx, NamesTheCurrencyBehindADollarSign) {
  const auto with_format = [](const std::string& code) {
    return unseen_in(
        archive_of(Xlsx{.rows = R"(<row><c><v>1</v></c><c s="1"><v>5</v></c></row>)", .formats = code}.parts()));
  };
  for (const char* code :
       {"[$$-1009]#,##0.00", "[$$-en-CA]0", "0.00\\ [$$-C0C]", "[$$-iu-Latn-CA,1]0", "[$$-1011009]General",
        "[$-1009]\\$0", "[$$-1009][$-409]0", "_-[$$-1009]* #,##0.00_-;-[$$-1009]0"})
    EXPECT_EQ(with_format(code), "1=CAD") << code;
  EXPECT_EQ(with_format("[$$-c09]0"), "1=AUD");
  EXPECT_EQ(with_format("[$$-80A]0"), "1=MXN");
  EXPECT_EQ(with_format("[$$-en-NA]0"), "1=NAD");
  EXPECT_EQ(with_format("[$$-en-LC]0"), "1=XCD");
  for (const char* code :
       {"$0", "[$$-409]0", "[$$-en-US]0", "[$$-300A]0", "[$US$-1009]0", "[$-1009]0", "[$-1009][$$-409]0", "[$$-]0"})
    EXPECT_EQ(with_format(code), "") << code;
}

TEST(Ods, NamesTheCurrencyBehindADollarSign) {
  const auto with = [](const std::string& currency, const std::string& country) {
    return unseen_in(
        ods_of("<table:table><table:table-row><table:table-cell table:style-name='c' office:value-type='currency' "
               "office:value='5' office:currency='" +
                   currency + "'/></table:table-row></table:table>",
               "<number:currency-style style:name='N'><number:currency-symbol number:country='" + country +
                   "'>$</number:currency-symbol><number:number/></number:currency-style>"
                   "<style:style style:name='c' style:family='table-cell' style:data-style-name='N'/>"));
  };
  EXPECT_EQ(with("CAD", ""), "0=CAD");
  EXPECT_EQ(with("", "AU"), "0=AUD");
  EXPECT_EQ(with("USD", "US"), "");
  EXPECT_EQ(with("$", ""), "");
}

}  // namespace
}  // namespace kimberlite::registers::test
