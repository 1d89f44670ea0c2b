#include "cli/event/event_submission.h"

#include <algorithm>
#include <filesystem>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include "cli/event/acting_chair.h"
#include "cli/event/admission_offer.h"
#include "cli/event/confirmation.h"
#include "cli/event/corrections/pending_record.h"
#include "cli/event/event_fields.h"
#include "cli/event/membership_fields.h"
#include "cli/event/next_step.h"
#include "cli/event/offline_completion.h"
#include "cli/event/review_texts.h"
#include "cli/event/trader_names.h"
#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/home/signing.h"
#include "cli/import/line_completion.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/trader_messages.h"
#include "cli/signing/certificate_records.h"
#include "cli/signing/dry_run_ledger.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/lookups/recordings.h"
#include "node/prepare/warnings/connection_warnings.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/wall_clock.h"
#include "proto/confidential/prices.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_countries.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::string_view kRecordEvent = "cert.record";

/// Returns whether the event is about a certificate that already has a record, and an office or trader signs it.
bool has_certificate_signer(const EventKind& event) {
  return event.option->on() == "certificate/{number}" && event.option->signed_by() != v1::EventOption::OWN_KEY;
}

/// These refusals have the same exit code and JSON, whether they come from the client or the ledger.
Result<Verdict> outcome_without_signature(const Error& error) {
  using enum Reason;
  if (error.reason != UNKNOWN_TRADER && error.reason != SOURCE_OVERDRAWN && error.reason != TOO_COSTLY &&
      error.reason != DUPLICATE_NUMBER)
    return std::unexpected(error);
  Verdict verdict;
  verdict.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
  return verdict;
}

/// The ledger accepts a key as its own recovery key, but a thief of that key could then keep control.
Result<void> check_recovery_key_differs(const v1::Event& event, const std::string& signing_key) {
  if (event_name(event) != "key.replace" && event_name(event) != "key.seal") return {};
  if (text_at(event_to_json(event), "next_digest") != sha256(signing_key).hex()) return {};
  return fail(Reason::BAD_REQUEST, "next_digest", "a root key cannot be its own recovery key, so nothing was sent",
              "Create another with `kimberlite keys new`. If you have already replaced the root key, continue with "
              "`kimberlite key review`.");
}

}  // namespace

EventSubmission::EventSubmission(const Context& context, ClientConfig config, GenesisDocument genesis)
    : context_(context),
      genesis_(std::move(genesis)),
      wallet_(std::filesystem::path(context.options.home) / "keys", context.err),
      choice_(wallet_, genesis_),
      config_(config),
      submitter_(std::move(config), context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err),
      pending_(std::filesystem::path(context.options.home) / "unanswered"),
      tables_(make_table_lookup(config_)),
      completion_(submitter_, make_usual_figures_lookup(tables_)),
      encryption_(context, config_, genesis_),
      attachments_(context, genesis_, config_) {
  completion_.set_repeat_finder(prepare::RepeatFinder(tables_));
  completion_.set_declared_lots(prepare::DeclaredLots(record_lister(config_, context.timeout_ms())));
  completion_.set_trader_directory(prepare::TraderDirectory(record_lister(config_, context.timeout_ms())));
}

Result<std::string> EventSubmission::chair() {
  TRY_ASSIGN(const auto status,
             call_any_node(config_, context_.timeout_ms(), [](NodeClient& node) { return node.status(); }));
  TRY_ASSIGN(std::string code, fetch_acting_chair(config_, context_.timeout_ms(), TimeMs{status.ledger_time_ms()}));
  if (code.empty())
    return fail(Reason::BAD_REQUEST, "--as", "the ledger has no Chair, so this command has no default signer",
                "Name the signing party with --as.");
  return code;
}

/// Returns the participant that owns the certificate number's prefix, or "". Queries the ledger for prefixes that were
/// assigned after genesis.
std::string EventSubmission::exporter(const std::string& number) {
  if (std::string known = exporter_of(genesis_, number); !known.empty()) return known;
  const std::string key = "prefix/" + number.substr(0, number.find('-'));
  const auto value = call_any_node(config_, context_.timeout_ms(), [&](NodeClient& node) { return node.state(key); });
  v1::DatedRegister dated;
  if (!value || !value->found() || !dated.ParseFromString(value->value()) || dated.holders().empty()) return "";
  return dated.holders().rbegin()->participant();
}

