// Tests event sheets as spreadsheets and people save them (separators, titles, encodings, lists and amounts), and the
// file of failed rows. texts_test.cc tests the formats of single values.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/failed_rows.h"
#include "tests/world/must.h"

namespace kimberlite::registers {
namespace {

using ::kimberlite::test::error_of;
using ::kimberlite::test::must;

/// Expects the file to contain one certificate of 12.50 carats.
void expect_issue(std::string_view bytes, const std::string& encoding = {}) {
  const auto file = read_import(bytes, {.source = {.encoding = encoding}});
  ASSERT_TRUE(file) << file.error().to_string() << "\n" << bytes;
  ASSERT_EQ(file->lines.size(), 1U) << bytes;
  ASSERT_FALSE(file->lines[0].fault) << file->lines[0].fault->to_string() << "\n" << bytes;
  const auto& issue = file->lines[0].event->certificate_issue();
  EXPECT_EQ(issue.number(), "BW-0000099");
  EXPECT_EQ(issue.weight_centicarats(), 1250);
  EXPECT_EQ(issue.value_cents(), 50025);
  ASSERT_EQ(issue.hs_lines_size(), 1);
  EXPECT_EQ(issue.hs_lines(0).code(), "710231");
  EXPECT_EQ(issue.hs_lines(0).weight_centicarats(), 1250);
  EXPECT_EQ(issue.hs_lines(0).value_cents(), 50025);
}

TEST(Spreadsheet, AcceptsCommonSeparatorsAndEncodings) {
  const std::string row =
      "event,actor,number,carats,usd,hs\ncert.issue,BW,BW-0000099,12.50,500.25,710231:12.50:500.25\n";
  expect_issue(row);
  expect_issue("sep=,\r\n" + row);
  expect_issue("Exports of week 51,,,,,\n,,,,,\n" + row + ",,,,,\n , ,,,,\n");
  expect_issue("event;actor;number;carats;usd;hs\ncert.issue;BW;BW-0000099;12,50;500,25;710231:12,50:500,25\n");
  expect_issue("event\tactor\tnumber\tcarats\tusd\ths\ncert.issue\tbw\tbw-0000099\t12,50\t500,25\t7102.31\n");
  expect_issue("event,number,carats,usd,hs\ncert.issue,BW-0000099 , 12.50,$500.25, 7102.31:12.50:500.25\n");
  std::string macintosh = row;
  std::ranges::replace(macintosh, '\n', '\r');
  expect_issue(macintosh);
  std::string utf16 = "\xFF\xFE";
  for (const char c : row) utf16.append({c, '\0'});
  expect_issue(utf16);
  expect_issue(utf16.substr(2), "UTF-16LE");
  expect_issue(utf16.substr(2));
}

TEST(Spreadsheet, ReportsOrConvertsOtherEncodings) {
  const std::string row = "event,actor,number,cause\ncert.void,BW,BW-0000099,papier ab\xEEm\xE9\n";
  const auto file = read_import(row, {});
  ASSERT_TRUE(file && file->lines[0].fault);
  EXPECT_THAT(file->lines[0].fault->message.text(), ::testing::HasSubstr("--encoding windows-1252"));
  const auto converted = read_import(row, {.source = {.encoding = "windows-1252"}});
  ASSERT_TRUE(converted && converted->lines[0].event);
  EXPECT_EQ(converted->lines[0].event->certificate_void().cause(), "papier ab\u00EEm\u00E9");
  EXPECT_EQ(read_import(row, {.source = {.encoding = "klingon"}}).error().field, "--encoding");
  EXPECT_EQ(read_import(row, {.source = {.encoding = "utf-8//IGNORE"}}).error().field, "--encoding");
  EXPECT_EQ(read_import(row, {.source = {.encoding = "UTF-8"}}).error().field, "line 2");
  const auto json =
      read_import("{\"action\":\"cert.void\",\"cause\":\"ab\xEEm\xE9\"}\n", {.format = ImportFormat::kNdjson});
  ASSERT_TRUE(json && json->lines[0].fault);
  EXPECT_EQ(json->lines[0].fault->reason, Reason::NOT_UTF8);
}

TEST(Spreadsheet, AcceptsCommonListSeparators) {
  for (const std::string seals : {"S-1;S-2", "S-1; S-2", "S-1, S-2", " S-1 ,S-2;", "S-1\nS-2"}) {
    const auto file = read_import("event,number,seals\ncert.ship,BW-0000001,\"" + seals + "\"\n", {});
    ASSERT_TRUE(file && file->lines[0].event) << seals;
    const auto& ship = file->lines[0].event->certificate_ship();
    ASSERT_EQ(ship.seals_size(), 2) << seals;
    EXPECT_EQ(ship.seals(0) + "|" + ship.seals(1), "S-1|S-2") << seals;
  }
  const auto two =
      read_import("event;number;carats;usd;hs\ncert.issue;BW-0000001;15;60;\"710231:12,50:50, 7102.21:2,50:10\"\n", {});
  ASSERT_TRUE(two && two->lines[0].event) << two->lines[0].fault->to_string();
  EXPECT_EQ(two->lines[0].event->certificate_issue().hs_lines(1).weight_centicarats(), 250);
}

TEST(Spreadsheet, ReportsIgnoredColumnsAndRows) {
  const auto file = read_import("event,number,Remarks,,Office\ncert.arrive,BW-0000001,late,x,y\n", {});
  ASSERT_TRUE(file && file->lines[0].event);
  EXPECT_THAT(file->reading->map.columns,
              ::testing::ElementsAre(::testing::Pair("Remarks", ""), ::testing::Pair("column D", ""),
                                     ::testing::Pair("Office", "")));
  const Error error = error_of(read_import("event,number,casue\ncert.void,BW-0000001,late\n", {}));
  EXPECT_THAT(error.message.text(), ::testing::HasSubstr("Did you mean \"cause\"?"));
  EXPECT_EQ(error_of(read_import("cert.arrive,BW-0000001,EC\nevent,number,actor\n", {})).field, "line 1");
}

TEST(Spreadsheet, OtherRowsResolveAmbiguousAmounts) {
  const std::string one = "event;number;carats\nreceipt.supplement;BW-0000001;1.234\n";
  const auto alone = read_import(one, {});
  ASSERT_TRUE(alone && alone->lines[0].fault);
  EXPECT_EQ(alone->lines[0].fault->reason, Reason::BAD_AMOUNT);
  const auto both = read_import(one + "receipt.supplement;BW-0000001;12,50\n", {});
  ASSERT_TRUE(both && both->lines[0].event);
  EXPECT_EQ(both->lines[0].event->receipt_supplement().weight_centicarats(), 123'400);
}

/// Returns the file of failed rows for this import.
std::string rest_of(const std::string& text, ImportFormat format, const Problems& problems) {
  const ReadingOptions options{.format = format};
  return failed_rows(text, options, *must(read_import(text, options)), problems);
}

TEST(FailedRows, CanBeImportedAgain) {
  const std::string text = "Week 51;;\nevent;number;cause\ncert.void;BW-0000001;x\ncert.void;BW-0000002;=SUM(A1)\n";
  const std::string rows = rest_of(text, ImportFormat::kSheet, {{4, "WRONG_STATE number: no; \"held\""}});
  EXPECT_EQ(rows,
            "\xEF\xBB\xBF"
            "event;number;cause;problem\r\n"
            "cert.void;BW-0000002;\"'=SUM(A1)\";\"WRONG_STATE number: no; \"\"held\"\"\"\r\n");
  const auto again = read_import(rows, {});
  ASSERT_TRUE(again && again->lines[0].event);
  EXPECT_EQ(again->lines[0].event->certificate_void().cause(), "=SUM(A1)")
      << "the text is not changed by formula escaping";
  EXPECT_TRUE(again->reading->map.columns.empty());
  EXPECT_EQ(rest_of(rows, ImportFormat::kSheet, {{2, "WRONG_STATE number: no; \"held\""}}), rows)
      << "the error column is not added twice";

  const std::string objects = "{\"action\":\"cert.void\",\"number\":\"BW-0000001\",\"cause\":\"x\"}\n";
  const std::string failed_object = rest_of(objects, ImportFormat::kNdjson, {{1, "WRONG_STATE"}});
  EXPECT_THAT(failed_object, ::testing::HasSubstr("\"problem\":\"WRONG_STATE"));
  EXPECT_TRUE(read_import(failed_object, {.format = ImportFormat::kNdjson})->lines[0].event);
}

}  // namespace
}  // namespace kimberlite::registers
