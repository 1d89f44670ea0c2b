// Fuzzes import files: NDJSON, event sheets, registers and statistics. Every line must be a well-formed event, an error
// with a message, or an unknown action. Line numbers must increase, every line must be writable as a failed row, and a
// register's map must survive a round trip.
#include "cli/import/import_file.h"

#include <algorithm>

#include "edits.h"
#include "kimberlite/v1/event.pb.h"
#include "node/registers/assigned_ids.h"
#include "node/registers/failed_rows.h"
#include "node/registers/process/reader_request.h"
#include "node/registers/stock/allocated_rows.h"
#include "proto/base/assert.h"
#include "proto/base/json_object.h"
#include "proto/text/event_json.h"

namespace {

using namespace kimberlite;

constexpr const char* kNdjson =
    R"({"t":"2007-01-02T09:00:00Z","actor":"BW","action":"cert.ship","number":"BW-0002601","seals":["S1","S2"]})"
    "\n"
    R"({"t":"2007-01-03","actor":"EC","action":"cert.arrive","number":"BW-0002601","expect":"accepted"})"
    "\n";
constexpr const char* kCsv =
    "event,actor,t,number,seals\r\ncert.ship,BW,2007-01-02T09:00:00Z,BW-0002601,S1;S2\r\n"
    "cert.arrive,EC,2007-01-03T09:00:00Z,\"BW-0002601\",\r\n";

constexpr const char* kRegister =
    "sep=;\r\nCertificate number;Destination;Carats;Value USD;HS code;Issued\r\n"
    "BW-0002601;IN;1.234,50;500,25;7102.31;31.12.2026\r\n";

constexpr const char* kAnnotated =
    "Values in EUR\nCertificate No,Date of issue,Carats,Value,,Status\n,,,BWP,US$,\n2601,02/11/26,1.234567,5,6,Void\n"
    "Certificate No,Carats,Date of issue,Value\nCANCELLED BW-0002602,1,,2\n,Signed: the registrar\n";
constexpr const char* kReexports =
    "KPC No.,Origin,Origin 2,7102.31 ct,7102.31 USD,Import KPC No.,Carats drawn,Importer,Importer address\n"
    "BW-0002601,Mixed (BW / NA),,3,50,AO-0000123,1,Fictive Ltd,Surat\n,,Russia,,,,,,\n,,,,,AO-0000124 (2 ct),,,\n";
constexpr const char* kWriteOffs =
    "Write-offs, March 2027\nRef,Company,Month,Reason,Rough ct,Polished ct,Origin,Lot,Remarks\n"
    "7,BW-TRADER-01,Mar-27,Cut and "
    "polished,10.50,4.10,mixed,,\n8,,02/2027,Vol,1,,,AO-0000123,reported\nTotal,,,,11.50,,,,\n";
constexpr const char* kStatistics =
    "Country,Year,Quarter,Flow,Partner,HS code,Certificates,Carats,Value\nBW,2026,1,Export,India,710231,1,2.50,30\n"
    "BW,2026,1,Import,World,,1,2,3\nBW,2026,2,Production,,,,4,50\n";

void check_map(const registers::SheetReading& reading) {
  const std::string text = registers::format_register_map(reading.map, reading.questions);
  const auto again = registers::parse_register_map(text, "columns.toml");
  KIMBERLITE_ASSERT(again && again->event == reading.map.event && again->defaults == reading.map.defaults &&
                        again->ignored == reading.map.ignored,
                    "a column map survives a round trip");
}

void check(const std::string& text, const registers::ReadingOptions& options) {
  auto file = registers::read_import(text, options);
  if (!file) {
    KIMBERLITE_ASSERT(!file.error().message.empty() && !file.error().field.empty(),
                      "an error has a field and a message");
    return;
  }
  if (file->reading) check_map(*file->reading);
  if (!file->reading || file->reading->kind == registers::SheetKind::kEvents)
    KIMBERLITE_ASSERT(file->digest == sha256(text), "the digest of a file is the hash of its bytes");
  if (std::ranges::any_of(file->lines, registers::awaits_sources))
    std::ranges::sort(file->lines, {}, &registers::ImportLine::number);
  registers::assign_ids(*file, "BW", options.rules_version);
  std::uint64_t last = 0;
  registers::Problems failed;
  for (const registers::ImportLine& line : file->lines) {
    KIMBERLITE_ASSERT(line.number > last && line.last >= line.number, "lines are numbered in order");
    last = line.last;
    failed.insert({line.number, "WRONG_STATE"});
    if (line.fault) {
      KIMBERLITE_ASSERT(line.event == nullptr && !line.fault->message.empty(),
                        "an invalid line has an error message and no event");
      continue;
    }
    KIMBERLITE_ASSERT(!line.action.empty(), "a valid line names its action");
    const auto fault = cli::shape_fault(line, "BW");
    KIMBERLITE_ASSERT(!fault || !fault->message.empty(), "the error for a malformed event has a message");
    if (line.event == nullptr || fault) continue;
    const auto again = event_from_json(event_to_json(*line.event));
    KIMBERLITE_ASSERT(again && again->SerializeAsString() == line.event->SerializeAsString(),
                      "an event can be written and read again");
  }
  KIMBERLITE_ASSERT(!registers::failed_rows(text, options, *file, failed).empty(), "the failed lines can be exported");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text = fuzz::text_of(data, size);
  const registers::ReadingOptions ndjson{.format = registers::ImportFormat::kNdjson};
  check(text, ndjson);
  check(text, {});
  for (const std::string& sheet : {text, fuzz::apply_edits(kWriteOffs, data, size)})
    check(sheet, {.party = "BW", .rules_version = kNewestRulesVersion});
  check(fuzz::apply_edits(kRegister, data, size), {.party = "BW"});
  check(fuzz::apply_edits(kAnnotated, data, size), {.party = "BW"});
  for (const char* party : {"BW", "IN"})
    check(fuzz::apply_edits(kReexports, data, size), {.party = party, .rules_version = kNewestRulesVersion});
  check(fuzz::apply_edits(kStatistics, data, size), {.signers = {"BW"}});
  const auto map = registers::parse_register_map(text, "columns.toml");
  KIMBERLITE_ASSERT(map || !map.error().message.empty(), "the error for an invalid column map has a message");
  check(fuzz::apply_edits(kNdjson, data, size), ndjson);
  check(fuzz::apply_edits(kCsv, data, size), {});
  const std::string response =
      registers::handle_reader_request("{\"file\":\"a.csv\"}\n" + fuzz::apply_edits(kRegister, data, size));
  KIMBERLITE_ASSERT(parse_object(response, "answer").has_value(), "the response to the web console is a JSON object");
  return 0;
}
