// Tests event sheets and NDJSON files, with valid rows and each kind of invalid row. register_test.cc tests registers.
#include "node/registers/import_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/sheet/csv.h"
#include "tests/world/must.h"

namespace kimberlite::registers {
namespace {

using ::kimberlite::test::error_of;
using ::kimberlite::test::must;

TEST(Csv, QuotesAndLineBreaks) {
  const auto rows = must(parse_csv("a,b\r\n\"x, \"\"y\"\"\",\"two\nlines\"\n\nlast,\n"));
  ASSERT_EQ(rows->size(), 3U);
  EXPECT_EQ((*rows)[1].cells, (std::vector<std::string>{"x, \"y\"", "two\nlines"}));
  EXPECT_EQ((*rows)[1].line, 2U);
  EXPECT_EQ((*rows)[2].cells, (std::vector<std::string>{"last", ""}));
  EXPECT_EQ((*rows)[2].line, 5U);
}

TEST(Csv, ReportsLineOfBrokenQuote) {
  EXPECT_EQ(parse_csv("a\n\"never ends").error().field, "line 2");
  EXPECT_EQ(parse_csv("a\n\"x\"y\n").error().field, "line 2");
}

// Only CR LF and LF end a row. A lone CR is text, and must not split a line into two rows.
TEST(Csv, ALoneCarriageReturnIsText) {
  const auto rows = must(parse_csv("a\rb,c\r\nd\r"));
  ASSERT_EQ(rows->size(), 2U);
  EXPECT_EQ((*rows)[0].cells, (std::vector<std::string>{"a\rb", "c"}));
  EXPECT_EQ((*rows)[1].cells, (std::vector<std::string>{"d\r"}));
  EXPECT_EQ((*rows)[1].line, 2U);
  EXPECT_EQ(parse_csv("a\n\"x\"\ry\n").error().field, "line 2");
}

TEST(ImportFile, ReportsCsvThatIsNotUtf8) {
  const auto file = must(read_import("event,number\ncert.ship,BW\xff\ncert.ship,BW-0000001\n", {}));
  ASSERT_TRUE(file->lines[0].fault.has_value());
  EXPECT_EQ(file->lines[0].fault->reason, Reason::NOT_UTF8);
  EXPECT_EQ(file->lines[0].fault->field, "number");
  EXPECT_FALSE(file->lines[1].fault.has_value());
  EXPECT_EQ(read_import("event,\xff\n", {}).error().reason, Reason::NOT_UTF8);
}

TEST(ImportFile, AByteOrderMarkIsSkipped) {
  const auto file =
      must(read_import("\xEF\xBB\xBF"
                       "event,number\r\ncert.ship,BW-0000001\r\n",
                       {}));
  ASSERT_EQ(file->lines.size(), 1U);
  EXPECT_FALSE(file->lines[0].fault.has_value());
}

TEST(ImportFile, CsvRowsBecomeEvents) {
  const auto file = read_import(
      "event,actor,number,body,importer,basis,origin,carats,usd,parcels,hs,sources,issue_date,expiry_date,seals\n"
      "cert.issue,BW,BW-0000001,BW-AUTHORITY,EC,production,BW,3.00,30.00,2,710231:1.00:10.00;710221:2.00:20.00,,"
      "2007-01-02,2007-03-01,\n"
      "cert.ship,BW,BW-0000001,,,,,,,,,,,,S1;S2\n"
      "cert.issue,EC,EC-0000001,EC-AUTHORITY,IN,reexport,,1.00,9.00,1,710231:1.00:9.00,OPEN-EC:1.00,2007-01-02,2007-03-"
      "01,\n",
      {});
  ASSERT_TRUE(file.has_value()) << file.error().to_string();
  ASSERT_EQ(file->lines.size(), 3U);
  for (const auto& line : file->lines) {
    ASSERT_FALSE(line.fault.has_value()) << line.fault->to_string();
    ASSERT_TRUE(line.event);
  }
  EXPECT_EQ(file->lines[0].event->certificate_issue().hs_lines(1).weight_centicarats(), 200);
  EXPECT_EQ(file->lines[0].event->certificate_issue().parcels(), 2U);
  EXPECT_EQ(file->lines[1].event->certificate_ship().seals(1), "S2");
  EXPECT_EQ(file->lines[1].number, 3U);
  EXPECT_EQ(file->lines[2].event->certificate_issue().sources(0).number(), "OPEN-EC");
}

TEST(ImportFile, ReportsBadCsvRowsAndContinues) {
  const auto file =
      must(read_import("event,actor,number,carats,hs\n"
                       "cert.arrive,EC\n"
                       "cert.issue,BW,BW-0000001,x,\n"
                       "cert.issue,BW,BW-0000001,1.00,710231:1.00\n"
                       ",BW,BW-0000001,1.00,\n"
                       "cert.arrive,EC,BW-0000001,,\n",
                       {}));
  ASSERT_EQ(file->lines.size(), 5U);
  EXPECT_EQ(file->lines[0].fault->field, "row");
  EXPECT_EQ(file->lines[1].fault->reason, Reason::BAD_AMOUNT);
  EXPECT_EQ(file->lines[2].fault->field, "hs");
  EXPECT_EQ(file->lines[3].fault->field, "action");
  EXPECT_FALSE(file->lines[4].fault.has_value());
  EXPECT_FALSE(read_import("number\nBW-0000001\n", {}).has_value());
  EXPECT_FALSE(read_import("", {}).has_value());
}

TEST(ImportFile, ReportsBadNdjsonLines) {
  const auto file =
      must(read_import("{\"action\":\"cert.arrive\",\"number\":\"BW-0000001\",\"actor\":\"EC\"}\n"
                       "\n"
                       "not json\n"
                       "[1]\n"
                       "{\"actor\":\"EC\"}\n"
                       "{\"action\":\"cert.arrive\",\"expect\":\"maybe\"}\n"
                       "{\"action\":\"cert.arrive\",\"t\":\"yesterday\"}\n"
                       "{\"action\":\"cert.arrive\",\"carats\":\"1.00\"}\n"
                       "{\"action\":\"stats.guess\",\"scope\":\"all\"}\n",
                       {.format = ImportFormat::kNdjson}));
  ASSERT_EQ(file->lines.size(), 8U);
  const std::vector<std::string> fields{"", "json", "json", "action", "expect", "t", "carats", ""};
  for (std::size_t index = 0; index < fields.size(); ++index)
    EXPECT_EQ(file->lines[index].fault ? file->lines[index].fault->field : "", fields[index]) << index;
  EXPECT_EQ(file->lines[1].number, 3U);
  EXPECT_FALSE(file->lines[7].event) << "an unknown event is not an error";
  EXPECT_EQ(format_of("a.csv"), ImportFormat::kSheet);
  EXPECT_EQ(format_of("a.ndjson"), ImportFormat::kNdjson);
}

TEST(ImportFile, RejectsDuplicateColumnsAndKeys) {
  EXPECT_EQ(error_of(read_import("event,number,event\ncert.ship,BW-0000001,cert.void\n", {})).message.text(),
            "the column \"action\" appears twice. Remove or rename one of the two columns.");
  EXPECT_TRUE(read_import("event,number,,\ncert.ship,BW-0000001,,\n", {})) << "columns without a name";
  const auto ndjson =
      must(read_import("{\"action\":\"cert.ship\",\"number\":\"BW-0000001\",\"number\":\"BW-0000002\"}\n",
                       {.format = ImportFormat::kNdjson}));
  ASSERT_TRUE(ndjson->lines.front().fault);
  EXPECT_EQ(ndjson->lines.front().fault->message.text(), "the JSON key \"number\" appears twice");
}

TEST(ImportFile, ReportsOneErrorForAFileThatIsNotNdjson) {
  const auto error_text = [](std::string_view text) {
    const auto file = read_import(text, {.format = ImportFormat::kNdjson});
    return file ? std::string("read") : file.error().message.text();
  };
  EXPECT_THAT(error_text("event,actor\ncert.ship,BW\n"), ::testing::HasSubstr("--format csv"));
  EXPECT_THAT(error_text("[\n{\"action\":1\n}]\n"), ::testing::HasSubstr("each event on its own line"));
  EXPECT_THAT(error_text(""), ::testing::HasSubstr("no rows to import"));
}

TEST(ImportFile, HeadingsIgnoreCaseAndSpaces) {
  const auto file = must(read_import("Event , ACTOR,number\ncert.arrive,EC,BW-0000001\n", {}));
  EXPECT_TRUE(file->lines.front().event);
  EXPECT_EQ(file->lines.front().actor, "EC");
}

}  // namespace
}  // namespace kimberlite::registers
