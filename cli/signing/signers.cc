#include "cli/signing/signers.h"

#include <algorithm>
#include <optional>

#include "cli/signing/certificate_records.h"
#include "cli/signing/correction_keys.h"
#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/membership/status.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/rows/corrected_lines.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

/// Explains an unknown certificate if a pending correction of one of `parties` records it.
std::optional<Error> awaited_record(const StateReader& state, TimeMs ledger_time, const std::string& number,
                                    const std::vector<std::string>& parties) {
  const std::string printed = facts::spelling_to_record(state, std::string(printed_number_of(number)));
  const v1::RecordingsRecord recordings = ledger::recordings_of(ledger::Transaction(state), printed);
  for (const v1::PendingCorrection& entry : recordings.proposals().pending()) {
    if (std::ranges::count(parties, entry.participant()) == 0) continue;
    if (const auto plan = prepare::unfinished_correction(state, ledger_time, entry.id());
        plan && plan->why == "pending")
      return Error{Reason::UNKNOWN_CERTIFICATE, number, "this certificate is not recorded yet",
                   plan->cause.message.text()};
  }
  return std::nullopt;
}

/// Returns nullopt for an unknown number of a connected exporter. Its event needs no record to be signed, and the
/// ledger's refusal explains what is wrong.
std::optional<Result<CertificateSigner>> signer_by_record(const StateReader& state, TimeMs ledger_time,
                                                          const EventKind& kind, const SignerRequest& request) {
  auto signer = find_certificate_signer(state, kind, request);
  if (signer || signer.error().reason != Reason::UNKNOWN_CERTIFICATE) return signer;
  const auto parties = request.party.empty() ? request.held : std::vector{request.party};
  if (const auto error = awaited_record(state, ledger_time, request.number, parties)) return std::unexpected(*error);
  if (is_listed_as_unconnected(state, prefix_holder_now(state, request.number))) return signer;
  return std::nullopt;
}

}  // namespace

bool is_signed_by_consignee(const v1::Event& event) {
  return event.has_receipt_acknowledge() || event.other().Is<v1::ReceiptDispute>();
}

bool needs_correction_key(const v1::Event& event) {
  return prepare::is_correct_event(event_name(event)) && authorizing_motion(open_event(event).value()).empty();
}

std::string acting_chair_at(const StateReader& state, TimeMs time) {
  const auto record = ledger::Transaction(state).find<v1::ChairRecord>();
  if (!record) return "";
  if (std::string elected(ledger::chair_at(*record, time)); elected != record->chair()) return elected;
  return ledger::acting_chair(facts::RulesView(state, time).context());
}

Error party_needed(const std::string& cause) {
  return {Reason::BAD_REQUEST, "--as", cause, "Name the signing party with --as."};
}

std::string Signers::party_of_line(const v1::Event& event) const {
  if (event_kind_named(event_name(event))->option->signed_by() == v1::EventOption::EXPORTING_BODY)
    return exporter_of(genesis_, event_certificate_number(event));
  return held_.size() == 1 ? held_.front() : "";
}

Result<CertificateSigner> Signers::party_of_command(const EventKind& kind, const std::string& subject,
                                                    const SignerHints& hints, const std::string& trader) {
  const bool has_record =
      kind.option->on() == "certificate/{number}" && kind.option->signed_by() != v1::EventOption::OWN_KEY;
  const SignerRequest request{subject, hints.party, held_};
  if (has_record && ledger_ == nullptr) {
    const auto find = [&](const StateReader& state) { return find_offline_signer(state, kind, request); };
    return genesis_records(genesis_).read(find).value();
  }
  if (has_record && has_feature(hints.rules_version, RulesFeature::kUnconnectedParticipants)) {
    const auto signer = ledger_->read_stored(
        "", [&](const StateReader& state) { return signer_by_record(state, hints.ledger_time, kind, request); });
    // A signer may lack read access.
    if (signer && *signer) return **signer;
  }
  TRY_ASSIGN(const auto party, kind.name == "cert.record" && hints.party.empty() ? recording_party(hints.holder, trader)
                                                                                 : party_by_role(kind, subject, hints));
  return CertificateSigner{party, subject};
}

