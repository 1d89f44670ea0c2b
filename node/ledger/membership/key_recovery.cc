#include "node/ledger/membership/key_recovery.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stored_sentences.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

bool is_top_level_key(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_ROOT || key.kind() == v1::KEY_KIND_OBSERVER || key.kind() == v1::KEY_KIND_CLOCK ||
         key.kind() == v1::KEY_KIND_SANCTIONS;
}

void store_key(Context& context, const v1::KeyRecord& record) {
  context.transaction.store(signing_key_key(record.public_key()), record);
}

/// Returns the digest of the recovery key that can replace `key` at `now`.
const std::string& next_digest(const v1::KeyRecord& key, TimeMs now) {
  return key.later_from_ms() != 0 && key.later_from_ms() <= now.value ? key.later_digest() : key.next_digest();
}

/// Returns the state key of the index entry that leads from the digest of a party's recovery key to the key that it can
/// replace.
std::string recovery_index_key(std::string_view party, std::string_view digest, std::uint32_t rules_version) {
  const bool per_party = has_feature(rules_version, RulesFeature::kRecoveryKeysPerParty);
  return key_of<v1::SealedKeyRecord>(per_party ? sha256(concat({party, "\n", digest})).hex() : to_hex(digest));
}

/// Returns the key that registered a recovery key with this digest, or nullopt if there is none or it has ended. The
/// returned key may have switched to another recovery key since. Under old rules versions, it may belong to another
/// party than `party`, and only a revocation ends it.
std::optional<v1::KeyRecord> find_key_recovered_by(const Transaction& transaction, std::string_view party,
                                                   std::string_view digest, TimeMs now, std::uint32_t rules_version) {
  const bool per_party = has_feature(rules_version, RulesFeature::kRecoveryKeysPerParty);
  auto entry = transaction.load<v1::SealedKeyRecord>(recovery_index_key(party, digest, rules_version));
  // The genesis state and old rules versions index recovery keys by their digest only.
  if (!entry && per_party)
    entry = transaction.load<v1::SealedKeyRecord>(recovery_index_key(party, digest, kFirstRulesVersion));
  if (!entry) return std::nullopt;
  auto key = transaction.load<v1::KeyRecord>(signing_key_key(entry->public_key()));
  if (!key || key->revoked_ms() != 0 || (per_party && key->party() != party)) return std::nullopt;
  const bool expired = key->to_ms() != 0 && key->to_ms() <= now.value;
  if (expired && has_feature(rules_version, RulesFeature::kRecoveryKeyEndsWithItsKey)) return std::nullopt;
  return key;
}

/// Stores `key`, and an index record that maps the digest of its recovery key back to `key`. Fails with EXISTS_ALREADY
/// if that digest is in use.
Result<void> store_with_recovery_key(Context& context, const v1::KeyRecord& key, const std::string& digest) {
  const auto owner =
      find_key_recovered_by(context.transaction, key.party(), digest, context.now, context.rules_version);
  if (owner && (owner->next_digest() == digest || owner->later_digest() == digest))
    return fail(Reason::EXISTS_ALREADY, "next_digest", "this recovery key is already in use",
                "Create a new recovery key, and give its digest (the SHA-256 hash of its public key).");
  store_key(context, key);
  v1::SealedKeyRecord recovery;
  recovery.set_public_key(key.public_key());
  context.transaction.store(recovery_index_key(key.party(), digest, context.rules_version), recovery);
  return {};
}

/// Schedules a change of recovery key. The previous recovery key stays valid during the delay, so that the owner can
/// still recover if a thief made the change.
Result<void> schedule_recovery_key_change(Context& context, v1::KeyRecord key, const std::string& digest) {
  key.set_next_digest(next_digest(key, context.now));
  key.set_later_digest(digest);
  key.set_later_from_ms(context.now.value + key_delay_ms(context));
  return store_with_recovery_key(context, key, digest);
}

/// Revokes the pending replacement of `key`, if it has one.
void revoke_successor(Context& context, const v1::KeyRecord& key) {
  if (key.successor().empty()) return;
  auto successor = context.transaction.load<v1::KeyRecord>(signing_key_key(key.successor()));
  KIMBERLITE_ASSERT(successor, "the successor of a key is registered");
  successor->set_revoked_ms(context.now.value);
  store_key(context, *successor);
}

