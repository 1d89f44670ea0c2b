// Tests that everything with content in a register is read, or is dismissed by the user: columns, titles, notes,
// further heading rows, tables and sheets, and marks on rows.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

const std::string kHead = "Certificate No,Destination,Carats,Value,Parcels,HS code";
const std::string kFirstRow = "BW-0000001,IN,134.52,10508.82,1,710231";
const std::string kSecondRow = "BW-0000002,IN,264.20,21649.38,1,710231";
const std::string kFirstEvent = "BW-0000001 IN 134.52ct $10508.82 1 710231:134.52\n";
const std::string kSecondEvent = "BW-0000002 IN 264.20ct $21649.38 1 710231:264.20\n";
const std::string kTable = kHead + "\n" + kFirstRow + "\n" + kSecondRow + "\n";
const std::string kEvents = kFirstEvent + kSecondEvent;

/// Returns the register with one more column.
std::string with_column(const std::string& name, const std::string& first, const std::string& second) {
  return kHead + "," + name + "\n" + kFirstRow + "," + first + "\n" + kSecondRow + "," + second + "\n";
}

TEST(UnreadColumns, AreAskedAboutOnceAndStayDismissed) {
  Office office;
  EXPECT_EQ(office.read(with_column("Remarks", "urgent", "")), kEvents + "?? columns Remarks: unread_column\n");
  EXPECT_THAT(office.read(with_column("Remarks", "urgent", "")), HasSubstr("??")) << "reading again is no answer";
  office.answer("columns", "Remarks", "");
  EXPECT_EQ(office.read(with_column("Remarks", "by air", "fee paid")), kEvents);
  EXPECT_EQ(office.read("Officer," + kHead + ",Remarks\nA," + kFirstRow + ",x\nB," + kSecondRow + ",y\n"),
            kEvents + "?? columns Officer: unread_column\n?? columns Remarks: unread_column\n");
  EXPECT_EQ(office.file().reading->questions.back().suggested, "");
}

TEST(UnreadColumns, ThatAddNothingNeedNoQuestion) {
  for (const std::string& text :
       {with_column("Remarks", "", ""), with_column("Status", "Issued", "Issued"),
        with_column("Goods", "Rough diamonds", "Rough diamonds"), with_column("US$/ct", "78.12", "81.94"),
        with_column("Price per carat", "78.12", "81.94"), with_column("Currency", "USD", "USD"),
        with_column("S/N", "1.", "2."), with_column("Gross", "134.52", "264.20")})
    EXPECT_EQ(Office().read(text), kEvents) << text;
}

TEST(UnreadColumns, AreAskedAboutWhenTheyChange) {
  const auto next_month = [](const std::string& before, const std::string& first, const std::string& second) {
    Office office;
    EXPECT_EQ(office.read(with_column("Status", before, before)), kEvents);
    return office.read(with_column("Status", first, second));
  };
  EXPECT_EQ(next_month("Issued", "Issued", "Issued"), kEvents);
  EXPECT_EQ(next_month("Issued", "", ""), kEvents);
  EXPECT_THAT(next_month("Issued", "Issued", "Cancelled"), HasSubstr("?? columns Status: unread_cancelled"));
  EXPECT_THAT(next_month("Issued", "Issued", "On hold"), HasSubstr("?? columns Status: unread_cancelled"));
  EXPECT_THAT(next_month("Issued", "Issued", "Pending"), HasSubstr("?? columns Status: changed_column"));
  EXPECT_THAT(next_month("Issued", "Pending", "Pending"), HasSubstr("?? columns Status: changed_column"));
  EXPECT_THAT(next_month("Issued", "Issued", ""), HasSubstr("?? columns Status: changed_column"));
  EXPECT_THAT(next_month("", "", "short"), HasSubstr("?? columns Status: changed_column"));
}

