// Tests registers that name traders by their company names.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/json_object.h"
#include "proto/text/event_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

class CompanyCellsTest : public testing::Test {
 protected:
  CompanyCellsTest() {
    office_.options.companies = [] {
      return CompanyNames{{"BW-TRADER-01", "Échantillon Gems (Pty) Ltd"},
                          {"BW-TRADER-02", "Sample Stones"},
                          {"BW-TRADER-03", "Sample-Stones"},
                          {"BW-TRADER-04", "Gems24"}};
    };
  }

  /// Reads an export with one trader. Returns the trader in the event, or the code of the question if there is none.
  std::string trader(const std::string& key, const std::string& cell) {
    office_.read("number,carats," + key + "\nBW-0000001,8.00," + cell + "\n");
    const ImportLine& line = office_.file().lines.at(0);
    return line.event ? text_at(event_to_json(*line.event), key) : std::string(question().why);
  }
  const Question& question() { return office_.file().reading->questions.back(); }

  Office office_;
};

TEST_F(CompanyCellsTest, ANameBecomesThePseudonym) {
  EXPECT_EQ(trader("exporter_trader", "ECHANTILLON GEMS PTY. LTD."), "BW-TRADER-01");
  EXPECT_EQ(trader("exporter_trader", "GEMS24"), "BW-TRADER-04");
  EXPECT_EQ(trader("exporter_trader", "bw-trader-02"), "BW-TRADER-02");
  EXPECT_EQ(trader("exporter_trader", "BW-TRADER-77"), "BW-TRADER-77");
  office_.read("action,number,exporter_trader\ncert.issue,BW-0000001,Gems24\n");
  EXPECT_EQ(office_.file().lines.at(0).event->certificate_issue().exporter_trader(), "BW-TRADER-04");
}

TEST_F(CompanyCellsTest, AnAmbiguousNameIsAQuestionWithTheCandidates) {
  EXPECT_EQ(trader("exporter_trader", "Sample Stones"), "ambiguous_company");
  EXPECT_THAT(question().choices, testing::ElementsAre("BW-TRADER-02", "BW-TRADER-03"));
  office_.answer("values", "Sample Stones", "BW-TRADER-03");
  EXPECT_EQ(trader("exporter_trader", "Sample Stones"), "BW-TRADER-03");
}

TEST_F(CompanyCellsTest, AnUnknownNameIsNotTakenForAPseudonym) {
  EXPECT_EQ(trader("exporter_trader", "Echantillon Gems"), "unknown_company");
  EXPECT_EQ(trader("exporter_trader", "FICTIVE"), "unknown_company");
  EXPECT_THAT(office_.file().lines.at(0).fault->message.text(),
              testing::HasSubstr("'FICTIVE' is not the name of a company"));
  office_.answer("values", "FICTIVE", "FICTIVE");
  EXPECT_EQ(trader("exporter_trader", "FICTIVE"), "unknown_company");
  office_.answer("values", "FICTIVE", "BW-TRADER-09");
  EXPECT_EQ(trader("exporter_trader", "FICTIVE"), "BW-TRADER-09");
  EXPECT_EQ(office_.file().reading->companies.at("BW-TRADER-09").name, "FICTIVE");
}

TEST_F(CompanyCellsTest, AForeignTraderIsNeverAnOwnCompany) {
  EXPECT_EQ(trader("importer_trader", "Gems24"), "foreign_company");
  EXPECT_EQ(trader("importer_trader", "IN-TRADER-01"), "IN-TRADER-01");
}

TEST_F(CompanyCellsTest, AWordIsAPseudonymOnlyIfItIsRegistered) {
  office_.options.companies = nullptr;
  for (const char* name : {"Fictive", "SAMPLE-DIAM", "AB-GEMS", "GEMS4U"})
    EXPECT_EQ(trader("exporter_trader", name), "unknown_company");
  office_.options.is_registered = [](const std::string& code) { return code == "FICTIVE"; };
  EXPECT_EQ(trader("exporter_trader", "Fictive"), "FICTIVE");
}

