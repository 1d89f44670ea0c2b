#include "cli/event/event_submission.h"

#include <filesystem>
#include <utility>

#include "cli/event/confirmation.h"
#include "cli/event/earlier_attempt.h"
#include "cli/event/event_review.h"
#include "cli/event/pending_envelope.h"
#include "cli/event/price_encryption.h"
#include "cli/home/files.h"
#include "cli/nodes/record_pages.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "proto/base/json_object.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/file_kind.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

Result<EnvelopePtr> read_transaction_file(const std::string& file, const Digest& chain_id) {
  auto content = read_file(file);
  if (!content && content.error().reason == Reason::NOT_FOUND)
    return fail(Reason::BAD_REQUEST, "EVENT", "this is neither a JSON object nor an existing file",
                "Give an event in JSON, or a file that --save wrote.");
  TRY(content);
  if (const auto object = parse_object(*content, file); object && object->contains("action"))
    return fail(Reason::MALFORMED, file, "this file has an event in JSON, and not a signed one",
                "Give the JSON text in place of the file's name.");
  TRY_ASSIGN(const auto bytes,
             explain_wrong_file(restore_binary_file(*content, file), *content, FileKind::kTransaction, file));
  auto envelope = open_envelope(bytes, chain_id);
  if (envelope) return envelope;
  envelope = fail(envelope.error().reason, file,
                  "this is not a valid transaction file of this network (" + envelope.error().message.text() + ")",
                  "Sign the event again with --save, in a home folder with this network's genesis.json.");
  return explain_wrong_file(std::move(envelope), *content, FileKind::kTransaction, file);
}

/// These refusals have the same exit code and JSON, whether they come from the client or the ledger.
Result<RefusalText> as_ledgers_refusal(const Error& error) {
  using enum Reason;
  if (error.reason != UNKNOWN_TRADER && error.reason != SOURCE_OVERDRAWN && error.reason != TOO_COSTLY &&
      error.reason != DUPLICATE_NUMBER && error.reason != BAD_AMOUNT)
    return std::unexpected(error);
  return RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
}

/// Sends the envelope, and keeps it for a repeated command until its outcome is known.
Result<Verdict> submit_and_keep(EventSession& session, const SignedEvent& subject, const PendingEnvelope& pending) {
  auto kept = keep_for_retry(subject);
  if (kept) kept = pending.store(subject.envelope);
  if (!kept)
    session.context.err
        << "warning: could not save a copy of the envelope. If no response arrives, check the outcome with "
           "`kimberlite tx` before you send the event again. "
        << kept.error().to_string() << '\n';
  auto verdict = session.submitter.submit(subject.envelope, subject.party);
  if (verdict) pending.remove();
  return verdict;
}

/// Names the closest registered trader, or the key file that the ledger does not know.
void reword_refusal(const EventSession& session, const SignedEvent& refused, RefusalText& refusal) {
  const std::string& party = refused.party;
  if (event_name(refused.event) == "key.replace" && refusal.reason == reason_name(Reason::UNKNOWN_KEY))
    refusal.message =
        Explanation("keys/" + party + "/next.key is not the recovery key that is registered for " + party,
                    "Compare the digests from `kimberlite query keys party=" + party +
                        "` and `kimberlite keys show`. If you still have the root key, you can register this "
                        "file as the recovery key with `kimberlite key set-recovery`.");
  if (refusal.reason != reason_name(Reason::UNKNOWN_TRADER)) return;
  v1::CertificateRecordPrinted recording;
  refused.event.other().UnpackTo(&recording);
  const v1::CertificateIssue& issue = refused.event.certificate_issue();
  const std::pair<std::string, std::string> named[] = {{party, recording.importer_trader()},
                                                       {party, issue.exporter_trader()},
                                                       {issue.importer(), issue.importer_trader()}};
  prepare::TraderDirectory traders(record_lister(session.config, session.context.timeout_ms()));
  for (const auto& [participant, trader] : named) {
    if (trader.empty() || traders.is_registered(participant, trader).value_or(true)) continue;
    refusal.message = Explanation(prepare::describe_unregistered(participant, trader, traders.all()),
                                  refusal.field.ends_with("importer_trader")
                                      ? "Correct the pseudonym, or omit it if the importer is not enrolled."
                                      : Remedy());
    return;
  }
}