TEST(UnreadColumns, AConstantThatMayMatterIsAskedAbout) {
  for (const std::string value : {"EUR", "g", "Draft", "Yes", "1345.20", "in thousands"})
    EXPECT_THAT(Office().read(with_column("Other", value, value)), HasSubstr("?? columns Other")) << value;
  EXPECT_THAT(Office().read(with_column("Status", "Pending", "Pending")), HasSubstr("?? columns Status"));
  EXPECT_THAT(Office().read(with_column("Currency", "Local", "Local")), HasSubstr("?? columns Currency: unread_unit"));
  EXPECT_THAT(Office().read(kHead + ",Remarks\n" + kFirstRow + ",short on arrival\n"), HasSubstr("?? columns Remarks"))
      << "one row does not show that a column is constant";
  EXPECT_THAT(Office().read(workbook_of(kHead + "\n" + kFirstRow + ",,see below")), HasSubstr("?? columns column H"));
}

TEST(UnreadColumns, AColumnOfUnitsRejectsRowsInOtherUnits) {
  Office office;
  const std::string text = with_column("Currency", "US$", "EUR");
  EXPECT_THAT(office.read(text), HasSubstr("?? columns Currency: unread_unit"));
  office.answer("columns", "Currency", "unit");
  EXPECT_EQ(office.read(text), kFirstEvent + "! 3 Currency\n");
}

TEST(UnreadColumns, MapsOfEarlierReleasesKeepWorkingExceptForWrongResults) {
  const std::string released =
      "event = \"cert.issue\"\n[columns]\n\"Certificate No\" = \"number\"\nDestination = \"importer\"\n"
      "Carats = \"carats\"\nValue = \"usd\"\nParcels = \"parcels\"\n\"HS code\" = \"hs\"\nRemarks = \"\"\n[default]\n";
  Office office;
  office.read(with_column("Remarks", "", ""));
  office.replace_map(released);
  EXPECT_EQ(office.read("Northern sorting house\n" + with_column("Remarks", "urgent", "by air")), kEvents);
  EXPECT_EQ(office.read(with_column("Remarks", "late", "")), kEvents) << "also after the map was written again";
  EXPECT_EQ(
      office.read("Rand Refinery Building\n" + with_column("Remarks", "Bank draft", "G") +
                  "Average price per carat,,,82.29,,,\nDestination,Carats,Value,,,,\nIndia,398.72,32158.20,,,,\n"),
      kEvents + "- 5 note\n- 6 heading\n- 7 section\n");
  EXPECT_EQ(office.read(workbook_of("#December\n" + with_column("Remarks", "", "") +
                                    "#Summary\nDestination,Carats,Value\nIndia,1,2")),
            kEvents);
  EXPECT_THAT(office.read("Values in EUR\n" + with_column("Remarks", "", "Certificate cancelled")),
              AllOf(HasSubstr("?? notes Values in EUR: note_unit"), HasSubstr("?? columns Remarks: unread_cancelled")));
}

TEST(ReceivedWeight, ASecondWeightIsAlwaysAQuestion) {
  for (const std::string other : {"Carats found", "Weight on arrival", "Verified weight", "Poids constaté"})
    for (const std::string found : {"120.10", "134.52", ""}) {
      Office office;
      office.options.party = "IN";
      const std::string text = "Certificate,Carats declared," + other + "\nBW-0000001,134.52," + found + "\n";
      EXPECT_THAT(office.read(text), AllOf(HasSubstr("?? columns Carats declared: received_weight"),
                                           HasSubstr("?? columns " + other + ": received_weight")));
      if (found.empty()) continue;
      office.answer("columns", other, "carats");
      EXPECT_THAT(office.read(text), Not(HasSubstr("columns " + other))) << "an answer is not asked for again";
      office.answer("columns", "Carats declared", "");
      EXPECT_EQ(office.read(text), "[receipt.confirm BW-0000001 " + found + "]\n");
    }
}

