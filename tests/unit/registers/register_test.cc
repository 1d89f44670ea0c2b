// Tests which registers are read, which raise questions and which are rejected. Each case is a valid register with one
// variation that is common in some office.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/failed_rows.h"
#include "node/registers/import_file.h"
#include "node/registers/mapping/map_proposal.h"
#include "tests/unit/registers/office.h"
#include "tests/world/must.h"

namespace kimberlite::registers {
namespace {

using ::kimberlite::test::must;
using ::testing::HasSubstr;

const ParticipantNames kParticipantNames{
    {"AO", "Angola"}, {"BW", "Botswana"}, {"EC", "European Community"}, {"IN", "India"}};

/// The header row for most cases. It uses headings like those of the template.
constexpr std::string_view kNames = "Certificate number,Destination,Country of origin,Carats,Value,Parcels,HS code\n";

/// Reads a register for an office that has given the answers `known`, if any.
std::string read(std::string_view text, const std::optional<RegisterMap>& known = {}) {
  test::Office office;
  std::string result = office.read(text);
  if (!known) return result;
  RegisterMap map = *known;
  map.event = "cert.issue";
  office.replace_map(format_register_map(map));
  return office.read(text);
}

std::string read_rows(const std::string& rows, const std::optional<RegisterMap>& known = {}) {
  return read(std::string(kNames) + rows, known);
}

TEST(Register, HasARowForEachCertificate) {
  EXPECT_EQ(read_rows("BW-0000001,India,BW,\"1,250.50\",88000,2,7102.31\nbw 0000002,EC,BW,3,90,1,710221\n"),
            "BW-0000001 IN 1250.50ct $88000.00 2 710231:1250.50\nBW-0000002 EC 3.00ct $90.00 1 710221:3.00\n");
}

TEST(Register, InfersNotationPerColumn) {
  const std::string names =
      "Certificate number;Date of issue;Date of expiry;Destination;Carats;Value;Parcels;HS code\n";
  // A scale prints decimal points and the spreadsheet decimal commas, so 134.520 is ambiguous.
  EXPECT_THAT(read(names + "BW-0000001;;;IN;134.520;10 508,82;1;710231\n"),
              testing::AllOf(HasSubstr("! 2 carats"), HasSubstr("? notation Carats: either_amount")));
  EXPECT_THAT(read(names + "BW-0000001;;;IN;134.520;10 508,82;1;710231\nBW-0000002;;;IN;12.50;10,5;1;710231\n"),
              HasSubstr("BW-0000001 IN 134.52ct $10508.82"));
  EXPECT_THAT(read(names + "BW-0000001;23/12/2026;02/01/2027;IN;1,5;9;1;710231\n"),
              testing::AllOf(HasSubstr("! 2 expiry_date"), HasSubstr("? notation Date of expiry: either_day")));
  // The value in the millions reveals the column's thousands separator.
  EXPECT_THAT(read_rows("BW-0000001,IN,BW,12.5,\"1,124\",1,710231\nBW-0000002,IN,BW,12.5,\"1,234,567\",1,710231\n"),
              HasSubstr("$1124.00"));
  // Parcels are whole numbers.
  EXPECT_THAT(read_rows("BW-0000001,IN,BW,12.5,9,\"3,000\",710231\n"), HasSubstr("? notation Parcels: either_amount"));
  EXPECT_THAT(read_rows("BW-0000001,IN,BW,12.5,9,\"3,000\",710231\nBW-0000002,IN,BW,12.5,9,\"1,250\",710231\n"),
              HasSubstr("$9.00 3000 "));
}

TEST(Register, AppliesSavedAnswers) {
  const std::string rows = "BW-0000001,ANTW,BW,134.520,10508.82,1,710231\n";
  EXPECT_THAT(read_rows(rows),
              testing::AllOf(HasSubstr("? notation Carats"), HasSubstr("? values ANTW: unknown_country")));
  RegisterMap known;
  known.notation["Carats"] = "1234.56";
  known.values["ANTW"] = "EC";
  EXPECT_EQ(read_rows(rows, known), "BW-0000001 EC 134.52ct $10508.82 1 710231:134.52\n");
}

TEST(Register, OtherUnitsAndEqualColumnsAreAskedAbout) {
  const std::string row = "BW-0000001,IN,BW,124.52,9000.00,1,710231";
  const auto with_value = [&](const std::string& name) {
    return read("Certificate,Destination,Origin,Carats," + name + ",Parcels,HS code\n" + row + "\n");
  };
  for (const std::string name : {"Value (€)", "Value (EUR)", "Valeur en euros", "Value (₽)", "Value in thousands"})
    EXPECT_THAT(with_value(name), HasSubstr("?? columns " + name + ": other_unit")) << name;
  EXPECT_THAT(read("Certificate,Destination,Weight (%),Value,Parcels\nBW-0000001,IN,12.5,9,1\n"),
              HasSubstr("other_unit"));
  // A heading that includes the unit, or is the field's own name, takes precedence.
  EXPECT_THAT(read("Certificate,Destination,Weight,Carats,Value (€),Value (US$)\nBW-0000001,IN,24.90,124.52,9,10\n"),
              HasSubstr("124.52ct $10.00"));
  const std::string declared_and_found = "Certificate,Destination,Carats,Value,Carats\n";
  EXPECT_THAT(read(declared_and_found + "BW-0000001,IN,124.52,9,124.02\n"),
              testing::AllOf(HasSubstr("?? columns Carats: two"), HasSubstr("?? columns Carats (2): two")));
  EXPECT_THAT(read(declared_and_found + "BW-0000001,IN,124.52,9,124.52\n"), HasSubstr("124.52ct"))
      << "the two columns have the same value";
}

TEST(Register, InfersFieldsFromCells) {
  const std::string reads =
      "BW-0000001 IN 124.52ct $9000.00 2 710231:124.52 of 2026-12-01 till 2027-01-20 from BW-TRADER-01 to "
      "IN-TRADER-02\n";
  const std::string row =
      "BW-0000001,2026-12-01,2027-01-20,IN,124.52 ct,US$ 9000,2,7102.31,BW-TRADER-01,IN-TRADER-02\n";
  EXPECT_EQ(read("Certificate,Date,Valid till,Destination,Carats,Value,Parcels,HS,Exporter,Importer\n" + row), reads);
  const std::string nameless = read("Ref,A,B,Destination,C,D,Parcels,E,F,G\n" + row);
  EXPECT_THAT(nameless, testing::AllOf(HasSubstr("124.52ct $9000.00 2 710231:124.52 from BW-TRADER-01 to IN-TRADER-02"),
                                       HasSubstr("?? columns A: unread_days"), HasSubstr("?? columns B: unread_days")));
  EXPECT_THAT(read("Reference,Name\n1,x\n"), HasSubstr("nor a column of certificate numbers"));
}

TEST(Register, GoodsOfSeveralKindsTakeSeveralRows) {
  EXPECT_EQ(read_rows("BW-0000001,IN,BW,100,5000,2,710231\n,,,20,500,,710221\n"),
            "BW-0000001 IN 120.00ct $5500.00 2 710231:100.00 710221:20.00\n+ 2 3\n");
  EXPECT_EQ(read_rows("BW-0000001,IN,BW,100,5000,2,710231\nBW-0000001,IN,BW,20,500,,710221\n"),
            "BW-0000001 IN 120.00ct $5500.00 2 710231:100.00 710221:20.00\n+ 2 3\n");
  const auto refused = [](const std::string& second) {
    return read_rows("BW-0000001,IN,BW,100,5000,2,710231\n" + second);
  };
  EXPECT_EQ(refused("BW-0000001,IN,BW,20,500,2,710221\n"), "! 2 parcels\n+ 2 3\n")
      << "the rows could mean two parcels or four";
  EXPECT_EQ(refused("BW-0000001,IN,BW,100,5000,,710221\n"), "! 2 hs\n+ 2 3\n")
      << "the weight could be the total or that of one kind";
  EXPECT_EQ(refused("BW-0000001,AO,BW,20,500,,710221\n"), "! 2 importer\n+ 2 3\n");
  EXPECT_EQ(refused("BW-0000001,IN,BW,x,500,,710221\n"), "! 2 carats\n+ 2 3\n") << "no part of the certificate is sent";
  EXPECT_EQ(refused("BW-0000002,IN,BW,1,5,1,710221\nBW-0000001,IN,BW,20,500,,710221\n"),
            "! 2 number\nBW-0000002 IN 1.00ct $5.00 1 710221:1.00\n! 4 number\n");
}

TEST(Register, SkipsHeadingsNotesAndCancelledRows) {
  const std::string first = "BW-0000001,IN,BW,100,5000,2,710231\n";
  EXPECT_EQ(read("Ministry of Minerals\nExports of 2026,,,\n\n" + std::string(kNames) + "1,2,3,4,5,6,7\n" + first +
                 std::string(kNames) + "BW-0000003,,,,,,\nSigned on 5 January\n"),
            "BW-0000001 IN 100.00ct $5000.00 2 710231:100.00\n- 5 heading\n- 7 heading\n- 8 number\n- 9 note\n");
  const std::string names = "Certificate number,Destination,Carats,Value,Parcels,HS code,Status\n";
  const std::string rows = "BW-0000001,IN,1,5,1,710231,issued\nBW-0000002,IN,2,9,1,710231,CANCELLED\n";
  EXPECT_THAT(read(names + rows), HasSubstr("?? columns Status: unread_cancelled"));
  RegisterMap known;
  known.columns = {{"Status", std::string(kCancelledKey)}};
  EXPECT_EQ(read(names + rows, known), "BW-0000001 IN 1.00ct $5.00 1 710231:1.00\n- 3 cancelled\n");
}

TEST(Register, ComparesTotalsWithRows) {
  const std::string rows = "BW-0000001,IN,BW,100,5000,2,710231\nBW-0000002,IN,BW,20.5,500,1,710231\n";
  const std::string reads =
      "BW-0000001 IN 100.00ct $5000.00 2 710231:100.00\nBW-0000002 IN 20.50ct $500.00 1 710231:20.50\n";
  EXPECT_EQ(read_rows(rows + "Total,,,120.50,5500,3,\n"), reads + "- 4 total\n");
  EXPECT_EQ(read_rows(rows + ",,,120.50,5500,3,\n"), reads + "- 4 total\n") << "a total row needs no label";
  EXPECT_THAT(read_rows(rows + "Total January,,,220.50,5500,3,\n"), HasSubstr("?? totals 220.50: total_differs"));
  const auto file = must(read_import(std::string(kNames) + rows + "Total,,,120.50,5500,3,\n", {}));
  const Totals& totals = file->reading->totals;
  EXPECT_EQ(totals.events, 2U);
  EXPECT_EQ(totals.matching_totals, 3U);
  EXPECT_EQ(totals.sums, (std::map<std::string, std::int64_t>{{"carats", 12'050}, {"parcels", 3}, {"usd", 550'000}}));
}

TEST(Register, EmptyCellsBelowFullOnesAreAskedAbout) {
  const std::string text =
      "Certificate number,Date of issue,Destination,Carats,Value,Parcels,HS code\n"
      "BW-0000001,2026-12-01,IN,1,5,1,710231\nBW-0000002,,IN,2,9,1,710231\n";
  EXPECT_THAT(read(text), HasSubstr("?? empty Date of issue: empty_dates"));
  RegisterMap known;
  known.empty["Date of issue"] = "above";
  EXPECT_THAT(read(text, known), HasSubstr("BW-0000002 IN 2.00ct $9.00 1 710231:2.00 of 2026-12-01"));
}

TEST(Register, ReadsForeignCertificatesAsArrivals) {
  const std::string text = "Certificate,Exporting country,Carats,HS code\nBW-0000001,BW,12.5,710231\n";
  const auto file = must(read_import(text, {.party = "IN", .participants = kParticipantNames}));
  EXPECT_EQ(file->reading->map.event, "receipt.confirm");
  EXPECT_EQ(must(read_import(text, {.party = "BW", .participants = kParticipantNames}))->reading->map.event,
            "cert.issue");
}

TEST(Register, CanBeReadAsDifferentEvents) {
  const std::string text =
      "Certificate;Destination;Carats;Seals\nBW-0000001;India;10;S-1, S-2\nBW-0000002;India;20;\nBW-0000003;;;\n";
  const auto issues = must(read_import(text, {}));
  EXPECT_EQ(issues->lines.size(), 2U);
  const auto shipments = must(read_import(text, {.event = "cert.ship"}));
  ASSERT_EQ(shipments->lines.size(), 1U);
  EXPECT_EQ(shipments->lines[0].event->certificate_ship().seals(1), "S-2");
  EXPECT_EQ(shipments->reading->skipped.size(), 2U);
  EXPECT_NE(issues->digest, shipments->digest) << "each event has its own journal";
}

TEST(Register, FailedRowsIncludeAllRowsOfACertificate) {
  const std::string text =
      std::string(kNames) + "BW-0000001,IN,BW,1,5,1,710231\nBW-0000002,IN,BW,100,5000,2,710231\n,,,20,500,,710221\n";
  const ReadingOptions options;
  const std::string rest = failed_rows(text, options, *must(read_import(text, options)), {{3, "held"}});
  EXPECT_THAT(rest, testing::AllOf(HasSubstr("BW-0000002,IN,BW,100,5000,2,710231,held\r\n"),
                                   HasSubstr("\r\n,,,20,500,,710221,\r\n"), testing::Not(HasSubstr("BW-0000001"))));
  EXPECT_EQ(read(rest), "BW-0000002 IN 120.00ct $5500.00 2 710231:100.00 710221:20.00\n+ 2 3\n");
}

TEST(Register, ReadsTheTemplate) {
  const std::string text =
      template_text() +
      "BW-0000001,2026-12-22,,India,production,BW,12.50,500,1,7102.31,,BW-TRADER-01,IN-TRADER-01,\r\n";
  const auto file = must(read_import(text, {}));
  EXPECT_TRUE(file->reading->map.missing().empty());
  for (const auto& [name, key] : file->reading->map.columns) EXPECT_NE(key, "") << name;
  EXPECT_EQ(read(text),
            "BW-0000001 IN 12.50ct $500.00 1 710231:12.50 of 2026-12-22 from BW-TRADER-01 to IN-TRADER-01\n");
}

// The same certificate under the headings of many offices and languages.
TEST(Register, RecognizesHeadingsInManyLanguages) {
  const std::string cells =
      "BW-0000001|2026-12-01|2027-01-20|EC|BW|124.52|10508.82|2|710231|BW-TRADER-01|EC-TRADER-01\n";
  for (const std::string names :
       {"KP Certificate No|Date Issued|Expiry Date|Country of Destination|Country of Origin|Carat Weight|Value "
        "(US$)|No. of Parcels|HS Code|Exporter|Consignee",
        "KPC No.|Dt. of issue|Valid upto|Country|Origin|Wt. (Cts)|Value (USD)|No. of pkts|ITC-HS|Exporter|Importer",
        "N° de certificat|Date d’émission|Date d’expiration|Destination|Origine|Carats|Valeur (USD)|Nombre de "
        "colis|Code SH|Exportateur|Importateur",
        "Certificado KP|Data da emissão|Validade|Destino|Origem|Peso (ct)|Valor em "
        "US$|Volumes|NCM|Exportador|Importador",
        "№ сертификата|Дата выдачи|Срок действия|Страна назначения|Страна происхождения|Вес, карат|Стоимость, долл. "
        "США|Кол-во посылок|Код ТН ВЭД|Экспортёр|Импортёр",
        "رقم الشهادة|تاريخ الإصدار|تاريخ الانتهاء|بلد المقصد|بلد المنشأ|الوزن بالقيراط|القيمة بالدولار|عدد الطرود|رمز "
        "النظام المنسق|المصدر|المستورد",
        "证书编号|签发日期|有效期至|目的国|原产国|克拉重量|美元价值|包裹数|海关编码|出口商|进口商",
        "Zertifikatsnummer|Ausstellungsdatum|Gültig bis|Bestimmungsland|Ursprungsland|Gewicht (ct)|Wert (USD)|Anzahl "
        "Pakete|HS-Code|Ausführer|Einführer"}) {
    EXPECT_EQ(read(names + "\n" + cells),
              "BW-0000001 EC 124.52ct $10508.82 2 710231:124.52 of 2026-12-01 till 2027-01-20 from BW-TRADER-01 to "
              "EC-TRADER-01\n")
        << names;
  }
}

// Spreadsheets in France and Russia save CSV in a legacy encoding without declaring it.
TEST(Register, DetectsLegacyEncodings) {
  EXPECT_THAT(read("Num\xE9ro du certificat;Pays de destination;Poids;Valeur;Colis;Code SH\n"
                   "BW-0000001;C\xF4te d'Ivoire;10;9;1;710231\n"),
              HasSubstr("BW-0000001 CI 10.00ct"));
  EXPECT_THAT(read("\xCD\xEE\xEC\xE5\xF0 \xF1\xE5\xF0\xF2\xE8\xF4\xE8\xEA\xE0\xF2\xE0;Destination;Carats;Value\n"
                   "BW-0000001;\xC8\xED\xE4\xE8\xFF;10;9\n"),
              HasSubstr("BW-0000001 IN 10.00ct"));
  EXPECT_THAT(read("Certificate;Destination;Carats;Remark\nBW-0000001;IN;10;caf\xE9\n"), HasSubstr("BW-0000001 IN"))
      << "the remark column is not read";
}

// In a workbook, a value that applies to both rows of a certificate is in one merged cell.
TEST(Register, MergedCellsCountOnce) {
  const auto book = [](const std::string& second, const std::string& merges) {
    return test::workbook_of("Certificate,Parcels,Carats,HS code\nBW-0000001,2,100,710231\n" + second + ",2,20,710221" +
                             merges);
  };
  EXPECT_EQ(read(book("BW-0000001", "")), "! 2 parcels\n+ 2 3\n");
  EXPECT_THAT(read(book("BW-0000001", "\n#merge A2:A3\n#merge B2:B3")), HasSubstr("120.00ct $0.00 2 "));
  EXPECT_EQ(read(book("BW-0000002", "\n#merge B2:B3")), "! 2 parcels\n! 3 parcels\n")
      << "the merged cell cannot be assigned to one certificate";
}

TEST(Register, RecognizesHeadingsWithUnitOrDateFormat) {
  const std::string names = "Certificate,Date of issue (dd/mm/yyyy),Expiry (dd/mm/yyyy),Carats (ct),Value (US$)\n";
  EXPECT_EQ(read(names + "BW-0000001,23/12/2026,31/01/2027,1,5\n"),
            "BW-0000001  1.00ct $5.00 0 of 2026-12-23 till 2027-01-31\n");
}

TEST(RegisterMap, RoundTrips) {
  RegisterMap map{.event = "cert.issue",
                  .columns = {{"KPC \"No.\"", "number"}, {"Status", "cancelled"}, {"Value (€)", "?"}}};
  map.defaults["basis"] = "production";
  map.values["ANTW"] = "EC";
  map.notation["Carats"] = "1234,56";
  map.empty["Exporter"] = "above";
  map.totals["3,500"] = "differs";
  map.ignored["Office"] = "always North";
  map.rounding["Carats"] = "down";
  map.notes["Line one\nLine two"] = "skip_below";
  EXPECT_EQ(*must(parse_register_map(format_register_map(map), "columns.toml")), map);
  EXPECT_EQ(*must(register_map_from_json(register_map_to_json(map))), map);
}

TEST(RegisterMap, ReportsErrors) {
  const auto error_text = [](const std::string& toml) {
    const auto map = parse_register_map(toml, "c.toml");
    return map ? std::string("read") : map.error().field + " " + map.error().message.text();
  };
  EXPECT_THAT(error_text("event = "), HasSubstr("c.toml:1"));
  EXPECT_THAT(error_text("event = \"x\"\n[columns]\n[default]\n"), HasSubstr("event must be one of"));
  const std::string begin = "event = \"cert.ship\"\n[columns]\n\"A\" = \"number\"\n";
  EXPECT_EQ(error_text(begin + "[default]\n"), "read");
  EXPECT_THAT(error_text(begin + "\"B\" = \"number\"\n[default]\n"),
              HasSubstr("\"number\" is assigned to more than one column"));
  EXPECT_THAT(error_text(begin + "\"B\" = \"zone\"\n[default]\n"), HasSubstr("cert.ship has no field \"zone\""));
  EXPECT_THAT(error_text(begin + "\"B\" = 1\n[default]\n"), HasSubstr("text in quotes"));
  EXPECT_THAT(error_text(begin + "[default]\n[notation]\n\"A\" = \"1.234\"\n"), HasSubstr("must be \"1234.56\""));
}

}  // namespace
}  // namespace kimberlite::registers
