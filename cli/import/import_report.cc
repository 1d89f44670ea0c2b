#include "cli/import/import_report.h"

#include <ranges>
#include <utility>

#include <absl/strings/str_join.h>

#include "cli/terminal/table.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::size_t kLinesShown = 100;

std::string tenths(double seconds) {
  const auto whole = static_cast<std::uint64_t>(seconds * 10);
  return std::to_string(whole / 10) + "." + std::to_string(whole % 10);
}

std::string outcome_text(const LineResult& result) {
  switch (result.outcome) {
    case LineOutcome::kAccepted:
      return "accepted";
    case LineOutcome::kRefused:
      return "refused " + result.reason;
    case LineOutcome::kInGenesis:
      return "in the genesis document";
    case LineOutcome::kNotUnderstood:
      return "not understood";
    case LineOutcome::kNoKey:
      return "no key to sign with";
  }
  return {};
}

json::object counts_to_json(const std::map<std::string, std::uint64_t>& counts) {
  json::object object;
  for (const auto& [name, count] : counts) object[name] = count;
  return object;
}

void print_omitted_count(std::size_t lines, std::ostream& out) {
  if (lines > kLinesShown) out << "and " << format_count(lines - kLinesShown) << " more; --json lists all\n";
}

}  // namespace

json::array line_warnings_to_json(const std::vector<LineResult>& lines_with_warnings) {
  json::array list;
  for (const LineResult& result : lines_with_warnings)
    for (json::value& warning : guidance::warnings_to_json(result.warnings)) {
      json::object line{{"line", result.line}, {"action", result.action}, {"number", result.subject}};
      for (auto& [key, value] : warning.get_object()) line[key] = std::move(value);
      list.push_back(std::move(line));
    }
  return list;
}

void print_line_warnings(const std::vector<LineResult>& lines_with_warnings, std::ostream& out) {
  if (lines_with_warnings.empty()) return;
  out << "\nLook at these lines once more:\n";
  Table table({">line", "event", "number", "what looks odd"});
  for (const LineResult& result : lines_with_warnings | std::views::take(kLinesShown)) {
    std::vector<std::string> texts;
    for (const guidance::EventWarning& warning : result.warnings) texts.push_back(warning.text);
    table.add({std::to_string(result.line), result.action, result.subject, absl::StrJoin(texts, " ")});
  }
  table.print(out);
  print_omitted_count(lines_with_warnings.size(), out);
}

std::string time_mismatch_notice(std::uint64_t lines) {
  return format_count(lines) + (lines == 1 ? " line says" : " lines say") +
         " with t when it happened. The ledger's clock does not go back: it records when it takes an event.\n"
         "A certificate without issue_date is dated by t. To try a file of the past, make a replay network that "
         "begins\n"
         "before it: `kimberlite network new --clock replay --begin DATE`.\n";
}

void ImportReport::add(LineResult result) {
  resumed += result.resumed ? 1 : 0;
  on_ledger += result.on_ledger ? 1 : 0;
  ++lines;
  switch (result.outcome) {
    case LineOutcome::kAccepted:
      ++accepted;
      break;
    case LineOutcome::kRefused:
      ++refused;
      break;
    case LineOutcome::kInGenesis:
      ++in_genesis;
      break;
    case LineOutcome::kNotUnderstood:
      ++not_understood[result.action];
      break;
    case LineOutcome::kNoKey:
      ++without_key[result.party];
      break;
  }
  const bool unsent = result.outcome == LineOutcome::kNotUnderstood || result.outcome == LineOutcome::kNoKey;
  left_out += unsent && !result.differs ? 1 : 0;
  if (result.outcome == LineOutcome::kAccepted && !result.warnings.empty()) lines_with_warnings.push_back(result);
  if (result.differs) differing.push_back(std::move(result));
}

ExitCode ImportReport::exit_code(const std::optional<Error>& stopped_by) const {
  if (stopped_by) return done() > 0 ? ExitCode::kPartlyDone : exit_code_of(stopped_by->reason);
  return differing.empty() ? ExitCode::kOk : ExitCode::kVerdictsDiffer;
}

json::object ImportReport::to_json() const {
  json::array list;
  for (const auto& result : differing) {
    list.push_back(json::object{{"line", result.line},
                                {"action", result.action},
                                {"number", result.subject},
                                {"expected", result.expected},
                                {"got", outcome_text(result)},
                                {"message", result.text()}});
  }
  return {{"finished", finished},
          {"accepted", accepted},
          {"refused", refused},
          {"in_genesis", in_genesis},
          {"resumed", resumed},
          {"on_ledger", on_ledger},
          {"acknowledgements", acknowledgements},
          {"clock_advances", clock_advances},
          {"other_times", time_mismatches},
          {"detours", failovers},
          {"lines", lines},
          {"left_out", left_out},
          {"not_understood", counts_to_json(not_understood)},
          {"without_key", counts_to_json(without_key)},
          {"differing", std::move(list)},
          {"doubts", line_warnings_to_json(lines_with_warnings)},
          {"seconds", seconds}};
}

void ImportReport::print(std::ostream& out) const {
  FieldList fields;
  const auto count = [](std::uint64_t number) { return number == 0 ? std::string() : format_count(number); };
  fields.add("accepted", format_count(accepted));
  fields.add("refused", format_count(refused));
  fields.add("in the genesis document", count(in_genesis));
  fields.add("of these from an earlier run", count(resumed));
  fields.add("of these entered by somebody else before", count(on_ledger));
  fields.add("importers' acknowledgements", count(acknowledgements));
  fields.add("clock advances", count(clock_advances));
  fields.add("submitted through another node", count(failovers));
  for (const auto& [action, number] : not_understood) fields.add("not understood: " + action, format_count(number));
  for (const auto& [party, number] : without_key) fields.add("no key of " + party, format_count(number));
  fields.add("left out of these", count(left_out));
  fields.add("verdicts as expected",
             format_count(lines - left_out - differing.size()) + " of " + format_count(lines - left_out));
  fields.add("time", tenths(seconds) + " s");
  fields.print(out);
  if (time_mismatches > 0) out << '\n' << time_mismatch_notice(time_mismatches);
  if (!differing.empty()) {
    out << "\nLines that differ from what was expected:\n";
    Table table({">line", "event", "number", "expected", "got", "message"});
    for (const auto& result : differing) {
      if (&result - differing.data() >= static_cast<std::ptrdiff_t>(kLinesShown)) break;
      table.add({std::to_string(result.line), result.action, result.subject, result.expected, outcome_text(result),
                 result.text()});
    }
    table.print(out);
    print_omitted_count(differing.size(), out);
  }
  print_line_warnings(lines_with_warnings, out);
  if (!finished) out << "\nNot all lines were done: run the same command again, it submits only what is missing.\n";
}

}  // namespace kimberlite::cli
