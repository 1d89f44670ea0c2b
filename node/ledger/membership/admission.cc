#include "node/ledger/membership/admission.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/membership/registry_updates.h"
#include "node/ledger/membership/removal.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stock/lots.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

/// Returns the number prefix of the new participant's certificates, which defaults to its code.
const std::string& prefix_of(const v1::ParticipantAdmit& event) {
  return event.prefix().empty() ? event.code() : event.prefix();
}

/// Checks the root key of an admission. A returning participant must use its previous root key, because only
/// `key.assign` and `key.replace` can change that key.
Result<void> check_root_key(const Context& context, const v1::ParticipantAdmit& event, bool returns) {
  const auto known = context.transaction.load<v1::KeyRecord>(signing_key_key(event.root_key()));
  const bool own = known && known->kind() == v1::KEY_KIND_ROOT && known->party() == event.code();
  if (context.has(RulesFeature::kApplicantKeys) && !returns && own && known->revoked_ms() == 0)
    return {};  // The participant may keep the key that it applied with.
  // The Chair may have replaced the application, and so revoked its key, after the motion was opened.
  if (context.carries_out_protected_motion() && !returns && own && known->successor().empty()) return {};
  if (!returns && known) return fail(Reason::KEY_EXISTS, "root_key", "this key is already registered");
  if (returns && !(own && known->revoked_ms() == 0))
    return fail(Reason::UNKNOWN_KEY, "root_key",
                concat({event.code(), " has used this ledger before, and this is not its current root key"}),
                "Admit it with the root key that it already has on the ledger.");
  return {};
}

/// Fails with KEY_EXISTS if a node, office or trader key is already registered or appears twice in the event.
Result<void> check_other_keys(const Context& context, const v1::ParticipantAdmit& event) {
  std::set<std::string_view> seen{event.root_key()};
  const auto check = [&](std::string_view key, std::string_view field) -> Result<void> {
    if (seen.insert(key).second && !context.transaction.contains(signing_key_key(key))) return {};
    return fail(Reason::KEY_EXISTS, std::string(field),
                "this key is already registered, or appears twice in the event");
  };
  if (!event.node_key().empty()) TRY(check(event.node_key(), "node_key"));
  for (const v1::NamedKey& office : event.bodies()) TRY(check(office.public_key(), "bodies"));
  for (const v1::NamedKey& trader : event.traders()) TRY(check(trader.public_key(), "traders"));
  return {};
}

Result<void> assign_territories(Context& context, const v1::ParticipantAdmit& event) {
  const std::string& parent = event.splits_from();
  // The parent must not be able to block an adopted admission by leaving.
  if (!parent.empty() && !context.carries_out_protected_motion() && !is_member(context, parent))
    return fail(Reason::NOT_A_PARTICIPANT, "splits_from", concat({parent, " is not currently a participant"}),
                "Name the participant that the new one separates from.");
  // Include the participant's own code, because a merger may have assigned that territory to another participant.
  std::set<std::string> territories(event.territories().begin(), event.territories().end());
  territories.insert(event.code());
  for (const std::string& territory : territories) TRY(claim_territory(context, territory, event.code(), parent));
  if (parent.empty()) return {};
  std::string key = key_of<v1::ParticipantRecord>(parent);
  auto record = context.transaction.load<v1::ParticipantRecord>(key);
  record->set_member_states(record->member_states() - std::min(record->member_states(), event.member_states()));
  context.transaction.store(std::move(key), *record);
  return {};
}

/// Records each item of the new participant's existing stock as an opening lot, from which it can re-export. The
/// genesis document does the same for the founders.
Result<void> put_stock(Context& context, const v1::ParticipantAdmit& event) {
  for (const v1::LotOrigin& entry : event.stock_origins())
    if (std::ranges::count(event.stock(), entry.lot(), &v1::OpeningStock::lot) == 0)
      return fail(Reason::NOT_FOUND, "stock_origins", concat({"the admission has no lot ", entry.lot()}),
                  "Check the name, or add the lot to the stock.");
  for (const v1::OpeningStock& stock : event.stock()) {
    v1::LotRecord lot;
    lot.set_lot(stock.lot());
    lot.set_holder(event.code());
    lot.set_origin(stock.origin());
    if (context.has(RulesFeature::kOriginSets)) set_origins(lot, declared_origins(event, stock));
    lot.set_weight_centicarats(stock.weight_centicarats());
    // Without a time of entry, the lot would belong to the stock that has closed.
    if (is_closed_stock(context, lot)) {
      lot.set_added_ms(context.now.value);
      lot.set_motion(event.motion());
      lot.set_cause(event.decision());
    }
    if (const Result<void> stored = store_new_lot(context, lot); !stored)
      return fail(stored.error().reason, "stock", stored.error().message);
  }
  return {};
}

