#include "cli/import/import_check.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/import/expectation.h"
#include "cli/import/genesis_line.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/rows/placeholders.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

/// Takes the place of a reason code for a row that the rules would accept.
constexpr std::string_view kStoppedReason = "STOPPED";

LineResult result_of(const registers::ImportLine& line, const Error& fault) {
  return {.line = line.number,
          .action = line.action,
          .outcome = LineOutcome::kRefused,
          .reason = std::string(reason_name(fault.reason)),
          .field = json_field_path(fault.field),
          .message = fault.message,
          .differs = true};
}

/// Returns an error if no local key can sign the line's event. Skips the events of the importing trader, who
/// is named only on the ledger.
std::optional<Error> key_fault(Signers& signers, const registers::ImportLine& line, const std::string& party) {
  if (!line.event || is_genesis_line(line) || is_signed_by_consignee(*line.event)) return std::nullopt;
  const auto signer = signers.key_for(*line.event, {.party = party, .is_of_batch = true});
  return signer ? std::nullopt : std::optional(signer.error());
}

/// Only the ledger can tell whether a printed certificate must be recorded, so the review shows every such record.
void add_uncompleted(const registers::ImportLine& line, const std::string& party, SigningReview& review) {
  if (!review.has_room_for(line.number)) return review.omit(line.number);
  if (line.printed && line.printed->event) review.add(line.number, review_uncompleted(line.printed->as_line(), party));
  review.add(line.number, review_uncompleted(line, party));
}

/// Without the ledger, the rows of a register can still be compared with each other.
void add_outliers(const ImportFile& file, const ImportOptions& options, ImportAdvice& advice) {
  std::vector<const v1::Event*> events;
  for (const registers::ImportLine& line : file.lines)
    if (line.event) events.push_back(line.event.get());
  const auto outliers = prepare::outliers_among(events);
  for (const registers::ImportLine& line : file.lines)
    if (const auto found = outliers.find(line.event.get()); found != outliers.end() && options.selects(line.number))
      advice.lines.push_back({line.number, line.action, event_certificate_number(*line.event), found->second});
}

Table table_of_faults(const std::vector<LineResult>& faults, bool has_recorded) {
  Table table{{">line", "event", "reason", "field", "message"}};
  for (const auto& fault : faults)
    if (fault.has_recorded == has_recorded)
      table.add({std::to_string(fault.line), fault.action, fault.reason, fault.field, fault.message.text()});
  return table;
}

}  // namespace

json::object check_to_json(const ImportReport& check) {
  const auto record_only = std::ranges::count_if(check.differing, &LineResult::has_recorded);
  json::array list;
  for (const auto& fault : check.differing) {
    json::object& row = list.emplace_back(fault.to_json()).get_object();
    row.insert({{"reason", fault.reason}, {"field", fault.field}, {"message", fault.message.text()}});
  }
  json::object result{{"can_be_sent", check.as_expected()}, {"on_ledger", check.accepted_before},
                      {"left_out", check.left_out},         {"other_times", check.time_mismatches},
                      {"faults", std::move(list)},          {"review", check.review.to_json()}};
  if (record_only > 0) result["record_only"] = record_only;
  check.advice.add_to(result);
  check.comparison.add_to(result);
  check.history.add_to(result);
  if (check.confidential) check.confidential->add_to(result);
  return result;
}

void print_check(const ImportReport& check, std::ostream& out) {
  const auto record_only =
      static_cast<std::uint64_t>(std::ranges::count_if(check.differing, &LineResult::has_recorded));
  const std::uint64_t to_send = check.as_expected() - check.accepted_before;
  out << format_rows(to_send) << " can be sent" << (record_only > 0 ? " in full\n" : "\n");
  if (record_only > 0)
    out << format_rows(record_only) << " will record the printed certificate, but not confirm its receipt\n";
  if (check.accepted_before > 0)
    out << format_rows(check.accepted_before) << (check.accepted_before == 1 ? " is" : " are")
        << " already on the ledger, and will be skipped\n";
  if (check.left_out > 0) {
    out << format_count(check.left_out)
        << " will be skipped, because the event is unknown to this release or the signing key is not in the home "
           "folder\n";
  }
  check.comparison.print_counts(out);
  if (check.time_mismatches > 0) out << time_mismatch_notice(check.time_mismatches);
  if (check.confidential) check.confidential->print_unchecked(out);
  check.history.print(out, true);
  check.advice.print_checks(out);
  check.advice.print_rows(out);
  table_of_faults(check.differing, true).print_section("Rows that will be recorded, but not confirmed:", out);
  if (check.differing.size() > record_only) {
    if (!check.advice.lines.empty() || !check.history.empty() || record_only > 0)
      out << "\nRows that cannot be sent:\n";
    table_of_faults(check.differing, false).print(out);
  }
  check.print_differences(out);
}

ImportReport as_check(ImportReport report) {
  for (LineResult& fault : report.differing) {
    if (fault.outcome == LineOutcome::kStopped) fault.reason = kStoppedReason;
    if (fault.reason.empty() && fault.outcome != LineOutcome::kAccepted)
      fault.reason = reason_name(Reason::BAD_REQUEST);
    if (fault.outcome == LineOutcome::kAccepted)
      fault.message = "the ledger would accept this row, but the file expects \"" + fault.expected + "\"";
  }
  return report;
}

ImportReport check_lines_offline(const ImportFile& file, const ImportOptions& options, Signers* signers,
                                 std::set<std::string> paper_prefixes) {
  ImportReport check;
  check.comparison.add_missing(std::nullopt);
  check.review = SigningReview(options.reviewed_rows);
  for (const registers::ImportLine& line : file.lines) {
    if (line.event && line.action == "cert.record")
      paper_prefixes.insert(event_certificate_number(*line.event).substr(0, 2));
    if (!options.selects(line.number)) continue;
    const bool is_event = line.event || line.fault || is_genesis_line(line);
    std::optional<Error> fault = is_event ? shape_fault(line, options.party_of(line), paper_prefixes)
                                          : Error{Reason::BAD_REQUEST, "action", "this event is unknown",
                                                  "Run `kimberlite help events` for a list."};
    const bool is_sound = !fault;
    if (is_sound && signers != nullptr) fault = key_fault(*signers, line, options.party_of(line));
    if (!fault && line.event) add_uncompleted(line, options.party_of(line), check.review);
    ++check.lines;
    if (!fault) continue;
    if (may_be_skipped(line) && (!is_event || is_sound))
      ++check.left_out;
    else
      check.differing.push_back(result_of(line, *fault));
  }
  if (file.reading && file.reading->kind == registers::SheetKind::kRegister) add_outliers(file, options, check.advice);
  return check;
}

}  // namespace kimberlite::cli
