// Changes one cell of a valid register at random. What is signed, compared with the ledger or kept at the office must
// follow the change, unless the import asks about it or refuses the row. The ledger's own checks are not covered.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <algorithm>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

constexpr unsigned kChangesPerRegister = 300;

struct ValidRegister {
  std::string kinds;  ///< for each column, its key in kOtherValues
  std::string text;   ///< with "|" between cells
};

const std::vector<ValidRegister> kValidRegisters{
    {"nddcoaaphtmm",
     "KPC No.|Date of issue|Date of expiry|Destination|Origin|Carats|Value|Parcels|HS "
     "code|Exporter|Consignee|Consignee address\n"
     "BW-0000001|2026-12-01|2027-01-20|Angola|Botswana|10.50|900.25|2|710231|BW-TRADER-01|Amostra Lda|Luanda\n"
     "BW-0000002|2026-12-02|2027-01-21|Angola|Botswana|11.50|800.25|3|710231|BW-TRADER-02|Exemplo Lda|Saurimo"},
    {"ndaaphoostd",
     "KPC No.|Date of issue|Carats|Value|Parcels|HS code|Origin|Origin 2|Seals|Importer|Date of receipt\n"
     "AO-0000001|2026-12-01|10.50|900.25|2|710231|Angola|Namibia|S1|BW-TRADER-01|2026-12-05\n"
     "AO-0000002|2026-12-02|11.50|800.25|3|710231|Angola|Lesotho|S2|BW-TRADER-02|2026-12-06"},
    {"ncaaphnao",
     "KPC No.|Destination|Carats|Value|Parcels|HS code|Import KPC No.|Carats drawn|Origin\n"
     "BW-0000001|India|30.50|900.25|1|710231|AO-0000123|10.50|Angola\n||||||AO-0000124|20.00|Namibia"},
    {"ncpaaaa",
     "KPC No.|Destination|Parcels|7102.21 carats|7102.21 value|7102.31 carats|7102.31 value\n"
     "BW-0000001|India|2|1.50|10.25|2.50|300.25\nBW-0000002|India|3|4.50|20.25|5.50|400.25"},
    {"nsda", "KPC No.|Seals|Date shipped|Carats\nBW-0000001|S1|2026-12-01|10.50\nBW-0000002|S2|2026-12-02|11.50"}};

/// For each kind of column, cells that no register has, each with the text that must then appear in the result.
const std::map<char, std::vector<std::pair<std::string, std::string>>> kOtherValues{
    {'n', {{"BW 0000777", "BW-0000777"}, {"ao-0000778", "AO-0000778"}}},
    {'d', {{"23 Nov 2026", "2026-11-23"}, {"24.11.2026", "2026-11-24"}}},
    {'c', {{"Belgium", "\"EC\""}, {"Israel", "\"IL\""}}},
    {'o',
     {{"Russia", "\"RU\""},
      {"Zimbabwe", "\"ZW\""},
      {"unknown", "unknown_origin"},
      {"Canada, mixed", "unknown_origin"}}},
    {'a', {{"77,7", "77.70"}, {"7 777.77", "7777.77"}}},
    {'p', {{"77", ":77"}}},
    {'h', {{"7102.10", "710210"}}},
    {'s', {{"S77", "S77"}}},
    {'t', {{"bw-trader-77", "BW-TRADER-77"}}},
    {'m', {{"Fictive", "Fictive"}}}};
const std::vector<std::string> kStrayTexts{"mixed",  "various", "Russia", "RF",   "XX",      "?",   "detained", "not",
                                           "approx", "EUR",     "kg",     "void", "Total x", "50%", "Fictive"};

using Cells = std::vector<std::vector<std::string>>;
/// Stands for a broken import, by changing the cell that the real one gets.
using Defect = std::function<std::string(const std::string&)>;

