#include "cli/import/review/register_report.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <vector>

#include <absl/strings/str_join.h>

#include "cli/terminal/table.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/compound_headings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

using registers::SheetKind;

constexpr std::size_t kRowsShown = 5;
constexpr std::size_t kJoinedShown = 100;

std::string listed_lines(std::span<const std::uint64_t> lines) {
  return " (line " + absl::StrJoin(lines.first(std::min(lines.size(), kRowsShown)), ", ") +
         (lines.size() > kRowsShown ? ", ...)" : ")");
}

bool issues_and_ships(const registers::SheetReading& reading) {
  return reading.map.event == registers::kIssueEvent && reading.map.supplies(registers::kShipDateKey);
}

/// Prints the skipped rows grouped by reason, such as "2 cancelled (line 5, 9)".
void print_left_out(const registers::SheetReading& reading, std::ostream& out) {
  const std::map<std::string_view, std::string_view> words{{"cancelled", "cancelled"},
                                                           {"total", "with totals"},
                                                           {"hidden", "hidden"},
                                                           {"information", "listed only for information"},
                                                           {"heading", "with column headings"},
                                                           {"section", "below a heading or note that excludes them"},
                                                           {"no_figures", "without figures"},
                                                           {"no_receipt", "without a date of receipt"},
                                                           {"no_shipment", "without a date of shipment"},
                                                           {"no_write_off", "without a write-off"},
                                                           {"other_event", "of the other event"},
                                                           {"other_party", "of other participants"},
                                                           {"note", "with notes"},
                                                           {"number", "with only a certificate number"}};
  std::map<std::string_view, std::vector<std::uint64_t>> lines;
  std::vector<std::uint64_t> issued;
  for (const auto& row : reading.skipped) (reading.is_issued(row) ? issued : lines[row.why]).push_back(row.line);
  if (!issued.empty())
    out << "Issued, not shipped yet: " << format_count(issued.size()) << listed_lines(issued) << '\n';
  std::vector<std::string> groups;
  groups.reserve(lines.size());
  for (const auto& [why, these] : lines)
    groups.push_back(format_count(these.size()) + " " + std::string(words.at(why)) + listed_lines(these));
  if (!groups.empty()) out << "Skipped rows: " << absl::StrJoin(groups, "; ") << '\n';
}

/// Prints the groups of rows that make up one event, such as "lines 2+3, 7+8+9".
void print_joined(const registers::SheetReading& reading, std::ostream& out) {
  std::vector<std::string> groups;
  for (const auto& [first, further] : reading.joined)
    if (groups.size() < kJoinedShown) groups.push_back(std::to_string(first) + "+" + absl::StrJoin(further, "+"));
  if (groups.empty()) return;
  out << "Rows joined into one " << (reading.kind == SheetKind::kStatistics ? "report" : "certificate") << ": lines "
      << absl::StrJoin(groups, ", ");
  if (reading.joined.size() > kJoinedShown)
    out << " and " << format_count(reading.joined.size() - kJoinedShown) << " more groups";
  out << '\n';
}

/// Prints the ignored columns, with the reason for those that the user was not asked about, and the titles and notes.
void print_ignored(const registers::SheetReading& reading, std::ostream& out) {
  std::vector<std::string> columns;
  std::size_t ledger_columns = 0;
  for (const auto& [name, key] : reading.map.columns) {
    const std::string why(registers::answer_in(reading.map.ignored, name));
    if (key.empty() && registers::is_ledger_heading(name))
      ++ledger_columns;
    else if (key.empty())
      columns.push_back("\"" + name + (why.empty() || why == registers::kAnyText ? "\"" : "\" (" + why + ")"));
  }
  if (ledger_columns > 0)
    columns.push_back(format_count(ledger_columns) + " marked \"(ledger)\", which a download adds for information");
  if (!columns.empty()) out << "Ignored columns: " << printable(absl::StrJoin(columns, ", ")) << '\n';
  for (const auto& [line, text] : reading.texts)
    out << "Ignored text" << (line == 0 ? "" : " on line " + std::to_string(line)) << ": " << text << '\n';
}

