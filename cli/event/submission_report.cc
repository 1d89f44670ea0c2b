#include "cli/event/submission_report.h"

#include <boost/json.hpp>
#include <functional>
#include <string>
#include <utility>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/key_review.h"
#include "cli/terminal/colour.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/warnings/membership_warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

/// Returns the outcome of an event that the ledger has accepted. A proposal or a signature counts as accepted only if
/// its correction is known to have taken effect.
std::string outcome_of_accepted(const EventSubmission& submission) {
  const auto& correction = submission.correction();
  const bool is_done = !submission.is_correction() || submission.action() == "correct.reject" ||
                       (correction && correction->state() == v1::CORRECTION_STATE_APPLIED);
  return is_done ? "accepted" : "proposed";
}

Explanation refusal_for_terminal(const EventSubmission& submission, const Explanation& message) {
  const Remedy& remedy = message.remedy();
  Explanation shown(with_commands(message.cause()),
                    Remedy(remedy.text().transform(with_commands), remedy.corrections(), remedy.field()));
  if (remedy.corrections().empty() || submission.number().empty() || submission.action() == "cert.issue") return shown;
  const std::string& lost = submission.event().certificate_replace().replaces();
  const std::string& number = lost.empty() ? submission.number() : lost;
  shown.add_remedy("`kimberlite correct " + number + "` lists what you can do now.");
  return shown;
}

ExitCode print_repeated_correction(const Context& context, const EventSubmission& submission) {
  const v1::CorrectionRecord& correction = submission.correction().value();
  if (context.options.json)
    context.out << json::object{{"outcome",
                                 correction.state() == v1::CORRECTION_STATE_PENDING ? "proposed" : "unchanged"},
                                {"action", submission.action()},
                                {"number", submission.number()},
                                {"correction", prepare::review_to_json(correction)}}
                << '\n';
  else
    context.out << "This is already on the ledger, so nothing was sent."
                << (submission.action() == "correct.undo" ? " To undo a further step, give another --cause.\n" : "\n")
                << correction_status(correction) << '\n';
  return ExitCode::kOk;
}

/// Returns the texts for the JSON key "warnings". Released programs look for a missing proof of possession either there
/// or under "doubts", so both keys list it.
json::array listed_warnings(const EventSubmission& submission) {
  json::array texts(submission.safety_warnings().begin(), submission.safety_warnings().end());
  for (const prepare::EventWarning& warning : submission.advice().warnings)
    if (warning.name == prepare::kNoProof) texts.emplace_back(warning.text);
  return texts;
}

/// Prints whether the ledger accepted or refused the event, and returns the exit code. `more` has further members for
/// the JSON output.
ExitCode print_submission_result(const Context& context, EventSubmission& submission, const Verdict& verdict,
                                 bool dry_run, const json::object& more = {}) {
  const std::string outcome = outcome_of_accepted(submission);
  const auto& correction = submission.correction();
  if (context.options.json) {
    json::object object{{"outcome", verdict.refusal ? "refused" : (dry_run ? "would be " : "") + outcome},
                        {"action", submission.action()},
                        {"number", submission.number()},
                        {"envelope_id", verdict.id.hex()},
                        {"node", verdict.node},
                        {"event", event_to_json(submission.event())}};
    prepare::add_to_json(submission.advice(), object);
    if (const auto& allocation = submission.allocation()) object["allocation"] = prepare::to_json(*allocation);
    if (submission.plaintext()) object["plaintext"] = event_to_json(*submission.plaintext());
    if (json::array warnings = listed_warnings(submission); !warnings.empty()) object["warnings"] = std::move(warnings);
    if (verdict.refusal) {
      object["reason"] = verdict.refusal->reason;
      object["field"] = verdict.refusal->field;
      object["message"] = verdict.refusal->message.text();
    } else {
      if (correction) object["correction"] = prepare::review_to_json(*correction);
      object["height"] = verdict.height;
      object["log_index"] = verdict.log_index;
      if (const std::string id = dry_run ? "" : submission.created_id(); !id.empty()) object["created_id"] = id;
      if (const std::string id = dry_run ? "" : submission.certificate_id(); is_recorded_id(id)) object["id"] = id;
    }
    if (!verdict.refusal && !submission.attachments().empty()) object["documents"] = submission.attachments().to_json();
    object.insert(more.begin(), more.end());
    context.out << object << '\n';
  }
  if (verdict.refusal) {
    const Reason reason = reason_from_name(verdict.refusal->reason).value_or(Reason::BAD_REQUEST);
    return context.report(Error{reason, json_field_path(verdict.refusal->field),
                                refusal_for_terminal(submission, verdict.refusal->message)},
                          ExitCode::kRefused);
  }
  if (dry_run) {
    if (!context.options.json) context.out << "The ledger would accept this event. Nothing was sent.\n";
    return ExitCode::kOk;
  }
  if (!context.options.json) {
    context.out << (outcome == "accepted" ? coloured(outcome, Colour::kGood, context.out) : outcome) << ' '
                << submission.action() << (submission.number().empty() ? "" : " of ") << submission.number()
                << ": final in block " << verdict.height << ", log entry " << verdict.log_index << "\nenvelope "
                << verdict.id.hex() << '\n';
    if (submission.is_correction())
      context.out << (correction ? correction_status(*correction)
                                 : "The correction could not be read, and may still be pending. Check the record with "
                                   "`kimberlite show`.")
                  << '\n';
    if (const std::string next_step_text = submission.next_step_text(); !next_step_text.empty())
      context.out << next_step_text << '\n';
    submission.attachments().print_result(context.out);
  }
  if (!context.out.flush())
    // Standard output failed, so report the envelope id on standard error.
    context.err << outcome << "; envelope " << verdict.id.hex() << '\n';
  return ExitCode::kOk;
}

