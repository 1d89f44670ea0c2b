// Tests properties that hold for any sheet, on sheets whose cells and rows were changed at random.
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <array>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

constexpr unsigned kSeeds = 200;
constexpr int kRoundsOfAnswersMax = 8;

constexpr std::array kSheetsToChange{
    "Certificate No,Date of issue,Destination,Carats,Value,HS "
    "code,Status\nBW-0000001,2026-12-01,IN,1.50,20,710231,Issued\n"
    ",,,2,30,710221,\nBW-0000002,2026-12-02,AO,3,40,710231,Issued\nTotal,,,6.50,90,,",
    "Certificate,Carats declared,Carats found,Remarks\nIN-0000001,5,4,\nIN-0000002,6,6,late",
    "Country,Year,Quarter,Flow,Partner,HS code,Certificates,Carats,Value\nBW,2025,1,Export,India,710231,1,2,30\n"
    "BW,2025,1,Import,World,,1,2,3\nBW,2025,2,Production,,,,4,50\nAO,2025,1,Production,,,,5,60",
    "Period,Mine,Production carats,Production value\n2025H1,North,1,2\n2025H1,South,3,4\n2025H2,North,5,6",
    "event,number,carats,Remarks\nreceipt.confirm,BW-0000001,1,\ncert.arrive,BW-0000002,,late"};
constexpr std::array kCellsToInsert{"",           "",        "",           "Total",   "Cancelled",   "EUR",
                                    "US$",        "1.2345",  "1.234",      "2601",    "World",       "Q3",
                                    "2025",       "Export",  "Carats",     "Value",   "BW-0000001",  "02/11/26",
                                    "Signed",     "Belgium", "'000",       "problem", "Certificate", "01/02/2026",
                                    "23/12/2026", "Year",    "7102310010", "No",      "0",           "=A1"};

std::string changed_sheet(std::mt19937& random) {
  const auto below = [&](std::size_t end) { return static_cast<std::size_t>(random()) % end; };
  std::vector<std::vector<std::string>> rows;
  for (const auto line : absl::StrSplit(kSheetsToChange.at(below(kSheetsToChange.size())), '\n'))
    rows.push_back(absl::StrSplit(line, ','));
  for (std::size_t changes = 1 + below(5); changes > 0; --changes) {
    const std::size_t row = below(rows.size());
    const std::size_t kind = below(4);
    if (kind < 2) {
      auto added = kind == 0 ? rows[below(rows.size())] : std::vector<std::string>(rows[0].size());
      rows.insert(rows.begin() + static_cast<std::ptrdiff_t>(row), std::move(added));
    }
    rows[row][below(rows[row].size())] = kCellsToInsert.at(below(kCellsToInsert.size()));
  }
  std::string text;
  for (const auto& row : rows) text += absl::StrJoin(row, ",") + "\n";
  return text;
}

/// Expects each row from the first event on to be part of an event or listed as skipped, exactly once.
void expect_all_rows_accounted_for(const std::string& text, const ImportFile& file) {
  std::multiset<std::uint64_t> lines;
  for (const ImportLine& line : file.lines) lines.insert(line.number);
  for (const auto& [first, further] : file.reading->joined) lines.insert(further.begin(), further.end());
  for (const SkippedRow& row : file.reading->skipped) lines.insert(row.line);
  std::uint64_t number = 0;
  for (const std::string& row : std::vector<std::string>(absl::StrSplit(text, '\n')))
    if (++number >= (lines.empty() ? UINT64_MAX : *lines.begin()))
      EXPECT_EQ(lines.count(number), row.find_first_not_of(',') == std::string::npos ? 0U : 1U) << "line " << number;
}

TEST(RandomSheets, AccountForEveryRowAndAskNothingTwice) {
  for (unsigned seed = 0; seed < kSeeds; ++seed) {
    std::mt19937 random(seed);
    const std::string text = changed_sheet(random);
    const std::string bytes = seed % 2 == 0 ? text : workbook_of(text);
    SCOPED_TRACE("seed " + std::to_string(seed) + ":\n" + text);
    Office office;
    std::set<std::pair<std::string, std::string>> answered;
    for (int round = 0; !office.read(bytes).starts_with("BAD_REQUEST"); ++round) {
      ASSERT_LT(round, kRoundsOfAnswersMax);
      expect_all_rows_accounted_for(text, office.file());
      EXPECT_FALSE(office.failed().empty());
      const std::size_t before = answered.size();
      for (const Question& question : office.file().reading->questions) {
        if (question.choices.empty() || question.is_option()) continue;
        ASSERT_TRUE(answered.emplace(office.file().reading->layout + question.part, question.name).second)
            << question.name << ": " << question.text;
        // Ignoring a column is always valid, whereas a field can be given to only one.
        office.answer(question.part, question.name,
                      question.part == "columns" ? "" : question.choices[random() % question.choices.size()]);
      }
      if (answered.size() == before) break;
    }
  }
}

}  // namespace
}  // namespace kimberlite::registers::test
