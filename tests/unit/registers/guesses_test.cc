// Tests that the import asks where it could only guess, and marks the values that a row does not state itself.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_cat.h>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "tests/unit/registers/office.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::HasSubstr;

TEST(Layouts, OnlySuggestTheAnswersOfAnother) {
  Office office;
  office.lists_missing_fields = true;
  office.read("KPC No.,Carats,Status\nBW-0000001,1,Fee paid\n");
  office.answer("columns", "Status", "");
  office.answer("default", "importer", "AO");
  EXPECT_THAT(office.read("Status,KPC No.,Carats\nFee paid,BW-0000001,1\n"), HasSubstr("BW-0000001 AO "))
      << "the headings are the same";
  for (int run = 0; run < 2; ++run) {
    const std::string report = office.read("KPC No.,Carats,Status,Value\nBW-0000002,1,Cancelled,5\n");
    EXPECT_THAT(report, HasSubstr("BW-0000002  1.00ct $5.00 0\n? default importer: missing_field\n"));
    EXPECT_THAT(report, HasSubstr("?? columns Status: unread_cancelled"));
    EXPECT_EQ(office.file().reading->questions.front().suggested, "AO");
    EXPECT_EQ(office.file().reading->questions.back().suggested, std::nullopt);
  }
}

TEST(Layouts, DoNotInheritGuesses) {
  Office office;
  office.read("KPC No.,Carats,Value\nBW-0000001,1,10\n");
  EXPECT_EQ(office.read("KPC No.,Carats,Value,Value (USD)\nBW-0000001,1,135,10\n"),
            "BW-0000001  1.00ct $10.00 0\n?? columns Value: unread_column\n");
}

std::string arrivals_with_decision(const std::string& text) {
  return absl::StrCat("KPC No.,Carats,Decision\nAO-0000001,1,", text, "\nAO-0000002,2,", text, "\n");
}

TEST(ConstantColumns, AreAskedAboutOnceAndAgainIfTheyChange) {
  Office office;
  for (int run = 0; run < 2; ++run)
    EXPECT_THAT(office.read(arrivals_with_decision("Green lane")), HasSubstr("?? columns Decision: constant_column"));
  office.answer("columns", "Decision", "");
  EXPECT_THAT(office.read(arrivals_with_decision("Green lane")), testing::Not(HasSubstr("?")));
  EXPECT_THAT(office.read(arrivals_with_decision("Red lane")), HasSubstr("?? columns Decision: changed_column"));
}

TEST(ConstantColumns, ThatAStoredMapIgnoresAreAskedAboutOnlyIfTheyMarkAnException) {
  for (const std::string text : {"Detained", "Seized", "Not received", "Synthetic diamonds", "North"}) {
    Office office;
    EXPECT_THAT(office.read(arrivals_with_decision(text)), HasSubstr("?? columns Decision"));
    office.answer("columns", "Decision", "");
    office.answer("ignored", "Decision", "always " + text);
    EXPECT_EQ(office.read(arrivals_with_decision(text)).contains("??"), text != "North") << text;
  }
}

TEST(TextInAMappedColumn, IsNoNote) {
  for (const std::string text : {"S/N,KPC No.,Carats,Origin\n1,BW-0000001,1,Botswana\n,,,Russia\n",
                                 "S/N,KPC No.,Carats,Origin\n1,BW-0000001,1,Botswana\n2,,,Russia\n",
                                 "event,number,carats,origin\ncert.issue,BW-0000001,1,Botswana\n,,,Russia\n"}) {
    Office office;
    office.options.rules_version = 4;
    office.read(text);
    office.answer("notes", "*", "ignore");
    ASSERT_THAT(office.read(text), HasSubstr("Russia: text_in_column"));
    office.answer("notes", office.file().reading->questions.back().name, "join");
    EXPECT_THAT(office.read(text), testing::EndsWith(" 0\n+ 2 3\n"));
    EXPECT_EQ(office.file().lines.at(0).marks->at("origins"), ValueMark::kAnswer);
    office.read(office.failed({2}));
    EXPECT_THAT(office.file().lines.at(0).event->certificate_issue().origins(), testing::ElementsAre("BW", "RU"));
  }
}