/// Returns the party that signs: the value of --as, or else the party that the event implies.
Result<std::string> EventSubmission::party_for(const EventVerb& verb, const EventArguments& arguments) {
  using Option = v1::EventOption;
  if (!arguments.proposal.motion.empty() && arguments.party.empty())
    return fail(Reason::BAD_REQUEST, "--as", "a motion needs a proposer", "Name the proposing participant with --as.");
  if (verb.event->name == kRecordEvent) return recording_party(arguments);
  const Option::Signer signer = verb.event->option->signed_by();
  const bool by_importing_office = signer == Option::IMPORTING_BODY && !verb.about_no_certificate;
  if (by_importing_office || (signer == Option::TRADER && is_about_certificate(verb))) {
    TRY_ASSIGN(const auto certificate, completion_.certificate(config_.default_node, arguments.first));
    return arguments.party.empty() ? certificate.importer() : arguments.party;
  }
  if (!arguments.party.empty()) return arguments.party;
  // prepare_correction() chooses the party.
  if (verb.group == kCorrectionGroup) return std::string();
  if (signer == Option::CLOCK) return "CLOCK";
  if (signer == Option::CHAIR) {
    auto party = chair();
    // The Chair is only the usual signer of these events, and the ledger checks any other.
    const bool others_may_sign = verb.event->name == "chair.handover" || verb.event->name == "motion.close";
    if (const auto held = wallet_.parties(); party && others_may_sign && held.size() == 1) return held.front();
    if (party || save_.empty() || party.error().reason != Reason::UNAVAILABLE) return party;
    return fail(Reason::BAD_REQUEST, "--as", "no node responded, so the Chair is unknown", "Name the Chair with --as.");
  }
  if (signer == Option::EXPORTING_BODY || signer == Option::ANY_BODY || signer == Option::TRADER) {
    if (std::string known = exporter(arguments.first); !known.empty()) return known;
    return fail(Reason::BAD_REQUEST, arguments.first, "the prefix of this number is not assigned to any participant",
                "Check the number, or name the signing party with --as.");
  }
  return fail(Reason::BAD_REQUEST, "--as", "no signing party was given", "Name the signing party with --as.");
}

/// Returns the importer that records a printed certificate: the value of --as, or else the only participant in the home
/// folder that fits --office and --importer-trader.
Result<std::string> EventSubmission::recording_party(const EventArguments& arguments) const {
  if (!arguments.party.empty()) return arguments.party;
  std::vector<std::string> parties = wallet_.parties();
  std::erase_if(parties, [&](const std::string& party) {
    return !is_participant_code(party) || (!arguments.holder.empty() && !wallet_.has_key(party, arguments.holder));
  });
  if (parties.size() == 1) return parties.front();
  // A trader's pseudonym begins with the code of its participant.
  const std::string trader = absl::AsciiStrToUpper(arguments.texts.at("--importer-trader"));
  const auto own = std::ranges::find(parties, trader.substr(0, trader.find('-')));
  if (own != parties.end()) return *own;
  return fail(Reason::BAD_REQUEST, "--as", "the importer does not follow from the keys in the home folder",
              "Name the importer with --as.");
}

Result<std::string> EventSubmission::document_party(EventArguments& arguments) const {
  const auto id = DocumentId::parse(arguments.first);
  if (std::error_code status; id && !std::filesystem::exists(arguments.first, status)) {
    arguments.first = id->digest.hex();
    if (arguments.party.empty()) return id->party;
  }
  if (!arguments.party.empty()) return arguments.party;
  if (const auto parties = wallet_.parties(); parties.size() == 1) return parties.front();
  return fail(Reason::BAD_REQUEST, "--as", "the home folder does not have the keys of exactly one party",
              "Name the signing party with --as.");
}

Result<CertificateSigner> EventSubmission::certificate_signer(const EventKind& event, const std::string& number,
                                                              const std::string& party) {
  const SignerRequest request{.number = number, .party = party, .held = wallet_.parties()};
  const auto find = status_ ? &find_certificate_signer : &find_offline_signer;
  TRY_ASSIGN(auto signer, known_state().read([&](const StateReader& state) { return find(state, event, request); }));
  return signer;
}

RemoteState EventSubmission::known_state() {
  return status_ ? current_state() : genesis_records(genesis_);
}

