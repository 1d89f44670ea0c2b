// Tests how registers supply lists of origins, and the printed certificates of exporters that are not connected.
#include <absl/strings/str_join.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/process/reader_request.h"
#include "node/registers/rows/origin_cells.h"
#include "proto/text/event_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

constexpr std::uint32_t kWithRecordings = 4;
constexpr std::uint32_t kWithoutRecordings = 3;

/// Returns the event's fields as JSON, or the field and message of the error.
std::string fields_or_fault(const ImportLine& line) {
  if (line.fault) return line.fault->field + ": " + line.fault->message.text();
  boost::json::object fields = event_to_json(*line.event);
  fields.erase("action");
  return boost::json::serialize(fields);
}

/// Expects the line's event to have exactly these fields, in any order.
void expect_event_fields(const ImportLine& line, std::string_view fields) {
  ASSERT_FALSE(line.fault) << fields_or_fault(line);
  EXPECT_EQ(boost::json::parse(fields_or_fault(line)), boost::json::parse(fields));
}

Office recording_office() {
  Office office;
  office.options.rules_version = kWithRecordings;
  return office;
}

TEST(OriginCells, ListCountriesByCodeOrName) {
  const std::vector<std::pair<std::string, std::string>> cells{
      {"BW", "BW"},
      {"bw, na", "BW NA"},
      {"NA;BW;NA", "BW NA"},
      {"BW NA ZA", "BW NA ZA"},
      {"BWA+NAM", "BW NA"},
      {"Botswana / Namibia", "BW NA"},
      {"Botswana - Namibia", "BW NA"},
      {"Botswana\nSouth Africa", "BW ZA"},
      {"Botswana, Namibia, and South Africa", "BW NA ZA"},
      {"Angola et Namibie", "AO NA"},
      {"Botswana (BW)", "BW"},
      {"博茨瓦纳、纳米比亚", "BW NA"},
      {"Congo, Democratic Republic of the", "CD"},
      {"Angola, Congo, Dem. Rep., Congo, Rep.", "AO CD CG"},
      {"Congo (DRC) & Angola", "AO CD"},
      {"United Kingdom of Great Britain and Northern Ireland and Canada", "CA GB"},
      {"Finland, Russia", "FI RU"},
      {"Mixed origin", ""},
      {"Mixed (BW, NA)", "BW NA"},
      {"unknown", "?"},
      {"N/A", "?"},
      {"BW / unknown", "BW?"},
      {"BW, Atlantis", "! Atlantis"},
      {"Guinea, Eq.", "! Eq."},
      {"Equatorial Guinea", "GQ"},
      {"Botswana, mixed", "BW?"},
      {"Botswana + various", "BW?"},
      {"Botswana and others", "BW?"},
      {"Mixed (Botswana)", "BW?"},
      {"BW, NA, various", "BW NA?"},
      {"BW, NA (mixed)", "BW NA"},
      {"Botswana, RF", "! RF"},
      {"SA", "! SA"},
      {"XX", "! XX"},
      {"Botswana?", "! Botswana?"},
      {"Botswana, ***", "! ***"},
      {"Botswana (100)", "! Botswana (100)"},
      {"BW 60%, NA 40%", "! BW 60%"},
      {",", "! ,"}};
  for (const auto& [cell, expected] : cells) {
    const OriginCell origins = parse_origin_cell(cell, Office().options.participants);
    EXPECT_EQ(origins.unreadable.empty() ? absl::StrJoin(origins.codes, " ") + (origins.has_unknown ? "?" : "")
                                         : "! " + origins.unreadable,
              expected)
        << cell;
  }
}

TEST(OriginCells, FillTheFieldsOfANewCertificateOnlyUnderRulesWithOriginSets) {
  const std::string text =
      "Certificate no,Country of origin\nBW-0000001,Botswana\nBW-0000002,BW / Namibia\nBW-0000003,mixed\n"
      "BW-0000004,BW and unknown\nBW-0000005,BW / SWA\n";
  Office office = recording_office();
  EXPECT_THAT(office.read(text), ::testing::EndsWith("! 6 origin\n? values SWA: unknown_country\n"));
  office.answer("values", "SWA", "NA");
  office.answer("default", "origin", "BW");
  office.read(text);
  const std::vector<ImportLine>& lines = office.file().lines;
  expect_event_fields(lines.at(0), R"({"number":"BW-0000001","basis":"production","origin":"BW"})");
  expect_event_fields(lines.at(1), R"({"number":"BW-0000002","basis":"production","origins":["BW","NA"]})");
  expect_event_fields(lines.at(2), R"({"number":"BW-0000003","basis":"production","unknown_origin":true})");
  expect_event_fields(lines.at(3),
                      R"({"number":"BW-0000004","basis":"production","origins":["BW"],"unknown_origin":true})");
  expect_event_fields(lines.at(4), R"({"number":"BW-0000005","basis":"production","origins":["BW","NA"]})");

  office.options.rules_version = kWithoutRecordings;
  EXPECT_THAT(office.read(text), ::testing::HasSubstr("\n! 3 origin\n! 4 origin\n! 5 origin\n! 6 origin\n"));
}

