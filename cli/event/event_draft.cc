#include "cli/event/event_draft.h"

#include <absl/strings/ascii.h>

#include <filesystem>
#include <iostream>
#include <system_error>
#include <utility>

#include "cli/event/admission_offer.h"
#include "cli/event/corrections/correction_text.h"
#include "cli/event/event_fields.h"
#include "cli/event/membership_fields.h"
#include "cli/event/possession_proofs.h"
#include "cli/event/proposal.h"
#include "cli/nodes/any_node.h"
#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/preparer.h"
#include "node/prepare/seals.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

Result<void> resolve_first_argument(EventSession& session, const EventVerb& verb) {
  std::string& first = session.arguments.first;
  if (prepare::answers_correction(verb.event->name)) absl::AsciiStrToUpper(&first);
  const auto document = verb.group == kDocumentGroup ? DocumentId::parse(first) : std::nullopt;
  if (std::error_code status; document && !std::filesystem::exists(first, status)) {
    first = document->digest.hex();
    if (session.arguments.party.empty()) session.arguments.party = document->party;
  }
  const v1::FieldOption& field = field_option(*verb.first);
  if (field.form() != v1::FieldOption::CERTIFICATE_NUMBER) return {};
  first = resolve_typed_number(session.context, first, verb.event->name);
  if (field.as_printed() ? is_certificate_number(first) : is_certificate_id(first)) return {};
  return fail(Reason::MALFORMED_NUMBER, first, invalid_number_message(first));
}

Result<CertificateSigner> party_of_verb(EventSession& session, const EventKind& kind) {
  const EventArguments& arguments = session.arguments;
  // The reads that follow report a failure.
  if (session.status && kind.option->on() == "certificate/{number}")
    (void)call_any_node(session.config, session.context.timeout_ms(),
                        [&](NodeClient& node) { return prefetch_certificate(node, arguments.first); });
  auto signer = session.signers().party_of_command(
      kind, arguments.first, {arguments.party, arguments.holder, session.ledger_time, session.rules_version},
      kind.name == "cert.record" ? absl::AsciiStrToUpper(arguments.texts.at("--importer-trader")) : "");
  if (!signer && signer.error().reason == Reason::UNKNOWN_CERTIFICATE) TRY(session.submitter.check_records_current());
  return signer;
}

/// Checks that a correction can be signed, and completes it if a motion is to contain it.
Result<void> settle_correction(EventSession& session, EventDraft& draft) {
  if (!prepare::is_correct_event(event_name(draft.event))) return {};
  if (!session.status && draft.party.empty())
    return std::unexpected(party_needed("no node responded, so the signing party cannot be looked up"));
  if (!session.status) return {};
  if (!has_feature(session.rules_version, RulesFeature::kCorrections))
    return fail(Reason::NOT_YET_IN_FORCE, std::string(event_name(draft.event)),
                remedies_without_corrections(session.rules_version));
  if (needs_correction_key(draft.event)) return {};
  TRY_ASSIGN(draft.party, session.signers().named_or_only_party(draft.party));
  const auto finish = [&](const prepare::LedgerView& view) -> Result<void> {
    if (v1::CorrectSign sign; draft.event.other().UnpackTo(&sign) &&
                              !ledger::Transaction(view.stored).find<v1::CorrectionRecord>(sign.id())) {
      TRY(session.submitter.check_records_current());
      return fail(Reason::NOT_FOUND, "id", "this correction is not on the ledger",
                  "Check its id with `kimberlite correct NUMBER`.");
    }
    // Any participant may carry out the motion, so nothing in the event may depend on its signer.
    prepare::Preparer preparer(prepare::Lookups{});
    draft.event =
        preparer
            .review(
                view,
                {.way = prepare::Way::kCommand, .event = draft.event, .typed = {}, .office = {}, .may_allocate = false})
            .event;
    return {};
  };
  TRY_ASSIGN(auto finished, session.ledger.read_view(draft.party, session.ledger_time, false, finish));
  return finished;
}