Result<std::string> EventSubmission::choose_party(const EventVerb& verb, EventArguments& arguments) {
  if (!has_certificate_signer(*verb.event)) {
    TRY_ASSIGN(auto party, verb.group == kDocumentGroup ? document_party(arguments) : party_for(verb, arguments));
    TRY(fetch_ledger_time(arguments.rules));
    return party;
  }
  TRY(fetch_ledger_time(arguments.rules));
  // The reads that follow report a failure.
  if (status_)
    (void)call_any_node(config_, context_.timeout_ms(),
                        [&](NodeClient& node) { return prefetch_certificate(node, arguments.first); });
  if (status_ && !has_feature(rules_version_, RulesFeature::kUnconnectedParticipants))
    return party_for(verb, arguments);
  const auto signer = certificate_signer(*verb.event, arguments.first, arguments.party);
  if (signer) {
    arguments.first = signer->id;
    acts_for_ = signer->acts_for;
    return signer->party;
  }
  const Reason reason = signer.error().reason;
  if (reason == Reason::BAD_REQUEST || reason == Reason::NOT_CONNECTED) return std::unexpected(signer.error());
  if (reason == Reason::UNKNOWN_CERTIFICATE) {
    TRY(submitter_.check_records_current());
    const auto parties = arguments.party.empty() ? wallet_.parties() : std::vector{arguments.party};
    const auto pending = [&](const StateReader& state) {
      return pending_record(state, ledger_time_, arguments.first, parties);
    };
    if (const auto error = current_state().read(pending).value_or(std::nullopt)) return std::unexpected(*error);
    const auto is_unconnected = current_state().read([&](const StateReader& state) {
      return is_listed_as_unconnected(state, prefix_holder_now(state, arguments.first));
    });
    if (is_unconnected.value_or(false)) return std::unexpected(signer.error());
  }
  // An exporter's event needs no record to be signed, and the ledger's refusal explains what is wrong.
  return party_for(verb, arguments);
}

Result<void> EventSubmission::fetch_ledger_time(std::uint32_t stated_rules) {
  const auto status = recent_status_of_any_node(config_, context_.timeout_ms());
  // With --save, an event may be signed offline. In that case the local clock substitutes for the ledger's time.
  const bool offline = !status && !save_.empty() && genesis_.genesis->clock() != v1::CLOCK_REPLAY;
  if (!status && !offline) return std::unexpected(status.error());
  if (status) status_ = *status;
  if (offline) completion_.assume_offline();
  ledger_time_ = offline ? wall_clock_now() : TimeMs{status->ledger_time_ms()};
  const std::uint32_t known = std::max(offline ? genesis_.genesis->rules() : status->rules(), kFirstRulesVersion);
  if (stated_rules != 0 && (offline ? stated_rules < known : stated_rules != known))
    return fail(Reason::BAD_REQUEST, "--rules",
                std::string(offline ? "the network began under" : "the network uses") + " rules version " +
                    std::to_string(known),
                "Correct --rules, or omit it.");
  rules_version_ = std::max(known, stated_rules);
  rules_assumed_ = offline && stated_rules == 0;
  return {};
}

/// Extends a missing-key error with the parties whose keys the home folder has, because the user has probably chosen
/// the wrong party.
Error EventSubmission::explain_missing_key(const std::string& party, Error missing) const {
  const std::string held = absl::StrJoin(wallet_.parties(), ", ");
  if (held.empty() || wallet_.has_key(party)) return missing;
  missing.message.add_remedy("This event must be signed by " + party + ", but the home folder has keys only for " +
                             held + ".");
  return missing;
}