void print_totals(const registers::SheetReading& reading, std::ostream& out) {
  const registers::Totals& totals = reading.totals;
  out << format_count(totals.events)
      << (reading.kind == SheetKind::kStatistics  ? " report"
          : reading.kind == SheetKind::kWriteOffs ? " write-off"
                                                  : " certificate")
      << (totals.events == 1 ? "" : "s");
  for (const auto& [key, sum] : totals.sums) {
    // A list of receipts may lack a column, whose figures are then taken from the certificates.
    if (sum == 0 && reading.kind != SheetKind::kStatistics) continue;
    const std::size_t flow = key.find('_');
    const bool is_part = key == "imported_carats" || key == "mined_carats";
    out << ", ";
    if (!registers::is_amount_key(key))
      out << sum << ' ' << (sum == 1 && key.ends_with('s') ? key.substr(0, key.size() - 1) : key);
    else
      out << format_hundredths_grouped(sum) << (key.ends_with("usd") ? " USD" : " carats")
          << (reading.kind == SheetKind::kStatistics ? " of " + key.substr(0, flow)
              : is_part                              ? " " + key.substr(0, flow)
                                                     : "");
  }
  if (totals.days) {
    out << ", " << format_date(totals.days->first);
    if (totals.days->second != totals.days->first) out << " to " << format_date(totals.days->second);
  }
  out << (totals.matching_totals > 0 ? ". The totals in the sheet match its rows.\n" : "\n");
}

}  // namespace

void print_columns(const registers::SheetReading& reading, std::ostream& out) {
  if (reading.kind == SheetKind::kStatistics)
    out << "This table holds statistics. The rows of each period become one report.";
  else
    out << "Each row of this register becomes one " << reading.map.event << " event.";
  if (registers::records_printed_certificates(reading.map.event, reading.rules_version))
    out << " If the exporter does not use\nthis ledger, the row first records the printed certificate (cert.record).";
  if (issues_and_ships(reading)) out << " If it has a date of shipment, a\ncert.ship event follows.";
  out << " The columns are read as follows:\n";
  Table table({"column", "field", "example"});
  for (std::size_t at = 0; at < reading.map.columns.size(); ++at) {
    const auto& [name, key] = reading.map.columns[at];
    if (key.empty() && registers::is_ledger_heading(name)) continue;
    table.add({name, key.empty() ? "(ignored)" : key, reading.examples[at]});
  }
  for (const auto& [key, value] : reading.map.defaults) table.add({"(default value)", key, value});
  for (const std::string& key : reading.map.missing()) table.add({"(no column)", key, ""});
  table.print(out);
}

void print_summary(const registers::SheetReading& reading, std::ostream& out) {
  out << "Event: " << (reading.kind == SheetKind::kEvents ? "named in each row" : reading.map.event)
      << (issues_and_ships(reading) ? ", then cert.ship if the row has a date of shipment\n" : "\n");
  if (reading.kind != SheetKind::kEvents) print_totals(reading, out);
  print_joined(reading, out);
  print_left_out(reading, out);
  print_ignored(reading, out);
  if (reading.kind == SheetKind::kWriteOffs && reading.map.supplies("cause"))
    out << "The remarks of new rows go on the ledger permanently, and editing them later changes nothing there.\n"
           "Other governments can read them, and on a public network anyone can. Leave out names and prices.\n";
}

void print_questions(const registers::SheetReading& reading, const std::filesystem::path& file, std::ostream& out) {
  if (reading.questions.empty()) return;
  const bool needs_file = !file.empty() && !std::ranges::all_of(reading.questions, &registers::Question::is_option);
  out << "\nAnswer these questions" << (needs_file ? " by editing " + file.string() : "") << ":\n";
  for (const registers::Question& question : reading.questions) {
    std::string answers;
    for (const std::string& choice : question.choices) answers += (answers.empty() ? "\"" : " or \"") + choice + "\"";
    if (question.is_option()) {
      out << "  " << question.text << " Choose with --" << question.part << ' ' << printable(answers) << '\n';
      continue;
    }
    out << "  [" << question.part << "] \"" << printable(question.name)
        << "\" = " << (answers.empty() ? "\"...\"" : printable(answers)) << "\n      " << printable(question.text)
        << '\n';
    if (question.suggested)
      out << "      Suggested: \"" << printable(*question.suggested) << "\", as you answered for other headings.\n";
  }
}

}  // namespace kimberlite::cli
