#include "cli/signing/signers.h"

#include <algorithm>
#include <optional>
#include <set>

#include "cli/home/token_key.h"
#include "cli/signing/certificate_records.h"
#include "cli/signing/correction_keys.h"
#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/keys.pb.h"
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

/// Returns the participant's first office in the genesis document that has the given role, or "". Prefers offices whose
/// key is in the wallet.
std::string first_office(const v1::GenesisParticipant& founder, const Wallet& wallet, OfficeRole role) {
  std::string first;
  for (const auto& office : founder.bodies()) {
    if (role != OfficeRole::kAny && !(role == OfficeRole::kExporting ? office.exporting() : office.importing()))
      continue;
    if (wallet.has_key(founder.code(), office.holder())) return office.holder();
    if (first.empty()) first = office.holder();
  }
  return first;
}

/// Returns the party's offices whose keys are in the wallet, and that the genesis document does not list.
std::set<std::string> later_offices(const v1::GenesisParticipant& founder, const Wallet& wallet) {
  const std::string prefix = "body-";
  std::set<std::string> offices;
  for (const std::string& file : wallet.key_files(founder.code(), prefix))
    offices.insert(file.substr(prefix.size(), file.rfind('.') - prefix.size()));
  for (const auto& office : founder.bodies()) offices.erase(office.holder());
  return offices;
}

bool schema_lists_signer(const EventKind& kind, v1::EventOption::Signer signer, std::uint32_t rules_version) {
  const std::vector<int> signers = signers_of(kind, rules_version);
  return std::ranges::contains(signers, signer);
}

/// Returns whether a participant's delegate key may sign the event in place of its root key. A delegate may sign the
/// events whose schema lists delegates, and those that adopted motions authorize.
bool delegate_may_sign(const EventKind& kind, const v1::Event& event, std::uint32_t rules_version) {
  const auto content = open_event(event);
  return schema_lists_signer(kind, v1::EventOption::DELEGATE, rules_version) ||
         (content && !authorizing_motion(*content).empty());
}

/// Returns the signing office that the event itself names, or "".
std::string office_named_in(const v1::Event& event) {
  if (event.has_certificate_issue()) return event.certificate_issue().body();
  if (event.has_receipt_confirm()) return event.receipt_confirm().body();
  v1::CertificateRecordPrinted recording;
  return event.other().UnpackTo(&recording) ? recording.body() : "";
}

/// Returns true if `holder` names an administrator and no office, or if it is empty and the wallet has an
/// administrator's key but no root key.
bool is_administrator_meant(const Wallet& wallet, const std::string& party, const std::string& holder) {
  const auto has = [&](const std::string& prefix) { return !wallet.key_files(party, prefix).empty(); };
  if (holder.empty()) return has("administrator-") && !has("root.key");
  return has("administrator-" + holder + ".key") && !wallet.has_key(party, holder);
}

}  // namespace

std::string exporter_of(const GenesisDocument& genesis, std::string_view number) {
  const auto& prefixes = genesis.genesis->prefixes();
  const auto found =
      std::ranges::find_if(prefixes, [number](const auto& entry) { return number.starts_with(entry.prefix() + "-"); });
  return found == prefixes.end() ? std::string() : found->participant();
}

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

Result<std::string> Signers::named_or_only_party(const std::string& named) const {
  if (!named.empty()) return named;
  if (held_.size() == 1) return held_.front();
  return std::unexpected(party_needed("the home folder does not have the keys of exactly one party"));
}

std::string Signers::party_of_line(const v1::Event& event) const {
  const std::string number = event_certificate_number(event);
  if (!number.empty() && event_kind_named(event_name(event))->option->signed_by() == v1::EventOption::EXPORTING_BODY)
    return exporter_of(genesis_, number);
  return named_or_only_party().value_or("");
}