TEST(ReceivedWeight, AnOfficesOwnRegisterDoesNotMakeArrivalsIssues) {
  Office office;
  office.read(kTable);
  EXPECT_EQ(office.read("Certificate No,Exporting country,Carats\nIN-0000001,IN,12.50\n"),
            "[receipt.confirm IN-0000001 12.50 IN]\n");
  const std::string head = "Certificate No,Carats\n";
  for (int month = 0; month < 2; ++month) {
    EXPECT_EQ(office.read(head + "BW-0000001,1\n"), "BW-0000001  1.00ct $0.00 0\n");
    EXPECT_EQ(office.read(head + "IN-0000001,1\n"), "[receipt.confirm IN-0000001 1.00]\n")
        << "the headings are the same";
  }
}

TEST(Cancellations, AreRecognizedInManyForms) {
  for (const std::string& text : {with_column("Cancelled", "No", "Yes"), with_column("Cancelled", "", "X")})
    EXPECT_EQ(Office().read(text), kFirstEvent + "- 3 cancelled\n");
  for (const auto& [name, first, second] :
       {std::tuple{"Date cancelled", "", "2026-12-01"}, {"Status", "Issued", "Draft"}}) {
    Office office;
    EXPECT_THAT(office.read(with_column(name, first, second)), HasSubstr(": unread_cancelled")) << name;
    office.answer("columns", name, "cancelled");
    EXPECT_EQ(office.read(with_column(name, first, second)), kFirstEvent + "- 3 cancelled\n");
  }
  EXPECT_EQ(Office().read(kHead + "\nKPC No. " + kFirstRow + "\nCANCELLED " + kSecondRow),
            kFirstEvent + "- 3 cancelled\n");
  EXPECT_EQ(Office().read(kHead + "\nreplaces " + kFirstRow), "! 2 number\n");
  EXPECT_THAT(Office().read(kTable + "Cancelled: BW-0000002\n"), HasSubstr("?? notes Cancelled: BW-0000002"));
}

TEST(Cancellations, AnUnknownStatusIsAskedAbout) {
  Office office;
  const std::string text = with_column("Status", "On hold", "Void");
  office.read(text);
  office.answer("columns", "Status", "cancelled");
  EXPECT_EQ(office.read(text), "?? status Status: On hold: unknown_status\n- 2 cancelled\n- 3 cancelled\n");
  office.answer("status", "Status: On hold", "import");
  EXPECT_EQ(office.read(text), kFirstEvent + "- 3 cancelled\n");
}

TEST(Cancellations, AMissingMarkCanBeOne) {
  Office office;
  office.read(with_column("Issued?", "x", ""));
  office.answer("columns", "Issued?", "cancelled");
  office.answer("status", "Issued?: x", "import");
  EXPECT_THAT(office.read(with_column("Issued?", "x", "")), HasSubstr("?? status Issued?: (empty)"));
  office.answer("status", "Issued?: (empty)", "skip");
  EXPECT_EQ(office.read(with_column("Issued?", "x", "")), kFirstEvent + "- 3 cancelled\n");
}

TEST(Cancellations, StruckRowsAreAskedAbout) {
  const std::string book = workbook_of(kHead + "\n" + kFirstRow + "\n~" + kSecondRow);
  Office office;
  EXPECT_EQ(office.read(book), kFirstEvent + "?? rows struck through: struck_rows\n- 3 cancelled\n");
  office.answer("rows", "struck through", "skip");
  EXPECT_EQ(office.read(book), kFirstEvent + "- 3 cancelled\n");
  office.answer("rows", "struck through", "import");
  EXPECT_EQ(office.read(book), kEvents);
}

TEST(Cancellations, FurtherGoodsAreNotAddedToTheWrongCertificate) {
  const std::string start = kHead + "\n" + kFirstRow + "\n";
  EXPECT_EQ(Office().read(start + "VOID " + kSecondRow + "\n,,20,500,,710221\n"),
            kFirstEvent + "- 3 cancelled\n- 4 cancelled\n");
  EXPECT_EQ(Office().read(start + "BW-0000002,,,,,\n,,20,500,,710221\n"), kFirstEvent + "! 4 number\n- 3 number\n");
}

