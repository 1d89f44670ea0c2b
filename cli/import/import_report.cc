#include "cli/import/import_report.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <absl/strings/str_join.h>
#include <array>
#include <deque>

#include "cli/terminal/table.h"
#include "node/prepare/consequences.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/warnings/repeat_finder.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::size_t kLinesShown = 100;

std::string tenths(double seconds) {
  const auto whole = static_cast<std::uint64_t>(seconds * 10);
  return std::to_string(whole / 10) + "." + std::to_string(whole % 10);
}

struct OutcomeKind {
  std::string_view text;
  std::uint64_t ImportReport::* count;  ///< null if the lines are counted by action or by party
};
/// In the order of LineOutcome.
constexpr auto kOutcomeKinds = std::to_array<OutcomeKind>({
    {"accepted", &ImportReport::accepted},
    {"refused", &ImportReport::refused},
    {"in the genesis document", &ImportReport::in_genesis},
    {"not understood", nullptr},
    {"no key to sign with", nullptr},
    {"recorded, on hold", &ImportReport::held},
    {"stopped", &ImportReport::stopped},
    {"accepted, not in effect", &ImportReport::not_in_effect},
});

std::string outcome_text(const LineResult& result) {
  const std::string text(kOutcomeKinds.at(static_cast<std::size_t>(result.outcome)).text);
  return result.outcome == LineOutcome::kRefused ? text + " " + result.reason : text;
}

/// Prints a table of the failed lines. It has a column for the expected outcome only if `with_expectations` is true.
void print_failed_lines(const std::vector<LineResult>& failed, bool with_expectations, std::ostream& out) {
  std::vector<std::string> headers{">line", "event", "number"};
  if (with_expectations) headers.emplace_back("expected");
  headers.insert(headers.end(), {"result", "message"});
  Table table(std::move(headers), kLinesShown);
  for (const LineResult& result : failed) {
    std::vector<std::string> cells{std::to_string(result.line), result.action, result.subject};
    if (with_expectations) cells.push_back(result.expected);
    cells.insert(cells.end(), {outcome_text(result), result.text()});
    table.add(std::move(cells));
  }
  table.print_section(
      with_expectations ? "Rows whose result is not the one that the file expects:" : "Rows that were not accepted:",
      out);
}

/// Prints a table of the lines for which `texts_of` returns any text. Prints nothing if there are none.
template <typename TextsOf>
void print_line_texts(const std::deque<AdvisedLine>& lines, std::string_view title, const std::string& column,
                      const TextsOf& texts_of, std::ostream& out) {
  Table table({">line", "event", "number", column}, kLinesShown);
  for (const AdvisedLine& result : lines)
    if (const std::vector<std::string> texts = texts_of(result); !texts.empty())
      table.add({std::to_string(result.line), result.action, result.subject, absl::StrJoin(texts, " ")});
  table.print_section(title, out);
}

/// Returns the line's notes, or else its checks and stops. The stops that kept the line out are in its message.
std::vector<std::string> concern_texts(const AdvisedLine& result, bool wants_notes) {
  const std::vector<std::string> stops = prepare::describe_stops(result.advice());
  facts::Concerns selected;
  for (const facts::Concern& concern : result.concerns) {
    const bool is_in_message = std::ranges::count(stops, facts::describe(concern)) > 0;
    if ((concern.level == facts::ConcernLevel::kNote) == wants_notes && !is_in_message)
      selected.list.push_back(concern);
  }
  return facts::concern_lines(selected);
}

bool is_repeat_unchecked(const prepare::EventWarning& warning) {
  return warning.name == prepare::kRepeatUnchecked;
}

}  // namespace

void ImportAdvice::add(const LineResult& result) {
  const facts::Concerns& concerns = result.advice.concerns;
  unchecked.missing.insert(concerns.missing.begin(), concerns.missing.end());
  unchecked.hidden.insert(concerns.hidden.begin(), concerns.hidden.end());
  AdvisedLine kept{result.line,
                   result.action,
                   result.subject,
                   result.advice.warnings,
                   concerns.list,
                   result.advice.stops,
                   result.advice.releases_goods};
  if (has_unchecked_repeats) std::erase_if(kept.warnings, is_repeat_unchecked);
  has_unchecked_repeats = has_unchecked_repeats || std::ranges::any_of(kept.warnings, is_repeat_unchecked);
  if (!kept.warnings.empty() || !concerns.list.empty()) lines.push_back(std::move(kept));
}