Result<CertificateSigner> Signers::party_of_command(const EventKind& kind, const std::string& subject,
                                                    SignerHints hints, const std::string& trader) {
  if (kind.option->signed_by() == v1::EventOption::ANY_BODY && !prepare::is_correct_event(kind.name))
    hints.party = named_or_only_party(hints.party).value_or("");
  const bool has_record =
      kind.option->on() == "certificate/{number}" && kind.option->signed_by() != v1::EventOption::OWN_KEY;
  const SignerRequest request{subject, hints.party, held_};
  if (has_record && ledger_ == nullptr) return find_offline_signer(genesis_records(genesis_).reader(), kind, request);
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
  // `key replace` needs --as to recognize that it is run again.
  if (role == Option::SEALED_KEY) return std::unexpected(party_needed());
  if (role != Option::EXPORTING_BODY && role != Option::ANY_BODY && role != Option::TRADER)
    return named_or_only_party();
  std::string exporter = exporter_of(genesis_, subject);
  const auto assigned_later = [&](const StateReader& state) { return prefix_holder_now(state, subject); };
  if (exporter.empty() && ledger_ != nullptr) exporter = ledger_->read_stored("", assigned_later).value_or("");
  if (!exporter.empty()) return exporter;
  if (!is_certificate_id(subject)) return named_or_only_party();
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
Result<bool> Signers::signs_for_other_side(const EventKind& kind, const std::string& number, const std::string& party) {
  const bool is_importers = kind.option->signed_by() == v1::EventOption::IMPORTING_BODY && !kind.option->on().empty();
  if (!is_importers && kind.name != "tech.close") return false;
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

Result<Signer> Signers::office_with_role(const std::string& party, OfficeRole role, const std::string& number) {
  if (const auto issued = issuing_office_.find(number);
      role != OfficeRole::kImporting && issued != issuing_office_.end()) {
    if (auto signer = wallet_.office(party, issued->second)) return signer;
  }
  if (party.empty())
    return fail(Reason::BAD_REQUEST, "actor", "no signing party was given", "Set the actor field, or use --as.");
  const auto& participants = genesis_.genesis->participants();
  const auto listed = std::ranges::find(participants, party, &v1::GenesisParticipant::code);
  if ((listed == participants.end() || listed->unconnected()) && wallet_.has_key(party))
    return wallet_.only_key_of_kind(party, "body");  // The party joined after genesis.
  if (listed == participants.end())
    return fail(Reason::BAD_REQUEST, "actor", "the genesis document has no participant \"" + party + "\"",
                "Check the code, which must be in capital letters, such as BW. For a participant that was admitted "
                "later, name the signing office with --office.");
  if (listed->unconnected())
    return fail(
        Reason::BAD_REQUEST, "--as",
        party + " was not connected when the network began, and the home folder has no key of " + party,
        "Check the number's prefix, or name a connected participant with --as. To enter a printed certificate of " +
            party + ", run `kimberlite record`.");
  const std::string office = first_office(*listed, wallet_, role);
  if (!wallet_.has_key(party, office)) {
    const std::set<std::string> later = later_offices(*listed, wallet_);
    if (later.size() == 1) return wallet_.office(party, *later.begin());
    if (!later.empty()) return wallet_.only_key_of_kind(party, "body");  // This fails, and asks for --office.
  }
  if (!office.empty()) return wallet_.office(party, office);
  return fail(Reason::BAD_REQUEST, "--office",
              "the genesis document lists no office of " + party + " that may sign this event",
              "Name the signing office with --office.");
}

Result<Signer> Signers::root_or_substitute(const v1::Event& event, const SignerHints& hints) {
  const std::string& party = hints.party;
  const EventKind& kind = *event_kind_named(event_name(event));
  if (!hints.holder.empty() && schema_lists_signer(kind, v1::EventOption::ANY_BODY, kNewestRulesVersion)) {
    if (schema_lists_signer(kind, v1::EventOption::ANY_BODY, hints.rules_version))
      return wallet_.office(party, hints.holder);
    return fail(Reason::NOT_YET_IN_FORCE, "--office",
                "an office cannot sign " + std::string(kind.name) + " under rules version " +
                    std::to_string(hints.rules_version),
                "Omit --office, and sign with the participant's root key.");
  }
  // The root key is usually stored offline, so fall back to a delegate's key where the event allows it.
  auto own = wallet_.top_level_key(party);
  if (own) return own;
  if (delegate_may_sign(kind, event, hints.rules_version))
    if (auto delegate = wallet_.only_key_of_kind(party, "delegate")) return delegate;
  // Most home folders have only an office's key. Where later rules added offices, they may sign only some cases.
  const bool office_may_sign = std::ranges::count(kind.option->also_signed_by(), v1::EventOption::ANY_BODY) > 0;
  auto any_office = office_may_sign ? office_with_role(party, OfficeRole::kAny, "") : own;
  return any_office ? any_office : own;
}

Result<Signer> Signers::key_by_role(const v1::Event& event, const SignerHints& hints) {
  const std::string& party = hints.party;
  const std::string& holder = hints.holder;
  const EventKind* kind = event_kind_named(event_name(event));
  if (schema_lists_signer(*kind, v1::EventOption::ADMINISTRATOR, hints.rules_version) &&
      is_administrator_meant(wallet_, party, holder))
    return holder.empty() ? wallet_.only_key_of_kind(party, "administrator") : wallet_.administrator(party, holder);
  switch (kind->option->signed_by()) {
    case v1::EventOption::CLOCK:
      return wallet_.clock();
    case v1::EventOption::OWN_KEY:
    case v1::EventOption::CHAIR:
      return root_or_substitute(event, hints);
    case v1::EventOption::NODE:
      return wallet_.key_from_file(party, holder);
    case v1::EventOption::SEALED_KEY:
      return wallet_.recovery_key(party);
    case v1::EventOption::TRADER:
      return holder.empty() ? wallet_.only_key_of_kind(party, "trader") : wallet_.trader(party, holder);
    default:
      break;
  }
  if (!holder.empty()) return wallet_.office(party, holder);
  // Prefer the root key, because the default office may be the one that registered the key.
  if (event.other().Is<v1::KeyApprove>())
    if (auto root = wallet_.root(party)) return root;
  if (!kind->option->decides().empty() && !authorizing_motion(open_event(event).value()).empty())
    return root_or_substitute(event, hints);
  const std::string number = event_certificate_number(event);
  TRY_ASSIGN(const bool for_other_side, signs_for_other_side(*kind, number, party));
  const auto signed_by = kind->option->signed_by();
  const bool is_exporting = (signed_by == v1::EventOption::EXPORTING_BODY) != for_other_side;
  const OfficeRole role = signed_by == v1::EventOption::ANY_BODY ? OfficeRole::kAny
                          : is_exporting                         ? OfficeRole::kExporting
                                                                 : OfficeRole::kImporting;
  const std::string stated = office_named_in(event);
  auto signer = stated.empty() ? office_with_role(party, role, number) : wallet_.office(party, stated);
  if (signer && event.has_certificate_issue()) issuing_office_[number] = signer->holder;
  // An observer has no office, and a root key can stand in for one. It never settles a choice between offices, except
  // that a correction may need both.
  if (!signer && schema_lists_signer(*kind, v1::EventOption::OWN_KEY, hints.rules_version) &&
      (wallet_.key_files(party, "body-").empty() || kind->option->on().starts_with("correction/")))
    if (auto own = wallet_.top_level_key(party)) return own;
  return signer;
}

Result<Signer> Signers::key_for(const v1::Event& event, SignerHints hints) {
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
  if (ledger_ != nullptr && hints.holder.empty() && is_signed_by_consignee(event)) {
    TRY_ASSIGN(const auto certificate, ledger_->certificate(hints.party, event_certificate_number(event)));
    hints.holder = certificate.importer_trader();
  }
  TRY(check_no_pin_rejected());
  auto signer = key_by_role(event, hints);
  TRY(check_no_pin_rejected());  // The choice may have fallen back to another key after a rejected PIN.
  return signer;
}

}  // namespace kimberlite::cli