TEST(HiddenRows, AreAskedAboutAndNeverSplitACertificate) {
  const std::string book = workbook_of(
      "KPC No.,Carats,HS "
      "code\n^BW-0000001,1,710231\nBW-0000002,2,710231\n^,3,710221\n^BW-0000003,4,710231\nBW-0000003,5,710221");
  Office office;
  EXPECT_THAT(office.read(book), HasSubstr("?? rows hidden: hidden_rows"));
  office.answer("rows", "hidden", "skip");
  EXPECT_EQ(office.read(book), "! 3 row\n! 6 row\n- 2 hidden\n- 4 hidden\n- 5 hidden\n");
  EXPECT_EQ(office.read(office.failed()), "! 2 number\n! 3 number\n");
  office.answer("rows", "hidden", "import");
  office.read(book);
  EXPECT_EQ(office.file().reading->totals.sums.at("carats"), 1500);
}

TEST(ACertificate, IsNeverSignedWithoutOneOfItsRows) {
  const std::string head = "KPC No.,Date of issue,Carats,Value,Parcels,HS code,Origin,Detained\n";
  const std::string first = head + "AO-0000001,2026-12-01,100,5000,1,710231,Russia,";
  Office office;
  office.options.rules_version = 4;
  EXPECT_EQ(office.read(first + "\ndo,do,50,900,,710221,id.,\n"),
            "[receipt.confirm AO-0000001 150.00 5900.00 1]\n+ 2 3\n");
  EXPECT_THAT(office.file().lines.at(0).stated, testing::Not(HasSubstr("ID"))) << "idem is not Indonesia";
  EXPECT_THAT(office.read(first + "\ncontd,do,50,900,,710221,Angola,\n"), testing::StartsWith("! 2 row\n! 3 number\n"));
  EXPECT_EQ(office.read(first + "\n,,50,900,,710221,Angola,Yes\n"), "! 2 row\n- 3 cancelled\n");
  EXPECT_EQ(office.read(first + "Yes\nAO-0000001,2026-12-01,50,900,1,710221,Angola,\n"),
            "- 2 cancelled\n- 3 cancelled\n");
}

TEST(OtherDollars, AreAskedAbout) {
  const auto text = [](const std::string& cell) { return "<c t='inlineStr'><is><t>" + cell + "</t></is></c>"; };
  const std::string book = archive_of(Xlsx{.rows = "<row>" + text("KPC No.") + text("Value") + "</row><row>" +
                                                   text("BW-0000001") + "<c s='1'><v>5</v></c></row>",
                                           .formats = "[$$-1009]0.00"}
                                          .parts());
  Office office;
  EXPECT_THAT(office.read(book), HasSubstr("?? notes Value: CAD: other_dollar"));
  office.answer("notes", "Value: CAD", "ignore");
  EXPECT_EQ(office.read(book), "BW-0000001  0.00ct $5.00 0\n");
}

TEST(ASealThatASpreadsheetHasRounded, IsRefused) {
  EXPECT_EQ(Office().read(workbook_of("KPC No.,Seals\nBW-0000001,12345678901234600\nBW-0000002,123456789012345")),
            "! 2 seals\n[cert.ship BW-0000002 123456789012345]\n");
}

TEST(EmptyMeasurements, TakeNoDefault) {
  const std::string text = "KPC No.,Carats,Parcels\nAO-0000001,1,\nAO-0000002,,2\n";
  Office office;
  EXPECT_EQ(office.read(text), "! 2 parcels\n! 3 carats\n? empty Parcels: empty_measurement\n");
  office.answer("empty", "Parcels", "declared");
  office.answer("default", "carats", "9");
  for (const char* answer : {"declared", "above", "none"}) {
    office.answer("empty", "Carats", answer);
    EXPECT_EQ(office.read(text), "[receipt.confirm AO-0000001 1.00]\n! 3 carats\n");
  }
  EXPECT_EQ(Office().read("event,number,carats\nreceipt.confirm,AO-0000001,\nreceipt.confirm,AO-0000002,2\n"),
            "! 2 carats\n[receipt.confirm AO-0000002 2.00]\n");
}