TEST(Cancellations, ASectionCanBeSkipped) {
  Office office;
  const std::string text =
      kHead + "\n" + kFirstRow + "\nCancelled certificates,,,,,\nJanuary,,,,,\n" + kSecondRow + "\n";
  EXPECT_THAT(office.read(text), HasSubstr("?? notes Cancelled certificates: note_cancelled"));
  office.answer("notes", "Cancelled certificates", "skip_below");
  EXPECT_EQ(office.read(text), kFirstEvent + "- 3 note\n- 4 section\n- 5 section\n");
  EXPECT_EQ(office.read(kHead + "\nCancelled certificates,,,,,\n" + kSecondRow + "\nIssued,,,,,\n" + kFirstRow),
            kFirstEvent + "- 2 note\n- 3 section\n- 4 note\n");
}

TEST(Titles, OrdinaryOnesNeedNoQuestion) {
  for (const std::string title :
       {"Republic of Botswana", "Ministry of Mines of Sierra Leone", "Exports of rough diamonds: January 2027",
        "Week 51", "Values in US dollars; weights in carats", "Registre des exportations",
        "Реестр сертификатов за 2026 год", "2026年毛坯钻石出口登记表", "Page 1 of 3", "1st quarter 2026"})
    EXPECT_EQ(Office().read(title + "\n" + kTable), kEvents) << title;
}

TEST(Titles, OthersAreAskedAbout) {
  for (const std::string title : {"(value in thousands of US dollars)", "Values in EUR", "R$", "Weights in g",
                                  "Values in Namibia dollars", "US$ '000"})
    EXPECT_THAT(Office().read(title + "\n" + kTable), HasSubstr("?? notes " + title + ": note_unit"));
  for (const std::string title :
       {"Amounts in local money", "All figures x 100", "Re-exports", "Value in AU $", "ערכים באירו", "Not yet final"})
    EXPECT_THAT(Office().read(title + "\n" + kTable), HasSubstr("?? notes " + title + ": note\n"));
  EXPECT_THAT(Office().read(workbook_of("#Values in EUR\n" + kTable)), HasSubstr("?? notes Values in EUR: note_unit"));
  EXPECT_THAT(Office().read(kTable + "Total (EUR),,398.72,32158.20,2,\n"),
              HasSubstr("?? notes Total (EUR): note_unit"));
}

TEST(Titles, AnAnswerHoldsForOtherMonths) {
  Office office;
  office.read("Northern sorting house: January 2027\n" + kTable);
  office.answer("notes", "Northern sorting house: January 2027", "ignore");
  EXPECT_EQ(office.read("Northern sorting house: February 2027\n" + kTable), kEvents);
  EXPECT_EQ(office.file().reading->texts.at(0).text, "Northern sorting house: February 2027");
  EXPECT_THAT(office.read("Northern sorting house: February 2027 (€)\n" + kTable), HasSubstr("note_unit"));
}

TEST(Notes, ASignatureLineIsNoFurtherRowOfTheLastCertificate) {
  for (const std::string line : {",Signed: the registrar,,,,", ",,Prepared by A. Clerk,,Date:,2026-12-20",
                                 "Signature,,,,,", "Signed: G. Rand,,,,,"})
    EXPECT_EQ(Office().read(kTable + ",,,,,\n" + line + "\n"), kEvents + "- 5 note\n") << line;
  EXPECT_THAT(Office().read(kTable + ",Signed; values in pula,,,,\n"), HasSubstr("note_unit"));
}

TEST(Notes, AnAnswerCoversOtherFiguresButNoOtherCancellation) {
  Office office;
  const std::string notes = "Average,,199.36,16079.10,,\nNo. 12 cancelled,,,,,\n";
  office.read(kTable + notes);
  office.answer("notes", "Average 199.36 16079.10", "ignore");
  office.answer("notes", "No. 12 cancelled", "ignore");
  EXPECT_EQ(office.read(kTable + notes), kEvents + "- 4 note\n- 5 note\n");
  EXPECT_EQ(office.read(kTable + "Average,,120.50,9000.10,,\nNo. 02 cancelled,,,,,\n"),
            kEvents + "?? notes No. 02 cancelled: note_cancelled\n- 4 note\n- 5 note\n");
  for (const std::string note : {"Imports", "Checked by A. Clerk: 2602 was not shipped"})
    EXPECT_THAT(Office().read(kTable + note + ",,,,,\n"), HasSubstr("?? notes " + note));
}