TEST(OriginCells, AreReadInEventSheets) {
  Office office = recording_office();
  EXPECT_EQ(office.read("event;number;origins\ncert.record;AO-0000001;Congo, Rep. and Angola\n"),
            "[cert.record AO-0000001 AOCG]\n");
}

constexpr std::string_view kPrintedRegister =
    "KPC no;Date of issue;Valid until;Carats;Value (USD);Parcels;HS code;Origin;Seals;Importer;Date of receipt\n"
    "AO-0000001;13/12/2026;13/02/2027;10,50;1.200,00;2;7102.31;Angola / Namibia;S1, S2;BW-TRADER-01;21/12/2026\n";

TEST(RegisterOfImports, SuppliesARecordAndAReceipt) {
  Office office = recording_office();
  EXPECT_EQ(office.read(kPrintedRegister), "[receipt.confirm AO-0000001 10.50 1200.00 2 2026-12-21]\n");
  expect_event_fields(office.file().lines.at(0).printed->as_line(),
                      R"({"number":"AO-0000001","carats":"10.50","usd":"1200.00","parcels":2,"origins":["AO","NA"],)"
                      R"("hs":[{"hs":"710231","carats":"10.50","usd":"1200.00"}],"issue_date":"2026-12-13",)"
                      R"("expiry_date":"2027-02-13","seals":["S1","S2"],"importer_trader":"BW-TRADER-01"})");

  // The saved columns stay while the rules version is unknown, but they supply nothing.
  office.options.rules_version = kWithoutRecordings;
  office.read(kPrintedRegister);
  EXPECT_EQ(office.file().reading->map.key_of("Date of issue"), "issue_date");
  EXPECT_EQ(office.file().lines.at(0).printed, nullptr);
}

TEST(RegisterOfImports, KeepsPrintedAndReceivedFiguresApart) {
  const std::string text =
      "Certificate no,Date of issue,Declared carats,Carats received,Value,Parcels,HS code,Origin\n"
      "AO-0000001,2026-12-13,10.00,9.00,50.00,1,710231,AO\n"
      "AO-0000002,2026-12-13,10.00,,50.00,1,710231,AO\n"
      "AO-0000003,2026-12-13,,9.00,50.00,1,710231,AO\n";
  Office office = recording_office();
  EXPECT_THAT(office.read(text), ::testing::HasSubstr("?? columns Declared carats: received_weight\n"));
  EXPECT_THAT(office.file().reading->questions.front().choices,
              ::testing::ElementsAre("carats", "declared_carats", ""));
  office.answer("columns", "Declared carats", "declared_carats");
  office.answer("columns", "Carats received", "carats");
  EXPECT_EQ(office.read(text),
            "[receipt.confirm AO-0000001 9.00 50.00 1]\n! 3 carats\n"
            "[receipt.confirm AO-0000003 9.00 50.00 1]\n");
  const std::vector<ImportLine>& lines = office.file().lines;
  EXPECT_THAT(fields_or_fault(lines.at(0).printed->as_line()),
              ::testing::HasSubstr(R"("carats":"10.00","usd":"50.00")"));
  EXPECT_EQ(fields_or_fault(lines.at(2).printed->as_line()),
            "declared_carats: the certificate must be recorded from paper, but the row does not state the weight. Copy "
            "what the printed certificate states.");
}