TEST(EmptyMeasurements, AreNotFilledByADeclaredWeightOrInALoneEvent) {
  EXPECT_EQ(Office().read("KPC No.,Declared carats,Parcels\nAO-0000001,13,2\n"), "[receipt.confirm AO-0000001 2]\n");
  EXPECT_EQ(Office().read("event,number,carats\nreceipt.confirm,AO-0000001,\n"), "! 2 carats\n");
}

TEST(GoodsThatHaveNotPassed, AreNotConfirmed) {
  const std::string text =
      "KPC No.,Carats,Date of "
      "receipt,Detained\nAO-0000001,1,,No\nAO-0000002,2,2026-12-01,Yes\nAO-0000003,3,2026-12-01,No\n";
  Office office;
  office.options.rules_version = 4;
  EXPECT_THAT(office.read(text), HasSubstr("?? empty Date of receipt"));
  office.answer("empty", "Date of receipt", "skip");
  EXPECT_EQ(office.read(text), "[receipt.confirm AO-0000003 3.00 2026-12-01]\n- 2 no_receipt\n- 3 cancelled\n");
}

TEST(AListOfShipments, IsRecognizedByItsDateAndHasOnlySealsAsSeals) {
  Office office;
  office.options.rules_version = 4;
  EXPECT_EQ(office.read("KPC No.,Date "
                        "shipped,Seals,Destination,Carats,Value\nBW-0000001,2026-12-01,n/"
                        "a,IN,1,2\nBW-0000002,2026-12-01,S3 (Fictive Ltd),IN,1,2\n"),
            "[cert.ship BW-0000001 2026-12-01]\n! 3 seals\n");
}

TEST(AnAnswerThatIsNoCountry, IsAskedForAgain) {
  const std::string text = "KPC No.,Destination\nBW-0000001,Indai\n";
  Office office;
  office.read(text);
  office.answer("values", "Indai", "XX");
  EXPECT_EQ(office.read(text), "! 2 importer\n? values Indai: unknown_country\n");
}

TEST(ARowWithAnUnreadablePeriod, HoldsBackEveryReportThatItMayBelongTo) {
  EXPECT_THAT(Office().read("Period,Mine,Production carats,Production value\n2025H1,North,1,2\n2025H2 "
                            "(provisional),South,3,4\n2025H2,North,5,6\n"),
              testing::StartsWith("! 2 period\n! 4 period\n"));
}

TEST(ValueMarks, NameEachValueThatIsNotInTheRowsOwnCells) {
  const std::string text =
      "KPC No.,Date of issue,Destination,Carats,Exporter,Drawn from\n"
      "BW-0000001,2026-12-01,IN,1.50,BW-TRADER-01,\n0000002,,ANTW,2.5055,Sample Stones,AO-0000001\n";
  Office office;
  office.options.companies = [] { return CompanyNames{{"BW-TRADER-02", "Sample Stones"}}; };
  office.read(text);
  office.answer("prefix", "KPC No.", "BW");
  office.answer("empty", "Date of issue", "above");
  office.answer("values", "ANTW", "EC");
  office.answer("rounding", "Carats", "down");
  office.read(text);
  using enum ValueMark;
  EXPECT_EQ(*office.file().lines.at(0).marks, (ValueMarks{{"basis", kDefault}}));
  EXPECT_EQ(*office.file().lines.at(1).marks, (ValueMarks{{"number", kAnswer},
                                                          {"issue_date", kAbove},
                                                          {"importer", kAnswer},
                                                          {"carats", kAnswer},
                                                          {"exporter_trader", kCompany},
                                                          {"basis", kDerived}}));
}

