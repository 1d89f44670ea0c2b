#include "node/ledger/corrections/proposals.h"

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/concat.h"
#include "node/ledger/correction_queue.h"
#include "node/ledger/corrections/change.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/write_quota.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

using google::protobuf::Message;
using QueueEdit = std::function<void(v1::CorrectionQueue&)>;

/// How the mechanism treats one type of proposing event. The event's first field names the record with the queue.
struct ProposalKind {
  const google::protobuf::Descriptor* (*type)();
  std::string_view id_infix;
  const char* cause_field;
  Result<void> (*make)(Context&, const Message&, Change&);
  std::uint32_t (*count)(const Context&, const std::string& subject);
  void (*edit_queue)(Context&, const std::string& subject, const QueueEdit&);
};

template <typename Event, typename Record = v1::CertificateRecord>
constexpr ProposalKind proposal_kind(std::string_view id_infix = "-C", const char* cause_field = "cause") {
  return {&Event::descriptor,
          id_infix,
          cause_field,
          [](Context& context, const Message& event, Change& change) {
            return make_change(context, static_cast<const Event&>(event), change);
          },
          [](const Context& context, const std::string& subject) {
            return context.transaction.find<Record>(subject).value_or(Record()).proposals().count();
          },
          [](Context& context, const std::string& subject, const QueueEdit& edit) {
            Record record = context.transaction.find<Record>(subject).value_or(Record());
            edit(*record.mutable_proposals());
            context.transaction.store(key_of<Record>(subject), record);
          }};
}

constexpr std::array kProposalKinds{
    proposal_kind<v1::CorrectUndo>(),
    proposal_kind<v1::CorrectCancel>(),
    proposal_kind<v1::CorrectCertificate>(),
    proposal_kind<v1::CorrectReceipt>(),
    proposal_kind<v1::CorrectTrader>(),
    proposal_kind<v1::CertificateCorrect>(),
    proposal_kind<v1::CertificateAmendRecord>(),
    proposal_kind<v1::CertificateVoidRecord>(),
    proposal_kind<v1::ReceiptWithdraw>(),
    proposal_kind<v1::CertificateRecordPrinted, v1::RecordingsRecord>("-R", "correction_cause"),
    proposal_kind<v1::CorrectLicence, v1::LicenceRecord>("-L"),
    proposal_kind<v1::CorrectNote, v1::TradeNoteRecord>("-N"),
    proposal_kind<v1::CorrectWriteOff, v1::WriteOffRecord>("-W"),
};

const ProposalKind* find_proposal_kind(const Message& event) {
  for (const ProposalKind& kind : kProposalKinds)
    if (kind.type() == event.GetDescriptor()) return &kind;
  return nullptr;
}

const ProposalKind& proposal_kind_of(const Message& event) {
  const ProposalKind* kind = find_proposal_kind(event);
  KIMBERLITE_ASSERT(kind != nullptr, "the event proposes a correction");
  return *kind;
}

std::string subject_of(const Message& event) {
  return event.GetReflection()->GetString(event, event.GetDescriptor()->field(0));
}

std::string cause_of(const Message& event) {
  return event.GetReflection()->GetString(event,
                                          event.GetDescriptor()->FindFieldByName(proposal_kind_of(event).cause_field));
}

std::unique_ptr<Message> proposal_in(const v1::CorrectionRecord& correction) {
  v1::Event event;
  KIMBERLITE_ASSERT(event.ParseFromString(correction.event()), "a pending correction has its event");
  return open_event(event).value().copy();
}

void add_signature(const Context& context, v1::CorrectionRecord& correction) {
  v1::CorrectionSignature& signature = *correction.add_signatures();
  signature.set_at_ms(context.now.value);
  signature.set_envelope_id(std::string(context.envelope_id.view()));
  if (context.decision != nullptr) {
    signature.set_motion(context.decision->motion);
    return;
  }
  signature.set_party(context.signer.party());
  signature.set_holder(context.signer.holder());
  signature.set_public_key(context.signer.public_key());
}

