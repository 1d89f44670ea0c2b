#include "cli/event/submission_report.h"

#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/event_review.h"
#include "cli/event/key_review.h"
#include "cli/event/next_step.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/colour.h"
#include "node/facts/concerns/assessor.h"
#include "node/guidance/actions.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/transaction.h"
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
std::string outcome_of_accepted(const EventSession& session, const SubmittedEvent& submission) {
  const auto& correction = submission.correction;
  const bool is_done = !is_correction(session, submission.event) || submission.action() == "correct.reject" ||
                       (correction && correction->state() == v1::CORRECTION_STATE_APPLIED);
  return is_done ? "accepted" : "proposed";
}

Explanation refusal_for_terminal(const SubmittedEvent& submission, const Explanation& message) {
  const Remedy& remedy = message.remedy();
  Explanation shown(with_commands(message.cause()),
                    Remedy(remedy.text().transform(with_commands), remedy.corrections(), remedy.field()));
  if (remedy.corrections().empty() || submission.number().empty() || submission.action() == "cert.issue") return shown;
  const std::string& lost = submission.event.certificate_replace().replaces();
  const std::string number = lost.empty() ? submission.number() : lost;
  shown.add_remedy("`kimberlite correct " + number + "` lists what you can do now.");
  return shown;
}

ExitCode print_repeated_correction(const Context& context, const SubmittedEvent& submission) {
  const v1::CorrectionRecord& correction = submission.review.repeated.value();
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
json::array listed_warnings(const SubmittedEvent& submission) {
  json::array texts(submission.cautions.begin(), submission.cautions.end());
  for (const prepare::EventWarning& warning : submission.review.advice.warnings)
    if (warning.name == prepare::kNoProof) texts.emplace_back(warning.text);
  return texts;
}

/// Returns the id that the certificate has after the accepted event.
std::string certificate_id_after(EventSession& session, const SubmittedEvent& submission) {
  std::string number = submission.number();
  if (const auto& correction = submission.correction)
    return correction->state() == v1::CORRECTION_STATE_APPLIED ? correction->after().certificate().number() : number;
  if (submission.action() != "cert.record") return number;
  const auto id = session.ledger.read_stored(submission.party, [&](const StateReader& state) {
    return ledger::own_recording(ledger::recordings_of(ledger::Transaction(state), number), submission.party);
  });
  return id ? id->value_or(number) : number;
}

/// Returns a hint on who acts next, and how, or "".
std::string next_step_after(EventSession& session, const SubmittedEvent& submission) {
  const auto& correction = submission.correction;
  if (is_correction(session, submission.event) && (!correction || correction->state() != v1::CORRECTION_STATE_APPLIED))
    return {};
  const auto read = [&](const auto& use) { return session.ledger.read_stored(submission.party, use); };
  const auto from_ledger = [&](const StateReader& state) {
    return next_step(state, submission.event, submission.party, std::string(submission.key.view()));
  };
  const std::string_view action = submission.action();
  std::string text = read(from_ledger).value_or(next_step(action));
  const std::string& admitted = submission.event.participant_admit().code();
  const auto has_viewing_key = [&](const StateReader& state) {
    return state.get("viewing-key/" + admitted).has_value();
  };
  if (session.values && !admitted.empty() && !read(has_viewing_key).value_or(false))
    text += (text.empty() ? "Next: " : "\nNext: ") + admitted +
            " registers its viewing key, without which it cannot issue or confirm certificates (kimberlite key "
            "rotate-viewing --as " +
            admitted + ").";
  const std::string id = text.empty() ? certificate_id_after(session, submission) : "";
  // After the report of a forgery, the usual next step would release the suspect goods.
  if (id.empty() || action == "incident.report") return text;
  const auto is_stopped = [&](const StateReader& state) {
    return std::ranges::any_of(certificates_named(state, id), [&](const v1::CertificateRecord& record) {
      return facts::Assessor(state, session.ledger_time).own(record).level() == facts::ConcernLevel::kStop;
    });
  };
  // An assessment takes several requests, which an ordinary step does not need.
  const bool may_have_stop = submission.review.advice.concerns.level() == facts::ConcernLevel::kStop ||
                             action == "cert.second_paper" || action == "cert.contest";
  const bool has_stop = may_have_stop && read(is_stopped).value_or(true);
  const auto from_certificate = [&](const StateReader& state) -> std::string {
    const std::vector<v1::CertificateRecord> records = certificates_named(state, id);
    if (records.empty()) return "";
    return next_step(records.front(), guidance::unconnected_sides(state, records.front()),
                     has_feature(session.rules_version, RulesFeature::kCorrections), has_stop,
                     guidance::lacks_export_note(state, session.ledger_time, records.front()));
  };
  return read(from_certificate).value_or("");
}

/// Prints whether the ledger accepted or refused the event, and returns the exit code. `more` has further members for
/// the JSON output.
ExitCode print_submission_result(EventSession& session, const SubmittedEvent& submission,
                                 const json::object& more = {}) {
  const Context& context = session.context;
  const Verdict& verdict = submission.verdict;
  const bool dry_run = session.arguments.dry_run;
  const std::string outcome = outcome_of_accepted(session, submission);
  const auto& correction = submission.correction;
  if (context.options.json) {
    json::object object{{"outcome", verdict.refusal ? "refused" : (dry_run ? "would be " : "") + outcome},
                        {"action", submission.action()},
                        {"number", submission.number()},
                        {"envelope_id", verdict.id.hex()},
                        {"node", verdict.node},
                        {"event", event_to_json(submission.event)}};
    prepare::add_to_json(submission.review.advice, object);
    if (const auto& allocation = submission.review.allocation) object["allocation"] = prepare::to_json(*allocation);
    if (submission.is_encrypted) object["plaintext"] = event_to_json(submission.review.event);
    if (json::array warnings = listed_warnings(submission); !warnings.empty()) object["warnings"] = std::move(warnings);
    if (verdict.refusal) {
      object["reason"] = verdict.refusal->reason;
      object["field"] = verdict.refusal->field;
      object["message"] = verdict.refusal->message.text();
    } else {
      if (correction) object["correction"] = prepare::review_to_json(*correction);
      object["height"] = verdict.height;
      object["log_index"] = verdict.log_index;
    }
    if (!verdict.refusal && !dry_run) {
      const auto created = session.ledger.read_stored(
          submission.party, [&](const StateReader& state) { return created_id_of(state, submission.event); });
      if (created && !created->empty()) object["created_id"] = *created;
      if (const std::string id = certificate_id_after(session, submission); is_recorded_id(id)) object["id"] = id;
    }
    if (!verdict.refusal && !session.attachments.empty()) object["documents"] = session.attachments.to_json();
    object.insert(more.begin(), more.end());
    context.out << object << '\n';
  }
  if (verdict.refusal) {
    Error error = verdict.refusal->error();
    if (error.reason == Reason::MISSING_FIELD && json_field_path(error.field) == "id" &&
        session.arguments.texts.contains("--id"))
      error.message.add_remedy("Add it with --id.");
    return context.report(
        Error{error.reason, json_field_path(error.field), refusal_for_terminal(submission, error.message)},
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
    if (is_correction(session, submission.event))
      context.out << (correction ? correction_status(*correction)
                                 : "The correction could not be read, and may still be pending. Check the record with "
                                   "`kimberlite show`.")
                  << '\n';
    if (const std::string next_step_text = next_step_after(session, submission); !next_step_text.empty())
      context.out << next_step_text << '\n';
    session.attachments.print_result(context.out);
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
ExitCode print_unchanged_document(const Context& context, const Attachments& added, bool dry_run) {
  context.print({{"outcome", "unchanged"}, {"action", kDocumentAddEvent}, {"documents", added.to_json()}},
                "The ledger already lists this document with these readers, so no event is needed.\n");
  if (!dry_run && !context.options.json) added.print_result(context.out);
  return ExitCode::kOk;
}

}  // namespace

ExitCode report_submission(EventSession& session, const SubmittedEvent& submission) {
  const Context& context = session.context;
  switch (submission.delivery) {
    case Delivery::kSaved:
      context.err << "Saved the signed event to " << session.arguments.save
                  << " without submitting it. The file is valid for one day. Submit it with `kimberlite send`.\n";
      session.attachments.print_upload_instructions(context.err);
      context.print_saved(session.arguments.save);
      return ExitCode::kOk;
    case Delivery::kDeclined:
      context.err << "Nothing was sent.\n";
      return ExitCode::kUsage;
    case Delivery::kRepeatedCorrection:
      return print_repeated_correction(context, submission);
    case Delivery::kUnchangedDocument:
      return print_unchanged_document(context, session.attachments, session.arguments.dry_run);
    case Delivery::kDecided:
      break;
  }
  if (submission.action() != kReplaceEvent || submission.verdict.refusal || session.arguments.dry_run)
    return print_submission_result(session, submission);
  return report_key_replacement(context, submission.party, submission.verdict, session.arguments,
                                [&](const json::object& more) { print_submission_result(session, submission, more); });
}

std::optional<ExitCode> resume_key_replacement(const Context& context, const EventArguments& arguments) {
  if (arguments.dry_run || !arguments.save.empty()) return std::nullopt;
  // After a failure, the ordinary submission reports what is missing.
  const auto time = find_recent_replacement(context, arguments.party, arguments.first).value_or(std::nullopt);
  if (!time) return std::nullopt;
  return report_key_replacement(context, arguments.party, Verdict{}, arguments, [&](json::object result) {
    result["outcome"] = "unchanged";
    result["action"] = kReplaceEvent;
    context.print(result, "The root key was already replaced at " + format_time(*time) +
                              ", with this new recovery key, so it is NOT replaced again.\n");
  });
}

}  // namespace kimberlite::cli
