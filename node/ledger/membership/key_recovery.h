// Replaces top-level keys: those of participants, observers, the Security Council and the clock. No higher key could
// register a new one, so such a key is replaced by its recovery key (`sealed` in the schema) or through a motion.
// Thread-safe: no state.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::ledger {

/// Returns the parameter `key_delay_days` in milliseconds.
std::int64_t key_delay_ms(const Context& context);

/// Fails with SIGNER_NOT_AUTHORISED if a motion has assigned a replacement for the signing key. It guards the acts that
/// a replacement undoes, so that a thief cannot repeat them before the new key takes over.
Result<void> require_key_not_being_replaced(const Context& context);

/// Returns a temporary key record if `key` is the current recovery key of a key in force, and nullopt otherwise.
/// Recovery keys have no stored record, because the ledger holds only their digests. The record has the kind
/// KEY_KIND_SEALED, and its field `replaces` names the key that it can replace.
std::optional<v1::KeyRecord> find_recovery_key(const Transaction& transaction, const PublicKey& key,
                                               std::string_view party, TimeMs now, std::uint32_t rules_version);

/// Stores `key` with `next_digest` as the digest of its recovery key. Fails with EXISTS_ALREADY if that recovery key is
/// already in use.
Result<void> set_recovery_key(Context& context, v1::KeyRecord key, const std::string& next_digest);
/// Like set_recovery_key(), but the change waits for `key_delay_days`. Does nothing if `key` already has this digest.
Result<void> keep_or_change_recovery_key(Context& context, const v1::KeyRecord& key, const std::string& digest);

/// Handles `key.seal`, which sets the signer's recovery key. It takes effect after `key_delay_days`. Fails with
/// SIGNER_NOT_AUTHORISED (not a top-level key, or one that is being replaced), NOT_A_PARTICIPANT (an applicant) or
/// EXISTS_ALREADY (the recovery key is already in use).
Result<void> apply(Context& context, const v1::KeySeal& event);
/// Handles `key.replace`, by which a recovery key takes over and the old key is revoked. For a root key, it also
/// cancels a pending withdrawal, ends a recent self-suspension and revokes the delegates and a candidate node. Fails
/// with SIGNER_NOT_AUTHORISED (not a recovery key) or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::KeyReplace& event);
/// Handles `key.assign`, by which a motion gives a party a new top-level key. The new key takes over after
/// `key_delay_days`. The acts that `key.replace` undoes are undone at once. Fails with NOT_CHAIR (the Vice-Chair may
/// sign for the Chair's own key), UNKNOWN_KEY (the field `replaces` is not an unrevoked top-level key of the party),
/// KEY_EXISTS, WRONG_STATE (another replacement is pending) or NO_ADOPTED_MOTION (the subject must be "key:PARTY").
Result<void> apply(Context& context, const v1::KeyAssign& event);

/// Cancels a pending `key.assign` if the signer may veto it: the new key `successor` is revoked, and the old key stays
/// valid. Returns true if it was cancelled. Only the recovery key of the old key may veto or, under old rules versions,
/// the old key itself.
bool veto_assigned_key(Context& context, const v1::KeyRecord& successor);

}  // namespace kimberlite::ledger