v1::KeyRecord successor_of(const v1::KeyRecord& key, const std::string& public_key, std::int64_t from_ms) {
  v1::KeyRecord next;
  next.set_public_key(public_key);
  next.set_kind(key.kind());
  next.set_party(key.party());
  next.set_from_ms(from_ms);
  next.set_replaces(key.public_key());
  return next;
}

/// Ends a self-suspension that the participant imposed within the last `key_delay_days`. The measure also leaves the
/// participant's index, which every trade reads, because otherwise the participant could lengthen it without limit.
void end_recent_self_suspension(Context& context, const std::string& participant) {
  auto measure = self_suspension(context, participant);
  if (!measure || measure->imposed_by() != participant ||
      measure->from_ms() + key_delay_ms(context) <= context.now.value)
    return;
  measure->set_to_ms(context.now.value);
  measure->set_decision(stored_sentences::root_key_replaced());
  context.transaction.store(key_of<v1::MeasureRecord>(measure->id()), *measure);
  auto index = context.transaction.find<v1::MeasureIndex>(participant);
  KIMBERLITE_ASSERT(index, "an active measure is in its target's index");
  index->mutable_measures()->erase(std::ranges::find(*index->mutable_measures(), measure->id()));
  context.transaction.store(key_of<v1::MeasureIndex>(participant), *index);
}

/// Undoes what a thief of the root key `old` may have done: cancels a pending withdrawal, ends a recent self-suspension
/// and revokes the delegates, the administrators and a node that does not vote yet. Does nothing for other kinds of
/// key.
void undo_recent_acts(Context& context, const v1::KeyRecord& old) {
  if (!context.has(RulesFeature::kRecoveryUndoesRecentActs) || !is_root_key(old)) return;
  auto participant = context.transaction.find<v1::ParticipantRecord>(old.party());
  if (!participant) return;
  if (participant->withdrawn_ms() > context.now.value) {
    participant->clear_withdrawn_ms();
    participant->clear_left_by();
    participant->set_decision(participant->previous_decision());
    participant->clear_previous_decision();
  }
  participant->set_root_replacements(participant->root_replacements() + 1);
  participant->set_root_replaced_ms(context.now.value);
  context.transaction.store(key_of<v1::ParticipantRecord>(old.party()), *participant);
  end_recent_self_suspension(context, old.party());
  revoke_candidate(context, old.party());
}

}  // namespace

std::int64_t key_delay_ms(const Context& context) {
  const v1::Parameters& parameters = context.network.parameters();
  return (parameters.has_key_delay_days() ? parameters.key_delay_days() : kKeyDelayDaysDefault) * kDayMs;
}

Result<void> require_key_not_being_replaced(const Context& context) {
  if (!context.has(RulesFeature::kRecoveryUndoesRecentActs) || context.signer.successor().empty()) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"a motion has assigned ", context.signer.party(),
                      " a new key, so the old key can no longer sign this event"}),
              concat({"Sign with the new key from ", format_time(TimeMs{context.signer.to_ms()}),
                      ", or first refuse the new key with your recovery key (event key.revoke)."}));
}

std::optional<v1::KeyRecord> find_recovery_key(const Transaction& transaction, const PublicKey& key,
                                               std::string_view party, TimeMs now, std::uint32_t rules_version) {
  const Digest digest = sha256(key.view());
  const auto current = find_key_recovered_by(transaction, party, digest.view(), now, rules_version);
  if (!current || next_digest(*current, now) != digest.view()) return std::nullopt;
  v1::KeyRecord recovery = successor_of(*current, std::string(key.view()), 0);
  recovery.set_kind(v1::KEY_KIND_SEALED);
  return recovery;
}

Result<void> set_recovery_key(Context& context, v1::KeyRecord key, const std::string& next_digest) {
  key.set_next_digest(next_digest);
  return store_with_recovery_key(context, key, next_digest);
}

Result<void> keep_or_change_recovery_key(Context& context, const v1::KeyRecord& key, const std::string& digest) {
  if (digest == next_digest(key, context.now) || digest == key.later_digest()) return {};
  return schedule_recovery_key_change(context, key, digest);
}