/// Stores the participant's record with any earlier membership periods, and marks its application as admitted.
void store_admission(Context& context, const v1::ParticipantAdmit& event, std::optional<v1::ParticipantRecord> before) {
  v1::ParticipantRecord record = admitted_participant(context, event);
  if (before) {
    record.set_root_replacements(before->root_replacements());
    record.set_root_replaced_ms(before->root_replaced_ms());
    record.set_connected_ms(before->unconnected() ? context.now.value : before->connected_ms());
    continue_membership(record, *before);
    if (before->disconnected_ms() != 0) keep_ledger_history(record, *before);
    if (is_leaver(*before)) record.mutable_paper_periods()->rbegin()->set_to_ms(context.now.value);
  }
  if (event.receipt_policy() != v1::RECEIPT_POLICY_UNSPECIFIED) {
    v1::DatedReceiptPolicy& policy = *record.add_receipt_policies();
    policy.set_policy(event.receipt_policy());
    policy.set_from_ms(context.now.value);
  }
  context.transaction.store(key_of<v1::ParticipantRecord>(event.code()), record);
  if (auto application = context.transaction.find<v1::ApplicationRecord>(event.code())) {
    application->set_admitted_ms(context.now.value);
    context.transaction.store(key_of<v1::ApplicationRecord>(event.code()), *application);
  }
}

/// Removes a returning participant's recovery keys, so that the one in its admission replaces them or is set again.
void clear_recovery_keys(Context& context, v1::KeyRecord& root) {
  root.clear_next_digest();
  root.clear_later_digest();
  root.clear_later_from_ms();
  context.transaction.store(signing_key_key(root.public_key()), root);
}

Result<void> put_recovery_key(Context& context, const v1::ParticipantAdmit& event, bool is_leavers) {
  auto root = context.transaction.load<v1::KeyRecord>(signing_key_key(event.root_key())).value();
  // A thief of a leaver's root key must not be able to lock out its recovery key.
  if (is_leavers) return keep_or_change_recovery_key(context, root, event.next_root_digest());
  if (context.has(RulesFeature::kRecoveryKeysPerParty)) clear_recovery_keys(context, root);
  return set_recovery_key(context, root, event.next_root_digest());
}

/// An admission registers keys, so the other participants could otherwise sign in a leaver's name.
Result<void> require_leavers_signature(const Context& context, const v1::ParticipantAdmit& event) {
  if (context.decision->is_dry_run || context.signer.public_key() == event.root_key()) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "root_key",
              concat({event.code(), " has returned to paper, and only its own root key can connect it again"}),
              concat({"Ask ", event.code(), " to carry the motion out."}));
}

/// `connects` is true if the event connects a member, which no measure prevents.
Result<void> check_candidate(const Context& context, const v1::ParticipantAdmit& event, bool connects) {
  if (context.has(RulesFeature::kAdmissionNeedsMemberStates) && event.member_states() == 0)
    return fail(Reason::MISSING_FIELD, "member_states", "a participant must represent at least one state",
                "Set member_states to the number of countries that it represents, which is 1 for a single country.");
  if (is_member(context, event.code()) && !connects)
    return fail(Reason::ALREADY_ON_ROLL, "code", concat({event.code(), " is already a participant"}),
                "Check the code of the applicant that you want to admit.");
  TRY(require_chair(context));
  if (const auto bar = admission_bar(context, event.code()); bar && !connects)
    return fail(Reason::CANDIDATE_EMBARGOED, "code",
                concat({event.code(), " cannot be admitted because of the measure ", bar->id()}));
  const std::string holder = last_prefix_holder(context, prefix_of(event)).participant();
  if (!holder.empty() && holder != event.code())
    return fail(Reason::PREFIX_TAKEN, "prefix",
                concat({"the prefix ", prefix_of(event), " is already assigned to ", holder}));
  return {};
}

}  // namespace