Result<SignedBytes> EventSubmission::sign(const std::string& party, v1::Event& event, const json::object& typed,
                                          std::string holder) {
  if ((event.has_receipt_acknowledge() || event_name(event) == "receipt.dispute") && holder.empty() && status_) {
    TRY_ASSIGN(const auto certificate, completion_.certificate(party, event_certificate_number(event)));
    holder = certificate.importer_trader();
  }
  if (const std::string notice = normalize_countries(participant_names(genesis_), event); !notice.empty())
    context_.err << notice << '\n';
  const auto signer = correction_signer_ ? Result<Signer>(*correction_signer_)
                      : with_recovery_key_
                          ? wallet_.recovery_key(party)
                          : choice_.choose(party, event, event_name(event) == "node.ready" ? key_file_ : holder,
                                           rules_assumed_ ? kNewestRulesVersion : rules_version_, !acts_for_.empty());
  if (!signer) return std::unexpected(explain_missing_key(party, signer.error()));
  if (status_ && event.has_certificate_issue())
    (void)call_any_node(config_, context_.timeout_ms(), [&](NodeClient& node) {
      return prefetch_draft(node, event_certificate_number(event), party, event.certificate_issue().importer());
    });
  TRY(prepare_confidential_event(party, event));
  const AttachNetwork network{ledger_time_, rules_assumed_ ? std::nullopt : std::optional(rules_version_), !status_};
  TRY_ASSIGN(auto events, attachments_.prepare(*signer, network, event));
  if (!replaced_record_.empty()) {
    TRY_ASSIGN(auto voiding, completion_.void_before_recording(party, ledger_time_, replaced_record_,
                                                               event_certificate_number(event)));
    warn("if the new record is accepted, " + event_certificate_number(voiding) +
         " is voided with its receipt, which you must then confirm again");
    events.insert(events.begin(), std::move(voiding));
  }
  TRY_ASSIGN(auto completed, status_ ? completion_.complete(*signer, ledger_time_, event, typed)
                                     : complete_offline(genesis_, *signer, ledger_time_, event, typed));
  as_declared_ = fields_as_declared(event, completed);
  event = std::move(completed);
  party_ = party;
  // A trader's messages are for the officers of its government.
  if (event_kind_named(event_name(event))->option->signed_by() != v1::EventOption::TRADER)
    completion_.set_audience(signers_audience(config_, context_.timeout_ms(), *signer, genesis_.chain_id));
  signing_key_ = signer->key->public_key().view();
  TRY(check_recovery_key_differs(event, signing_key_));
  action_ = event_name(event);
  number_ = event_certificate_number(event);
  TRY(allocate_sources(event));
  // This also fetches the seeds of a pending correction, which the advice needs.
  TRY(check_completed(event, typed));
  fetch_advice(event);
  advise_on_attachments(events);
  TRY_ASSIGN(event_, values_ ? encrypt(event) : Result<v1::Event>(event));
  TRY(prepare::check_not_recorded(advice_.warnings));
  TRY(prepare::check_no_name_converted(advice_.warnings, typed));
  events.insert(events.begin() + (replaced_record_.empty() ? 0 : 1), event_);
  return sign_events(genesis_.chain_id, *signer, events, TimeMs{ledger_time_.value + kNotAfterMs}, random_nonce());
}

Result<void> EventSubmission::prepare_confidential_event(const std::string& party, v1::Event& event) {
  if (!has_confidential_values(genesis_)) {
    if (findings_file_.empty()) return {};
    return fail(Reason::NOT_CONFIDENTIAL, "--findings",
                "this network has plaintext values, so the findings are on the ledger", "Omit this option.");
  }
  TRY_ASSIGN(values_, ValueReader::create(context_.options, status_ ? config_ : ClientConfig(), &genesis_));
  values_->read_as_signer(party);
  // An event without a price must not wait for the signer's own node.
  if (!event_kind_named(event_name(event))->price_fields.empty() || event_name(event) == "correct.sign")
    completion_.reveal_with(values_->opener());
  ReviewTextOptions options{.findings_file = findings_file_, .is_dry_run = dry_run_};
  if (status_)
    options.fetch_proven = [this](const std::string& key) {
      return proven_state(config_, genesis_, context_.timeout_ms()).read([&](const StateReader& state) {
        return state.get(key);
      });
    };
  TRY_ASSIGN(event, protect_review_text(event, options, context_.err));
  return {};
}

Result<v1::Event> EventSubmission::encrypt(v1::Event& event) {
  TRY_ASSIGN(auto encrypted, encryption_.encrypt({.party = party_,
                                                  .ledger_time = ledger_time_,
                                                  .open = values_->opener(),
                                                  .is_offline = !status_,
                                                  .proof_files = proof_files_,
                                                  .will_send = !dry_run_ && save_.empty()},
                                                 event));
  for (const auto& [commitment, seed] : encrypted.seeds()) values_->add_seed(commitment, seed);
  if (!encrypted.dropped_field.empty())
    warn("this network keeps prices confidential, and " + action_ +
         " cannot carry an encrypted one, so the event is signed without its dollars");
  if (event_kind_named(action_)->encrypted_value_field == nullptr)
    event = encrypted.event;
  else
    plaintext_ = event;
  return std::move(encrypted.event);
}