/// Removes what a copy of a record does not need. Its salt would let a reader test guesses about the record itself.
void trim_copy(v1::CorrectedRecord& copy) {
  const auto trim = [](auto& record) {
    record.clear_salt();
    record.clear_proposals();
  };
  if (copy.has_certificate()) trim(*copy.mutable_certificate());
  if (copy.has_licence()) trim(*copy.mutable_licence());
  if (copy.has_note()) trim(*copy.mutable_note());
  if (copy.has_write_off()) trim(*copy.mutable_write_off());
}

/// Makes the change in `transaction`, as if its proposer signed it now. REQUIRES: the proposer's key is valid.
Result<Change> make_as_proposer(const Context& context, Transaction& transaction, const Message& event,
                                const v1::CorrectionRecord& correction) {
  const v1::KeyRecord proposer = valid_key_of(context, correction.signatures(0)).value();
  const Digest envelope_id = Digest::from_bytes(correction.envelope_id()).value();
  Context proposing{transaction,      context.network,     proposer,           envelope_id,
                    context.chain_id, context.now,         context.block_time, context.rules_version,
                    context.epoch,    context.is_recovery, correction.action()};
  proposing.proposed = TimeMs{correction.proposed_ms()};
  TRY(require_member(proposing));
  Change change{correction, {}};
  v1::CorrectionRecord& record = change.record;
  record.clear_before();
  record.clear_after();
  TRY(proposal_kind_of(event).make(proposing, event, change));
  trim_copy(*record.mutable_before());
  trim_copy(*record.mutable_after());
  record.set_late(change.passes_deadline ||
                  record.proposed_ms() - record.entered_ms() > late_entry_period(context) * kDayMs);
  if (record.late() || change.returns_stock || !record.removed_origins().empty())
    change.needed.insert(change.needed.begin(), {v1::SIGNER_ROLE_SECOND_KEY, {record.participant()}});
  list_missing_signatures(context, change.needed, record);
  return change;
}

/// Returns what the correction would do now, and changes nothing.
Result<Change> forecast(Context& context, const Message& event, const v1::CorrectionRecord& correction) {
  Transaction copy = context.transaction;
  Result<Change> change = make_as_proposer(context, copy, event, correction);
  context.transaction.count_work_of(copy);
  if (!change) return change;
  change->record.clear_previous();
  change->record.clear_undone();
  change->record.clear_bookings();
  return change;
}

/// Applies the correction if no signature is missing, and stores it.
Result<void> settle_correction(Context& context, const Message& event, v1::CorrectionRecord correction) {
  if (correction.missing().empty()) {
    TRY_ASSIGN(Change change, make_as_proposer(context, context.transaction, event, correction));
    correction = std::move(change.record);
    correction.set_state(v1::CORRECTION_STATE_APPLIED);
    correction.set_ended_ms(context.now.value);
    correction.clear_event();
    // Other importers' records of the same printed number do not depend on this one.
    if (event.GetDescriptor() != v1::CertificateRecordPrinted::descriptor())
      proposal_kind_of(event).edit_queue(context, subject_of(event), [&](v1::CorrectionQueue& queue) {
        end_pending_corrections(context, queue, v1::CORRECTION_STATE_LAPSED);
      });
  }
  context.transaction.store(key_of<v1::CorrectionRecord>(correction.id()), correction);
  return {};
}

bool awaits_motion(const v1::CorrectionRecord& correction) {
  return std::ranges::count(correction.missing(), "", &v1::MissingSignature::party) > 0;
}

/// Returns true if the current event's key or motion can give one of the missing signatures.
bool is_awaited(const Context& context, const v1::CorrectionRecord& correction) {
  if (context.decision != nullptr) return awaits_motion(correction);
  return std::ranges::any_of(correction.missing(), [&](const v1::MissingSignature& missing) {
    return can_give(context.signer, missing, correction);
  });
}

