#include "node/prepare/warnings/membership_warnings.h"

#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/voting_set.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/genesis/offer_check.h"

namespace kimberlite::prepare {
namespace {

void warn_of_used_address(const EventCheck& check, std::string_view participant, const std::string& address) {
  const std::string other = other_user_of_address(check.state, participant, address);
  if (other.empty()) return;
  check.warn("address_used",
             "The node of {participant} already has the address {address}. Each node needs its own address.",
             {{"participant", other}, {"address", address}});
}

void warn_of_member_states(const EventCheck& check, const v1::ParticipantAdmit& admission) {
  const auto listed = check.records.find<v1::ParticipantRecord>(admission.code());
  if (!listed || !listed->unconnected() || listed->withdrawn_ms() != 0 || admission.member_states() == 0 ||
      admission.member_states() == listed->member_states())
    return;
  check.warn(
      "member_states",
      "The number of member states of {participant} changes from {before} to {after}. To keep it, give {before} as the "
      "member states.",
      {{"participant", admission.code()}, {"before", listed->member_states()}, {"after", admission.member_states()}});
}

void warn_of_unproven_root_key(const EventCheck& check, const v1::RollApply& application) {
  if (application.root_key().empty() || !application.proof().empty() ||
      !check.rules().has(RulesFeature::kEveryKeyProvesPossession))
    return;
  check.warn(kNoProof,
             "The root key has no proof of possession, so the application only names it, and a new applicant cannot "
             "sign or read with it. Have the applicant run `kimberlite keys prove`, and add the proof.");
}

/// A network that was founded with rules version 1 does not count its traders' keys, so it gives no warning.
void warn_of_last_key(const EventCheck& check, const v1::KeyRevoke& revocation) {
  const auto key = check.records.find<v1::KeyRecord>(to_hex(revocation.public_key()));
  if (!key || key->kind() != v1::KEY_KIND_TRADER || key->revoked_ms() != 0 || key->awaits_approval()) return;
  const auto trader = check.records.find<v1::TraderRecord>(ledger::trader_key(key->party(), key->holder()));
  if (!trader || trader->keys() != 1) return;
  check.warn("last_key",
             "This is the only valid key of {trader}. Until it has a new key, the trader cannot sign, and no new "
             "certificate can name it.",
             {{"trader", key->holder()}});
}

/// The key's record shows its registrant only as a public key.
void warn_of_office_key(const EventCheck& check, const v1::KeyApprove& approval) {
  const auto key = check.records.find<v1::KeyRecord>(to_hex(approval.public_key()));
  if (!key || key->kind() != v1::KEY_KIND_BODY || !key->awaits_approval()) return;
  const auto registrant = check.records.find<v1::KeyRecord>(to_hex(key->registered_by()));
  if (!registrant) return;
  check.warn("office_key",
             "{administrator} registered this key, which will sign for the office {office} and read prices. Confirm "
             "the public key with the officer who holds it, and not with that administrator.",
             {{"office", key->holder()}, {"administrator", registrant->holder()}});
}

void warn_of_expired_motion(const EventCheck& check, const v1::MotionClose& closing) {
  const auto motion = check.records.find<v1::MotionRecord>(closing.id());
  if (!motion || closing.result() != v1::MOTION_STATE_ADOPTED || check.now.value < motion->closes_ms()) return;
  const auto end = ledger::valid_until_if_adopted(check.rules(), *motion);
  if (!end || check.now < *end) return;
  check.warn("motion_expired",
             "This motion could be carried out only until {date}. Closing it only records the result. To act on it, "
             "propose a new motion.",
             {{"date", format_date(day_of(*end))}});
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

void add_membership_warnings(const EventCheck& check) {
  v1::MotionOpen motion;
  v1::Event proposed;
  const v1::Event& act = check.unpack(motion) && proposed.ParseFromString(motion.event()) ? proposed : check.event;
  if (act.has_participant_admit()) {
    const v1::ParticipantAdmit& admission = act.participant_admit();
    warn_of_member_states(check, admission);
    warn_of_used_address(check, admission.code(), admission.node_address());
  }
  if (act.has_node_register()) warn_of_used_address(check, check.party, act.node_register().node_address());
  if (v1::NodeSetAddress move; act.other().UnpackTo(&move))
    warn_of_used_address(check, check.party, move.node_address());
  if (v1::RollApply application; act.other().UnpackTo(&application)) warn_of_unproven_root_key(check, application);
  if (v1::MotionClose closing; check.unpack(closing)) warn_of_expired_motion(check, closing);
  if (act.has_key_revoke()) warn_of_last_key(check, act.key_revoke());
  if (v1::KeyApprove approval; act.other().UnpackTo(&approval)) warn_of_office_key(check, approval);
  if (act.key_register().kind() == v1::KEY_KIND_ADMINISTRATOR)
    check.warn("administrator",
               "Any two administrators can give themselves office keys, which sign certificates and read prices. Never "
               "give one person two administrator keys.");
}

}  // namespace kimberlite::prepare