Result<Verdict> EventSubmission::submit_signed(const std::string& party, const v1::Event& event,
                                               const SignedBytes& envelope) {
  if (attachments_.needs_no_event() && save_.empty()) return repair_document(envelope);
  if (repeats_correction_) {
    if (!dry_run_) pending_.remove(envelope);
    encryption_.forget_retry();
    return Verdict{};
  }
  show_to_signer(party, event);
  if ((prompts_user_ || dry_run_) && !context_.options.json) attachments_.print_plan(context_.err);
  review_correction(envelope);
  if (prompts_user_ && !is_correction())
    if (const std::string effect = effect_for_signer(party, event, acts_for_); !effect.empty())
      context_.err << effect << '\n';
  if (prompts_user_ || (dry_run_ && !context_.options.json)) context_.err << finality_for_signer(event, rules_version_);
  // Saving prints no JSON.
  if (!context_.options.json || !save_.empty()) print_advice(context_, advice_);
  if (!is_routine_event(event)) warn_about_quorum(party, envelope);
  if (dry_run_) return run_dry_run(envelope);
  if (!save_.empty()) {
    // Offline, no node has confirmed the chain id for which the event was signed.
    if (const std::string layout = genesis_layout_warning(genesis_); !status_ && !layout.empty())
      context_.err << "warning: " << layout << '\n';
    TRY(replace_output_file(save_, envelope.bytes));
    saved_ = true;
    return fail(Reason::BAD_REQUEST, "", "the event was not sent, because --save writes it to a file instead",
                "To send it, run the command without --save.");
  }
  // A refused publication would still have shown the findings to a node, and a refused document its file.
  if (((values_ && action_ == "review.publish") || !attachments_.empty()) && !pending_.find_equivalent(envelope))
    if (auto verdict = run_dry_run(envelope); !verdict || verdict->refusal) return verdict;
  declined_ = prompts_user_ && !confirm_sending(context_, advice_);
  if (declined_)
    return fail(Reason::BAD_REQUEST, "", "the event was not sent, because you did not confirm it",
                "To send it, run the command again and confirm.");
  TRY(attachments_.upload());
  auto verdict = with_reexports(submit_deduplicated(envelope, party));
  read_correction(verdict);
  if (verdict && !verdict->refusal) attachments_.count_copies();
  if (verdict) encryption_.forget_retry();
  if (verdict && !verdict->refusal) completion_.note_accepted(event);
  if (verdict && verdict->refusal && verdict->refusal->reason == reason_name(Reason::UNKNOWN_TRADER)) {
    if (const std::string trader_message = unknown_trader_message(party, event); !trader_message.empty())
      verdict->refusal->message =
          Explanation(trader_message, verdict->refusal->field.ends_with("importer_trader")
                                          ? "Correct the pseudonym, or omit it if the importer is not enrolled."
                                          : Remedy());
  }
  if (verdict && verdict->refusal && action_ == "key.replace" &&
      verdict->refusal->reason == reason_name(Reason::UNKNOWN_KEY))
    verdict->refusal->message =
        Explanation("keys/" + party + "/next.key is not the recovery key that is registered for " + party,
                    "Compare the digests from `kimberlite query keys party=" + party +
                        "` and `kimberlite keys show`. If you still have the root key, you can register this "
                        "file as the recovery key with `kimberlite key set-recovery`.");
  if (verdict && !verdict->refusal && action_ == "key.replace")
    if (auto moved = wallet_.promote_recovery_key(party); !moved) context_.err << moved.error().to_string() << '\n';
  return verdict;
}

Result<Verdict> EventSubmission::submit_deduplicated(const SignedBytes& envelope, const std::string& party) {
  if (const auto before = pending_.find_equivalent(envelope); before && !was_undone(before->id)) {
    context_.err << "You signed this event earlier, but no response arrived. Resending the original envelope, so the "
                    "event is recorded only once.\n";
    auto verdict = submitter_.submit(*before, party);
    if (!verdict) return verdict;
    pending_.remove(envelope);
    // If the earlier envelope is refused as expired, it was never accepted, because the ledger recognizes an accepted
    // envelope at any age. Only then is it safe to send the new envelope.
    if (!verdict->refusal || verdict->refusal->reason != reason_name(Reason::ENVELOPE_EXPIRED)) return verdict;
  }
  auto kept = encryption_.keep_for_retry();
  if (kept) kept = pending_.add(envelope);
  if (!kept)
    context_.err << "warning: could not save a copy of the envelope. If no response arrives, check the outcome with "
                    "`kimberlite tx` before you send the event again. "
                 << kept.error().to_string() << '\n';
  auto verdict = submitter_.submit(envelope, party);
  if (verdict) pending_.remove(envelope);
  return verdict;
}

