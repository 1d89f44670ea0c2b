#include "cli/import/register_report.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <absl/strings/str_join.h>

#include "cli/terminal/table.h"
#include "kimberlite/v1/event.pb.h"
#include "node/guidance/warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/event.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

constexpr std::size_t kRowsShown = 5;

/// An empty state, for finding the warnings that need no ledger data.
class EmptyLedger : public StateReader {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view /*key*/) const override { return std::nullopt; }
};

void print_register_warnings(const std::vector<registers::ImportLine>& lines, std::ostream& out) {
  std::vector<const v1::Event*> events;
  for (const auto& line : lines)
    if (line.event) events.push_back(line.event.get());
  const guidance::Usual usual = guidance::usual_among(events);
  std::size_t warning_count = 0;
  for (const auto& line : lines) {
    if (!line.event) continue;
    for (const auto& warning :
         guidance::warnings_about(EmptyLedger(), *line.event, [&] { return std::optional(usual); }))
      if (++warning_count <= kRowsShown)
        out << "  line " << line.number << ", " << event_certificate_number(*line.event) << ": " << warning.text
            << '\n';
  }
  if (warning_count > kRowsShown) out << "  and " << warning_count - kRowsShown << " more\n";
}

/// Prints the skipped rows grouped by reason, such as "2 cancelled (line 5, 9)".
void print_left_out(const std::vector<registers::SkippedRow>& left_out, std::ostream& out) {
  const std::map<std::string_view, std::string_view> words{{"cancelled", "cancelled"},
                                                           {"total", "with totals"},
                                                           {"heading", "with repeated column headings"},
                                                           {"note", "with notes"},
                                                           {"number", "with only a certificate number"}};
  std::map<std::string_view, std::vector<std::uint64_t>> lines;
  for (const auto& [line, why] : left_out) lines[why].push_back(line);
  std::vector<std::string> groups;
  for (const auto& [why, these] : lines) {
    const std::span shown(these.data(), std::min(these.size(), kRowsShown));
    groups.push_back(format_count(these.size()) + " " + std::string(words.at(why)) + " (line " +
                     absl::StrJoin(shown, ", ") + (these.size() > kRowsShown ? ", ...)" : ")"));
  }
  if (!groups.empty()) out << "Skipped rows: " << absl::StrJoin(groups, "; ") << '\n';
}

}  // namespace

void print_columns(const registers::RegisterReading& reading, std::ostream& out) {
  out << "Each row of this register becomes one " << reading.map.event << " event. The columns are read as follows:\n";
  Table table({"column", "field", "example"});
  for (std::size_t at = 0; at < reading.map.columns.size(); ++at) {
    const auto& [name, key] = reading.map.columns[at];
    table.add({name, key.empty() ? "(ignored)" : key, reading.examples[at]});
  }
  for (const auto& [key, value] : reading.map.defaults) table.add({"(default value)", key, value});
  for (const std::string& key : reading.map.missing()) table.add({"(no column)", key, ""});
  table.print(out);
}

void print_totals(const ImportFile& file, std::ostream& out) {
  const registers::RegisterReading& reading = *file.register_read;
  const registers::Totals& totals = reading.totals;
  const EventKind& event = *event_kind_named(reading.map.event);
  out << format_count(totals.certificates) << (totals.certificates == 1 ? " certificate" : " certificates");
  for (const auto& [key, sum] : totals.sums)
    if (shape_of(*field_named(*event.type, key)) == Shape::kHundredths)
      out << ", " << format_hundredths_grouped(sum) << ' ' << (key == "usd" ? "USD" : key);
    else
      out << ", " << sum << ' ' << (sum == 1 && key.ends_with('s') ? key.substr(0, key.size() - 1) : key);
  if (totals.days) {
    out << ", " << format_date(totals.days->first);
    if (totals.days->second != totals.days->first) out << " to " << format_date(totals.days->second);
  }
  out << (totals.matching_totals > 0 ? ". The totals in the register match its rows.\n" : "\n");
  print_left_out(reading.skipped, out);
  print_register_warnings(file.lines, out);
}

void print_questions(const registers::RegisterReading& reading, const std::filesystem::path& file, std::ostream& out) {
  if (reading.questions.empty()) return;
  out << "\nAnswer these questions" << (file.empty() ? "" : " by editing " + file.string()) << ":\n";
  for (const registers::Question& question : reading.questions) {
    std::string answers;
    for (const std::string& choice : question.choices) answers += (answers.empty() ? "\"" : " or \"") + choice + "\"";
    if (question.part == "sheet") {
      out << "  " << question.text << " Choose one with --sheet " << answers << '\n';
      continue;
    }
    out << "  [" << question.part << "] \"" << question.name << "\" = " << (answers.empty() ? "\"...\"" : answers)
        << "\n      " << question.text << '\n';
  }
}

}  // namespace kimberlite::cli
