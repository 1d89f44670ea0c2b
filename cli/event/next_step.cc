#include "cli/event/next_step.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "cli/event/event_verbs.h"
#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/facts/verdicts/vouching.h"
#include "node/guidance/actions.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

/// Returns the command that submits the event, such as "kimberlite arrive".
std::string command_of(std::string_view event) {
  return "kimberlite " + std::ranges::find(event_verbs(), event_kind_named(event), &EventVerb::event)->command();
}

/// The next step after each event whose next step does not follow from the state of a certificate.
constexpr std::pair<std::string_view, std::string_view> kAfterEvents[] = {
    {"review.invite", "the Chair appoints the review team (kimberlite review team)"},
    {"review.call", "the participant accepts or declines the review (kimberlite review answer)"},
    {"review.team", "after the review, the team leader submits the report (kimberlite review report)"},
    {"review.report",
     "the team members sign the report or dissent (kimberlite review sign), and the reviewed participant comments "
     "(kimberlite review comment)"},
    {"review.sign",
     "when the team and the participant have responded, or the deadline has passed, the team leader publishes the "
     "report (kimberlite review publish)"},
    {"plan.propose",
     "the Chair agrees to the plan, and so does the chair of the monitoring group, if there is one (kimberlite plan "
     "agree)"},
    {"plan.agree", "the participant reports its progress (kimberlite plan progress)"},
    {"stats.query", "the participant that was queried responds (kimberlite stats answer)"},
    {"motion.open",
     "participants support the motion or object to it (kimberlite motion support, kimberlite motion object)"},
    {"review.open_round", "each participant invites a review visit for the new round (kimberlite review invite)"},
    {"receipt.dispute", "the importing office decides on the dispute (kimberlite receipt close-dispute)"},
    {"node.set_address",
     "make sure that the node is reachable at the new address, which the other nodes use from the next epoch on "
     "(kimberlite status)"},
    {"key.approve", "the holder can sign with the new key. Revoke any key that it replaces (kimberlite key revoke)"},
    {"indication.raise", "the chair of the monitoring group assesses the indication (kimberlite indication assess)"},
};

constexpr std::string_view kStepsThatReleaseGoods[] = {"cert.coapprove", "cert.ship", "receipt.confirm",
                                                       "receipt.supplement"};

template <typename Record>
Record stored_or_empty(const StateReader& state, const std::string& key) {
  return ledger::Transaction(state).load<Record>(key).value_or(Record());
}

std::string after_key_registration(const StateReader& state, const v1::KeyRegister& event) {
  const auto key = stored_or_empty<v1::KeyRecord>(state, "key/" + to_hex(event.public_key()));
  if (!key.awaits_approval()) return "";
  if (key.kind() == v1::KEY_KIND_BODY)
    return "The key cannot sign yet.\nNext: another administrator, or the holder of the root key, runs `kimberlite key "
           "approve " +
           to_hex(key.public_key()) + " --as " + key.party() + "`.";
  return "The key cannot sign yet, because a further key for the trader " + key.holder() +
         " needs a second approval.\nNext: another office, or the holder of the root key, runs `kimberlite key "
         "approve " +
         to_hex(key.public_key()) + " --as " + key.party() + "`. An office adds --office NAME.";
}

std::string after_withdrawal(const StateReader& state, const std::string& party) {
  const auto network = stored_or_empty<v1::NetworkRecord>(state, "network");
  const auto pending = std::ranges::find(network.departures(), party, &v1::Departure::participant);
  if (pending == network.departures().end()) return "";
  return "The withdrawal takes effect at " + format_time(TimeMs{pending->at_ms()}) + ". Until then " + party +
         " remains a participant, so keep its node running. To cancel the withdrawal, replace the root key with the "
         "recovery key (kimberlite key replace).";
}

std::string after_recovery_key_change(const StateReader& state, const std::string& signing_key,
                                      const v1::KeySeal& event) {
  const auto key = stored_or_empty<v1::KeyRecord>(state, "key/" + to_hex(signing_key));
  if (key.later_digest() != event.next_digest()) return "";
  return "The new recovery key takes effect at " + format_time(TimeMs{key.later_from_ms()}) +
         (key.next_digest().empty() ? ". Until then you have no recovery key."
                                    : ". Until then only the previous recovery key works, so keep it.");
}

std::string after_listing(const StateReader& state, const v1::ParticipantAddUnconnected& event) {
  if (event.participants_size() != 1) return "";
  const std::string& code = event.participants(0).code();
  if (!ledger::is_leaver(stored_or_empty<v1::ParticipantRecord>(state, "participant/" + code))) return "";
  return code + " is on paper.\nNext: its partners finish the open shipments (kimberlite today), and record its " +
         "printed certificates (kimberlite record).";
}

std::string after_admission(const StateReader& state, const v1::ParticipantAdmit& event) {
  const auto participant = stored_or_empty<v1::ParticipantRecord>(state, "participant/" + event.code());
  // A former participant that rejoins keeps the time at which it once connected.
  if (participant.connected_ms() < participant.admitted_ms() || participant.connected_ms() == 0) return "";
  return event.code() +
         " is now connected, and issues and receives its certificates on the ledger.\nNext: " + event.code() +
         (event.node_key().empty() ? "" : " starts its node, and") +
         " lists what its partners recorded (kimberlite query before_connecting participant=" + event.code() +
         ") to compare it with its register (kimberlite import --check).";
}

