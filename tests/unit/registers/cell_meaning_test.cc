// Tests that amounts, dates and numbers mean what the user typed, both in a register and in its file of failed rows.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/registers/mapping/headings.h"
#include "node/registers/workbook.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

std::string replaced_all(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

TEST(Amounts, AFormatHidesNoDecimals) {
  EXPECT_EQ(Office().read(workbook_of("Certificate,Carats,Value\nBW-0000001,134.52,10508.82")),
            "BW-0000001  134.52ct $10508.82 0\n");
}

TEST(Amounts, FloatingPointNoiseIsRounded) {
  const std::string text = "Certificate,Carats,Value\nBW-0000001,134.519999999,421649.3800000002\n";
  EXPECT_EQ(Office().read(text), "BW-0000001  134.52ct $421649.38 0\n");
  EXPECT_EQ(Office().read(workbook_of(text)), "BW-0000001  134.52ct $421649.38 0\n");
}

TEST(Amounts, FurtherDecimalsAreAskedAboutOncePerColumn) {
  const std::string book = workbook_of("Certificate,Carats,Value\nBW-0000001,134.525,9.994\nBW-0000002,0.999,5");
  Office office;
  EXPECT_EQ(office.read(book),
            "! 2 carats\n! 3 carats\n? rounding Carats: long_amount\n? rounding Value: long_amount\n");
  office.answer("rounding", "Carats", "down");
  office.answer("rounding", "Value", "nearest");
  EXPECT_EQ(office.read(book), "BW-0000001  134.52ct $9.99 0\nBW-0000002  0.99ct $5.00 0\n");
  office.answer("rounding", "Carats", "nearest");
  EXPECT_EQ(office.read(book), "BW-0000001  134.53ct $9.99 0\nBW-0000002  1.00ct $5.00 0\n");
  office.answer("rounding", "Carats", "reject");
  EXPECT_EQ(office.read(book), "! 2 carats\n! 3 carats\n");
  EXPECT_THAT(Office().read("Certificate,Carats\nBW-0000001,134.525\n"), HasSubstr("either_amount"))
      << "in a text file, the point may separate thousands";
  EXPECT_THAT(Office().read(workbook_of("event,number,carats\nreceipt.confirm,BW-0000001,1.236")),
              HasSubstr("? rounding carats: long_amount"));
}

TEST(Amounts, AValueThatWasNotSavedNamesTheFix) {
  Office office;
  office.read(workbook_of("Certificate,Carats\nBW-0000001,=B3+60"));
  EXPECT_THAT(office.file().lines.at(0).fault->message.text(), HasSubstr("save it again"));
  office.read("Certificate,Carats\nBW-0000001,1.23457E+05\n");
  EXPECT_THAT(office.file().lines.at(0).fault->message.text(), HasSubstr("scientific notation"));
}

TEST(Amounts, HeadingsNameTheirUnit) {
  EXPECT_EQ(meaning_of_heading("Valor (R$)").other_unit, "BRL");
  for (const std::string name : {"Value ('000 US$)", "Value (k$)", "Value (US$ thousand)"}) {
    EXPECT_EQ(meaning_of_heading(name).other_unit, "thousands") << name;
    EXPECT_EQ(meaning_of_heading(name).keys, std::vector<std::string>{"usd"}) << name;
  }
  for (const std::string name : {"Value (US$)", "Weight/ct"})
    EXPECT_EQ(meaning_of_heading(name).other_unit, "") << name;
}

TEST(Dates, TwoDigitYearsAreReadOrAskedAbout) {
  const auto register_of = [](const std::string& date) {
    return "Certificate,Date of issue\nBW-0000001," + date + "\n";
  };
  EXPECT_THAT(Office().read(register_of("02.11.26")), HasSubstr("of 2026-11-02"));
  EXPECT_THAT(Office().read(register_of("11/23/26")), HasSubstr("of 2026-11-23"));
  for (const auto& [answer, date] :
       {std::pair{"31/12/2026", "2026-11-02"}, {"12/31/2026", "2026-02-11"}, {"2026/12/31", "2002-11-26"}}) {
    Office office;
    EXPECT_EQ(office.read(register_of("02/11/26")), "! 2 issue_date\n? notation Date of issue: either_day\n");
    office.answer("notation", "Date of issue", answer);
    EXPECT_THAT(office.read(register_of("02/11/26")), HasSubstr(date));
  }
}

// A spreadsheet with a US locale stored 01/12/2026 as 12 January, and left 23/12/2026 as text.
TEST(Dates, AnAnswerAboutSwappedDatesAppliesToOneFile) {
  const auto book = [](const std::string& stored) {
    return workbook_of("Certificate,Date of issue\nBW-0000001," + stored + "\nBW-0000002,23/12/2026");
  };
  Office office;
  office.read("Certificate,Date of issue\nBW-0000001,01/02/2026\n");
  office.answer("notation", "Date of issue", "31/12/2026");
  EXPECT_THAT(office.read(book("2026-01-12")), AllOf(HasSubstr("of 2026-01-12"), HasSubstr(": turned_days")));
  const std::string name = office.file().reading->questions.back().name;
  office.answer("swapped", name, "correct");
  EXPECT_THAT(office.read(book("2026-01-12")), AllOf(HasSubstr("of 2026-01-12"), Not(HasSubstr("??"))));
  office.answer("swapped", name, "swapped");
  EXPECT_THAT(office.read(book("2026-01-12")), AllOf(HasSubstr("of 2026-12-01"), Not(HasSubstr("??"))));
  EXPECT_THAT(office.read(office.failed({2})), HasSubstr("of 2026-12-01"));
  EXPECT_THAT(office.read(book("2027-02-01")), AllOf(HasSubstr("of 2027-02-01"), HasSubstr(": turned_days")));
}

TEST(Numbers, AMissingPrefixIsAskedForOrTakenFromTheExporter) {
  Office office;
  const std::string text = "Certificate No,Carats\n8000001,1\n2601,2\n";
  EXPECT_EQ(office.read(text), "! 2 number\n! 3 number\n? prefix Certificate No: no_prefix\n");
  office.answer("prefix", "Certificate No", "BW");
  EXPECT_EQ(office.read(text), "BW-8000001  1.00ct $0.00 0\nBW-0002601  2.00ct $0.00 0\n");
  EXPECT_EQ(Office().read("Certificate No,Exporting country,Carats\n2601,India,2\n"),
            "[receipt.confirm IN-0002601 2.00 IN]\n");
  EXPECT_EQ(Office().read("Certificate No,Carats\n=\"BW-8000001\",1\n"), "BW-8000001  1.00ct $0.00 0\n");
}

TEST(Numbers, TheEuropeanPrefixIsAskedForAndKeptAsAnswered) {
  Office office;
  const std::string text = "Certificate No,Exporting country,Carats\n10812345,EC,1\n2601,India,2\n";
  EXPECT_THAT(office.read(text), HasSubstr("? prefix Certificate No: no_prefix"));
  office.answer("prefix", "Certificate No", "EU");
  EXPECT_THAT(office.read(text), AllOf(HasSubstr("EU-10812345"), HasSubstr("IN-0002601")));
}

TEST(Numbers, NationalHsCodesAreAddedUpUnderTheirSubheading) {
  EXPECT_EQ(Office().read("Certificate,Carats,Value,HS code\nBW-0000001,1,5,7102310010\n,2,6,7102.31.00.90\n"),
            "BW-0000001  3.00ct $11.00 0 710231:3.00\n+ 2 3\n");
}

TEST(EmptyCells, DestinationsMayRepeatTheOneAbove) {
  Office office;
  const std::string text = "Certificate,Destination,Carats\nBW-0000001,IN,1\nBW-0000002,,2\n";
  EXPECT_THAT(office.read(text), HasSubstr("? empty Destination: empty_cells"));
  office.answer("empty", "Destination", "above");
  EXPECT_THAT(office.read(text), HasSubstr("BW-0000002 IN"));
}

TEST(FailedFile, HasTheValuesFromTheRowsAbove) {
  Office office;
  const std::string text =
      "Certificate,Carats,Exporter\nBW-0000001,x,BW-TRADER-01\nBW-0000002,2,BW-TRADER-02\nBW-0000003,x,\n";
  office.read(text);
  office.answer("empty", "Exporter", "above");
  office.read(text);
  EXPECT_EQ(office.read(replaced_all(office.failed(), ",x,", ",3,")),
            "BW-0000001  3.00ct $0.00 0 from BW-TRADER-01\nBW-0000003  3.00ct $0.00 0 from BW-TRADER-02\n");
}

TEST(FailedFile, AMergedAmountMustBeEnteredAgain) {
  Office office;
  EXPECT_EQ(office.read(workbook_of("Certificate,Carats,Value\nBW-0000001,1,32158.2\nBW-0000002,2,\n#merge C2:C3")),
            "! 2 usd\n! 3 usd\n");
  EXPECT_EQ(office.read(office.failed()), "! 2 usd\n! 3 usd\n");
}

TEST(FailedFile, AMergedCellOfOneCertificateCountsOnce) {
  Office office;
  const std::string read = office.read(workbook_of(
      "Certificate,Parcels,Carats,HS code\nBW-0000001,2,100,710231\n,,20,710221\n#merge A2:A3\n#merge B2:B3"));
  EXPECT_EQ(read, "BW-0000001  120.00ct $0.00 2 710231:100.00 710221:20.00\n+ 2 3\n");
  EXPECT_EQ(office.read(office.failed({2})), read);
}

TEST(FailedFile, KeepsTheNotationOfTheOriginal) {
  Office office;
  office.read("Certificate;Date of issue;Value\nBW-0000001;01/02/2026;1.234\nBW-0000002;23/02/2026;12,50\n");
  EXPECT_EQ(office.read(office.failed({2})), "BW-0000001  0.00ct $1234.00 0 of 2026-02-01\n");
  // The column has both separators, so 1.234 is ambiguous. The new file has only the point.
  EXPECT_THAT(office.read("Certificate;Value\nBW-0000001;1,234\nBW-0000002;12,50\nBW-0000003;12.50\n"),
              HasSubstr("! 2"));
  EXPECT_EQ(office.read(office.failed({4})), "! 2 usd\nBW-0000003  0.00ct $12.50 0\n");
}

TEST(FailedFile, DoesNotJoinRowsThatWereApart) {
  Office office;
  office.read("Certificate,Carats,HS code\nBW-0000001,1,710231\nBW-0000002,2,710231\nBW-0000001,3,710221\n");
  EXPECT_EQ(office.read(office.failed()), "! 2 number\n! 3 number\n");
}

TEST(FailedFile, KeepsTextsFromBecomingFormulas) {
  Office office;
  office.read("event;number;cause\ncert.void;BW-0000001;\"a;=1+1,@b\"\n");
  const std::string rest = office.failed({2});
  EXPECT_THAT(rest, HasSubstr("\"a;'=1+1,'@b\""));
  EXPECT_EQ(office.read(rest), "[cert.void BW-0000001 a;=1+1,@b]\n");
}

TEST(Limits, TooManyRowsAreRefusedBeforeTheyAreParsed) {
  std::string rows = "Certificate\n";
  std::string objects;
  for (std::size_t row = 0; row <= kRowsMax; ++row) {
    rows += "x\n";
    objects += "{}\n";
  }
  EXPECT_THAT(Office().read(rows), HasSubstr("more than 1000000 rows"));
  EXPECT_THAT(read_import(objects, {.format = ImportFormat::kNdjson}).error().message.text(),
              HasSubstr("more than 1000000 rows"));
}

}  // namespace
}  // namespace kimberlite::registers::test
