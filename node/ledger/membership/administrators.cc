#include "node/ledger/membership/administrators.h"

#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/membership/signing_key.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

Result<void> require_administered_kind(const Context& context, v1::KeyKind kind, const char* field) {
  if (!is_administrator(context.signer) || kind == v1::KEY_KIND_BODY) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, field, "an administrator manages only office keys",
              "Sign with the participant's root key or, for a trader's key, with an office key.");
}

Result<void> check_office_key_approval(const Context& context, const v1::KeyRecord& pending) {
  if (!is_root_key(context.signer) && !is_administrator(context.signer))
    return refuse_signer(context.signer, "a second administrator or the participant's root key");
  const auto registrant = key_in_force(context.transaction, PublicKey::from_bytes(pending.registered_by()).value(),
                                       pending.party(), context.now, context.rules_version);
  if (!registrant)
    return fail(
        Reason::KEY_REVOKED, "public_key",
        "the key of the administrator who registered this office key has ended, so the registration may be a thief's",
        "Have the officer create a new key, and register that.");
  if (registrant->holder() != context.signer.holder()) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "public_key",
              concat({registrant->holder(), " registered this key, and so cannot also approve it"}),
              "Ask another administrator, or sign with the participant's root key.");
}

Result<void> count_revocation(Context& context, const v1::KeyRecord& revoked) {
  v1::KeyRecord administrator = context.signer;
  // Withdrawing one's own registration takes nothing from anyone.
  if (revoked.awaits_approval() && revoked.registered_by() == administrator.public_key()) return {};
  if (const TimeMs next{administrator.previous_revocation_ms() + kDayMs};
      administrator.previous_revocation_ms() != 0 && context.now < next)
    return fail(Reason::BALANCE_SPENT, "public_key", "an administrator can revoke at most two keys in 24 hours",
                concat({"Ask another administrator, sign with the participant's root key, or wait until ",
                        format_time(next), "."}));
  administrator.set_previous_revocation_ms(administrator.last_revocation_ms());
  administrator.set_last_revocation_ms(context.now.value);
  context.transaction.store(signing_key_key(administrator.public_key()), administrator);
  return {};
}

}  // namespace kimberlite::ledger
