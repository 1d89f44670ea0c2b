#include "cli/event/earlier_attempt.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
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
  return "Give its date with " + option_of(date) +
         (needs_cause ? ", and the reason for the delay with --late-cause" : "") +
         ". If it happened today, run the command again as it is.";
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

/// Returns whether `subject` can be a second event like the recorded one.
Result<bool> can_recur(const EventSession& session, const PendingEnvelope& pending, const SignedEvent& subject) {
  // A dry run cannot tell for these: the first may have used up the lots, and lends the second its encrypted value.
  const std::string_view name = event_name(subject.event);
  if (pending.omitted_date() != nullptr && (name == "stock.write_off" || name == "receipt.supplement")) return true;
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
  const std::string signing = "you signed this on " + format_date(day_of_signing(expired));
  if (verdict.refusal) {
    pending.remove();
    const FieldDescriptor* date = pending.omitted_date();
    if (date == nullptr) return false;
    return fail(Reason::BAD_DATES, option_of(*date), signing + ", but it was never recorded", advice_on_date(*date));
  }
  TRY_ASSIGN(const bool may_be_another, can_recur(session, pending, subject));
  if (!may_be_another) return true;
  pending.remove();
  return fail(Reason::EXISTS_ALREADY, "", signing + ", and it is recorded, so nothing was entered now",
              "Run the command again only if you want a second entry.");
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
  // A move of write-offs precedes the user's own event.
  for (const v1::Event& event : earlier.envelope().events())
    if (event_name(event) == event_name(subject.event)) subject.event = event;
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
  if (earlier->envelope().not_after_ms() < session.ledger_time.value) {
    TRY_ASSIGN(const bool is_repeated, settle_expired(session, pending, subject, *earlier));
    if (!is_repeated) return {};
  }
  if (pending.omitted_date() != nullptr) TRY(take_event_of(session, *earlier, subject));
  subject.envelope = {earlier->signed_bytes(), earlier->id()};
  subject.first_signed = day_of_signing(*earlier);
  session.context.err << "You signed this event earlier, on " << format_date(*subject.first_signed)
                      << ", but no response arrived. Resending the original envelope, so the event is recorded only "
                         "once.\n";
  return {};
}

void advise_on_refused_attempt(const PendingEnvelope& pending, const SignedEvent& refused, RefusalText& refusal) {
  if (!refused.first_signed || pending.omitted_date() == nullptr) return;
  refusal.message.add_remedy("This refuses the event as you signed it on " + format_date(*refused.first_signed) +
                             ", so enter it again. " + advice_on_date(*pending.omitted_date()));
}

}  // namespace kimberlite::cli