TEST_F(CompanyCellsTest, AConsigneeStaysAtTheOffice) {
  office_.options.is_unconnected = [](const std::string& code) { return code == "AO"; };
  const std::string text =
      "KPC No.,Destination,Carats,Importer,Consignee address\n"
      "BW-0000001,Angola,1,Examplegems,1 Sample Road\nBW-0000002,India,2,\"Fictive Ltd\nUnit 4\",Surat\n";
  EXPECT_EQ(office_.read(text),
            "BW-0000001 AO 1.00ct $0.00 0\n! 3 importer_trader\n? values Fictive Ltd: foreign_company\n");
  office_.answer("values", "Fictive Ltd", "none");
  EXPECT_EQ(office_.read(text), "BW-0000001 AO 1.00ct $0.00 0\nBW-0000002 IN 2.00ct $0.00 0\n");
  office_.read(office_.failed({2, 3}));
  EXPECT_EQ(*office_.file().lines.at(0).foreign_party, (CompanyDetails{"Examplegems", "1 Sample Road"}));
  EXPECT_EQ(*office_.file().lines.at(1).foreign_party, (CompanyDetails{"Fictive Ltd", "Unit 4\nSurat"}));

  EXPECT_EQ(office_.read("event,number,importer,importer_name\ncert.issue,BW-0000001,AO,Examplegems\n"),
            "BW-0000001 AO 0.00ct $0.00 0\n");
  EXPECT_EQ(office_.file().lines.at(0).foreign_party->name, "Examplegems");
}

TEST_F(CompanyCellsTest, ADittoMarkRepeatsTheCompanyAbove) {
  EXPECT_EQ(office_.read("KPC No.,Exporter\nBW-0000001,ditto\nBW-0000002,Gems24\nBW-0000003,-do-\n"),
            "! 2 exporter_trader\nBW-0000002  0.00ct $0.00 0 from BW-TRADER-04\nBW-0000003  0.00ct $0.00 0 from "
            "BW-TRADER-04\n");
  EXPECT_EQ(office_.file().lines.at(2).marks->at("exporter_trader"), ValueMark::kAbove);
}

TEST_F(CompanyCellsTest, AnArrivalNamesAKnownImporterAndNoCompanyInItsReason) {
  EXPECT_EQ(office_.read("KPC No.,Carats,Exporter,Importer,cause\nAO-0000001,1,,Other "
                         "Ltd,\nAO-0000002,1,,Gems24,Sample Stones phoned\n"
                         "AO-0000003,1,Amostra Lda,Gems24,AMOSTRA LDA. wrote\nAO-0000004,1,,Gems24,by phone\n"),
            "! 2 importer_trader\n! 3 cause\n! 4 cause\n[receipt.confirm AO-0000004 1.00 by phone]\n? values Other "
            "Ltd: unknown_company\n");
}

TEST_F(CompanyCellsTest, NamesMayStandBesidePseudonyms) {
  office_.options.is_registered = [](const std::string& code) { return code == "FALCON"; };
  EXPECT_EQ(office_.read("KPC No.,Exporter,Exporter name\nBW-0000001,FALCON,Fictive Ltd\n"),
            "BW-0000001  0.00ct $0.00 0 from FALCON\n");
  EXPECT_EQ(office_.read("KPC No.,Consignee,Importer ID\nBW-0000001,Fictive Ltd,IN-TRADER-01\n"),
            "BW-0000001  0.00ct $0.00 0 to IN-TRADER-01\n");
  EXPECT_EQ(office_.file().lines.at(0).foreign_party->name, "Fictive Ltd");
  EXPECT_EQ(office_.read("KPC No.,Exporter,Carats\nAO-0000001,Amostra Lda,1\n"), "[receipt.confirm AO-0000001 1.00]\n");
  EXPECT_EQ(office_.file().lines.at(0).foreign_party->name, "Amostra Lda");
}

}  // namespace
}  // namespace kimberlite::registers::test