TEST(RegisterOfImports, JoinsOneRowForEachHsCode) {
  Office office = recording_office();
  EXPECT_EQ(office.read("Certificate no,Date of issue,Carats,Value,Parcels,HS code,Origin\n"
                        "AO-0000001,2026-12-13,10.00,50.00,2,710231,NA\n,,4.00,8.00,,710221,AO/NA\n"),
            "[receipt.confirm AO-0000001 14.00 58.00 2]\n+ 2 3\n");
  expect_event_fields(office.file().lines.at(0).printed->as_line(),
                      R"({"number":"AO-0000001","carats":"14.00","usd":"58.00","parcels":2,"origins":["AO","NA"],)"
                      R"("hs":[{"hs":"710231","carats":"10.00","usd":"50.00"},)"
                      R"({"hs":"710221","carats":"4.00","usd":"8.00"}],"issue_date":"2026-12-13"})");
}

TEST(RegisterOfImports, NamesTheMissingColumnsAndAsksAboutABareDate) {
  Office office = recording_office();
  EXPECT_EQ(
      office.read("Certificate no,Date (dd/mm/yyyy),Carats,Value,Parcels,Origin\nAO-0000001,13/12/2026,1,2,3,AO\n"),
      "[receipt.confirm AO-0000001 1.00 2.00 3]\n?? columns Date (dd/mm/yyyy): unread_column\n");
  EXPECT_THAT(office.file().reading->questions.front().choices,
              ::testing::IsSupersetOf({"issue_date", "receipt_date"}));
  EXPECT_EQ(fields_or_fault(office.file().lines.at(0).printed->as_line()),
            "issue_date: the certificate must be recorded from paper, but the register has no column for the date of "
            "issue (issue_date), the HS code (hs). Add what is missing, or assign an ignored column to the field.");
}

TEST(RegisterOfImports, GivesTheConsoleTheRecordOrItsError) {
  const auto lines = [](std::uint32_t version) {
    const std::string request = R"({"file":"in.csv","party":"BW","rules":)" + std::to_string(version) + "}\n" +
                                std::string(kPrintedRegister) +
                                "AO-0000002;;13/02/2027;1,50;2,00;2;7102.31;AO;;BW-TRADER-01;21/12/2026\n"
                                "AO-0000003;32/12/2026;13/02/2027;1,50;2,00;2;7102.31;AO;;BW-TRADER-01;21/12/2026\n";
    return boost::json::parse(handle_reader_request(request)).at("lines").as_array();
  };
  const boost::json::array newer = lines(kWithRecordings);
  EXPECT_EQ(newer.at(0).at("record").at("action"), "cert.record");
  EXPECT_EQ(newer.at(0).at("record").at("issue_date"), "2026-12-13");
  EXPECT_EQ(newer.at(1).at("record_fault").at("field"), "issue_date");
  EXPECT_FALSE(newer.at(1).as_object().contains("fault"));
  EXPECT_EQ(newer.at(2).at("fault").at("field"), "issue_date");
  const boost::json::object older = lines(kWithoutRecordings).at(0).as_object();
  EXPECT_FALSE(older.contains("record") || older.contains("record_fault"));
  EXPECT_EQ(older.at("stated"),
            boost::json::parse(R"({"hs":[{"hs":"710231"}],"issue_date":"2026-12-13","expiry_date":"2027-02-13",)"
                               R"("importer_trader":"BW-TRADER-01","seals":["S1","S2"],"origins":["AO","NA"]})"));
}

TEST(RegisterOfImports, StatesItsDestination) {
  const auto line =
      boost::json::parse(handle_reader_request(R"({"file":"in.csv","party":"BW"})"
                                               "\nKPC no,Country,Destination,Importer\nAO-0000001,Angola,India,\n"))
          .at("lines")
          .at(0);
  EXPECT_EQ(line.at("event").at("exporter"), "AO");
  EXPECT_EQ(line.at("stated"), boost::json::parse(R"({"importer":"IN"})"));
}

TEST(RegisterOfExports, SuppliesTheImportConfirmationsThatCameBack) {
  Office office = recording_office();
  EXPECT_EQ(office.read("Certificate no,Carats,Date of receipt\nBW-0000001,9.00,2026-12-21\nBW-0000002,10.00,\n"),
            "[receipt.record BW-0000001 9.00 2026-12-21]\n- 3 no_receipt\n");
}

TEST(RegisterOfAttestations, TakesPrintedNumbersAndIds) {
  Office office = recording_office();
  office.options.event = "cert.attest";
  EXPECT_EQ(office.read("Certificate no,Carats\nBW 0000001,9.00\nbw-0000002-in2,10.00\n"),
            "[cert.attest BW-0000001 9.00]\n[cert.attest BW-0000002-IN2 10.00]\n");
}

}  // namespace
}  // namespace kimberlite::registers::test