Result<Verdict> EventSubmission::repair_document(const SignedBytes& envelope) {
  if (dry_run_) return Verdict{};
  // An earlier command that got no response has taken effect, so its envelope must not replace a later one.
  pending_.remove(envelope);
  TRY(attachments_.upload());
  attachments_.count_copies();
  return Verdict{};
}

Result<Verdict> EventSubmission::run_dry_run(const SignedBytes& envelope) {
  std::optional<NodeAddress> responding_node;
  const ClientConfig& nodes = attachments_.empty() ? config_ : attachments_.signer_config();
  const auto status = call_any_node(nodes, context_.timeout_ms(), [&](NodeClient& node) {
    responding_node = node.address();
    return node.status();
  });
  TRY(status);
  NodeClient node(*responding_node, context_.timeout_ms());
  return with_reexports(DryRunLedger(node, genesis_, *status).submit(envelope, {}));
}

RemoteState EventSubmission::current_state() {
  return RemoteState([this](const std::string& key) { return submitter_.record(key, party_); });
}

std::string EventSubmission::created_id() {
  return current_state().read([&](const StateReader& state) { return created_id_of(state, event_); }).value_or("");
}

std::string EventSubmission::certificate_id() {
  if (correction_)
    return correction_->state() == v1::CORRECTION_STATE_APPLIED ? correction_->after().certificate().number() : number_;
  if (action_ != kRecordEvent) return number_;
  const auto id = current_state().read([&](const StateReader& state) {
    return ledger::own_recording(ledger::recordings_of(ledger::Transaction(state), number_), party_);
  });
  return id ? id->value_or(number_) : number_;
}

/// Returns a message if a new certificate names an unregistered trader, and "" otherwise.
std::string EventSubmission::unknown_trader_message(const std::string& party, const v1::Event& event) const {
  if (v1::CertificateRecordPrinted recording; event.other().UnpackTo(&recording))
    return describe_unknown_trader(config_, context_.timeout_ms(), party, recording.importer_trader());
  if (!event.has_certificate_issue()) return {};
  const v1::CertificateIssue& issue = event.certificate_issue();
  const std::string exporter = describe_unknown_trader(config_, context_.timeout_ms(), party, issue.exporter_trader());
  return exporter.empty()
             ? describe_unknown_trader(config_, context_.timeout_ms(), issue.importer(), issue.importer_trader())
             : exporter;
}

Result<void> EventSubmission::add_key_proofs(const std::string& party, const ProofSources& sources, bool proposes,
                                             v1::Event& event) {
  const std::uint32_t since = first_version_with_proofs(event);
  if (since == 0) return {};
  if (rules_version_ < since) {
    if (rules_assumed_)
      context_.err << "warning: no node responded, so the event is signed for rules version " << rules_version_
                   << ", as in the genesis document. If the network has been upgraded to version "
                   << first_version_with(RulesFeature::kEveryKeyProvesPossession)
                   << " or later, it will refuse the event. In that case, run the command again with --rules and the "
                      "network's version.\n";
    return {};
  }
  // A motion from an older rules version contains its event without proofs, and authorizes only that exact event.
  if (const std::string motion = authorizing_motion(open_event(event).value()); !proposes && !motion.empty() && status_)
    if (const auto decided = event_of_motion(motion, context_, config_); decided && *decided == event_to_json(event))
      return {};
  TRY_ASSIGN(event, with_possession_proofs(event, sources, genesis_.chain_id, party));
  return {};
}

void EventSubmission::apply_send_options(const EventArguments& arguments) {
  dry_run_ = arguments.dry_run;
  save_ = arguments.save;
  proof_files_ = arguments.proof_files;
  findings_file_ = arguments.findings_file;
  replaced_record_ = absl::AsciiStrToUpper(arguments.replaced_record);
  quorum_checked_ = arguments.quorum_checked;
  with_recovery_key_ = arguments.with_recovery_key;
  prompts_user_ = !arguments.yes && !dry_run_ && save_.empty() && !context_.options.json && can_ask(context_);
}

