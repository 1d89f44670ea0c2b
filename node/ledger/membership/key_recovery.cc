#include "node/ledger/membership/key_recovery.h"

#include <cstdint>
#include <string>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/digest.h"
#include "proto/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

bool is_top_level_key(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_ROOT || key.kind() == v1::KEY_KIND_OBSERVER || key.kind() == v1::KEY_KIND_CLOCK ||
         key.kind() == v1::KEY_KIND_SANCTIONS;
}

void store_key(Context& context, const v1::KeyRecord& record) {
  context.transaction.store(signing_key_key(record.public_key()), record);
}

std::int64_t key_delay_ms(const Context& context) {
  const v1::Parameters& parameters = context.network.parameters();
  return (parameters.has_key_delay_days() ? parameters.key_delay_days() : kKeyDelayDaysDefault) * kDayMs;
}

/// Returns the digest of the recovery key that can replace `key` at `now`.
const std::string& next_digest(const v1::KeyRecord& key, TimeMs now) {
  return key.later_from_ms() != 0 && key.later_from_ms() <= now.value ? key.later_digest() : key.next_digest();
}

/// Returns the unrevoked key that registered a recovery key with this digest, or nullopt. The returned key may have
/// switched to another recovery key since.
std::optional<v1::KeyRecord> find_key_recovered_by(const Transaction& transaction, std::string_view digest) {
  const auto recovery = transaction.find<v1::SealedKeyRecord>(to_hex(digest));
  if (!recovery) return std::nullopt;
  auto key = transaction.load<v1::KeyRecord>(signing_key_key(recovery->public_key()));
  return key && key->revoked_ms() == 0 ? std::move(key) : std::nullopt;
}

/// Stores `key`, and an index record that maps the digest of its recovery key back to `key`. Fails with EXISTS_ALREADY
/// if that digest is in use.
Result<void> store_with_recovery_key(Context& context, const v1::KeyRecord& key, const std::string& digest) {
  const auto owner = find_key_recovered_by(context.transaction, digest);
  if (owner && (owner->next_digest() == digest || owner->later_digest() == digest))
    return fail(Reason::EXISTS_ALREADY, "next_digest",
                "this recovery key is already in use. Create a new recovery key, and give its digest (the SHA-256 hash "
                "of its public key).");
  store_key(context, key);
  v1::SealedKeyRecord recovery;
  recovery.set_public_key(key.public_key());
  context.transaction.store(key_of<v1::SealedKeyRecord>(to_hex(digest)), recovery);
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

}  // namespace

std::optional<v1::KeyRecord> find_recovery_key(const Transaction& transaction, const PublicKey& key, TimeMs now) {
  const Digest digest = sha256(key.view());
  const auto current = find_key_recovered_by(transaction, digest.view());
  if (!current || next_digest(*current, now) != digest.view()) return std::nullopt;
  v1::KeyRecord recovery = successor_of(*current, std::string(key.view()), 0);
  recovery.set_kind(v1::KEY_KIND_SEALED);
  return recovery;
}

Result<void> set_recovery_key(Context& context, v1::KeyRecord key, const std::string& next_digest) {
  key.set_next_digest(next_digest);
  return store_with_recovery_key(context, key, next_digest);
}

Result<void> apply(Context& context, const v1::KeySeal& event) {
  if (!is_top_level_key(context.signer))
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "",
        concat(
            {"a recovery key must be set by a root key, an observer key, the sanctions key or the clock key, not by ",
             describe_signer(context.signer)}));
  if (context.has(RulesFeature::kDelayedRecoveryKeyChange) && !context.signer.next_digest().empty())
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
  return set_recovery_key(context, next, event.next_digest());
}

Result<void> apply(Context& context, const v1::KeyAssign& event) {
  TRY(require_chair_on(context, event.party()));
  auto old = context.transaction.load<v1::KeyRecord>(signing_key_key(event.replaces()));
  if (!old || !is_top_level_key(*old) || old->party() != event.party() || old->revoked_ms() != 0)
    return fail(Reason::UNKNOWN_KEY, "replaces",
                concat({"the key to replace is not the current root key or observer key of ", event.party(),
                        ". Give the public key that was lost."}));
  if (context.transaction.contains(signing_key_key(event.public_key())))
    return fail(Reason::KEY_EXISTS, "public_key", "this key is already registered");
  if (!old->successor().empty())
    return fail(
        Reason::WRONG_STATE, "replaces",
        "a replacement for this key is already scheduled. Wait until it takes effect, or until it is cancelled.");
  TRY(use_adopted_motion(context, event));

  const std::int64_t begin_ms = context.now.value + key_delay_ms(context);
  store_key(context, successor_of(*old, event.public_key(), begin_ms));
  old->set_to_ms(begin_ms);
  old->set_successor(event.public_key());
  store_key(context, *old);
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
