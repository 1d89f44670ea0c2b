// Tests number formats. A format adds zeros and literal text, but never changes the stored value.
#include "node/registers/workbook/number.h"

#include <gtest/gtest.h>

namespace kimberlite::registers {
namespace {

std::string in_format(std::string_view number, std::string_view code, std::optional<std::int32_t> day_zero = {}) {
  const CellValue value = format_cell(number, FormatCode(code).section_for(number), day_zero);
  return value.text + (value.exact ? "!" : "");
}

TEST(WorkbookNumber, RoundsToFifteenDigits) {
  EXPECT_EQ(in_format("134.52000000000001", "General"), "134.52!");
  EXPECT_EQ(in_format("0.1", "General"), "0.1!");
  EXPECT_EQ(in_format("123456789012", "General"), "123456789012!");
  EXPECT_EQ(in_format("1.23456789012E+11", "0.00E+00"), "123456789012!");
  EXPECT_EQ(in_format("1E-3", "General"), "0.001!");
  EXPECT_EQ(in_format("0", "General"), "0!");
  EXPECT_EQ(in_format("BW", "General"), "BW");
  EXPECT_EQ(in_format("nan", "General"), "nan");
}

TEST(WorkbookNumber, NeverRounds) {
  EXPECT_EQ(in_format("134.5249", "0.00"), "134.5249!");
  EXPECT_EQ(in_format("134.52", "0"), "134.52!");
  EXPECT_EQ(in_format("134.52", "0.0"), "134.52!");
  EXPECT_EQ(in_format("10508.82", "#,##0"), "10508.82!");
  EXPECT_EQ(in_format("2.675", "#,##0.00"), "2.675!");
  EXPECT_EQ(in_format("999.996", "#,##0.00"), "999.996!");
  EXPECT_EQ(in_format("-0.004", "0.00"), "-0.004!");
  EXPECT_EQ(in_format("0.2456", "0%"), "24.56%");
}

TEST(WorkbookNumber, PadsWithTheZerosOfItsFormat) {
  EXPECT_EQ(in_format("7102.1", "0.00"), "7102.10!");
  EXPECT_EQ(in_format("-5", "#,##0.00_);[Red](#,##0.00)"), "-5.00!");
  EXPECT_EQ(in_format("5", "0.##"), "5!");
  EXPECT_EQ(in_format("2601", "0000000"), "0002601!");
  EXPECT_EQ(in_format("10508.82", "#\\\u066C##0\\\u066B00"), "10508.82!") << "as LibreOffice writes it in Arabic";
  EXPECT_EQ(in_format("46379", "#,##0.--"), "46379!");
  EXPECT_EQ(in_format("46379.25", "#,##0.--"), "46379.25!");
  EXPECT_EQ(in_format("12345678.5", R"([>=10000000]##\,##\,##\,##0.00;[>=100000]##\,##\,##0.00;##,##0.00)"),
            "12345678.50!");
}

TEST(WorkbookNumber, KeepsUnitsAndLiterals) {
  EXPECT_EQ(in_format("10508.82", "#,##0.00 [$\u20AC-407]"), "10508.82 \u20AC");
  EXPECT_EQ(in_format("10508.82", "[$\u20AC-2]\\ #,##0.00"), "\u20AC 10508.82");
  EXPECT_EQ(in_format("10508.82", "_(\"$\"* #,##0.00_);_(\"$\"* \\(#,##0.00\\);_(\"$\"* \"-\"??_);_(@_)"),
            "$ 10508.82");
  EXPECT_EQ(in_format("10508.82", "[$-409]#,##0.00"), "10508.82!") << "a locale code is not a currency";
  EXPECT_EQ(in_format("24.9", "0.00\" g\""), "24.90 g");
  EXPECT_EQ(in_format("12.5", "0.000\" ct\""), "12.50 ct") << "12.500 could be read as 12500";
  EXPECT_EQ(in_format("2601", "\"BW-\"0000000"), "BW-0002601");
  EXPECT_EQ(in_format("710231", "0000\\.00"), "710231!") << "a literal point would change an amount";
  EXPECT_EQ(in_format("0.245", "0.0%"), "24.5%");
  EXPECT_EQ(in_format("0", "0%"), "0%");
  EXPECT_EQ(in_format("134.52", "General\\ [$\u20AC-407]"), "134.52 \u20AC");
  EXPECT_EQ(in_format("134.52", "0.00E+00\" g\""), "134.52 g");
  EXPECT_EQ(in_format("2.5", "# ?/8\" ct\""), "2.5 ct");
  EXPECT_EQ(in_format("134.52", "[=0]\"none\";#,##0.00\\ [$\u20AC-407]"), "134.52 \u20AC");
  EXPECT_EQ(in_format("134.52", "@"), "134.52!");
}

TEST(WorkbookNumber, NeverScalesAndDropsTheScaleWord) {
  for (const std::string_view code :
       {"#,##0,", R"(0.0,"K")", R"(0.0,," M")", R"(0,\k)", R"(0,," Mio.")", R"(0,",000")"})
    EXPECT_EQ(in_format("10508820.5", code), "10508820.5!") << code;
  EXPECT_EQ(in_format("10508820", "$#,##0,"), "$10508820");
  EXPECT_EQ(in_format("10508820", R"(0,," M EUR")"), "10508820 EUR");
  EXPECT_EQ(in_format("24900", R"(0," kg")"), "24900 kg") << "a unit is not a scale word";
  EXPECT_EQ(in_format("105", R"(0"K")"), "105K") << "the stored number itself is in thousands";
}

TEST(WorkbookNumber, UsesTheSectionThatAppliesToTheValue) {
  EXPECT_EQ(in_format("12.49", "[>=1000]#,##0;0.00"), "12.49!");
  EXPECT_EQ(in_format("12.4", "[=0]0;0.00"), "12.40!");
  EXPECT_EQ(in_format("0", "[=0]0;0.00"), "0!");
  const std::string_view three = R"([Red][>=1000]0" a";[<>5]0" b";0" c";@" d")";
  EXPECT_EQ(in_format("1000", three), "1000 a");
  EXPECT_EQ(in_format("999", three), "999 b");
  EXPECT_EQ(in_format("5", three), "5 c");
  EXPECT_EQ(in_format("1", R"(0" a";0" b";0" c")"), "1 a");
  EXPECT_EQ(in_format("-1", R"(0" a";\-0" b";0" c")"), "-1 b");
  EXPECT_EQ(in_format("0", R"(0" a";0" b";0" c")"), "0 c");
  EXPECT_EQ(in_format("0", R"(0" a";0" b")"), "0 a");
  EXPECT_EQ(in_format("-1", R"(0" a";@)"), "-1 a");
  EXPECT_EQ(in_format("0", R"(_(* #,##0.00_);_(* \(#,##0.00\);_(* "-"??_);_(@_))"), "0!");
  EXPECT_EQ(in_format("46379", R"([=0]"";dd/mm/yyyy)"), "2026-12-23!");
  EXPECT_EQ(in_format("5", R"([>9]0" a";[>7]0" b")"), "5!") << "no section applies";
}

TEST(WorkbookNumber, TextWithAUnitNeverHasThreeDecimals) {
  EXPECT_EQ(in_format("134.525", R"(0.00" ct")"), "134.5250 ct");
  EXPECT_EQ(in_format("134.525", "$General"), "$134.5250");
  EXPECT_EQ(in_format("134.525", "0.00"), "134.525!");
}

TEST(WorkbookNumber, DateFormatsYieldIsoDates) {
  EXPECT_EQ(in_format("46379", "dd/mm/yyyy"), "2026-12-23!");
  EXPECT_EQ(in_format("46379.999999", "[$-419]d mmmm yyyy;@"), "2026-12-24!") << "within half a second of midnight";
  EXPECT_EQ(in_format("46379.65", "m/d/yy h:mm"), "2026-12-23!");
  EXPECT_EQ(in_format("46379", "yyyy\"\u5E74\"m\"\u6708\"d\"\u65E5\""), "2026-12-23!");
  EXPECT_EQ(in_format("44917", "dd/mm/yyyy", kDayZeroOf1904), "2026-12-23!");
  EXPECT_EQ(in_format("59", "dd/mm/yyyy"), "1900-02-28!");
  EXPECT_EQ(in_format("61", "dd/mm/yyyy"), "1900-03-01!");
  EXPECT_EQ(in_format("0.4375", "h:mm"), "10:30");
  EXPECT_EQ(in_format("-1", "dd/mm/yyyy"), "-1");
  EXPECT_EQ(in_format("1E+9", "dd/mm/yyyy"), "1E+9");
  EXPECT_EQ(in_format("46379", "\"day\" 0"), "day 46379") << "quoted letters are not a date format";
  for (const int id : {14, 22, 27, 36, 45, 57})
    EXPECT_TRUE(FormatCode(built_in_format(id)).section_for("1").is_day) << id;
  for (const int id : {0, 4, 13, 23, 37, 44, 49, 59})
    EXPECT_FALSE(FormatCode(built_in_format(id)).section_for("1").is_day) << id;
}

TEST(WorkbookNumber, HandlesOversizedAndMalformedFormats) {
  EXPECT_LT(in_format("1", std::string(60'000, '0')).size(), 2000U);
  for (const std::string_view code : {"", "\"", "[", "\\", "_", "*", "0.", ";", "E+", ",", "\xFF", "[$"})
    EXPECT_EQ(in_format("5", code), "5!") << code;
}

}  // namespace
}  // namespace kimberlite::registers