/// Returns all that the import takes from the register, or "" if it asks a question, or refuses or skips a row.
std::string outcome_of(Office office, const Cells& cells) {
  std::string text;
  for (const auto& row : cells) absl::StrAppend(&text, "\"", absl::StrJoin(row, "\",\""), "\"\n");
  if (!office.read(text).ends_with('\n')) return {};
  const SheetReading& reading = *office.file().reading;
  if (reading.has_blocking_questions() || std::ranges::count(reading.skipped, "cancelled", &SkippedRow::why) > 0)
    return {};
  std::string outcome;
  for (const ImportLine& line : office.file().lines) {
    if (line.fault || (line.printed && line.printed->fault)) return {};
    outcome += boost::json::serialize(event_to_json(*line.event));
    if (line.printed) outcome += boost::json::serialize(event_to_json(*line.printed->event));
    EXPECT_THAT(outcome, testing::Not(testing::HasSubstr("FICTIVE"))) << text;
    v1::CertificateRecord stated;
    EXPECT_TRUE(stated.ParseFromString(line.stated));
    // What is recorded must follow the change itself.
    if (!line.printed) outcome += boost::json::serialize(message_to_json(stated));
    if (line.foreign_party) outcome += line.foreign_party->name + "|" + line.foreign_party->address;
  }
  return outcome;
}

/// Returns the changes that the import neither follows nor stops at.
std::set<std::string> unnoticed_changes(const ValidRegister& valid, const Defect& defect = std::identity()) {
  Cells original;
  for (const auto& line : absl::StrSplit(valid.text, '\n')) original.push_back(absl::StrSplit(line, '|'));
  Office office;
  office.options.rules_version = 4;
  office.options.is_unconnected = [](const std::string& code) { return code == "AO"; };
  office.read(valid.text);
  const std::string before = outcome_of(office, original);
  EXPECT_NE(before, "") << office.read(valid.text);
  std::set<std::string> unnoticed;
  unsigned followed = 0;
  for (unsigned seed = 0; seed < kChangesPerRegister; ++seed) {
    std::mt19937 random(seed);
    const auto one_of = [&](const auto& list) { return list[random() % list.size()]; };
    Cells cells = original;
    cells.emplace_back(valid.kinds.size());  // the empty line below the table
    const std::size_t column = random() % valid.kinds.size();
    const std::size_t row = 1 + random() % (cells.size() - 1);
    std::string& cell = cells[row][column];
    auto [typed, expected] = one_of(kOtherValues.at(valid.kinds[column]));
    const auto way = cell.empty() ? 0 : random() % 6;
    // A figure in a further row adds to the one above it, and a number alone reserves a row.
    if (cell.empty() && valid.kinds[column] == 'n' && column == 0) continue;
    if (cell.empty() && valid.kinds[column] == 'p') expected.clear();
    const std::string separator = one_of(std::vector<std::string>{" ", ", ", " / ", "\n", " + "});
    if (way == 1) typed = absl::StrCat(cell, separator, typed);
    if (way == 2) typed = absl::StrCat(cell, separator, one_of(kStrayTexts));
    if (way == 3) typed = absl::StrCat(one_of(kStrayTexts), separator, cell);
    if (way == 4) typed = one_of(kStrayTexts);
    if (way == 5) typed.clear();
    cell = defect(typed);
    const std::string after = outcome_of(office, cells);
    followed += after.empty() ? 0 : 1;
    if (after == before || (!after.empty() && way < 2 && !after.contains(expected)))
      unnoticed.insert(absl::StrCat(cells[0][column], " in row ", row, ": ", typed));
  }
  EXPECT_GT(followed, kChangesPerRegister / 20) << "an import that refuses everything shows nothing";
  return unnoticed;
}

TEST(AChangedCell, IsFollowedAskedAboutOrRefused) {
  for (const ValidRegister& valid : kValidRegisters)
    EXPECT_THAT(unnoticed_changes(valid), testing::IsEmpty()) << valid.text;
}

TEST(AChangedCell, ShowsAnImportThatReadsOnlyTheStartOfACell) {
  const Defect first_line = [](const std::string& cell) { return cell.substr(0, cell.find('\n')); };
  EXPECT_THAT(unnoticed_changes(kValidRegisters.back(), first_line), testing::Not(testing::IsEmpty()));
}

}  // namespace
}  // namespace kimberlite::registers::test