OriginSet declared_origins(const v1::ParticipantAdmit& event, const v1::OpeningStock& stock) {
  OriginSet origins;
  if (!stock.origin().empty()) origins.known.insert(stock.origin());
  for (const v1::LotOrigin& entry : event.stock_origins()) {
    if (entry.lot() != stock.lot()) continue;
    if (entry.origin().empty())
      origins.has_unknown = true;
    else
      origins.known.insert(entry.origin());
  }
  if (origins.empty()) origins.has_unknown = true;
  return origins;
}

v1::ParticipantRecord admitted_participant(const Context& context, const v1::ParticipantAdmit& event) {
  v1::ParticipantRecord record;
  record.set_code(event.code());
  record.set_name(event.name());
  record.set_member_states(event.member_states());
  record.set_role(event.role());
  record.set_admitted_ms(context.now.value);
  record.set_decision(event.decision());
  return record;
}

void continue_membership(v1::ParticipantRecord& record, const v1::ParticipantRecord& before) {
  *record.mutable_past() = before.past();
  if (before.unconnected() && before.withdrawn_ms() == 0) {
    record.set_admitted_ms(std::min(record.admitted_ms(), before.admitted_ms()));
    return;
  }
  v1::RollPeriod& period = *record.add_past();
  period.set_from_ms(before.admitted_ms());
  period.set_to_ms(before.withdrawn_ms());
  period.set_left_by(before.left_by());
}

void keep_ledger_history(v1::ParticipantRecord& record, const v1::ParticipantRecord& before) {
  *record.mutable_receipt_policies() = before.receipt_policies();
  record.set_root_replacements(before.root_replacements());
  record.set_root_replaced_ms(before.root_replaced_ms());
  record.set_disconnected_ms(before.disconnected_ms());
  *record.mutable_paper_periods() = before.paper_periods();
}

v1::ValidatorEntry node_of(const v1::ParticipantAdmit& event) {
  v1::ValidatorEntry entry;
  entry.set_participant(event.code());
  entry.set_node_key(event.node_key());
  entry.set_node_address(event.node_address());
  return entry;
}

Result<void> apply(Context& context, const v1::ParticipantAdmit& event) {
  const bool connects = is_unconnected(context, event.code()) && is_member(context, event.code());
  TRY(check_candidate(context, event, connects));
  TRY(use_adopted_motion(context, event));
  if (context.transaction.contains(key_of<v1::ObserverRecord>(event.code())))
    return fail(Reason::PARTICIPANT_EXISTS, "code", concat({event.code(), " is already the code of an observer"}),
                "Choose another code.");
  auto before = context.transaction.find<v1::ParticipantRecord>(event.code());
  const bool admits_leaver = before && is_leaver(*before);
  const bool has_root_key = admits_leaver || (before && !before->unconnected());
  TRY(check_root_key(context, event, has_root_key));
  if (admits_leaver) TRY(require_leavers_signature(context, event));
  TRY(check_other_keys(context, event));
  TRY(assign_territories(context, event));
  TRY(put_stock(context, event));

  if (!has_root_key) {
    if (context.has(RulesFeature::kApplicantKeys)) end_application_key(context, event.code(), event.root_key());
    register_key(context, event.root_key(), v1::KEY_KIND_ROOT, event.code(), "");
  }
  if (!event.next_root_digest().empty()) {
    const Result<void> stored = put_recovery_key(context, event, admits_leaver);
    if (!stored) return fail(stored.error().reason, "next_root_digest", stored.error().message);
  }
  if (!connects) end_removal(context, event.code(), event.decision());
  store_admission(context, event, std::move(before));
  assign_prefix(context, prefix_of(event), event.code());
  for (const v1::NamedKey& office : event.bodies())
    register_key(context, office.public_key(), v1::KEY_KIND_BODY, event.code(), office.holder());
  for (const v1::NamedKey& trader : event.traders())
    register_key(context, trader.public_key(), v1::KEY_KIND_TRADER, event.code(), trader.holder());
  return event.node_key().empty() ? Result<void>() : add_candidate(context, node_of(event));
}

}  // namespace kimberlite::ledger
