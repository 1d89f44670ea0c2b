#include "cli/event/event_signing.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <filesystem>
#include <span>
#include <system_error>
#include <utility>

#include "cli/event/offline_checks.h"
#include "cli/event/price_encryption.h"
#include "cli/event/review_texts.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/trader_messages.h"
#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/state_key.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/request/completion_request.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// Runs a Preparer on the ledger as the signer of one event sees it.
struct CommandPreparer {
  EventSession& session;
  const SignedEvent& subject;
  facts::Audience audience = {};
  StateChanges assumed = {};  ///< the effects of the envelope's earlier events
  RemoteState founding = genesis_records(session.genesis);
  prepare::Preparer preparer{
      make_lookups(session.config, session.context.timeout_ms(), session.status ? session.status->final_height() : 0)};

  /// Returns the result of `use(const prepare::LedgerView&)`, or the errors of the nodes.
  template <typename Use>
  auto read(const Use& use) {
    const auto with_view = [&](const StateReader& records) {
      const facts::StateView changed = facts::state_with(records, assumed);
      const StateReader& state = assumed.empty() ? records : changed;
      const auto with_prices = [&](const StateReader& shown) {
        return use(prepare::LedgerView{state, state, shown, session.ledger_time, audience, &founding.reader(),
                                       !session.status});
      };
      if (session.values && prepare::involves_correction(subject.event))
        return with_prices(session.values->revealed(state));
      // An event without a price must not wait for the signer's own node.
      if (!session.values || !prepare::needs_prices(subject.event)) return with_prices(state);
      return with_prices(RevealedState(state, session.values->opener()));
    };
    return session.status ? session.ledger.read_stored(subject.party, with_view) : founding.read(with_view);
  }

  /// Calls Preparer::explain(). Without a refusal, a dry run supplies it. REQUIRES: the session is online.
  std::optional<prepare::WriteOffMove> find_move(std::optional<Error>& refusal) {
    const prepare::LedgerStatus status(*session.status);
    const prepare::DryRun run{subject.party, subject.key, status.block, status.chain_id,
                              TimeMs{session.genesis.genesis->genesis_time_ms()}};
    const auto find = [&](const prepare::LedgerView& view) -> std::optional<prepare::WriteOffMove> {
      if (!refusal) {
        const auto changes = prepare::dry_run_unsigned(view.stored, run, subject.event);
        if (changes) return std::nullopt;
        refusal = changes.error();
      }
      refusal->field = json_field_path(refusal->field);
      return preparer.explain(view, {subject.event, run.party, run.key, run.chain_id, run.block}, *refusal);
    };
    return read(find).value_or(std::nullopt);
  }
};

Result<Signer> key_of_draft(EventSession& session, const EventDraft& draft) {
  const EventArguments& arguments = session.arguments;
  SignerHints hints{draft.party, arguments.holder, session.ledger_time};
  if (!session.assumes_rules()) hints.rules_version = session.rules_version;
  if (std::error_code status; event_name(draft.event) == "node.ready")
    hints.holder = std::filesystem::is_regular_file(arguments.first, status) ? arguments.first : "";
  auto signer = arguments.with_recovery_key ? session.wallet.recovery_key(draft.party)
                                            : session.signers().key_for(draft.event, hints);
  if (session.status && needs_correction_key(draft.event)) {
    if (!signer) TRY(session.submitter.check_records_current());
    if (!signer || session.context.options.json) return signer;
    const bool is_root = session.wallet.top_level_key_file(signer->party) == "root.key";
    const std::string name = signer->holder.empty() ? (is_root ? "ROOT key of " : "key of ") + signer->party
                                                    : "key of the office " + signer->holder;
    session.context.err << "This command signs with the " << printable(name) << ".\n";
  }
  if (signer || signer.error().reason != Reason::BAD_REQUEST || session.wallet.has_key(draft.party)) return signer;
  // The user has probably chosen the wrong party.
  if (const std::string held = absl::StrJoin(session.wallet.parties(), ", "); !held.empty())
    signer.error().message.add_remedy("The command would sign for " + draft.party +
                                      ", but the home folder has keys only for " + held +
                                      ". Name the signing party with --as.");
  return signer;
}

/// The ledger accepts a key as its own recovery key, but a thief of that key could then keep control.
Result<void> check_recovery_key_differs(const v1::Event& event, const PublicKey& signing_key) {
  if (event_name(event) != "key.replace" && event_name(event) != "key.seal") return {};
  if (text_at(event_to_json(event), "next_digest") != sha256(signing_key.view()).hex()) return {};
  return fail(Reason::BAD_REQUEST, "next_digest", "a root key cannot be its own recovery key, so nothing was sent",
              "Create another with `kimberlite keys new`. If you have already replaced the root key, continue with "
              "`kimberlite key review`.");
}