/// Prints the result of `key replace`, and reviews the keys that the old root key has left behind. `print_result` takes
/// further members for the JSON output.
ExitCode report_key_replacement(const Context& context, const std::string& party, const Verdict& verdict,
                                const EventArguments& arguments,
                                const std::function<void(json::object)>& print_result) {
  if (!context.options.json) print_result({});
  KeyReviewArguments choices = arguments.key_review;
  choices.party = party;
  choices.yes = arguments.yes;
  context.out.flush();
  const auto review = review_keys(context, choices, &verdict);
  if (context.options.json) print_result(review ? json::object{{"key_review", *review}} : json::object());
  // Only participants have keys below their top-level key.
  if (review || review.error().reason == Reason::NOT_FOUND) return ExitCode::kOk;
  context.err << "warning: the root key was replaced, but the review of the other keys failed. Do not replace the key "
                 "again. Run `kimberlite key review --as "
              << party << "` instead.\n";
  if (!choices.revoke_since.empty()) return context.report(review.error());
  context.err << "warning: " << printable(review.error().to_string()) << '\n';
  return ExitCode::kOk;
}

/// Prints the result of a `document add` that needed no event.
ExitCode print_unchanged_document(const Context& context, const EventSubmission& submission, bool dry_run) {
  const Attachments& added = submission.attachments();
  if (context.options.json) {
    context.out << json::object{{"outcome", "unchanged"},
                                {"action", submission.action()},
                                {"documents", added.to_json()}}
                << '\n';
    return ExitCode::kOk;
  }
  context.out << "The ledger already lists this document with these readers, so no event is needed.\n";
  if (!dry_run) added.print_result(context.out);
  return ExitCode::kOk;
}

}  // namespace

ExitCode report_submission(const Context& context, EventSubmission& submission, const Verdict& verdict,
                           const EventArguments& arguments) {
  if (submission.repeats_correction()) return print_repeated_correction(context, submission);
  if (submission.was_unnecessary()) return print_unchanged_document(context, submission, arguments.dry_run);
  if (submission.action() == kReplaceEvent && !verdict.refusal && !arguments.dry_run)
    return report_key_replacement(context, submission.party(), verdict, arguments, [&](const json::object& more) {
      print_submission_result(context, submission, verdict, false, more);
    });
  return print_submission_result(context, submission, verdict, arguments.dry_run);
}

std::optional<ExitCode> resume_key_replacement(const Context& context, const EventArguments& arguments) {
  if (arguments.dry_run || !arguments.save.empty()) return std::nullopt;
  // After a failure, the ordinary submission reports what is missing.
  const auto time = find_recent_replacement(context, arguments.party, arguments.first).value_or(std::nullopt);
  if (!time) return std::nullopt;
  return report_key_replacement(context, arguments.party, Verdict{}, arguments, [&](json::object result) {
    result["outcome"] = "unchanged";
    result["action"] = kReplaceEvent;
    if (context.options.json)
      context.out << result << '\n';
    else
      context.out << "The root key was already replaced at " << format_time(*time)
                  << ", with this new recovery key, so it is NOT replaced again.\n";
  });
}

}  // namespace kimberlite::cli
