#include "node/prepare/warnings/membership_warnings.h"

#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/transaction.h"
#include "node/ledger/voting_set.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/genesis/offer_check.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

void warn_of_used_address(const StateReader& state, std::string_view participant, const std::string& address,
                          std::vector<EventWarning>& warnings) {
  const std::string other = other_user_of_address(state, participant, address);
  if (other.empty()) return;
  warnings.push_back(
      {"address_used",
       {{"participant", other}, {"address", address}},
       concat({"The node of ", other, " already has the address ", address, ". Each node needs its own address."})});
}

void warn_of_member_states(const StateReader& state, const v1::ParticipantAdmit& admission,
                           std::vector<EventWarning>& warnings) {
  const auto listed = ledger::Transaction(state).find<v1::ParticipantRecord>(admission.code());
  if (!listed || !listed->unconnected() || listed->withdrawn_ms() != 0 || admission.member_states() == 0 ||
      admission.member_states() == listed->member_states())
    return;
  const std::string before = std::to_string(listed->member_states());
  warnings.push_back(
      {"member_states",
       {{"participant", admission.code()}, {"before", listed->member_states()}, {"after", admission.member_states()}},
       concat({"The number of member states of ", admission.code(), " changes from ", before, " to ",
               std::to_string(admission.member_states()), ". To keep it, give ", before, " as the member states."})});
}

void warn_of_unproven_root_key(const StateReader& state, const v1::RollApply& application,
                               std::vector<EventWarning>& warnings) {
  if (application.root_key().empty() || !application.proof().empty() ||
      !facts::is_in_force(state, RulesFeature::kEveryKeyProvesPossession))
    return;
  warnings.push_back(
      {kNoProof,
       {},
       "The root key has no proof of possession, so the application only names it, and a new applicant "
       "cannot sign or read with it. Have the applicant run `kimberlite keys prove`, and add the proof."});
}

/// A network that was founded with rules version 1 does not count its traders' keys, so it gives no warning.
void warn_of_last_key(const StateReader& state, const v1::KeyRevoke& revocation, std::vector<EventWarning>& warnings) {
  const ledger::Transaction records(state);
  const auto key = records.find<v1::KeyRecord>(to_hex(revocation.public_key()));
  if (!key || key->kind() != v1::KEY_KIND_TRADER || key->revoked_ms() != 0 || key->awaits_approval()) return;
  const auto trader = records.find<v1::TraderRecord>(ledger::trader_key(key->party(), key->holder()));
  if (!trader || trader->keys() != 1) return;
  warnings.push_back(
      {"last_key",
       {{"trader", key->holder()}},
       concat({"This is the only valid key of ", key->holder(),
               ". Until it has a new key, the trader cannot sign, and no new certificate can name it."})});
}

/// The key's record shows its registrant only as a public key.
void warn_of_office_key(const StateReader& state, const v1::KeyApprove& approval, std::vector<EventWarning>& warnings) {
  const ledger::Transaction records(state);
  const auto key = records.find<v1::KeyRecord>(to_hex(approval.public_key()));
  if (!key || key->kind() != v1::KEY_KIND_BODY || !key->awaits_approval()) return;
  const auto registrant = records.find<v1::KeyRecord>(to_hex(key->registered_by()));
  if (!registrant) return;
  warnings.push_back(
      {"office_key",
       {{"office", key->holder()}, {"administrator", registrant->holder()}},
       concat({registrant->holder(), " registered this key, which will sign for the office ", key->holder(),
               " and read prices. Confirm the public key with the officer who holds it, and not with that "
               "administrator."})});
}

void warn_of_expired_motion(const StateReader& state, const v1::MotionClose& closing, TimeMs now,
                            std::vector<EventWarning>& warnings) {
  const auto motion = ledger::Transaction(state).find<v1::MotionRecord>(closing.id());
  if (!motion || closing.result() != v1::MOTION_STATE_ADOPTED || now.value < motion->closes_ms()) return;
  const auto end = ledger::valid_until_if_adopted(facts::RulesView(state, now).context(), *motion);
  if (!end || now < *end) return;
  const std::string date = format_date(day_of(*end));
  warnings.push_back({"motion_expired",
                      {{"date", date}},
                      concat({"This motion could be carried out only until ", date,
                              ". Closing it only records the result. To act on it, propose a new motion."})});
}

}  // namespace

std::string other_user_of_address(const StateReader& state, std::string_view participant, std::string_view address) {
  const auto wanted = canonical_node_address(address, "");
  if (!wanted) return "";
  const auto is_other = [&](const std::string& code, const std::string& used) {
    return code != participant && canonical_node_address(used, "").value_or("") == *wanted;
  };
  const ledger::VotingSet nodes = ledger::voting_set(state);
  for (const auto& [code, used] : nodes.addresses)
    if (is_other(code, used)) return code;
  for (const ledger::Candidate& candidate : nodes.candidates)
    if (is_other(candidate.node.participant, candidate.address)) return candidate.node.participant;
  return "";
}

void add_membership_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                             std::vector<EventWarning>& warnings) {
  v1::MotionOpen motion;
  v1::Event proposed;
  const v1::Event& act = event.other().UnpackTo(&motion) && proposed.ParseFromString(motion.event()) ? proposed : event;
  if (act.has_participant_admit()) {
    const v1::ParticipantAdmit& admission = act.participant_admit();
    warn_of_member_states(state, admission, warnings);
    warn_of_used_address(state, admission.code(), admission.node_address(), warnings);
  }
  if (act.has_node_register()) warn_of_used_address(state, signer.party, act.node_register().node_address(), warnings);
  if (v1::NodeSetAddress move; act.other().UnpackTo(&move))
    warn_of_used_address(state, signer.party, move.node_address(), warnings);
  if (v1::RollApply application; act.other().UnpackTo(&application))
    warn_of_unproven_root_key(state, application, warnings);
  if (v1::MotionClose closing; event.other().UnpackTo(&closing))
    warn_of_expired_motion(state, closing, signer.ledger_time, warnings);
  if (act.has_key_revoke()) warn_of_last_key(state, act.key_revoke(), warnings);
  if (v1::KeyApprove approval; act.other().UnpackTo(&approval)) warn_of_office_key(state, approval, warnings);
  if (act.key_register().kind() == v1::KEY_KIND_ADMINISTRATOR)
    warnings.push_back({"administrator",
                        {},
                        "Any two administrators can give themselves office keys, which sign certificates and read "
                        "prices. Never give one person two administrator keys."});
}

}  // namespace kimberlite::prepare