/// Takes the answer from --seals-broken or the terminal, if an acknowledgement says nothing about the seals.
void settle_seals(const EventSession& session, EventDraft& draft) {
  if (session.arguments.seals_broken) draft.typed["seals_intact"] = false;
  if (!prepare::omits_seals(draft.event, draft.typed) || !session.asks()) return;
  const bool may_omit = prepare::can_leave_seals_unreported(session.rules_version);
  session.context.err << "Were all seals intact on arrival? "
                      << (may_omit ? "[y/n, or Enter if you did not see them] " : "[y/N] ") << std::flush;
  std::string reply;
  std::getline(std::cin, reply);
  absl::AsciiStrToLower(&reply);
  if (reply == "n" || reply == "no") draft.typed["seals_intact"] = false;
  draft.event.mutable_receipt_acknowledge()->set_seals_intact(reply == "y" || reply == "yes");
}

}  // namespace

Result<EventDraft> draft_of_verb(EventSession& session, const EventVerb& verb) {
  EventArguments& arguments = session.arguments;
  // A prefix is not a country: the prefix EU must not become the code EC.
  if (verb.first->name() != "prefix") arguments.first = normalize_code(field_option(*verb.first), arguments.first);
  const bool has_offer = !arguments.offer.empty();
  ProofSources sources{.key_files = {}, .offer_file = arguments.offer, .from_offer = {}};
  if (has_offer) {
    TRY_ASSIGN(auto offered, fill_from_offer(arguments.offer, arguments));
    sources.from_offer = std::move(offered);
  }
  TRY(check_node_address(verb, arguments));
  TRY(session.attachments.open(arguments.attach, document_arguments(verb, arguments)));
  TRY(resolve_first_argument(session, verb));
  const bool proposes = !arguments.proposal.motion.empty();
  if (needs_signing_party(verb) || (proposes && !is_about_certificate(verb))) {
    TRY_ASSIGN(auto party, session.signers().named_or_only_party(arguments.party));
    arguments.party = std::move(party);
  }

  if (const Result<void> connected = session.connect(); !connected) {
    // A missing --as is a usage error even without a node, unless the ledger would have named the party.
    const v1::EventOption& option = *verb.event->option;
    if (option.on() != "certificate/{number}" && option.signed_by() != v1::EventOption::CHAIR)
      TRY(party_of_verb(session, *verb.event));
    return std::unexpected(connected.error());
  }
  TRY_ASSIGN(const CertificateSigner signer, party_of_verb(session, *verb.event));
  arguments.first = signer.id;
  if (session.status && has_offer) TRY(check_offer_address_is_free(arguments, RemoteState(session.records(""))));
  TRY_ASSIGN(auto fields, fields_for(verb, arguments, sources, has_confidential_values(session.genesis)));
  TRY(complete_membership_fields(session, verb, fields));
  if (proposes) fields["motion"] = arguments.proposal.motion;
  TRY_ASSIGN(auto event, event_from_json(fields));
  const bool key_decides = session.status && needs_correction_key(event);
  EventDraft draft{std::move(event), std::move(fields), key_decides ? arguments.party : signer.party, signer.acts_for,
                   has_offer};
  TRY(settle_correction(session, draft));
  settle_seals(session, draft);
  TRY(add_key_proofs(session, sources, draft));
  if (proposes) TRY(wrap_in_motion(session, draft));
  return draft;
}

Result<EventDraft> draft_of_json(EventSession& session, const boost::json::object& typed) {
  TRY_ASSIGN(v1::Event event, event_from_json(typed));
  EventDraft draft{std::move(event), typed, session.arguments.party};
  if (draft.party.empty()) draft.party = text_at(typed, "actor");
  TRY_ASSIGN(draft.party, session.signers().named_or_only_party(draft.party));
  TRY(session.connect());
  const auto signer = session.signers().party_of_command(*event_kind_named(event_name(draft.event)),
                                                         event_certificate_number(draft.event),
                                                         {draft.party, "", session.ledger_time, session.rules_version});
  if (signer) draft.acts_for = signer->acts_for;
  TRY(settle_correction(session, draft));
  settle_seals(session, draft);
  return draft;
}

}  // namespace kimberlite::cli