TimeMs lapse_time(const Context& context, const v1::CorrectionRecord& correction) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int64_t motion_days =
      parameters.has_objection_days() ? parameters.objection_days() : kObjectionDaysDefault;
  return TimeMs{context.now.value + (kPendingCorrectionDays + (awaits_motion(correction) ? motion_days : 0)) * kDayMs};
}

/// Ends the pending correction of the signer's participant, which its new proposal replaces.
void end_earlier_proposal(Context& context, v1::CorrectionQueue& queue) {
  const std::string& party = context.signer.party();
  const auto entry = std::ranges::find(queue.pending(), party, &v1::PendingCorrection::participant);
  if (entry == queue.pending().end()) return;
  const auto state = correction_state(context, context.transaction.find<v1::CorrectionRecord>(entry->id()).value());
  end_pending_corrections(context, queue,
                          state == v1::CORRECTION_STATE_PENDING ? v1::CORRECTION_STATE_WITHDRAWN : state, party);
}

Result<v1::CorrectionRecord> load_pending(const Context& context, const std::string& id) {
  auto correction = context.transaction.find<v1::CorrectionRecord>(id);
  if (!correction)
    return fail(Reason::NOT_FOUND, "id", concat({"the correction ", id, " is not on the ledger"}),
                "Give the id from your list of tasks, such as BW-0002601-C1.");
  const v1::CorrectionState state = correction_state(context, *correction);
  if (state == v1::CORRECTION_STATE_PENDING) return *std::move(correction);
  if (state == v1::CORRECTION_STATE_APPLIED)
    return fail(Reason::WRONG_STATE, "id", "the correction has already taken effect",
                "If it is wrong, the record needs a further correction.");
  // A motion's event is tried at the time when the motion closes.
  if (context.decision != nullptr && correction->state() == v1::CORRECTION_STATE_PENDING &&
      context.now.value >= correction->until_ms())
    return fail(
        Reason::WRONG_STATE, "id",
        concat({"a motion must sign the correction before ", format_time(TimeMs{correction->until_ms()})}),
        concat({"If there is not enough time, ", correction->participant(), " must propose the correction again."}));
  const char* ended = state == v1::CORRECTION_STATE_REFUSED ? "was refused" : "was withdrawn or replaced";
  const char* lapsed = valid_key_of(context, correction->signatures(0))
                           ? "has lapsed"
                           : "has lapsed, and the key that proposed it is no longer valid";
  return fail(Reason::WRONG_STATE, "id",
              concat({"the correction ", state == v1::CORRECTION_STATE_LAPSED ? lapsed : ended}),
              concat({"If it is still needed, ", correction->participant(), " must propose it again."}));
}

Result<void> refuse_unawaited(const Context& context, const v1::CorrectionRecord& correction) {
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"the correction does not wait for ",
                      context.decision != nullptr ? "a motion" : describe_signer(context.signer)}),
              concat({"It needs the signature of ", describe_missing_signatures(correction), "."}));
}

}  // namespace

bool proposes_correction(const Message& event) {
  return find_proposal_kind(event) != nullptr &&
         (event.GetDescriptor() != v1::CertificateRecordPrinted::descriptor() || !cause_of(event).empty());
}

