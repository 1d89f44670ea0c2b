#include "cli/import/admission_keys.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/state_key.h"
#include "proto/crypto/digest.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

constexpr int kDefaultTraderCount = 3;

struct NewParticipant {
  std::set<std::string> offices;
  std::set<std::string> traders;
};
using NewParticipants = std::map<std::string, NewParticipant>;

/// A motion that proposes an admission, and the parsed admission event.
struct AdmittingMotion {
  v1::MotionOpen motion;
  v1::Event admission;
};

std::optional<AdmittingMotion> admitting_motion(const v1::Event& event) {
  AdmittingMotion found;
  if (!event.has_other() || !event.other().UnpackTo(&found.motion)) return std::nullopt;
  if (!found.admission.ParseFromString(found.motion.event()) || !found.admission.has_participant_admit())
    return std::nullopt;
  return found;
}

/// If the line admits a participant without giving a root key, or proposes such an admission, returns the participant's
/// code. Otherwise returns "".
std::string admitted_without_keys(const registers::ImportLine& line) {
  if (!line.event) return "";
  const auto motion = admitting_motion(*line.event);
  const v1::ParticipantAdmit& admission =
      motion ? motion->admission.participant_admit() : line.event->participant_admit();
  return admission.root_key().empty() ? admission.code() : "";
}

/// Calls `change` with the admission that the event is or proposes.
template <typename Change>
void change_admission(v1::Event& event, const Change& change) {
  auto motion = admitting_motion(event);
  change(*(motion ? motion->admission : event).mutable_participant_admit());
  if (!motion) return;
  motion->motion.set_event(serialize_canonical(motion->admission));
  event = make_event(motion->motion);
}

/// Returns whether the ledger has this motion, with an admission that has no proofs of possession.
Result<bool> is_motion_without_proofs(const std::string& motion, LedgerBackend& backend, const std::string& party) {
  if (motion.empty()) return false;
  TRY_ASSIGN(const auto value, backend.record(ledger::key_of<v1::ProposalRecord>(motion), party));
  v1::ProposalRecord proposal;
  v1::Event proposed;
  return value && proposal.ParseFromString(*value) && proposed.ParseFromString(proposal.event()) &&
         proposed.has_participant_admit() && proposed.participant_admit().proofs().empty();
}

/// Returns the participants that need keys generated. The file admits each of them without keys, and a line in the
/// selected range (--lines) is that admission or has the participant as its actor.
NewParticipants new_participants_in(const ImportFile& file, const ImportOptions& options) {
  std::set<std::string> admitted;
  for (const registers::ImportLine& line : file.lines)
    if (std::string code = admitted_without_keys(line); !code.empty()) admitted.insert(std::move(code));
  NewParticipants new_participants;
  for (const registers::ImportLine& line : file.lines) {
    if (!options.selects(line.number)) continue;
    if (admitted.contains(line.actor)) new_participants[line.actor];
    if (const std::string code = admitted_without_keys(line); !code.empty()) new_participants[code];
  }
  return new_participants;
}

void add(NewParticipants& new_participants, const std::string& code, std::set<std::string> NewParticipant::* names,
         const std::string& name) {
  const auto found = new_participants.find(code);
  if (found != new_participants.end() && !name.empty()) (found->second.*names).insert(name);
}