Result<std::string> Signers::party_by_role(const EventKind& kind, const std::string& subject,
                                           const SignerHints& hints) {
  using Option = v1::EventOption;
  const Option::Signer role = kind.option->signed_by();
  if ((role == Option::IMPORTING_BODY || role == Option::TRADER) && kind.option->on() == "certificate/{number}") {
    TRY_ASSIGN(const auto certificate, ledger_->certificate(hints.party, subject));
    return hints.party.empty() ? certificate.importer() : hints.party;
  }
  if (!hints.party.empty() || prepare::is_correct_event(kind.name)) return hints.party;
  if (role == Option::CLOCK) return "CLOCK";
  if (role == Option::CHAIR) return chair(kind, hints.ledger_time);
  if (kind.name.starts_with("document.")) {
    if (held_.size() == 1) return held_.front();
    return std::unexpected(party_needed("the home folder does not have the keys of exactly one party"));
  }
  if (role != Option::EXPORTING_BODY && role != Option::ANY_BODY && role != Option::TRADER)
    return std::unexpected(party_needed());
  std::string exporter = exporter_of(genesis_, subject);
  const auto assigned_later = [&](const StateReader& state) { return prefix_holder_now(state, subject); };
  if (exporter.empty() && ledger_ != nullptr) exporter = ledger_->read_stored("", assigned_later).value_or("");
  if (!exporter.empty()) return exporter;
  return fail(Reason::BAD_REQUEST, subject, "the prefix of this number is not assigned to any participant",
              "Check the number, or name the signing party with --as.");
}

Result<std::string> Signers::chair(const EventKind& kind, TimeMs ledger_time) {
  if (ledger_ == nullptr)
    return fail(Reason::BAD_REQUEST, "--as", "no node responded, so the Chair is unknown", "Name the Chair with --as.");
  const auto find = [&](const StateReader& state) { return acting_chair_at(state, ledger_time); };
  TRY_ASSIGN(const std::string code, ledger_->read_stored("", find));
  if (code.empty())
    return std::unexpected(party_needed("the ledger has no Chair, so this command has no default signer"));
  // The Chair is only the usual signer of these events, and the ledger checks any other.
  const bool others_may_sign = kind.name == "chair.handover" || kind.name == "motion.close";
  return others_may_sign && held_.size() == 1 ? held_.front() : code;
}

Result<std::string> Signers::recording_party(const std::string& office, const std::string& trader) const {
  std::vector<std::string> parties = held_;
  std::erase_if(parties, [&](const std::string& party) {
    return !is_participant_code(party) || (!office.empty() && !wallet_.has_key(party, office));
  });
  if (parties.size() == 1) return parties.front();
  // A trader's pseudonym begins with the code of its participant.
  const auto own = std::ranges::find(parties, trader.substr(0, trader.find('-')));
  if (own != parties.end()) return *own;
  return fail(Reason::BAD_REQUEST, "--as", "the importer does not follow from the keys in the home folder",
              "Name the importer with --as.");
}

/// The rules let one side of a certificate sign some events of the other side, if that side is not connected.
Result<bool> Signers::signs_for_other_side(const EventKind& kind, const v1::Event& event, const std::string& party) {
  const bool is_importers = kind.option->signed_by() == v1::EventOption::IMPORTING_BODY && !kind.option->on().empty();
  if (!is_importers && kind.name != "tech.close") return false;
  const std::string number = event_certificate_number(event);
  if (party.empty() || !is_certificate_id(number)) return false;
  if (ledger_ == nullptr)
    return is_importers ? exporter_of(genesis_, number) == party
                        : is_recorded_id(number) && exporter_of(genesis_, number) != party;
  auto is_other_side = ledger_->read_stored(party, [&](const StateReader& state) {
    if (!facts::is_in_force(state, RulesFeature::kUnconnectedParticipants)) return false;
    const std::vector<std::string> ids = facts::resolve_number(state, number, party);
    const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(ids.front());
    return ids.size() == 1 && record && (is_importers ? record->exporter() : record->importer()) == party;
  });
  if (!is_other_side && is_other_side.error().reason == Reason::NOT_A_PARTICIPANT) return false;
  return is_other_side;
}

Result<Signer> Signers::key_for(const v1::Event& event, const SignerHints& hints) {
  if (ledger_ != nullptr && needs_correction_key(event) && !(hints.is_of_batch && hints.party.empty())) {
    const auto choose = [&](const StateReader& state) {
      return CorrectionKeys{state, hints.ledger_time, wallet_, hints.party, hints.holder}.choose(
          facts::resolve_numbers_in(state, event, hints.party).event);
    };
    TRY_ASSIGN(const auto key, ledger_->read_stored(hints.party, choose));
    if (key)
      return key->holder().empty() ? wallet_.top_level_key(key->party()) : wallet_.office(key->party(), key->holder());
    if (!hints.is_of_batch) return std::unexpected(key.error());
  }
  std::string holder = hints.holder;
  if (ledger_ != nullptr && holder.empty() && is_signed_by_consignee(event)) {
    TRY_ASSIGN(const auto certificate, ledger_->certificate(hints.party, event_certificate_number(event)));
    holder = certificate.importer_trader();
  }
  TRY_ASSIGN(const bool for_other_side, signs_for_other_side(*event_kind_named(event_name(event)), event, hints.party));
  return choice_.choose(hints.party, event, holder, hints.rules_version, for_other_side);
}

}  // namespace kimberlite::cli
