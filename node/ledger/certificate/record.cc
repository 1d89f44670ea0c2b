#include "node/ledger/certificate/record.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/concat.h"
#include "node/ledger/correction_queue.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/totals.h"
#include "proto/base/formats.h"
#include "proto/crypto/digest.h"
#include "proto/messages/schema.h"

namespace kimberlite::ledger {
namespace {

/// Returns the side whose event this is, if the other side signs it on its behalf. Otherwise returns "".
std::string represented_side(const Context& context, const v1::CertificateRecord& certificate) {
  if (!context.has(RulesFeature::kUnconnectedParticipants)) return {};
  const v1::EventOption::Signer signer = event_kind_named(context.event_name)->option->signed_by();
  if (signer != v1::EventOption::IMPORTING_BODY && signer != v1::EventOption::EXPORTING_BODY) return {};
  const std::string& side = signer == v1::EventOption::IMPORTING_BODY ? certificate.importer() : certificate.exporter();
  return acts_for(context, context.signer.party(), side) ? std::string() : side;
}

}  // namespace

std::optional<std::string> own_recording_id(const Context& context, std::string_view number) {
  if (!context.has(RulesFeature::kUnconnectedParticipants)) return std::nullopt;
  return own_recording(recordings_of(context.transaction, number), context.signer.party());
}

Result<v1::CertificateRecord> load_certificate(const Context& context, std::string_view number) {
  std::optional<v1::CertificateRecord> certificate = context.transaction.find<v1::CertificateRecord>(number);
  if (certificate) return *std::move(certificate);
  if (const auto id = own_recording_id(context, number))
    return fail(Reason::UNKNOWN_CERTIFICATE, "number", concat({"the certificate ", number, " was recorded from paper"}),
                concat({"Name it by its id, ", *id, "."}));
  if (context.has(RulesFeature::kCorrections)) {
    const v1::RecordingsRecord recordings = recordings_of(context.transaction, printed_number_of(number));
    for (const v1::PendingCorrection& entry : recordings.proposals().pending())
      if (entry.participant() == context.signer.party() && context.now.value < entry.until_ms())
        return fail(Reason::UNKNOWN_CERTIFICATE, "number", concat({number, " is not recorded yet"}),
                    concat({"The correction ", entry.id(), " records it once it has all its signatures"}) +
                        by_correction("correct.sign") + ".");
  }
  if (context.has(RulesFeature::kUnconnectedParticipants) && is_certificate_number(number))
    if (const std::string exporter = prefix_holder(context, number); is_unconnected(context, exporter))
      return fail(
          Reason::UNKNOWN_CERTIFICATE, "number",
          concat({exporter, " does not use this ledger, and ", context.signer.party(), " has not recorded ", number}),
          "The importing office must record the printed certificate first (event cert.record).");
  return fail(Reason::UNKNOWN_CERTIFICATE, "number", unknown_number_message(number));
}

Result<v1::CertificateRecord> load_as_exporter(const Context& context, std::string_view number) {
  Result<v1::CertificateRecord> certificate = load_certificate(context, number);
  if (!certificate) return certificate;
  if (!acts_for(context, context.signer.party(), certificate->exporter()))
    return fail(Reason::SIGNER_NOT_AUTHORISED, "number",
                concat({"this event must be signed by an office of the exporter, ", certificate->exporter(),
                        ", not by ", context.signer.party()}));
  TRY(require_exporting_office(context.signer));
  return certificate;
}

Result<v1::CertificateRecord> load_as_importer(const Context& context, std::string_view number) {
  Result<v1::CertificateRecord> certificate = load_certificate(context, number);
  if (!certificate) return certificate;
  if (acts_for(context, context.signer.party(), certificate->importer())) {
    TRY(require_importing_office(context.signer));
    return certificate;
  }
  if (is_unconnected(context, certificate->importer())) {
    Result<v1::CertificateRecord> on_behalf = load_as_exporter(context, number);
    if (on_behalf && is_closed_stock(context, *certificate))
      return fail(Reason::SIGNER_NOT_AUTHORISED, "number",
                  concat({certificate->importer(), " confirmed this receipt itself before it returned to paper"}),
                  "If the receipt is wrong or incomplete, propose to undo it" + by_correction("correct.undo") +
                      ", which a motion must sign. Then record the import confirmation (event receipt.record).");
    if (!on_behalf && on_behalf.error().field == "number" && context.has(RulesFeature::kCorrections))
      on_behalf.error().message.add_remedy(concat({"The certificate is addressed to ", certificate->importer(),
                                                   ". If that is wrong, ", certificate->exporter(), " can change it"}) +
                                           by_correction("correct.certificate") + ".");
    return on_behalf;
  }
  return fail(Reason::NOT_IMPORTING_AUTHORITY, "number",
              concat({"this event must be signed by an office of the importer, ", certificate->importer(), ", not by ",
                      context.signer.party()}));
}

Result<void> require_either_side(const Context& context, const v1::CertificateRecord& certificate) {
  const std::string& party = context.signer.party();
  if (acts_for(context, party, certificate.exporter())) return require_exporting_office(context.signer);
  if (acts_for(context, party, certificate.importer())) return require_importing_office(context.signer);
  return fail(Reason::SIGNER_NOT_AUTHORISED, "number",
              concat({"this event must be signed by an office of the exporter (", certificate.exporter(),
                      ") or the importer (", certificate.importer(), "), not by ", party}));
}

Result<void> require_state(const Context& context, const v1::CertificateRecord& certificate) {
  const std::vector<int> states = states_before(*event_kind_named(context.event_name), context.rules_version);
  if (std::ranges::contains(states, static_cast<int>(certificate.state()))) return {};
  std::string message =
      concat({"the certificate is ", state_label(certificate.state()), ", but this event requires the state "});
  for (std::size_t index = 0; index < states.size(); ++index) {
    if (index > 0) message += index + 1 < states.size() ? ", " : " or ";
    message += state_label(static_cast<v1::CertificateState>(states[index]));
  }
  return fail(Reason::WRONG_STATE, "number", message);
}

std::uint32_t revision_of(const v1::CertificateRecord& certificate) {
  return std::max(certificate.revision(), 1U);
}

std::string_view state_name(v1::CertificateState state) {
  std::string_view name = v1::CertificateState_Name(state);
  constexpr std::string_view kPrefix = "CERTIFICATE_STATE_";
  if (name.starts_with(kPrefix)) name.remove_prefix(kPrefix.size());
  return name;
}

std::string state_label(v1::CertificateState state) {
  return absl::AsciiStrToLower(std::string(state_name(state)));
}

void add_history_line(const Context& context, v1::CertificateRecord& certificate, std::string_view cause,
                      std::string_view on_behalf_of) {
  v1::HistoryLine& line = *certificate.add_history();
  line.set_event(std::string(context.event_name));
  line.set_by(context.signer.party());
  line.set_holder(context.signer.holder());
  line.set_at_ms(context.now.value);
  line.set_cause(std::string(cause));
  line.set_on_behalf_of(on_behalf_of.empty() ? represented_side(context, certificate) : std::string(on_behalf_of));
  line.set_envelope_id(std::string(context.envelope_id.view()));
}

void store_certificate(Context& context, v1::CertificateRecord& certificate, std::string_view cause,
                       std::string_view on_behalf_of) {
  add_history_line(context, certificate, cause, on_behalf_of);
  store_after_history_line(context, certificate);
}

void store_after_history_line(Context& context, v1::CertificateRecord& certificate) {
  if (certificate.has_proposals() && (step_entered_by(context.event_name) != v1::STEP_KIND_UNSPECIFIED ||
                                      certificate.state() == v1::CERTIFICATE_STATE_REPLACED))
    end_pending_corrections(context, *certificate.mutable_proposals(), v1::CORRECTION_STATE_LAPSED);
  book_values(context, certificate);
  context.transaction.store(key_of<v1::CertificateRecord>(certificate.number()), certificate);
}

}  // namespace kimberlite::ledger