/// Collects the offices and traders that the file names for each new participant, and adds default names if there are
/// none.
void read_names(const ImportFile& file, NewParticipants& new_participants) {
  for (const registers::ImportLine& line : file.lines) {
    if (!line.event) continue;
    if (line.event->has_certificate_issue()) {
      const v1::CertificateIssue& issue = line.event->certificate_issue();
      add(new_participants, line.actor, &NewParticipant::offices, issue.body());
      add(new_participants, line.actor, &NewParticipant::traders, issue.exporter_trader());
      add(new_participants, issue.importer(), &NewParticipant::traders, issue.importer_trader());
    }
    if (v1::CertificateRecordPrinted printed; line.event->other().UnpackTo(&printed)) {
      add(new_participants, line.actor, &NewParticipant::offices, printed.body());
      add(new_participants, line.actor, &NewParticipant::traders, printed.importer_trader());
    }
    if (line.event->has_receipt_confirm())
      add(new_participants, line.actor, &NewParticipant::offices, line.event->receipt_confirm().body());
  }
  for (auto& [code, new_participant] : new_participants) {
    if (new_participant.offices.empty()) new_participant.offices.insert(code + "-AUTHORITY");
    if (!new_participant.traders.empty()) continue;
    for (int number = 1; number <= kDefaultTraderCount; ++number)
      new_participant.traders.insert(code + "-TRADER-0" + std::to_string(number));
  }
}

Result<v1::ParticipantAdmit> keys_of(const std::string& code, const NewParticipant& new_participant, Wallet& wallet,
                                     bool save) {
  v1::ParticipantAdmit keys;
  keys.set_code(code);
  std::map<std::string, Signer> signers;  // by public key
  const auto make = [&](const std::string& file, std::string& out) -> Result<void> {
    TRY_ASSIGN(const auto signer, wallet.find_or_create(code, file, save));
    out = signer.key->public_key().view();
    signers.emplace(out, signer);
    return {};
  };
  TRY(make("root.key", *keys.mutable_root_key()));
  TRY_ASSIGN(const auto recovery_key, wallet.find_or_create(code, "next.key", save));
  keys.set_next_root_digest(std::string(sha256(recovery_key.key->public_key().view()).view()));
  const auto make_all = [&](const std::set<std::string>& names, const std::string& prefix, auto& list) -> Result<void> {
    for (const std::string& name : names) {
      v1::NamedKey& key = *list.Add();
      key.set_holder(name);
      TRY(make(prefix + name + ".key", *key.mutable_public_key()));
    }
    return {};
  };
  TRY(make_all(new_participant.offices, "body-", *keys.mutable_bodies()));
  TRY(make_all(new_participant.traders, "trader-", *keys.mutable_traders()));
  keys.set_receipt_policy(v1::RECEIPT_POLICY_AUTHORITY_ONLY);
  for (const NewKey& key : new_keys_in(keys, {}, {}))
    set_key_proof(keys, key.public_key, signers.at(key.public_key).key->sign_tagged(kKeyClaimTag, key.claim));
  return keys;
}

}  // namespace

Result<std::size_t> generate_admission_keys(ImportFile& file, const ImportOptions& options, Wallet& wallet, bool save) {
  NewParticipants new_participants = new_participants_in(file, options);
  read_names(file, new_participants);
  for (const auto& [code, new_participant] : new_participants) {
    TRY_ASSIGN(const auto keys, keys_of(code, new_participant, wallet, save));
    for (registers::ImportLine& line : file.lines) {
      if (admitted_without_keys(line) != code) continue;
      change_admission(*line.event, [&](v1::ParticipantAdmit& admission) { admission.MergeFrom(keys); });
      line.has_generated_keys = true;
    }
  }
  return new_participants.size();
}

std::string admitted_by(const v1::Event& event) {
  const auto motion = admitting_motion(event);
  return (motion ? motion->admission : event).participant_admit().code();
}

Result<void> drop_unneeded_proofs(v1::Event& event, std::uint32_t rules_version, LedgerBackend& backend,
                                  const std::string& party) {
  if (has_feature(rules_version, RulesFeature::kEveryKeyProvesPossession)) {
    TRY_ASSIGN(const bool is_older, is_motion_without_proofs(event.participant_admit().motion(), backend, party));
    if (!is_older) return {};
  }
  change_admission(event, [](v1::ParticipantAdmit& admission) { admission.clear_proofs(); });
  return {};
}

}  // namespace kimberlite::cli
