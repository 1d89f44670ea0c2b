#include "cli/event/earlier_attempt.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "cli/nodes/any_node.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/corrected_fields.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;

std::int32_t day_of_signing(const OpenedEnvelope& envelope) {
  return day_of(TimeMs{envelope.envelope().not_after_ms() - kNotAfterMs});
}

std::string option_of(const FieldDescriptor& date) {
  return "--" + absl::StrReplaceAll(json_name(date), {{"_", "-"}});
}

std::string advice_on_date(const FieldDescriptor& date) {
  const bool needs_cause = date.containing_type()->FindFieldByName("late_cause") != nullptr;
  return "give its date with " + option_of(date) +
         (needs_cause ? ", and the reason for the delay with --late-cause" : "") +
         ". If it happened today, run the command again as it is.";
}

/// Returns the event of the earlier envelope that stands for `subject`. A move of write-offs precedes it.
const v1::Event& own_event_in(const OpenedEnvelope& earlier, const SignedEvent& subject) {
  const v1::Event* own = &subject.event;
  for (const v1::Event& event : earlier.envelope().events())
    if (event_name(event) == event_name(subject.event)) own = &event;
  return *own;
}

/// Returns whether a correction has undone the step that an earlier envelope with this event entered.
bool was_undone(EventSession& session, const SignedEvent& subject, const Digest& envelope_id) {
  const std::string number = event_certificate_number(subject.event);
  if (number.empty() || !has_feature(session.rules_version, RulesFeature::kCorrections)) return false;
  const auto undoes = [&](const v1::CorrectionRecord& correction) {
    return std::ranges::count(correction.undone(), envelope_id.view(), &v1::HistoryLine::envelope_id) > 0;
  };
  const auto search = [&](const StateReader& state) {
    const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(number);
    return certificate &&
           std::ranges::any_of(facts::applied_corrections(state, certificate->last_correction()), undoes);
  };
  return session.ledger.read_stored(subject.party, search).value_or(false);
}

/// Returns the id of the envelope's own write-off, or "" if `subject` is another event.
std::string write_off_id_in(const OpenedEnvelope& envelope, const SignedEvent& subject) {
  v1::StockWriteOff write_off;
  own_event_in(envelope, subject).other().UnpackTo(&write_off);
  return write_off.id();
}

/// Returns the error for a command that may repeat the recorded attempt, or may be meant as a new entry.
Error may_be_repeated(const OpenedEnvelope& recorded, const SignedEvent& subject, const char* since) {
  const std::string id = write_off_id_in(recorded, subject);
  return {Reason::EXISTS_ALREADY, "",
          absl::StrCat("nothing was entered, because you signed this on ", format_date(day_of_signing(recorded)),
                       ", and it was recorded", id.empty() ? "" : " as ", id, since),
          "Run the command again only if you want a further entry."};
}

/// Fails if the attempt is a write-off that no longer counts under its id. After a move, it counts under another one.
Result<void> check_not_cancelled(EventSession& session, const PendingEnvelope& pending, const SignedEvent& subject,
                                 const OpenedEnvelope& recorded) {
  const std::string id = write_off_id_in(recorded, subject);
  if (id.empty()) return {};
  const auto find = [&](const StateReader& state) { return ledger::Transaction(state).find<v1::WriteOffRecord>(id); };
  TRY_ASSIGN(const auto write_off, session.ledger.read_stored(subject.party, find));
  if (!write_off || !write_off->cancelled()) return {};
  pending.remove();
  return std::unexpected(may_be_repeated(recorded, subject, ", which has since been undone or moved to other lots"));
}

/// Returns false if no node confirms it. Sending the envelope again then gives the answer.
bool is_final(const EventSession& session, const Digest& envelope_id) {
  const auto response = call_any_node(session.config, session.context.timeout_ms(),
                                      [&](NodeClient& node) { return node.envelope(envelope_id); });
  return response && response->outcome() == v1::OUTCOME_FINAL;
}

/// Returns whether `subject` can be a second event like the recorded one.
Result<bool> can_recur(const EventSession& session, const PendingEnvelope& pending, const SignedEvent& subject) {
  // A dry run cannot tell, because the first write-off may have used up the lots.
  if (pending.omitted_date() != nullptr && event_name(subject.event) == "stock.write_off") return true;
  if (subject.review.refusal) return false;
  TRY_ASSIGN(const Verdict predicted, session.predict_verdict(subject.envelope));
  return !predicted.refusal;
}

