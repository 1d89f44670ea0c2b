// The part of EventSubmission that submits a transaction file, which was signed on another machine.
#include "cli/event/confirmation.h"
#include "cli/event/event_submission.h"
#include "cli/home/files.h"
#include "cli/nodes/trader_messages.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/file_kind.h"

namespace kimberlite::cli {
namespace {

Result<EnvelopePtr> read_transaction_file(const std::string& file, const Digest& chain_id) {
  auto content = read_file(file);
  if (!content && content.error().reason == Reason::NOT_FOUND)
    return fail(Reason::BAD_REQUEST, "EVENT", "this is neither a JSON object nor an existing file",
                "Give an event in JSON, or a file that --save wrote.");
  TRY(content);
  TRY_ASSIGN(const auto bytes,
             explain_wrong_file(restore_binary_file(*content, file), *content, FileKind::kTransaction, file));
  auto envelope = open_envelope(bytes, chain_id);
  if (envelope) return envelope;
  envelope = fail(envelope.error().reason, file,
                  "this is not a valid transaction file of this network (" + envelope.error().message.text() + ")",
                  "Sign the event again with --save, in a home folder with this network's genesis.json.");
  return explain_wrong_file(std::move(envelope), *content, FileKind::kTransaction, file);
}

}  // namespace

Result<Verdict> EventSubmission::submit_file(const EventArguments& arguments) {
  TRY_ASSIGN(const auto opened, read_transaction_file(arguments.raw, genesis_.chain_id));
  if (!arguments.party.empty() || !arguments.holder.empty() || !save_.empty())
    return fail(Reason::BAD_REQUEST, arguments.raw, "the file is already signed", "Omit --as, --office and --save.");
  for (const v1::Event& event : opened->envelope().events()) TRY(open_event(event));
  TRY(fetch_ledger_time(0));
  party_ = opened->envelope().participant();
  signing_key_ = opened->key().view();
  event_ = opened->envelope().events(0);
  action_ = event_name(event_);
  number_ = event_certificate_number(event_);
  const SignedBytes envelope{opened->signed_bytes(), opened->id()};
  for (const v1::Event& event : opened->envelope().events()) show_to_signer(party_, event);
  review_correction(envelope);
  // Concerns may have arisen since the file was signed. Any further events only add documents.
  completion_.set_audience(office_audience(config_, context_.timeout_ms()));
  fetch_advice(event_);
  if (!context_.options.json) print_advice(context_, advice_);
  if (!is_routine_event(event_)) warn_about_quorum(party_, envelope);
  if (dry_run_) return run_dry_run(envelope);
  declined_ = prompts_user_ && !confirm_sending(context_, advice_);
  if (declined_)
    return fail(Reason::BAD_REQUEST, "", "the file was not sent, because you did not confirm it", Remedy::none());
  auto verdict = submitter_.submit(envelope, party_);
  read_correction(verdict);
  return verdict;
}

}  // namespace kimberlite::cli
