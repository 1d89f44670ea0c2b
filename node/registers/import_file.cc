#include "node/registers/import_file.h"

#include <algorithm>
#include <utility>

#include "node/registers/prepared_sheet.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/row_readers.h"
#include "node/registers/sheet/csv.h"
#include "node/registers/sheet/file_text.h"
#include "node/registers/stock/allocated_rows.h"
#include "node/registers/stock/write_off_map.h"
#include "node/registers/workbook.h"
#include "proto/base/json_object.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/schema.h"
#include "proto/text/event_countries.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kGenesisActor = "GENESIS";
constexpr std::size_t kFormatSniffBytes = 4096;  // format detection looks at this many bytes

std::vector<ImportLine> read_ndjson(std::string_view text) {
  std::vector<ImportLine> lines;
  std::uint64_t number = 0;
  while (!text.empty()) {
    const std::string_view row = take_line(text);
    ++number;
    if (row.find_first_not_of(" \t\r") == std::string_view::npos) continue;
    ImportLine& line = lines.emplace_back(ImportLine{.number = number, .last = number});
    if (!is_utf8(row)) {
      line.fault = Error{Reason::NOT_UTF8, "json", "the line is not valid UTF-8",
                         "Save the file as UTF-8, or name its encoding, as in --encoding windows-1252."};
    } else if (auto object = parse_object(row, "json")) {
      line.fields = std::move(*object);
    } else {
      line.fault = object.error();
    }
  }
  return lines;
}

/// Infers each field's decimal separator and date order from all lines of the file.
Notations notations_of(const std::vector<ImportLine>& lines) {
  FileNotationLearner learner;
  for (const ImportLine& line : lines) {
    const EventKind* event = event_kind_named(text_at(line.fields, "action"));
    if (event != nullptr) learner.add(line.fields, *event->type);
  }
  return learner.learned();
}

/// Fails if the text has too many lines that are not blank, or if none of them begins with '{' and ends with '}'.
Result<void> check_ndjson(std::string_view text) {
  std::size_t lines = 0;
  bool has_object = false;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view row = take_line(rest);
    const std::size_t first = row.find_first_not_of(" \t\r");
    if (first == std::string_view::npos) continue;
    if (++lines > kRowsMax) return too_many_rows_error();
    has_object = has_object || (row[first] == '{' && row[row.find_last_not_of(" \t\r")] == '}');
  }
  if (lines == 0 || has_object) return {};
  if (const char first = text[text.find_first_not_of(" \t\r\n")]; first == '[' || first == '{')
    return fail(Reason::BAD_REQUEST, "file", "no line of the file is a complete JSON object",
                "Put each event on its own line, as {...}, without enclosing brackets or commas between events.");
  return fail(Reason::BAD_REQUEST, "file", "no line of the file is a JSON object",
              "If the file is CSV, give it a name that ends in .csv, or use --format csv.");
}

/// Parses the `fields` of each line. In a spreadsheet (`of_sheet`), goods may be given as an HS code without amounts.
void read_events(ImportFile& file, const ParticipantNames& participants, bool of_sheet) {
  for (ImportLine& line : file.lines) read_line_metadata(line);
  file.has_expectations = std::ranges::any_of(file.lines, [](const ImportLine& line) { return !line.expect.empty(); });
  const Notations notations = notations_of(file.lines);
  FilledFieldSets field_sets;
  for (ImportLine& line : file.lines) {
    if (line.fault || event_kind_named(line.action) == nullptr || line.actor == kGenesisActor) continue;
    // An event sheet ignores unknown columns, one of which could have the sources.
    if (line.action == kWriteOffEvent && !of_sheet && line.expect.empty() && !line.fields.contains("sources"))
      line.fields.emplace(kAllocatedKey, true);
    parse_line_event(line, notations, field_sets, of_sheet);
    if (!line.event) continue;
    if (std::string notice = normalize_countries(participants, *line.event); !notice.empty())
      file.notices.insert(std::move(notice));
  }
}

Result<void> read_sheet(ImportFile& file, std::string_view bytes, const ReadingOptions& options) {
  TRY_ASSIGN(auto sheet, prepare_sheet(bytes, options));
  file.sheet = sheet.table.sheet;
  file.sheets = sheet.table.sheets;
  SheetReading& reading = file.reading.emplace(std::move(sheet.reading));
  if (reading.kind == SheetKind::kRegister) {
    file.lines = read_register_rows(std::move(sheet.table), options, reading);
  } else if (reading.kind == SheetKind::kWriteOffs) {
    file.lines = read_write_off_rows(std::move(sheet.table), options, reading);
  } else if (reading.kind == SheetKind::kStatistics) {
    file.lines = read_statistics_rows(sheet.table, options, reading);
  } else {
    file.lines = read_event_sheet(std::move(sheet.table), options, reading);
    read_events(file, options.participants, true);
  }
  suggest_answers(sheet.other_layouts, reading);
  file.notices.merge(reading.notices);
  std::ranges::sort(reading.skipped, {}, &SkippedRow::line);
  std::ranges::sort(reading.texts, {}, &ListedText::line);
  const RegisterMap& map = reading.map;
  if (reading.kind != SheetKind::kEvents || !map.notation.empty() || !map.rounding.empty() || !map.swapped.empty() ||
      !reading.joined.empty())
    file.digest = sha256(file.digest.view(), register_map_digest_input(map));
  return {};
}

}  // namespace

ImportFormat format_of(std::string_view file_name, std::string_view bytes) {
  const std::string name = to_upper_ascii(file_name);
  if (is_archive(bytes) || name.ends_with(".CSV") || name.ends_with(".TSV")) return ImportFormat::kSheet;
  if (name.ends_with(".NDJSON") || name.ends_with(".JSONL") || name.ends_with(".JSON")) return ImportFormat::kNdjson;
  const std::string_view text = trimmed(without_byte_order_mark(bytes.substr(0, kFormatSniffBytes)));
  return text.starts_with('{') || text.starts_with('[') ? ImportFormat::kNdjson : ImportFormat::kSheet;
}

Result<ImportFile> read_import(std::string_view bytes, const ReadingOptions& options) {
  if (bytes.size() > kFileBytesMax) {
    return fail(Reason::BAD_REQUEST, "file",
                "the file is larger than " + std::to_string(kFileBytesMax / (1024 * 1024)) + " MB",
                "Split it into smaller files.");
  }
  ImportFile file{.digest = sha256(bytes)};
  if (options.format == ImportFormat::kSheet) {
    TRY(explain_wrong_file(read_sheet(file, bytes, options), bytes, FileKind::kRegister, "file"));
  } else {
    TRY_ASSIGN(const auto text, text_of_file(bytes, options.source.encoding, options.source.name));
    TRY(check_ndjson(text));
    file.lines = read_ndjson(text);
    read_events(file, options.participants, false);
  }
  const auto is_data = [](const SkippedRow& row) {
    return row.why == "cancelled" || row.why == kHiddenRows || row.why == "information" || row.why == "no_receipt" ||
           row.why == "no_shipment";
  };
  const bool may_be_empty =
      file.reading && (file.reading->has_blocking_questions() || std::ranges::any_of(file.reading->skipped, is_data));
  if (file.lines.empty() && !may_be_empty)
    return fail(Reason::BAD_REQUEST, "file", "the file has no rows to import", "Check that it is the right file.");
  order_for_allocation(file.lines);
  return file;
}

}  // namespace kimberlite::registers