TEST(HeadingRows, ARowOfScalesStopsTheImport) {
  for (const std::string scale : {"US$ 000", "$000", "US$'000", "1000 USD", "x1000", "(000)"})
    EXPECT_THAT(Office().read(kHead + "\n,,," + scale + ",,\n" + kFirstRow), HasSubstr("??")) << scale;
}

TEST(JoinedRows, FiguresThatAreNoFurtherGoodsAreNotAdded) {
  EXPECT_EQ(Office().read(kTable + ",,399,32158.20,2,\n"), kEvents + "?? totals 399: total_differs\n- 4 total\n");
  EXPECT_EQ(Office().read(kHead + "\n" + kFirstRow + "\n,,100,10000,,710221\n,,34.52,508.82,,710210\n"),
            "! 2 carats\n+ 2 3 4\n");
}

TEST(JoinedRows, ATraderNamedTotalMakesNoTotal) {
  EXPECT_THAT(Office().read(kHead + ",Exporter\n" + kFirstRow + ",Total Diamonds\n,,10,100,,710221,Total Diamonds\n"),
              AllOf(HasSubstr("row_without_number"), Not(HasSubstr("total_differs"))));
}

TEST(HeadingRows, ASecondRowIsPartOfTheHeadings) {
  const std::string text =
      "Certificate No,Destination,Carats,Value,,Parcels,HS "
      "code\n,,,BWP,US$,,\nBW-0000001,IN,134.52,141869.07,10508.82,1,710231\n";
  Office office;
  EXPECT_EQ(office.read(text), kFirstEvent);
  EXPECT_THAT(office.file().notices, testing::ElementsAre(HasSubstr("\"Value BWP\"")));
  EXPECT_THAT(Office().read(kHead + "\n,,g,EUR,,\n" + kFirstRow),
              AllOf(HasSubstr("?? columns Carats g: other_unit"), HasSubstr("?? columns Value EUR: other_unit")));
  EXPECT_EQ(Office().read(kHead + "\n,,ct,US$,,\n" + kFirstRow), kFirstEvent);
  EXPECT_EQ(Office().read("Certificate No,Destination,Carats,Value (USD),Parcels,HS code\n,,ct,US$,,\n" + kFirstRow),
            kFirstEvent);
  EXPECT_EQ(Office().read(kHead + "\nCertificat,Pays de destination,Poids,Valeur,Colis,Code SH\n" + kFirstRow),
            kFirstEvent);
}

TEST(SecondTable, IsReadByItsOwnHeadings) {
  const std::string first = kHead + "\n" + kFirstRow + "\n\n";
  EXPECT_EQ(Office().read(first + "Certificate No,Destination,Value,Carats,Parcels,HS code\n"
                                  "BW-0000002,IN,21649.38,264.20,1,710231\n"),
            kEvents + "- 4 heading\n");
  Office office;
  const std::string headings = "Certificate No,Destination,Carats,Value (EUR),Parcels,HS code";
  const std::string name = "Certificate No Destination Carats Value (EUR) Parcels HS code";
  EXPECT_EQ(office.read(first + headings + "\n" + kSecondRow),
            kFirstEvent + "?? notes " + name + ": second_table\n- 4 heading\n- 5 section\n");
  office.answer("notes", name, "skip_below");
  EXPECT_EQ(office.read(first + headings + "\n" + kSecondRow), kFirstEvent + "- 4 heading\n- 5 section\n");
}

