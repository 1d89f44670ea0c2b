#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/membership/administrators.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::KeyRevoke& event) {
  std::string key = signing_key_key(event.public_key());
  std::optional<v1::KeyRecord> record = context.transaction.load<v1::KeyRecord>(key);
  if (record && veto_assigned_key(context, *record)) return {};
  const bool by_office = signed_by_office_for_traders(context);
  if (!by_office && !is_administrator(context.signer)) TRY(require_root(context.signer));
  if (!record)
    return fail(Reason::UNKNOWN_KEY, "public_key", "this key is not registered on this network",
                "Check the public key.");
  if (record->party() != context.signer.party())
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "public_key",
        concat({"the key belongs to ", record->party(), ", and only that participant's root key can revoke it"}),
        "Check the public key, or ask its owner to revoke it.");
  if (by_office && record->kind() != v1::KEY_KIND_TRADER)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "public_key", "an office can revoke only the keys of traders",
                "Sign with the participant's root key.");
  TRY(require_administered_kind(context, record->kind(), "public_key"));
  if (!is_registered_by_event(*record))
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "public_key",
        "a root key can revoke only the keys of offices, traders, delegates and administrators",
        "To replace a node key, see manual/operations/keys.md, and for a root key, see manual/operations/lost-keys.md. "
        "To cancel a replacement key that a motion assigned to you, sign with the recovery key.");
  if (record->revoked_ms() != 0)
    return fail(Reason::KEY_REVOKED, "public_key", "the key is already revoked", "No action is needed.");
  if (is_administrator(context.signer)) TRY(count_revocation(context, *record));

  record->set_revoked_ms(context.now.value);
  context.transaction.store(std::move(key), *record);
  if (record->kind() == v1::KEY_KIND_TRADER && !record->awaits_approval())
    count_trader_key(context, record->party(), record->holder(), -1);
  return {};
}

}  // namespace kimberlite::ledger