void ImportAdvice::add_to(json::object& report) const {
  facts::add_to_json(unchecked, report);
  if (!uncompared.empty()) report["uncompared"] = json::value_from(uncompared);
  report["doubts"] = json::array();
  for (const AdvisedLine& result : lines) {
    json::object own;
    prepare::add_to_json(result.advice(), own);
    for (const std::string_view list : {"doubts", "concerns"})
      for (json::value& entry : own.at(list).get_array()) {
        json::object line{{"line", result.line}, {"action", result.action}, {"number", result.subject}};
        for (auto& [key, value] : entry.get_object()) line[key] = std::move(value);
        report.at(list).get_array().push_back(std::move(line));
      }
  }
}

void ImportAdvice::print_checks(std::ostream& out) const {
  const auto checks = [](const AdvisedLine& result) { return concern_texts(result, false); };
  print_line_texts(lines, "Check the goods of these rows:", "concern", checks, out);
  if (const std::string text = facts::describe_unchecked(unchecked); !text.empty()) out << '\n' << text << '\n';
  if (has_unchecked_repeats) out << '\n' << prepare::repeat_unchecked_warning().text << '\n';
  if (!uncompared.empty()) out << '\n';
  for (const auto& [column, rows] : uncompared)
    out << "The column " << column << " was not compared in " << format_rows(rows)
        << ", because the certificate on the ledger does not state it.\n";
}

void ImportAdvice::print_rows(std::ostream& out) const {
  const auto warnings = [](const AdvisedLine& result) {
    std::vector<std::string> texts;
    if (std::ranges::count(result.stops, prepare::kWithdrawn) > 0) return texts;  // It is among the failed rows.
    for (const prepare::EventWarning& warning : result.warnings)
      if (!is_repeat_unchecked(warning)) texts.push_back(warning.text);
    return texts;
  };
  const auto notes = [](const AdvisedLine& result) { return concern_texts(result, true); };
  print_line_texts(lines, "Check these rows, which have warnings:", "warning", warnings, out);
  print_line_texts(lines, "Rows with notes:", "note", notes, out);
}

std::string time_mismatch_notice(std::uint64_t lines) {
  return format_rows(lines) + (lines == 1 ? " has" : " have") +
         " a time (field t) that differs from the ledger's clock. The ledger records the time at which it\n"
         "accepts an event, and uses t only to date a certificate that has no issue_date. To replay past events\n"
         "at their original times, create a replay network that begins before them:\n"
         "`kimberlite network create --clock replay --begin DATE`.\n";
}

void ConfidentialCounts::add_to(json::object& report) const {
  report["dropped_prices"] = json::value_from(dropped_prices);
  report["prices_not_compared"] = unchecked_prices;
  report["viewing_keys"] = viewing_keys;
  report["review_texts_held_back"] = hidden_texts;
  report["review_texts_added"] = disclosed_texts;
}

void ConfidentialCounts::print_unchecked(std::ostream& out) const {
  if (unchecked_prices == 0) return;
  out << "\nThe price in " << format_rows(unchecked_prices)
      << " was not compared with the ledger, because the value there cannot be decrypted here.\nThe other fields "
         "agree. To compare prices, import again when your government's node responds, or add --viewing-keys.\n";
}

json::object LineResult::to_json() const {
  json::object object{{"line", line}, {"action", action}, {"stops", json::value_from(advice.stops)}};
  if (row_class) object["class"] = name_of(*row_class);
  return object;
}

