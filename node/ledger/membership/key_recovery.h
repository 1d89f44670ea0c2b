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
#include "proto/ed25519.h"

namespace kimberlite::ledger {

/// Returns a temporary record for an unregistered key if it is the recovery key of an unrevoked key at `now`. The
/// record has the kind KEY_KIND_SEALED, and `replaces` names the key that it can replace.
std::optional<v1::KeyRecord> find_recovery_key(const Transaction& transaction, const PublicKey& key, TimeMs now);

/// Stores `key` with `next_digest` as the digest of its recovery key. Fails with EXISTS_ALREADY if that recovery key is
/// already in use.
Result<void> set_recovery_key(Context& context, v1::KeyRecord key, const std::string& next_digest);

/// Handles `key.seal`, which names the signer's recovery key. If it already has one, the new key replaces it only after
/// `key_delay_days`. Fails with SIGNER_NOT_AUTHORISED (not a top-level key) or EXISTS_ALREADY (the recovery key is
/// already in use).
Result<void> apply(Context& context, const v1::KeySeal& event);
/// Handles `key.replace`, by which a recovery key takes over and the old key is revoked. Fails with
/// SIGNER_NOT_AUTHORISED (not a recovery key) or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::KeyReplace& event);
/// Handles `key.assign`, by which a motion gives a party a new top-level key. The new key takes over after
/// `key_delay_days`. Fails with NOT_CHAIR (the Vice-Chair may sign for the Chair's own key), UNKNOWN_KEY (`replaces` is
/// not an unrevoked top-level key of the party), KEY_EXISTS, WRONG_STATE (another replacement is pending) or
/// NO_ADOPTED_MOTION (on key:PARTY).
Result<void> apply(Context& context, const v1::KeyAssign& event);

/// Cancels the pending replacement by `successor` if the signer has the veto, so that the old key stays valid. Returns
/// true if it did. The veto belongs to the old key's recovery key or, under old rules versions, to the old key itself.
bool veto_assigned_key(Context& context, const v1::KeyRecord& successor);

}  // namespace kimberlite::ledger