/// Sends the envelope if the user agrees. `pending` is null for a signed file, which is safe to send again.
Result<Delivery> confirm_and_send(EventSession& session, SubmittedEvent& result, const PendingEnvelope* pending) {
  // A refused publication would still have shown the findings to a node, and a refused document its file.
  const bool discloses =
      (session.values && event_name(result.event) == "review.publish") || !session.attachments.empty();
  if (session.arguments.dry_run || (discloses && pending != nullptr && !result.earlier)) {
    TRY_ASSIGN(result.verdict, session.predict_verdict(result.envelope));
    if (session.arguments.dry_run || result.verdict.refusal) return Delivery::kDecided;
  }
  if (session.asks() && !result.is_recorded() && !confirm_sending(session.context, result.review.advice))
    return Delivery::kDeclined;
  TRY(session.attachments.upload());
  TRY_ASSIGN(result.verdict, pending != nullptr ? submit_and_keep(session, result, *pending)
                                                : session.submitter.submit(result.envelope, result.party));
  session.ledger.invalidate_all();
  if (result.verdict.refusal) {
    if (pending != nullptr) reword_refusal(session, result, *result.verdict.refusal);
    return Delivery::kDecided;
  }
  const auto stored = [&](const StateReader& state) {
    return correction_in(session, state, result.event, result.verdict.id);
  };
  if (is_correction(session, result.event))
    result.correction = session.ledger.read_stored(result.party, stored).value_or(std::nullopt);
  if (!session.attachments.empty()) session.attachments.count_copies();
  if (pending != nullptr && event_name(result.event) == "key.replace")
    if (auto moved = session.wallet.promote_recovery_key(result.party); !moved)
      session.context.err << moved.error().to_string() << '\n';
  return Delivery::kDecided;
}

Result<Delivery> deliver_draft(EventSession& session, const EventDraft& draft, const PendingEnvelope& pending,
                               SubmittedEvent& result) {
  const EventArguments& arguments = session.arguments;
  const bool needs_no_event = result.review.repeated || session.attachments.needs_no_event();
  if (session.will_send() && !needs_no_event) TRY(resume_earlier_attempt(session, pending, result));
  show_completion(session.context, result.review);
  if (result.review.refusal) {
    if (result.review.allocation) TRY(session.submitter.check_records_current());
    TRY_ASSIGN(result.verdict.refusal, as_ledgers_refusal(*result.review.refusal));
    return Delivery::kDecided;
  }
  if (arguments.save.empty() && needs_no_event) {
    // An earlier command that got no response has taken effect, so its envelope must not replace a later one.
    if (!arguments.dry_run) pending.remove();
    if (result.review.repeated) return Delivery::kRepeatedCorrection;
    if (!arguments.dry_run) {
      TRY(session.attachments.upload());
      session.attachments.count_copies();
    }
    return Delivery::kUnchangedDocument;
  }
  if (result.is_recorded()) return confirm_and_send(session, result, &pending);
  show_event(session, result, result.review.event, &draft);
  result.correction = show_effects(session, result, &draft);
  if (arguments.dry_run || arguments.save.empty()) return confirm_and_send(session, result, &pending);
  // Offline, no node has confirmed the chain id for which the event was signed.
  if (const std::string layout = genesis_layout_warning(session.genesis); !session.status && !layout.empty())
    session.context.err << "warning: " << layout << '\n';
  TRY(replace_output_file(arguments.save, result.envelope.bytes));
  return Delivery::kSaved;
}

}  // namespace

Result<SubmittedEvent> submit_draft(EventSession& session, EventDraft draft) {
  TRY_ASSIGN(SignedEvent subject, sign_draft(session, draft));
  SubmittedEvent result{std::move(subject)};
  const PendingEnvelope pending(std::filesystem::path(session.context.options.home) / "unanswered", draft, result);
  TRY_ASSIGN(result.delivery, deliver_draft(session, draft, pending, result));
  if (!result.verdict.refusal) return result;
  name_obstacles(session, result, true, *result.verdict.refusal);
  advise_on_refused_attempt(pending, result, *result.verdict.refusal);
  return result;
}

Result<SubmittedEvent> submit_signed_file(EventSession& session, const std::string& file) {
  TRY_ASSIGN(const auto opened, read_transaction_file(file, session.genesis.chain_id));
  if (!session.arguments.party.empty() || !session.arguments.holder.empty() || !session.arguments.save.empty())
    return fail(Reason::BAD_REQUEST, file, "the file is already signed", "Omit --as, --office and --save.");
  const auto& events = opened->envelope().events();
  for (const v1::Event& event : events) TRY(open_event(event));
  TRY(session.connect());
  // A move of write-offs precedes the user's own event, and documents follow it.
  int own = event_name(events[0]) == "correct.write_off" ? events.size() - 1 : 0;
  while (own > 0 && event_name(events[own]) == kDocumentAddEvent) --own;
  SubmittedEvent result{{.party = opened->envelope().participant(),
                         .key = opened->key(),
                         .event = events[own],
                         .envelope = {opened->signed_bytes(), opened->id()}}};
  // Concerns may have arisen since the file was signed.
  TRY_ASSIGN(result.review, review_signed(session, result, result.event));
  for (const v1::Event& event : events) show_event(session, result, event, nullptr);
  result.correction = show_effects(session, result, nullptr);
  TRY_ASSIGN(result.delivery, confirm_and_send(session, result, nullptr));
  if (result.verdict.refusal) name_obstacles(session, result, false, *result.verdict.refusal);
  return result;
}

}  // namespace kimberlite::cli