/// Returns true if the expired attempt is recorded and the command only repeats it, and false if `subject` replaces it.
/// Fails if only the user can tell.
Result<bool> settle_expired(EventSession& session, const PendingEnvelope& pending, const SignedEvent& subject,
                            const OpenedEnvelope& expired) {
  // The ledger recognizes an accepted envelope at any age, and refuses any other that has expired.
  TRY_ASSIGN(const Verdict verdict, session.submitter.submit({expired.signed_bytes(), expired.id()}, subject.party));
  if (verdict.refusal) {
    pending.remove();
    const FieldDescriptor* date = pending.omitted_date();
    if (date == nullptr) return false;
    return fail(Reason::BAD_DATES, option_of(*date),
                "you signed this on " + format_date(day_of_signing(expired)) + ", but that attempt was never recorded",
                "Unless you have entered it since, " + advice_on_date(*date));
  }
  TRY_ASSIGN(const bool may_be_another, can_recur(session, pending, subject));
  if (!may_be_another) return true;
  pending.remove();
  return std::unexpected(may_be_repeated(expired, subject, ""));
}

/// Returns the event as its review had it, with plaintext prices if they open.
v1::Event as_reviewed(EventSession& session, const v1::Event& event) {
  const EventContent content = open_event(event).value();
  const auto message = content.copy();
  if (!session.values || !reveal_prices(*content.kind, *message, session.values->opener())) return event;
  message->GetReflection()->ClearField(message.get(), content.kind->encrypted_value_field);
  return make_event(*message);
}

/// Gives `subject` the event of the earlier envelope, whose date, id and lots can differ from today's.
Result<void> take_event_of(EventSession& session, const OpenedEnvelope& earlier, SignedEvent& subject) {
  subject.event = own_event_in(earlier, subject);
  const v1::Event reviewed = as_reviewed(session, subject.event);
  if (!subject.review.refusal && serialize_canonical(reviewed) == serialize_canonical(subject.review.event)) return {};
  TRY_ASSIGN(subject.review, review_signed(session, subject, reviewed));
  // The ledger decides, because it may have accepted this very event.
  subject.review.refusal.reset();
  return {};
}

}  // namespace

Result<void> resume_earlier_attempt(EventSession& session, const PendingEnvelope& pending, SignedEvent& subject) {
  const EnvelopePtr earlier = pending.load(session.genesis.chain_id);
  if (!earlier || was_undone(session, subject, earlier->id())) return {};
  bool is_recorded = is_final(session, earlier->id());
  if (is_recorded) TRY(check_not_cancelled(session, pending, subject, *earlier));
  if (earlier->envelope().not_after_ms() < session.ledger_time.value) {
    TRY_ASSIGN(is_recorded, settle_expired(session, pending, subject, *earlier));
    if (!is_recorded) return {};
  }
  if (pending.omitted_date() != nullptr) TRY(take_event_of(session, *earlier, subject));
  subject.envelope = {earlier->signed_bytes(), earlier->id()};
  subject.earlier = {.day = day_of_signing(*earlier), .is_recorded = is_recorded};
  // The review has counted a recorded event a second time.
  if (is_recorded) subject.review.advice.warnings.clear();
  session.context.err << "You signed this event earlier, on " << format_date(subject.earlier->day)
                      << ", but no response arrived. "
                      << (is_recorded ? "It did reach the ledger, and the event is recorded only once. If you mean a "
                                        "further entry, run the command again.\n"
                                      : "Resending the original envelope, so the event is recorded only once.\n");
  return {};
}

void advise_on_refused_attempt(const PendingEnvelope& pending, const SignedEvent& refused, RefusalText& refusal) {
  if (!refused.earlier || pending.omitted_date() == nullptr) return;
  refusal.message.add_remedy("This refuses the event as you signed it on " + format_date(refused.earlier->day) +
                             ". If you enter it again, " + advice_on_date(*pending.omitted_date()));
}

}  // namespace kimberlite::cli