void ImportReport::add_withdrawn(LineResult result, const prepare::EventWarning& warning, bool accepts) {
  result.row_class = prepare::RowClass::kChanged;
  comparison.add(result.line, *result.row_class);
  result.advice.warnings = {warning};
  if (!accepts) result.advice.stops = {prepare::kWithdrawn};
  // Release 0.5.0 reported a cancelled export only as a warning, where programs still look for it.
  if (accepts || warning.name != prepare::kWithdrawn) advice.add(result);
  if (accepts) return;
  result.outcome = LineOutcome::kStopped;
  result.expected = "accepted";
  result.message = warning.text + " To accept the difference, add --despite withdrawn.";
  uncount(result.line);
  ++lines;
  ++stopped;
  differing.push_back(std::move(result));
}

void ImportReport::print_differences(std::ostream& out) const {
  const auto lacks_cause = [](const LineResult& row) {
    return row.is_late && row.reason == reason_name(Reason::BAD_DATES);
  };
  if (std::ranges::any_of(differing, lacks_cause))
    out << "\nSome rows are entered late. To give one reason for all of them, add --late-cause REASON.\n";
  const auto any_row_has = [&](Reason reason) {
    return std::ranges::count(differing, reason_name(reason), &LineResult::reason) > 0;
  };
  if (any_row_has(Reason::ACKNOWLEDGEMENT_MISSING))
    out << "\nSome receipts wait for their traders. Import the file again once they have acknowledged the goods. To "
           "confirm earlier, give the reason in a column \"cause\". If your office never waits for traders, change "
           "its receipt policy with `kimberlite participant receipts`.\n";
  if (any_row_has(Reason::UNKNOWN_CERTIFICATE))
    out << "\nSome certificates are not on the ledger. Check their numbers, and do not release their goods. If the "
           "exporter has yet to enter them, import the file again afterwards.\n";
  comparison.print_missing(out);
}

void ImportReport::uncount(std::uint64_t line) {
  const auto count = line < accepted_as.size() ? std::exchange(accepted_as[line], nullptr) : nullptr;
  if (count == nullptr) return;
  --lines;
  --accepted;
  --(this->*count);
  if (count != &ImportReport::new_rows) --accepted_before;
}

void ImportReport::add(LineResult result) {
  if (result.row_class) comparison.add(result.line, *result.row_class);
  if (result.follows) uncount(result.line);
  if (confidential && result.is_price_unchecked && result.outcome == LineOutcome::kAccepted)
    ++confidential->unchecked_prices;
  resumed += result.resumed ? 1 : 0;
  on_ledger += result.on_ledger && result.outcome == LineOutcome::kAccepted ? 1 : 0;
  const bool is_known = (result.outcome == LineOutcome::kAccepted || result.outcome == LineOutcome::kNotInEffect) &&
                        (result.resumed || result.on_ledger);
  accepted_before += (is_known || result.outcome == LineOutcome::kInGenesis) && !result.differs ? 1 : 0;
  ++lines;
  if (const auto count = kOutcomeKinds.at(static_cast<std::size_t>(result.outcome)).count) ++(this->*count);
  if (result.outcome == LineOutcome::kAccepted && !is_known) ++new_rows;
  if (result.outcome == LineOutcome::kAccepted && !result.differs) {
    if (accepted_as.size() <= result.line) accepted_as.resize(result.line + 1);
    const auto known_as = result.resumed ? &ImportReport::resumed : &ImportReport::on_ledger;
    accepted_as[result.line] = is_known ? known_as : &ImportReport::new_rows;
  }
  if (result.outcome == LineOutcome::kNotUnderstood) ++not_understood[result.action];
  if (result.outcome == LineOutcome::kNoKey) ++without_key[result.party];
  const bool unsent = result.outcome == LineOutcome::kNotUnderstood || result.outcome == LineOutcome::kNoKey;
  left_out += unsent && !result.differs ? 1 : 0;
  if (result.outcome != LineOutcome::kStopped) result.advice.stops.clear();
  if (result.outcome == LineOutcome::kAccepted || result.outcome == LineOutcome::kStopped ||
      result.outcome == LineOutcome::kNotInEffect || result.has_recorded)
    advice.add(result);
  // A refusal can have another cause than the concern, which would then surprise the user at the second attempt.
  else if (result.outcome == LineOutcome::kRefused && result.differs)
    advice.add({.line = result.line,
                .action = result.action,
                .subject = result.subject,
                .advice = {.concerns = result.advice.concerns}});
  if (result.differs) differing.push_back(std::move(result));
}