TEST(OtherSheets, OfWriteOffsAreAmongTheChoices) {
  const std::string write_offs = "#Write-offs\nDate,Reason,Rough carats\n2026-12-01,Polished,10\n";
  Office office;
  office.read(workbook_of("#Imports\n" + kTable + "#Exports\n" + kTable + write_offs));
  const std::vector<Question>& questions = office.file().reading.value().questions;
  ASSERT_FALSE(questions.empty());
  EXPECT_THAT(questions.front().choices, testing::ElementsAre("Imports", "Exports", "Write-offs"));
  EXPECT_EQ(office.read(workbook_of("#Exports\n" + kTable + write_offs)), kEvents);
}

TEST(OtherSheets, AreChosenOrDismissed) {
  const std::string events = "event,number\ncert.arrive,BW-0000001\n";
  EXPECT_THAT(Office().read(workbook_of("#January\n" + events + "#February\n" + events)), HasSubstr("several_sheets"));
  Office office;
  const std::string book =
      workbook_of("#hidden Void\n" + kTable + "#Register\n" + kTable + "#Empty\n#Seized\nSee file");
  EXPECT_EQ(office.read(book), kEvents + "?? sheets Void: other_sheet\n?? sheets Seized: other_sheet\n");
  EXPECT_EQ(office.file().sheet, "Register");
  office.answer("sheets", "Void", "ignore");
  office.answer("sheets", "Seized", "ignore");
  EXPECT_EQ(office.read(book), kEvents);
  Office chooser;
  chooser.options.source.sheet = "Register";
  EXPECT_EQ(chooser.read(book), kEvents);
  EXPECT_THAT(chooser.file().notices, testing::ElementsAre(HasSubstr("\"Void\", \"Seized\"")));
}

TEST(JoinedRows, ARowThatLacksOnlyItsNumberIsAskedAbout) {
  Office office;
  const std::string text = kHead + "\n" + kFirstRow + "\n,IN,264.20,21649.38,2,710221\n";
  EXPECT_EQ(office.read(text), kFirstEvent + "! 3 number\n?? rows without a number: row_without_number\n");
  office.answer("rows", "without a number", "join");
  EXPECT_EQ(office.read(text), "BW-0000001 IN 398.72ct $32158.20 3 710231:134.52 710221:264.20\n+ 2 3\n");
}

TEST(EventSheets, AreAskedAboutOnlyIfAColumnOrTitleMayChangeTheirMeaning) {
  const std::string head = "event,number,carats,usd,";
  const std::string row = "\nreceipt.confirm,BW-0000001,1.00,5.00,";
  EXPECT_EQ(Office().read("Northern port\n" + head + "Remarks" + row + "late"),
            "[receipt.confirm BW-0000001 1.00 5.00]\n");
  EXPECT_THAT(Office().read("Values in EUR\n" + head + "Remarks" + row), HasSubstr("note_unit"));
  EXPECT_THAT(Office().read(head + "Remarks\n,,g,EUR," + row), HasSubstr("?? notes g EUR: note_unit"));
  EXPECT_EQ(Office().read(head + "Remarks\n,,ct,US$," + row + "\nTotal,,1.00,5.00,"),
            "[receipt.confirm BW-0000001 1.00 5.00]\n- 2 note\n- 4 total\n");
  Office office;
  EXPECT_THAT(office.read(head + "Money" + row + "EUR"), HasSubstr("?? columns Money: unread_unit"));
  office.answer("columns", "Money", "unit");
  EXPECT_EQ(office.read(head + "Money" + row + "EUR"), "! 2 Money\n");
}

TEST(Questions, AreAskedAllAtOnce) {
  Office office;
  office.lists_missing_fields = true;
  EXPECT_THAT(
      office.read(workbook_of("#Register\nNorthern house\nCertificate No,Destination,Carats,Value,HS code,Remarks\n"
                              "BW-0000001,ANTW,134.526,5,710231,late\n~BW-0000002,IN,1,5,710231,\n#Seized\nSee file")),
      AllOf(HasSubstr("other_sheet"), HasSubstr(": note\n"), HasSubstr("unread_column"), HasSubstr("long_amount"),
            HasSubstr("unknown_country"), HasSubstr("struck_rows"), HasSubstr("? default parcels: missing_field")));
}

}  // namespace
}  // namespace kimberlite::registers::test