/// Lets the review read the signer's prices, and replaces unpublished text in `event` with its digest.
Result<void> begin_confidential(EventSession& session, const std::string& party, v1::Event& event) {
  const Context& context = session.context;
  if (!has_confidential_values(session.genesis)) {
    if (session.arguments.findings_file.empty()) return {};
    return fail(Reason::NOT_CONFIDENTIAL, "--findings",
                "this network has plaintext values, so the findings are on the ledger", "Omit this option.");
  }
  TRY_ASSIGN(session.values,
             ValueReader::create(context.options, session.status ? session.config : ClientConfig(), &session.genesis));
  session.values->read_as_signer(party);
  ReviewTextOptions options{.findings_file = session.arguments.findings_file, .is_dry_run = session.arguments.dry_run};
  if (session.status) options.fetch_proven = proven_records(session.config, session.genesis, context.timeout_ms());
  TRY_ASSIGN(event, protect_review_text(event, options, context.err));
  return {};
}

/// Returns the cert.void_record for --replaces, and sets `changes` to its effects.
Result<v1::Event> void_replaced_record(EventSession& session, SignedEvent& recording, StateChanges& changes) {
  const std::string replaced = absl::AsciiStrToUpper(session.arguments.replaced_record);
  if (!is_certificate_id(replaced))
    return fail(Reason::MALFORMED_NUMBER, "--replaces", invalid_number_message(replaced));
  // With corrections, either event could stay pending.
  if (has_feature(session.rules_version, RulesFeature::kCorrections))
    return fail(Reason::BAD_REQUEST, "--replaces", "this network corrects a record in place",
                "Run `kimberlite correct certificate`. If the number was mistyped, record the right one first, and "
                "then run `kimberlite correct cancel`.");
  TRY_ASSIGN(auto record, session.ledger.certificate(recording.party, replaced));
  v1::CertificateVoidRecord voiding;
  voiding.set_number(record.number());
  voiding.set_cause("replaced by a new record of " + event_certificate_number(recording.event));
  recording.warn(session.context, "if the new record is accepted, " + record.number() +
                                      " is voided with its receipt, which you must then confirm again");
  // The ledger's refusal of the envelope explains why another certificate cannot be voided.
  if (!ledger::require_recorded(record)) return make_event(voiding);
  const auto void_locally = [&](const StateReader& state) {
    facts::RulesView rules(state, session.ledger_time);
    ledger::void_recording(rules.context(), record);
    rules.context().transaction.store(ledger::key_of<v1::CertificateRecord>(record.number()), record);
    return std::move(rules.context().transaction).take_changes();
  };
  TRY_ASSIGN(changes, session.ledger.read_stored(recording.party, void_locally));
  return make_event(voiding);
}

/// Fails if the event has a stop. An event that is refused anyway fails only for a price in its text.
Result<void> check_not_stopped(CommandPreparer& command) {
  const prepare::Review& review = command.subject.review;
  if (review.advice.stops.empty()) return {};
  std::string stops;
  for (const std::string& text : prepare::describe_stops(review.advice))
    stops += text + (text.ends_with('.') ? " " : ". ");
  if (std::ranges::count(review.advice.stops, prepare::kPriceInText) > 0)
    return fail(Reason::TEXT_IS_CONFIDENTIAL, kNumbersArgument, "nothing was signed",
                stops + "If it is no price, run the command for each number alone.");
  std::optional<Error> refusal = review.refusal;
  if (!refusal) command.find_move(refusal);
  if (refusal) return {};
  return fail(Reason::WRONG_STATE, kNumbersArgument,
              event_certificate_number(review.event) + " was left out, because it needs a decision of its own",
              stops + "To go ahead, run the command for that number alone.");
}