ExitCode ImportReport::exit_code() const {
  if (stopped_by) return done() > 0 ? ExitCode::kPartlyDone : exit_code_of(stopped_by->reason);
  // A file that expects a proposal to be accepted says nothing about its other signatures.
  return differing.empty() && (not_in_effect == 0 || has_expectations) ? ExitCode::kOk : ExitCode::kVerdictsDiffer;
}

json::object ImportReport::to_json() const {
  json::array list;
  for (const auto& result : differing) {
    json::object& row = list.emplace_back(result.to_json()).get_object();
    row.insert({{"number", result.subject},
                {"expected", result.expected},
                {"got", outcome_text(result)},
                {"message", result.text()}});
  }
  json::object report{{"finished", !stopped_by},
                      {"accepted", accepted},
                      {"new", new_rows},
                      {"refused", refused},
                      {"in_genesis", in_genesis},
                      {"resumed", resumed},
                      {"on_ledger", on_ledger},
                      {"acknowledgements", acknowledgements},
                      {"recorded", recorded},
                      {"shipped", shipped},
                      {"held", held},
                      {"stopped", stopped},
                      {"not_in_effect", not_in_effect},
                      {"clock_advances", clock_advances},
                      {"other_times", time_mismatches},
                      {"detours", failovers},
                      {"lines", lines},
                      {"left_out", left_out},
                      {"not_understood", json::value_from(not_understood)},
                      {"without_key", json::value_from(without_key)},
                      {"differing", std::move(list)},
                      {"seconds", seconds}};
  advice.add_to(report);
  comparison.add_to(report);
  history.add_to(report);
  if (confidential) confidential->add_to(report);
  return report;
}

void ImportReport::print(std::ostream& out) const {
  FieldList fields;
  const auto count = [](std::uint64_t number) { return number == 0 ? std::string() : format_count(number); };
  fields.add("rows accepted", format_count(accepted));
  fields.add("of these, new", format_count(new_rows));
  fields.add("of these, already on the ledger", count(on_ledger));
  fields.add("rows refused", format_count(refused));
  fields.add("rows recorded but on hold", count(held));
  fields.add("rows stopped", count(stopped));
  fields.add("corrections not in effect", count(not_in_effect));
  fields.add("printed certificates recorded", count(recorded));
  fields.add("certificates shipped", count(shipped));
  fields.add("rows already in the genesis document", count(in_genesis));
  fields.add("rows already sent by an earlier run", count(resumed));
  fields.add("importer acknowledgements added", count(acknowledgements));
  if (confidential) {
    fields.add("viewing keys registered", count(confidential->viewing_keys));
    fields.add("review texts sent as digests", count(confidential->hidden_texts));
    fields.add("review texts added after publication", count(confidential->disclosed_texts));
  }
  fields.add("clock advances", count(clock_advances));
  fields.add("submitted through another node", count(failovers));
  for (const auto& [action, number] : not_understood)
    fields.add("rows with the unknown event " + action, format_count(number));
  for (const auto& [party, number] : without_key)
    fields.add(party.empty() ? "rows that need --as" : "rows without a signing key for " + party, format_count(number));
  fields.add("of these, skipped", count(left_out));
  if (has_expectations)
    fields.add("rows with the expected result", format_count(as_expected()) + " of " + format_count(lines - left_out));
  fields.add("time", tenths(seconds) + " s");
  fields.print(out);
  comparison.print_counts(out);
  if (time_mismatches > 0) out << '\n' << time_mismatch_notice(time_mismatches);
  if (confidential) confidential->print_unchecked(out);
  history.print(out, false);
  advice.print_checks(out);
  print_failed_lines(differing, has_expectations, out);
  print_differences(out);
  advice.print_rows(out);
  if (stopped_by) out << "\nThe import did not finish. Run the same command again to submit only the remaining rows.\n";
}

}  // namespace kimberlite::cli