Result<void> propose_correction(Context& context, const Message& event) {
  const ProposalKind& kind = proposal_kind_of(event);
  const std::string subject = subject_of(event);
  const std::uint32_t serial = kind.count(context, subject) + 1;
  v1::CorrectionRecord proposal;
  proposal.set_id(concat({subject, kind.id_infix, std::to_string(serial)}));
  proposal.set_action(std::string(context.event_name));
  proposal.set_state(v1::CORRECTION_STATE_PENDING);
  proposal.set_participant(context.signer.party());
  proposal.set_cause(cause_of(event));
  proposal.set_envelope_id(std::string(context.envelope_id.view()));
  proposal.set_event(serialize_canonical(make_event(event)));
  proposal.set_proposed_ms(context.now.value);
  add_signature(context, proposal);
  TRY_ASSIGN(Change change, forecast(context, event, proposal));
  v1::CorrectionRecord& correction = change.record;

  // A small event can copy a large record, so the size of the envelope alone would not limit the growth of the state.
  const std::size_t bytes = correction.ByteSizeLong();
  if (bytes > kCorrectionBytesMax)
    return fail(Reason::RECORD_FULL, "",
                concat({"the correction would have ", std::to_string(bytes), " bytes, but the limit is ",
                        std::to_string(kCorrectionBytesMax)}),
                "List fewer or shorter entries.");
  TRY(charge_quota(context, bytes));

  kind.edit_queue(context, subject, [&](v1::CorrectionQueue& queue) {
    queue.set_count(serial);
    end_earlier_proposal(context, queue);
    if (correction.missing().empty()) return;
    correction.set_until_ms(lapse_time(context, correction).value);
    v1::PendingCorrection& entry = *queue.add_pending();
    entry.set_id(correction.id());
    entry.set_participant(correction.participant());
    entry.set_until_ms(correction.until_ms());
  });
  return settle_correction(context, event, std::move(correction));
}

Result<void> apply(Context& context, const v1::CorrectSign& event) {
  TRY_ASSIGN(const v1::CorrectionRecord stored, load_pending(context, event.id()));
  if (event.envelope_id() != stored.envelope_id())
    return fail(Reason::WRONG_STATE, "envelope_id", "the digest belongs to another proposal than this correction",
                "Check the correction again before you sign.");
  if (!event.motion().empty() && context.decision == nullptr)
    return fail(Reason::NO_ADOPTED_MOTION, "motion",
                concat({"the motion ", event.motion(), " does not contain this signature"}),
                "Open a motion that proposes this event.");
  const std::unique_ptr<Message> proposal = proposal_in(stored);
  Result<Change> change = forecast(context, *proposal, stored);
  if (!change) {
    Explanation message = change.error().message.prefixed("the correction is no longer possible: ");
    if (change.error().reason == Reason::VIEWING_KEY)
      message.add_remedy("Its proposer must withdraw it" + by_correction("correct.reject") + " and repeat it.");
    return fail(change.error().reason, "id", message);
  }
  v1::CorrectionRecord& correction = change->record;
  // If the need for a signature has ended, as with a lifted measure, the party that was asked can still complete it.
  if (const v1::CorrectionRecord& asked = correction.missing().empty() ? stored : correction;
      !is_awaited(context, asked))
    return refuse_unawaited(context, asked);
  add_signature(context, correction);
  list_missing_signatures(context, change->needed, correction);
  return settle_correction(context, *proposal, std::move(correction));
}

Result<void> apply(Context& context, const v1::CorrectReject& event) {
  TRY_ASSIGN(v1::CorrectionRecord correction, load_pending(context, event.id()));
  const std::string& party = context.signer.party();
  // A party that has signed can change its mind while the correction is pending.
  const bool has_signed = std::ranges::count(correction.signatures(), party, &v1::CorrectionSignature::party) > 0;
  if (!has_signed && !is_awaited(context, correction)) return refuse_unawaited(context, correction);
  if (context.signer.kind() != v1::KEY_KIND_OBSERVER) TRY(require_member(context));
  correction.set_rejected_by(party);
  correction.set_rejection(event.cause());
  context.transaction.store(key_of<v1::CorrectionRecord>(correction.id()), correction);
  const auto state = party == correction.participant() ? v1::CORRECTION_STATE_WITHDRAWN : v1::CORRECTION_STATE_REFUSED;
  const std::unique_ptr<Message> proposal = proposal_in(correction);
  proposal_kind_of(*proposal).edit_queue(context, subject_of(*proposal), [&](v1::CorrectionQueue& queue) {
    end_pending_corrections(context, queue, state, correction.participant());
  });
  return {};
}

}  // namespace kimberlite::ledger
