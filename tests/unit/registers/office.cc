#include "tests/unit/registers/office.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/failed_rows.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/text/event_json.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

std::string issue_in_words(const v1::CertificateIssue& issue) {
  std::string text = issue.number() + " " + issue.importer() + " " + format_hundredths(issue.weight_centicarats()) +
                     "ct $" + format_hundredths(issue.value_cents()) + " " + std::to_string(issue.parcels());
  for (const auto& goods : issue.hs_lines())
    text += " " + goods.code() + ":" + format_hundredths(goods.weight_centicarats());
  if (issue.issue_day() != 0) text += " of " + format_date(issue.issue_day());
  if (issue.expiry_day() != 0) text += " till " + format_date(issue.expiry_day());
  if (!issue.exporter_trader().empty()) text += " from " + issue.exporter_trader();
  if (!issue.importer_trader().empty()) text += " to " + issue.importer_trader();
  return text;
}

/// Returns the values of a JSON value in order, with those of nested objects in brackets.
std::string values_of(const boost::json::value& value) {
  std::vector<std::string> parts;
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_array()) {
    for (const auto& one : value.get_array()) parts.push_back(values_of(one));
    return absl::StrJoin(parts, "");
  }
  if (!value.is_object()) return boost::json::serialize(value);
  for (const auto& [key, one] : value.get_object()) parts.push_back(values_of(one));
  return "[" + absl::StrJoin(parts, " ") + "]";
}

std::string line_in_words(const ImportLine& line) {
  if (line.fault) return absl::StrCat("! ", line.number, " ", line.fault->field);
  if (!line.event) return absl::StrCat("! ", line.number, " unknown event");
  if (line.action == "cert.issue") return issue_in_words(line.event->certificate_issue());
  return line.actor + values_of(event_to_json(*line.event));
}

std::string cell_xml(const std::string& text, bool is_struck) {
  constexpr int kDaysFrom1900 = 25'569;
  const auto day = parse_date(text);
  const bool is_number = !text.empty() && text.find_first_not_of("0123456789.") == std::string::npos;
  const int style = (day ? 1 : 0) + (is_struck ? 2 : 0);
  if (day || is_number)
    return absl::StrCat("<c s='", style, "'><v>", day ? std::to_string(*day + kDaysFrom1900) : text, "</v></c>");
  if (text.starts_with('=')) return absl::StrCat("<c><f>", text.substr(1), "</f></c>");
  return absl::StrCat("<c s='", style, "' t='inlineStr'><is><t>", text, "</t></is></c>");
}

}  // namespace

Office::Office() {
  options.participants = {{"AO", "Angola"}, {"BW", "Botswana"}, {"EC", "European Community"}, {"IN", "India"}};
  options.party = "BW";
  options.signers = {"BW"};
}

std::string Office::read(std::string_view bytes) {
  options.saved = [this](const std::string& layout) -> Result<SavedMaps> {
    SavedMaps saved;
    for (const auto& [id, toml] : layouts_) {
      TRY_ASSIGN(auto map, parse_register_map(toml, id));
      if (id == layout) saved.own = map;
      saved.others.push_back(std::move(map));
    }
    return saved;
  };
  bytes_ = bytes;
  auto file = read_import(bytes, options);
  if (!file) return file.error().to_string();
  file_ = *std::move(file);
  const SheetReading& reading = *file_.reading;
  layouts_[reading.layout] = format_register_map(reading.map, reading.questions);
  std::string all;
  for (const ImportLine& line : file_.lines) all += line_in_words(line) + "\n";
  for (const Question& question : reading.questions)
    if (lists_missing_fields || question.why != "missing_field")
      all += absl::StrCat(question.blocking ? "?? " : "? ", question.part, " ", question.name, ": ",
                          std::string(question.why), "\n");
  for (const auto& [first, further] : reading.joined)
    all += absl::StrCat("+ ", first, " ", absl::StrJoin(further, " "), "\n");
  for (const auto& [line, why, entry] : reading.skipped) all += absl::StrCat("- ", line, " ", std::string(why), "\n");
  return all;
}

void Office::answer(const std::string& part, const std::string& name, const std::string& value) {
  std::string& toml = layouts_.at(file_.reading->layout);
  boost::json::object map = register_map_to_json(parse_register_map(toml, "saved").value());
  map.at(part).as_object()[name] = value;
  toml = format_register_map(register_map_from_json(map).value());
}

std::string Office::failed(const std::vector<std::uint64_t>& also) const {
  Problems problems;
  for (const ImportLine& line : file_.lines)
    if (line.fault || std::ranges::count(also, line.number) > 0) problems.insert({line.number, "wrong"});
  return failed_rows(bytes_, options, file_, problems);
}

std::string workbook_of(const std::string& text) {
  struct Sheet {
    std::string attributes;
    std::string rows;
    std::string merges;
  };
  std::vector<Sheet> sheets;
  for (const std::string& line : std::vector<std::string>(absl::StrSplit(text, '\n'))) {
    if (line.starts_with("#merge ")) {
      sheets.back().merges += "<mergeCell ref='" + line.substr(7) + "'/>";
    } else if (line.starts_with('#')) {
      const bool is_hidden = line.starts_with("#hidden ");
      sheets.push_back({"name='" + line.substr(is_hidden ? 8 : 1) + (is_hidden ? "' state='hidden'" : "'")});
    } else {
      if (sheets.empty()) sheets.push_back({"name='Register'"});
      const bool is_struck = line.starts_with('~');
      const bool is_hidden = line.starts_with('^');
      sheets.back().rows += is_hidden ? "<row hidden='1'>" : "<row>";
      for (const std::string& cell :
           std::vector<std::string>(absl::StrSplit(line.substr(is_struck || is_hidden ? 1 : 0), ',')))
        sheets.back().rows += cell_xml(cell, is_struck);
      sheets.back().rows += "</row>";
    }
  }
  const std::string types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";
  std::string names;
  std::string relations = "<Relationship Id='styles' Type='" + types + "styles' Target='styles.xml'/>";
  Parts parts;
  for (std::size_t at = 0; at < sheets.size(); ++at) {
    absl::StrAppend(&names, "<sheet ", sheets[at].attributes, " r:id='s", at, "'/>");
    absl::StrAppend(&relations, "<Relationship Id='s", at, "' Type='", types, "worksheet' Target='", at, ".xml'/>");
    parts.emplace_back(absl::StrCat("xl/", at, ".xml"),
                       absl::StrCat("<worksheet><sheetData>", sheets[at].rows, "</sheetData><mergeCells>",
                                    sheets[at].merges, "</mergeCells></worksheet>"));
  }
  parts.emplace_back("_rels/.rels", "<Relationships><Relationship Id='r' Type='" + types +
                                        "officeDocument' Target='xl/workbook.xml'/></Relationships>");
  parts.emplace_back("xl/workbook.xml", "<workbook xmlns:r='r'><sheets>" + names + "</sheets></workbook>");
  parts.emplace_back("xl/_rels/workbook.xml.rels", "<Relationships>" + relations + "</Relationships>");
  parts.emplace_back("xl/styles.xml",
                     "<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId='3' fontId='0'/>"
                     "<xf numFmtId='14' fontId='0'/><xf numFmtId='3' fontId='1'/><xf numFmtId='14' fontId='1'/>"
                     "</cellXfs></styleSheet>");
  return archive_of(parts);
}

}  // namespace kimberlite::registers::test