/// Returns a hint if the next act is that of a side that is not connected, and the other side records it with the usual
/// event. Otherwise returns "".
std::string step_on_behalf(const v1::CertificateRecord& certificate, guidance::UnconnectedSides sides) {
  for (const guidance::DueStep& step : guidance::next_steps(certificate)) {
    const std::string party = guidance::signing_party(*step.event, certificate, sides);
    // `receipt.record` takes the place of the arrival and the confirmation.
    if (step.event->name == "cert.arrive" || step.event->name == "receipt.confirm") continue;
    if (step.event->option->signed_by() != v1::EventOption::OWN_KEY && party != step.party)
      return absl::StrCat(" Next for ", party, ", when ", step.party, " reports it: ", command_of(step.event->name),
                          " (", step.event->option->help(), ").");
  }
  return "";
}

}  // namespace

std::string created_id_of(const StateReader& state, const v1::Event& event) {
  const auto content = open_event(event);
  const std::string id = content ? authorizing_motion(*content) : std::string();
  if (id.empty()) return "";
  return stored_or_empty<v1::MotionRecord>(state, "motion/" + id).created_id();
}

std::string next_step(const StateReader& state, const v1::Event& event, const std::string& party,
                      const std::string& signing_key) {
  if (const std::string id = created_id_of(state, event); !id.empty())
    return "Another party had taken the id in the motion's event, so the new record has the id " + id +
           ". Use that id from now on.";
  if (event.has_key_register()) return after_key_registration(state, event.key_register());
  if (event.has_participant_admit()) return after_admission(state, event.participant_admit());
  if (v1::ParticipantAddUnconnected listing; event.other().UnpackTo(&listing)) return after_listing(state, listing);
  if (event.has_participant_withdraw()) return after_withdrawal(state, party);
  if (v1::KeySeal change; event.other().UnpackTo(&change)) return after_recovery_key_change(state, signing_key, change);
  if (v1::StockWriteOff entry; event.other().UnpackTo(&entry))
    return absl::StrCat("The write-off ", entry.id(), " removed ",
                        format_hundredths_grouped(entry.weight_centicarats()),
                        " ct from stock. To undo it: kimberlite correct write-off ", entry.id(), " --cause REASON");
  if (event_name(event) == "review.record" && facts::is_in_force(state, RulesFeature::kReviewRounds))
    return "Next: the team's leader or the Chair confirms the review, which counts only from then on "
           "(kimberlite review confirm).";
  return next_step(event_name(event));
}

std::string next_step(std::string_view event) {
  const auto after = std::ranges::find(kAfterEvents, event, &std::pair<std::string_view, std::string_view>::first);
  return after == std::end(kAfterEvents) ? "" : "Next: " + std::string(after->second) + ".";
}

std::string next_step(const v1::CertificateRecord& certificate, guidance::UnconnectedSides sides, bool has_corrections,
                      bool has_stop, bool lacks_note) {
  const facts::CertificateAssessment assessment = facts::describe_state(certificate);
  // An attestation leaves the state unchanged.
  const bool was_attested = !certificate.history().empty() && certificate.history().rbegin()->event() == "cert.attest";
  std::string text =
      certificate.number() + ": " +
      (was_attested ? facts::describe_voucher(certificate) : facts::fill_placeholders(assessment.text, assessment));
  if (certificate.closing_size() == 1 && certificate.state() != v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW &&
      !certificate.history().empty() && certificate.history().rbegin()->event() == "cert.close")
    return absl::StrCat(
        text, " The certificate closes only when both sides have agreed. Next for ",
        certificate.closing(0) == certificate.exporter() ? certificate.importer() : certificate.exporter(), ": ",
        command_of("cert.close"), ".");
  const std::string cause = cause_of_recorded_hold(certificate);
  if (!cause.empty()) text += " The goods are on hold: " + printable(cause) + (cause.ends_with('.') ? "" : ".");
  if (certificate.presented_twice())
    text += " Ask the exporter which certificate is genuine (kimberlite show " +
            std::string(printed_number_of(certificate.number())) + "). A confirmation needs --cause.";
  else if (!cause.empty() && !certificate.has_contest())
    return text + " Next for " + certificate.importer() + ": check whether the goods may be imported. If not, run " +
           command_of("receipt.refuse") + " or " + command_of("cert.seize") + ".";
  const std::int64_t less = certificate.weight_centicarats() - certificate.received_centicarats();
  if (certificate.received_ms() != 0 && less > 0)
    text += " The received weight is " + format_hundredths(less) + " ct less than declared.";
  for (const guidance::DueStep& step : guidance::next_steps(certificate, sides, has_corrections, lacks_note))
    if (has_stop && std::ranges::count(kStepsThatReleaseGoods, std::string_view(step.event->name)) > 0)
      text += " A stop is open, so do not release the goods (kimberlite show " + certificate.number() + ").";
    else if (certificate.shipped_ms() == 0 && step.event->name == "correct.certificate")
      text += absl::StrCat(" Next for ", step.party, ": enter the shipment as a correction, which a second key signs (",
                           command_of(step.event->name), " ", certificate.number(),
                           " --ship-date DATE --seal SEAL --cause REASON).");
    else
      text +=
          " Next for " + step.party + ": " + command_of(step.event->name) + " (" + step.event->option->help() + ").";
  return text + step_on_behalf(certificate, sides);
}

}  // namespace kimberlite::cli
