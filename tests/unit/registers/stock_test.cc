// Tests sheets of write-offs, re-exports without sources, and the other columns of rules version 5.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/assigned_ids.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::StartsWith;

class StockSheets : public ::testing::Test {
 protected:
  StockSheets() {
    office_.options.rules_version = 5;
    office_.options.companies = [] { return CompanyNames{{"BW-TRADER-01", "Total Gems Ltd"}}; };
  }

  /// Returns one field of each line, or "!" for a line with an error.
  std::vector<std::string> column(const std::string& sheet, const char* field) {
    const std::string result = office_.read(sheet);
    EXPECT_TRUE(result.ends_with('\n')) << result;
    ImportFile file = office_.file();
    assign_ids(file, "BW", 5);
    std::vector<std::string> values;
    for (const ImportLine& line : file.lines) {
      boost::json::object event = line.event ? event_to_json(*line.event) : boost::json::object{{field, "!"}};
      values.push_back(event.contains(field) ? json_text(event.at(field)) : "");
    }
    return values;
  }

  Office office_;
};

TEST_F(StockSheets, TheColumnsOfACorrectionAreReadOnlyBesideOne) {
  const std::string header = "event,actor,number,supplement,keep_totals,cause";
  const std::string merger = header + ",cancel,carats\ncorrect.receipt,BW,AO-0000001,D2,true,one delivery,true,\n";
  EXPECT_THAT(column(merger, "supplement"), ElementsAre("D2"));
  for (const char* flag : {"keep_totals", "cancel"}) EXPECT_THAT(column(merger, flag), ElementsAre("true"));
  EXPECT_THAT(column(header + "\ncert.void,BW,BW-0000001,D2,true,spoiled\n", "cause"), ElementsAre("spoiled"));
}

TEST_F(StockSheets, AMonthlySheetNeedsNoAnswerInAnyLanguage) {
  for (const char* sheet : {
           "Company,Month,Reason,Polished weight (ct),Rough weight (ct)\nTotal Gems Ltd,March 2027,Cut & "
           "polished,4,10.5",
           "Write-offs for March 2027\nTrader,Reason,Carats\nBW-TRADER-01,polished,10.50",
           "Trader,Year,Month,Type,Carats written off\nBW-TRADER-01,2027,3,polishing,10.50",
           "Trader,Month,Reason for write-off,Weight before polishing,Yield\nBW-TRADER-01,Mar-27,cut,10.50,40",
           "trader,write_off_date,kind,carats\nBW-TRADER-01,2027-03-31,polished,10.50",
           "Société;Mois;Motif;Poids taillé;Poids brut\nTotal Gems Ltd;mars 2027;Taillé;4;10,5",
           "Empresa;Data;Motivo;Peso bruto;Peso lapidado\nTotal Gems Ltd;31/03/2027;Lapidação;10,5;4",
           "Компания;Месяц;Причина списания;Масса сырья, кар\nTotal Gems Ltd;март 2027 г.;Огранка;10,5",
           "الشركة,الشهر,السبب,الوزن الخام\nTotal Gems Ltd,03/2027,صقل,10.50",
           "企业,月份,原因,成品重量,毛坯重量\nTotal Gems Ltd,2027年3月,切磨,4,10.50",
       })
    EXPECT_EQ(office_.read(sheet), "[stock.write_off polished 10.50 2027-03-31 BW-TRADER-01 true]\n") << sheet;
  EXPECT_THAT(column(workbook_of("Month,Reason,Carats\n2028-02-01,Theft,3"), "write_off_date"),
              ElementsAre("2028-02-29"));
}

TEST_F(StockSheets, APolishedWeightIsNeverWrittenOff) {
  for (const std::string heading : {"Polished carats", "Carats (polished)", "Weight after polishing", "Yield (ct)"}) {
    const std::string sheet = "Date,Reason," + heading + "\n2027-03-31,polished,4.00 ct\n";
    EXPECT_EQ(office_.read(sheet), "! 2 carats\n");
    EXPECT_THAT(office_.file().notices, ElementsAre(HasSubstr(heading)));
    office_.answer("columns", heading, "carats");
    EXPECT_THAT(office_.read(sheet), StartsWith("! 2 carats\n"));
  }
  EXPECT_THAT(office_.read("Date,Reason,Carats,Weight\n2027-03-31,polished,10,4\n"), HasSubstr("?? columns Carats"));
}