Result<Verdict> EventSubmission::submit(const EventVerb& verb, EventArguments arguments) {
  apply_send_options(arguments);
  // A prefix is not a country: the prefix EU must not become the code EC.
  if (verb.first->name() != "prefix") arguments.first = normalize_code(field_option(*verb.first), arguments.first);
  from_motion_or_offer_ = !arguments.offer.empty();
  ProofSources sources{.key_files = {}, .offer_file = arguments.offer, .from_offer = {}};
  if (!arguments.offer.empty()) {
    TRY_ASSIGN(auto offered, fill_from_offer(arguments.offer, arguments));
    sources.from_offer = std::move(offered);
  }
  TRY(check_node_address(verb, arguments));
  TRY(attachments_.open(arguments.attach, document_arguments(verb, arguments)));
  const bool is_number = field_option(*verb.first).form() == v1::FieldOption::CERTIFICATE_NUMBER;
  if (is_number) arguments.first = with_leading_zeros(*verb.event, arguments.first);
  const bool accepts_id = !field_option(*verb.first).as_printed();
  if (is_number && !(accepts_id ? is_certificate_id(arguments.first) : is_certificate_number(arguments.first)))
    return fail(Reason::MALFORMED_NUMBER, arguments.first, invalid_number_message(arguments.first));
  if (prepare::answers_correction(verb.event->name)) absl::AsciiStrToUpper(&arguments.first);
  TRY_ASSIGN(auto party, choose_party(verb, arguments));
  if (status_ && !arguments.offer.empty()) TRY(check_offer_address_is_free(arguments, current_state()));
  std::error_code no_file;
  if (std::filesystem::is_regular_file(arguments.first, no_file)) key_file_ = arguments.first;
  TRY_ASSIGN(auto fields, fields_for(verb, arguments, sources, has_confidential_values(genesis_)));
  TRY(complete_membership_fields({context_, config_, ledger_time_, status_.has_value()}, verb, arguments, fields));
  const bool proposes = !arguments.proposal.motion.empty();
  if (proposes) fields["motion"] = arguments.proposal.motion;
  TRY_ASSIGN(auto event, event_from_json(fields));
  TRY(prepare_correction(arguments, event, party));
  if (!arguments.seals_broken) ask_about_seals(event, fields);
  TRY(add_key_proofs(party, sources, proposes, event));
  if (proposes) {
    auto motion = make_motion_for(event, arguments.proposal, context_, config_, rules_version_, ledger_time_);
    if (!motion && rules_assumed_ && motion.error().reason == Reason::NOT_YET_IN_FORCE)
      motion.error().message.add_remedy("If the network has already been upgraded, give its version with --rules.");
    TRY(motion);
    fields = *std::move(motion);
    TRY_ASSIGN(event, event_from_json(fields));
  }
  const auto envelope = sign(party, event, fields, arguments.holder);
  return envelope ? submit_signed(party, event, *envelope) : outcome_without_signature(envelope.error());
}

Result<Verdict> EventSubmission::submit_raw(const EventArguments& arguments) {
  apply_send_options(arguments);
  if (arguments.raw.find('{') == std::string::npos) return submit_file(arguments);
  TRY_ASSIGN(const auto object, parse_object(arguments.raw, "EVENT"));
  TRY_ASSIGN(v1::Event event, event_from_json(object));
  const auto* actor = object.if_contains("actor");
  std::string party = !arguments.party.empty() ? arguments.party : actor == nullptr ? "" : json_text(*actor);
  if (party.empty())
    return fail(Reason::BAD_REQUEST, "--as", "no signing party was given", "Name the signing party with --as.");
  TRY(fetch_ledger_time(arguments.rules));
  if (const EventKind& kind = *event_kind_named(event_name(event));
      has_certificate_signer(kind) && has_feature(rules_version_, RulesFeature::kUnconnectedParticipants))
    if (const auto signer = certificate_signer(kind, event_certificate_number(event), party))
      acts_for_ = signer->acts_for;
  TRY(prepare_correction(arguments, event, party));
  ask_about_seals(event, object);
  const auto envelope = sign(party, event, object, arguments.holder);
  return envelope ? submit_signed(party, event, *envelope) : outcome_without_signature(envelope.error());
}

Result<Verdict> EventSubmission::carry_out(EventArguments arguments) {
  TRY_ASSIGN(const auto event, event_of_motion(arguments.first, context_, config_));
  arguments.raw = json::serialize(event);
  from_motion_or_offer_ = true;
  return submit_raw(arguments);
}

}  // namespace kimberlite::cli