TEST(ValueMarks, NameTheSumsAndDefaultsOfStatistics) {
  const std::string text = "Period,Production carats\n2025Q1,1\n2025Q2,2\n";
  Office office;
  office.read(text);
  office.answer("default", "usd", "0");
  office.read(text);
  EXPECT_EQ(*office.file().lines.at(0).marks,
            (ValueMarks{{"carats", ValueMark::kDerived}, {"usd", ValueMark::kDefault}}));
}

TEST(NeedlessQuestions, AreNotAsked) {
  for (const std::string title :
       {"Registo de certificados emitidos em 2026", "Реестр выданных сертификатов за 2026 год", "Certificate,,Goods,"})
    EXPECT_EQ(Office().read(title + "\nKPC No.,Destination,Carats,Value\nBW-0000001,IN,1,2\n"),
              "BW-0000001 IN 1.00ct $2.00 0\n");
  Office office;
  office.read(
      "KPC No.,Carats,Value,Parcels,Flight,Receipt no\nBW-0000001,1,2,1,BP201,40512\nBW-0000002,1,2,1,SA8451,40513\n");
  EXPECT_FALSE(office.file().reading->has_blocking_questions());
  EXPECT_THAT(office.file().notices,
              testing::ElementsAre(testing::HasSubstr("\"Flight\""), testing::HasSubstr("\"Receipt no\"")));
}

TEST(ATableOfSomethingElse, IsRefused) {
  for (std::string text : {"Number", "Year"}) {
    text += ",Coal,Gold,Iron,Salt,Copper,Nickel,Silver,Soda ash,Cobalt,Zinc,Lead\n2024,1,2,3,4,5,6,7,8,9,10,11\n";
    EXPECT_THAT(Office().read(text), HasSubstr("neither a register nor statistics of diamonds"));
  }
}

TEST(CumulativeFigures, AreAskedAbout) {
  for (const std::string title : {"Cumulative production 2025", "Production, year to date", "Produção acumulada"})
    EXPECT_THAT(Office().read(title + "\nFlow,Period,Carats,Value\nProduction,2025Q1,100,1\nProduction,2025Q2,210,2\n"),
                HasSubstr("?? notes "));
}

TEST(CumulativeFigures, AreNotSuspectedInARegisterForTheYearToDate) {
  const auto read_below = [](const std::string& text) {
    return Office().read(workbook_of(text + "\nKPC No.,Carats\nBW-0000001,1"));
  };
  for (const std::string harmless : {"#2026 YTD", "Exports to date"})
    EXPECT_THAT(read_below(harmless), testing::Not(HasSubstr("?"))) << harmless;
  for (const std::string risky : {"Cumulative carats", "Detained to date", "Exports to date in AU $"})
    EXPECT_THAT(read_below(risky), HasSubstr("?? notes ")) << risky;
  EXPECT_THAT(Office().read(workbook_of("#2026 YTD\nFlow,Period,Carats,Value\nProduction,2026Q1,100,1")),
              HasSubstr("?? notes "));
}

TEST(SectionsOfTrade, NameTheFlowOfTheirRows) {
  const std::string report = "[stats.trade 2026Q1 [1 10.00 500.00] [2 3.00 40.00]]\n";
  Office office;
  for (int run = 0; run < 2; ++run)
    EXPECT_EQ(office.read("Period,Certificates,Carats,Value\nExports\n2026Q1,1,10,500\nImports,,,\n2026Q1,2,3,40\n"),
              report + "+ 3 5\n- 2 note\n- 4 note\n");
  EXPECT_EQ(office.read(office.failed({3})), report + "+ 2 3\n");
  EXPECT_EQ(Office().read("Period,Flow,Certificates,Carats,Value\n2026Q1,Re-export,1,10,500\n2026Q1,Import,2,3,40\n"),
            report + "+ 2 3\n");
}

}  // namespace
}  // namespace kimberlite::registers::test