TEST_F(StockSheets, TotalsAreCheckedAndDoubtfulRowsFail) {
  const std::string rows =
      "Company,Date,Reason,Rough carats,Source,Remarks\nTotal Gems Ltd,2027-03-20,stolen,1,AO-0000123,total loss\n"
      "BW-TRADER-01,2027-03-21,loss,2,,\nBW-TRADER-01,2027-03-22,cut,3,,cancelled\n"
      "BW-TRADER-01,2027-03-23,cut,4,see file?,\nBW-TRADER-01,2027-03-24,cut,5,,by Total Gems Ltd\n"
      "BW-TRADER-02,2027-03-24,cut,0,,\n";
  EXPECT_EQ(office_.read(rows + "Total,March 2027,cut,15,,\n,,,15,,\n"),
            "[stock.write_off lost_or_stolen 1.00 2027-03-20 BW-TRADER-01 [AO-0000123 1.00] total loss]\n"
            "! 3 kind\n! 4 cause\n! 5 sources\n! 6 cause\n? values loss: unknown_choice\n"
            "- 7 no_figures\n- 8 total\n- 9 total\n");
  EXPECT_THAT(office_.read(rows + "Total,,,16,,\n"), HasSubstr("?? totals 16"));
  EXPECT_THAT(column("Write-offs, March 2027\nReason,Carats\ncut,1\nApril,\ncut,2\n", "carats"), ElementsAre("!", "!"));
}

TEST_F(StockSheets, ADomesticSaleCanBeSkipped) {
  const std::string sheet = "Date,Reason,Rough carats\n2027-03-20,Sold locally,1\n2027-03-21,polished,2\nTotal,,3\n";
  EXPECT_THAT(office_.read(sheet), HasSubstr("? values Sold locally: unknown_choice"));
  office_.answer("values", "Sold locally", "skip");
  EXPECT_THAT(office_.read(sheet), testing::EndsWith("]\n- 2 no_write_off\n- 4 total\n"));
}

TEST_F(StockSheets, ANilReturnIsSkippedLikeZero) {
  const std::string rows = "Date,Reason,Rough carats\n2027-03-20,polished,1.50\n2027-03-21,polished,";
  for (const char* nil : {"NIL", "Nil", "-", "–"})
    EXPECT_EQ(office_.read(rows + nil + "\n"), office_.read(rows + "0.00\n")) << nil;
}

TEST_F(StockSheets, IdsTellEqualRowsApartAndSurviveTheFileOfFailedRows) {
  const std::string sheet = "Write-offs, March 2027\nReason,Carats,Ref,Remark\ncut,1.50,,\ncut,1.50,,\ncut,1.50,D/7,";
  const std::vector<std::string> ids = column(sheet, "id");
  // Later releases must find these ids on the ledger.
  EXPECT_THAT(ids, ElementsAre("BW-20270331-S8B1A92D4", "BW-20270331-S81179745", "BW-20270331-S83C254BF-R5E2155"));
  EXPECT_EQ(column(sheet + "checked", "id"), ids);
  EXPECT_EQ(column(office_.failed({4}), "id"), ids);
}

TEST_F(StockSheets, OnlyReexportsWithoutSourcesAreAllocatedAfterAnAnswer) {
  const std::string sheet =
      "Certificate number,Date of issue,Origin,Basis,Carats,Drawn from\nBW-0000001,2027-03-20,mixed,re-export,1,\n"
      "BW-0000002,2027-03-19,unknown,re-export,1,\nBW-0000003,2027-03-21,BW,production,1,\n"
      "BW-0000004,2027-03-22,AO,re-export,1,AO-0000123\nBW-0000005,2027-03-23,AO,re-export,1,see file?\n";
  EXPECT_THAT(office_.read(sheet), HasSubstr("? rows without sources: no_sources"));
  EXPECT_THAT(column(sheet, "allocated"), ElementsAre("", "", "", "", "!"));
  office_.answer("rows", "without sources", "allocate");
  EXPECT_THAT(column(sheet, "number"), ElementsAre("BW-0000003", "BW-0000004", "!", "BW-0000002", "BW-0000001"));
  EXPECT_THAT(column(sheet, "allocated"), ElementsAre("", "", "!", "true", "true"));
  EXPECT_THAT(column(sheet, "unknown_origin"), ElementsAre("", "", "!", "true", ""));
}