/// Sets the review and the event to sign. Returns the events that must precede it in its envelope.
Result<std::vector<v1::Event>> review_draft(EventSession& session, const EventDraft& draft, const Signer& signer,
                                            std::span<const v1::Event> documents, SignedEvent& result) {
  CommandPreparer command{session, result};
  // A trader's messages are for the officers of its government.
  if (event_kind_named(event_name(draft.event))->option->signed_by() != v1::EventOption::TRADER)
    command.audience = signers_audience(session.config, session.context.timeout_ms(), signer, session.genesis.chain_id);
  std::vector<v1::Event> before;
  if (!session.arguments.replaced_record.empty()) {
    TRY_ASSIGN(auto voiding, void_replaced_record(session, result, command.assumed));
    before.push_back(std::move(voiding));
  }
  const prepare::Office office{.holder = signer.holder,
                               .day = local_civil_day(),
                               .party = signer.party,
                               .happens_today = session.arguments.save.empty()};
  const bool is_batch = session.arguments.is_batch;
  const prepare::Intention intention{.way = is_batch ? prepare::Way::kBatch : prepare::Way::kCommand,
                                     .event = draft.event,
                                     .typed = draft.typed,
                                     .office = office,
                                     .public_key = std::string(result.key.view()),
                                     .shares_reason = is_batch,  // One --cause covers all numbers.
                                     .documents = documents};
  TRY_ASSIGN(result.review, command.read([&](const auto& view) { return command.preparer.review(view, intention); }));
  if (!session.status) TRY(check_signable_offline(session.genesis, draft, result.review.event));
  TRY(encrypt_reviewed(session, draft, result));
  if (is_batch) TRY(check_not_stopped(command));

  const bool may_move =
      session.arguments.moves_write_offs || (can_move_write_offs(event_name(draft.event)) && session.asks());
  if (!may_move || !session.status || result.review.repeated) return before;
  std::optional<Error> refusal = result.review.refusal;
  const auto move = command.find_move(refusal);
  if (!move) return before;
  const auto review_again = [&](const auto& view) { return command.preparer.review_after(*move, view, intention); };
  TRY_ASSIGN(result.review, command.read(review_again));
  TRY(encrypt_reviewed(session, draft, result));
  return move->events;
}

}  // namespace

void SignedEvent::warn(const Context& context, std::string text) {
  context.err << "warning: " << printable(text) << '\n';
  cautions.push_back(std::move(text));
}

Result<SignedEvent> sign_draft(EventSession& session, EventDraft& draft) {
  v1::Event& event = draft.event;
  TRY_ASSIGN(const Signer signer, key_of_draft(session, draft));
  TRY(check_recovery_key_differs(event, signer.key->public_key()));
  if (session.status && event.has_certificate_issue())
    (void)call_any_node(session.config, session.context.timeout_ms(), [&](NodeClient& node) {
      return prefetch_draft(node, event_certificate_number(event), signer.party, event.certificate_issue().importer());
    });
  TRY(begin_confidential(session, signer.party, event));
  const AttachNetwork network{session.ledger_time,
                              session.assumes_rules() ? std::nullopt : std::optional(session.rules_version),
                              !session.status};
  TRY_ASSIGN(const auto documents, session.attachments.prepare(signer, network, event));
  SignedEvent result{.party = signer.party, .key = signer.key->public_key(), .event = event};
  TRY_ASSIGN(auto events, review_draft(session, draft, signer, documents, result));
  if (result.review.refusal || session.arguments.only_reviews) return result;
  events.push_back(result.event);
  events.insert(events.end(), documents.begin(), documents.end());
  result.envelope = sign_events(session.genesis.chain_id, signer, events,
                                TimeMs{session.ledger_time.value + kNotAfterMs}, random_nonce());
  return result;
}

Result<prepare::Review> review_signed(EventSession& session, const SignedEvent& subject, const v1::Event& shown) {
  CommandPreparer command{session, subject, office_audience(session.config, session.context.timeout_ms())};
  return command.read([&](const auto& view) { return command.preparer.review_signed(view, subject.party, shown); });
}

bool can_move_write_offs(std::string_view event) {
  constexpr std::string_view kEvents[] = {"cert.issue",   "correct.certificate", "correct.receipt",
                                          "correct.undo", "correct.cancel",      "stock.write_off"};
  return std::ranges::count(kEvents, event) > 0;
}

void name_obstacles(EventSession& session, const SignedEvent& refused, bool is_draft, RefusalText& refusal) {
  if (!session.status) return;
  std::optional error = refusal.error();
  const bool can_move = CommandPreparer{session, refused}.find_move(error).has_value();
  refusal.message = error->message;
  if (!can_move || session.arguments.moves_write_offs) return;
  refusal.message.add_remedy(is_draft && can_move_write_offs(event_name(refused.event))
                                 ? "Add --move-write-offs to do so."
                                 : "To do so, give the event as JSON to `kimberlite send --move-write-offs`.");
}

}  // namespace kimberlite::cli
