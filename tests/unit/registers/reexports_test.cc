// Tests the layouts in which offices list re-exports and mixed goods.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

/// Returns the values of the only certificate, or what Office::read() reports if there is an error or a question.
std::string only_certificate(const std::string& text) {
  Office office;
  office.options.rules_version = 4;
  std::string report = office.read(text);
  if (report.find_first_of("!?") != std::string::npos || office.file().lines.size() != 1) return report;
  boost::json::object fields = event_to_json(*office.file().lines.front().event);
  std::string values;
  for (const char* key : {"basis", "carats", "usd", "parcels", "hs", "sources", "origin", "origins", "unknown_origin"})
    if (fields.contains(key)) values.append(json_text(fields[key])).append("|");
  return values;
}

const std::string kTwoSources = "reexport|30.50|900.00|1|710231 30.50 900.00|AO-0000123 10.50, AO-0000124 20.00|";

TEST(Reexports, ListTheirSourcesInOneCell) {
  const std::string begin =
      "Register of re-exports\nKPC No.,Carats,Value,Parcels,HS code,Import KPC No.\nBW-0000001,30.50,900,1,710231,";
  for (const char* cell : {"AO-0000123:10.50; AO-0000124:20", "AO-0000123 (10.50 ct), AO-0000124 (20 ct)",
                           "AO 0000123 (10,50)\nAO-0000124 = 20"})
    EXPECT_EQ(only_certificate(begin + '"' + cell + "\"\n"), kTwoSources);
  EXPECT_EQ(only_certificate(begin + "AO-0000123\n"), "reexport|30.50|900.00|1|710231 30.50 900.00|AO-0000123 30.50|");
  EXPECT_EQ(only_certificate(begin + "AO-0000123 (part)\n"), "! 3 sources[0].carats\n");
}

TEST(Reexports, HaveOneRowForEachSource) {
  const std::string head = "KPC No.,Carats,Value,Parcels,HS code,Import KPC No.,Carats drawn\n";
  const std::string totals = "BW-0000001,30.50,900,1,710231,";
  const std::string first = head + totals + "AO-0000123,10.50\n";
  for (const std::string& begin : {std::string(",,,,,"), std::string("BW-0000001,,,,,"), totals})
    EXPECT_EQ(only_certificate(first + begin + "AO-0000124,20\nTotal,30.50,900,1,,,30.50\n"), kTwoSources) << begin;
  const std::string share = head + "BW-0000001,10.50,300,1,710231,AO-0000123,10.50\n";
  EXPECT_EQ(only_certificate(share + ",20,600,,,AO-0000124,20\n"), kTwoSources);
  EXPECT_EQ(only_certificate(share + ",20,300,,,AO-0000124,20\n"), "! 2 usd\n+ 2 3\n") << "the value may be the total";
  EXPECT_EQ(only_certificate(first + ",,,,,AO-0000124,\n"), "! 2 source_carats\n+ 2 3\n");
}

TEST(Reexports, TakeTheirWeightAndOriginsFromTheRowsOfTheirSources) {
  EXPECT_EQ(only_certificate("KPC No.,Value,Parcels,HS code,Import KPC No.,Carats drawn,Origin\n"
                             "BW-0000001,900,1,710231,AO-0000123,10.50,Russia\n,,,,AO-0000124,20,Angola\n"),
            kTwoSources + "AO, RU|");
}

TEST(Reexports, NameTheirBasisInTheConsolesLanguages) {
  for (const std::string word :
       {"Réexportation", "Re\u0301exportation", "Reexportação", "Реэкспорт", "再出口", "إعادة تصدير"})
    EXPECT_EQ(only_certificate("KPC No.,Basis\nBW-0000001," + word), "reexport|");
  for (const std::string word :
       {"Production nationale", "Produção própria", "Собственная добыча", "自产", "إنتاج محلي"})
    EXPECT_EQ(only_certificate("KPC No.,Basis\nBW-0000001," + word), "production|");
  EXPECT_EQ(only_certificate("KPC No.,Basis\nBW-0000001,RX"), "! 2 basis\n? values RX: unknown_choice\n");
}

TEST(MixedGoods, HaveSeveralColumnsOfOrigins) {
  const std::string begin = "KPC No.,Origin,Origin 2,Third origin\nBW-0000001,Botswana,";
  EXPECT_EQ(only_certificate(begin + "Russia,Angola"), "production|AO, BW, RU|");
  EXPECT_EQ(only_certificate(begin + "mixed,"), "production|BW|true|");
  EXPECT_EQ(only_certificate(begin + "-,N/A"), "production|BW|");
  EXPECT_EQ(only_certificate(begin + "NA,"), "! 2 origin\n");
}

TEST(MixedGoods, HaveAPairOfColumnsForEachHsCode) {
  for (const std::string head :
       {"KPC No.,Parcels,7102.10 ct,7102.10 US$,Carats HS 710221,Value HS 710221,7102.31 weight,7102.31 USD\n",
        "KPC No.,Parcels,7102.1,,7102.21,,7102.31,\n,,Carats,Value,Carats,Value,Carats,Value\n"}) {
    EXPECT_EQ(only_certificate(head + "BW-0000001,2,1.50,10,-,-,2,300\n"),
              "production|3.50|310.00|2|710210 1.50 10.00, 710231 2.00 300.00|");
    EXPECT_THAT(only_certificate(head + "BW-0000001,2,1.50,,,,2,300\n"), testing::EndsWith(" usd_710210\n"));
  }
}

}  // namespace
}  // namespace kimberlite::registers::test