TEST_F(StockSheets, AnUnreadColumnOfSourcesPreventsAllocation) {
  const std::string sheet = "Certificate number,Basis,Carats,Came in on\nBW-0000001,re-export,1,AO-0000123 (1 ct)\n";
  office_.read(sheet);
  EXPECT_THAT(office_.file().notices, ElementsAre(HasSubstr("\"Came in on\"")));
  office_.answer("rows", "without sources", "allocate");
  EXPECT_EQ(office_.read(sheet), "! 2 sources\n");
}

TEST_F(StockSheets, ExistingSheetsAreReadAsUnderVersion4) {
  for (const char* sheet : {
           "event,number,Measured carats,Allocated,Allocation,Resolution,Start date,Seal condition,Write off date\n"
           "receipt.confirm,AO-0000001,2,yes,a,b,c,d,e\n",
           "Certificate number,Destination,Carats,Allocated\nBW-0000001,IN,1,Rao\nBW-0000002,IN,1,Shah\n",
           "Certificate number,Carats,Reason\nBW-0000001,1,lost\n",
           "Year,Half-year,Type,Carats,Value\n2026,1,industrial,1,2\n",
       }) {
    Office earlier;
    earlier.options.rules_version = 4;
    const std::string read = office_.read(sheet);
    EXPECT_TRUE(read.ends_with('\n')) << read;
    EXPECT_EQ(read, earlier.read(sheet));
  }
  office_.options.rules_version = 4;
  EXPECT_THAT(office_.read("Month,Reason,Carats\n2027-03,polished,1\n"), HasSubstr("need rules version 5"));
}

TEST_F(StockSheets, RegistersCarryTheNewFields) {
  EXPECT_THAT(
      column("Certificate number,Carats,Drawn from,Sources allocated\nBW-0000001,1,AO-0000123,yes\n", "allocated"),
      ElementsAre("true"));
  EXPECT_THAT(column("Certificate number,Carats,Ban exception\nAO-0000001,1,old stock\n", "ban_exception"),
              ElementsAre("old stock"));
  office_.options.event = "receipt.hold";
  EXPECT_EQ(office_.read("Certificate number,Cause,Carats,Measured carats,Counted parcels,Seal "
                         "condition\nAO-0000001,heavy,1,2,3,broken\n"),
            "[receipt.hold AO-0000001 heavy 2.00 3 broken]\n");
  office_.options.event = "receipt.acknowledge";
  office_.lists_missing_fields = true;
  EXPECT_EQ(office_.read("Certificate number,Carats\nAO-0000001,1\n"), "[receipt.acknowledge AO-0000001 1.00]\n");
}

TEST_F(StockSheets, ANewNumberAndItsSourcesAreReadAsPrinted) {
  office_.options.signers = {"BW"};
  const std::string sheet = "Certificate number,Destination,Carats,Drawn from\nBW 7,IN,10,AO 204 (10 ct)\n";
  EXPECT_THAT(column(sheet, "number"), ElementsAre("BW-0000007"));
  EXPECT_THAT(column(sheet, "sources"), ElementsAre("AO 204 10.00"));
}

TEST_F(StockSheets, ShortNumbersArePaddedUnlessTheyAreTypingErrors) {
  office_.options.is_unconnected = [](const std::string& code) { return code == "AO"; };
  EXPECT_THAT(column("Certificate number,Carats\nAO 038001,1\nEU-10812345,1\nIN-0000001,1\nIN-000002,1\n", "number"),
              ElementsAre("AO-0038001", "EU-10812345", "IN-0000001", "!"));
  office_.options.rules_version = 4;
  EXPECT_THAT(column("Certificate number,Carats\nAO 038001,1\nIN-000001,1\nIN-000002,1\n", "number"),
              ElementsAre("AO-0038001", "!", "!"));
}

}  // namespace
}  // namespace kimberlite::registers::test