Result<void> apply(Context& context, const v1::KeySeal& event) {
  if (!is_top_level_key(context.signer))
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "",
        concat(
            {"a recovery key must be set by a root key, an observer key, the sanctions key or the clock key, not by ",
             describe_signer(context.signer)}));
  TRY(require_key_not_being_replaced(context));
  // The Chair registers an applicant's key. With a recovery key, it could keep a root key past the admission.
  if (context.has(RulesFeature::kRecoveryKeysPerParty) && is_root_key(context.signer) &&
      !context.transaction.contains(key_of<v1::ParticipantRecord>(context.signer.party())))
    return fail(Reason::NOT_A_PARTICIPANT, "", "an applicant cannot set a recovery key",
                "Name the recovery key in your offer for admission. To replace the key that you applied with, ask the "
                "Chair to record the application again.");
  if (context.has(RulesFeature::kEveryRecoveryKeyIsDelayed) ||
      (context.has(RulesFeature::kDelayedRecoveryKeyChange) && !context.signer.next_digest().empty()))
    return schedule_recovery_key_change(context, context.signer, event.next_digest());
  return set_recovery_key(context, context.signer, event.next_digest());
}

Result<void> apply(Context& context, const v1::KeyReplace& event) {
  if (context.signer.kind() != v1::KEY_KIND_SEALED)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                concat({"this event must be signed by the recovery key, not by ", describe_signer(context.signer)}));
  auto old = context.transaction.load<v1::KeyRecord>(signing_key_key(context.signer.replaces()));
  KIMBERLITE_ASSERT(old, "the key that a recovery key replaces is registered");
  revoke_successor(context, *old);
  const v1::KeyRecord next = successor_of(*old, context.signer.public_key(), context.now.value);
  old->set_revoked_ms(context.now.value);
  old->set_successor(next.public_key());
  store_key(context, *old);
  undo_recent_acts(context, *old);
  return set_recovery_key(context, next, event.next_digest());
}

Result<void> apply(Context& context, const v1::KeyAssign& event) {
  TRY(require_chair_on(context, event.party()));
  auto old = context.transaction.load<v1::KeyRecord>(signing_key_key(event.replaces()));
  if (!old || !is_top_level_key(*old) || old->party() != event.party() || old->revoked_ms() != 0)
    return fail(Reason::UNKNOWN_KEY, "replaces",
                concat({"the key to replace is not the current root key or observer key of ", event.party()}),
                "Give the public key that was lost.");
  if (context.transaction.contains(signing_key_key(event.public_key())))
    return fail(Reason::KEY_EXISTS, "public_key", "this key is already registered");
  if (!old->successor().empty())
    return fail(Reason::WRONG_STATE, "replaces", "a replacement for this key is already scheduled",
                "Wait until it takes effect, or until it is cancelled.");
  TRY(use_adopted_motion(context, event));

  const std::int64_t begin_ms = context.now.value + key_delay_ms(context);
  store_key(context, successor_of(*old, event.public_key(), begin_ms));
  old->set_to_ms(begin_ms);
  old->set_successor(event.public_key());
  // A thief could otherwise set a recovery key once the motion is open, and use it to refuse the new key.
  if (context.has(RulesFeature::kRecoveryUndoesRecentActs) && old->later_from_ms() > context.now.value) {
    old->clear_later_digest();
    old->clear_later_from_ms();
  }
  store_key(context, *old);
  undo_recent_acts(context, *old);
  return {};
}

bool veto_assigned_key(Context& context, const v1::KeyRecord& successor) {
  v1::KeyRecord own = context.signer;
  if (context.has(RulesFeature::kRecoveryKeyVetoesAssignedKey)) {
    // Only the recovery key has the veto, because a thief may hold the old key as well.
    if (own.kind() != v1::KEY_KIND_SEALED) return false;
    own = *context.transaction.load<v1::KeyRecord>(signing_key_key(own.replaces()));
  }
  if (successor.replaces() != own.public_key() || successor.revoked_ms() != 0 ||
      successor.from_ms() <= context.now.value)
    return false;
  revoke_successor(context, own);
  own.clear_successor();
  own.clear_to_ms();
  store_key(context, own);
  return true;
}

}  // namespace kimberlite::ledger
