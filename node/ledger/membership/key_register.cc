#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_proofs.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/membership/administrators.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_kind_and_roles(const Context& context, const v1::KeyRegister& event) {
  const bool any_role = event.exporting() || event.importing();
  const bool is_delegate = event.kind() == v1::KEY_KIND_DELEGATE && context.has(RulesFeature::kDelegateKeys);
  if (event.kind() == v1::KEY_KIND_BODY) {
    if (any_role) return {};
    return fail(Reason::FIELD_OUT_OF_RANGE, "exporting", "an office key needs a role",
                "Set exporting, importing or both.");
  }
  if (event.kind() != v1::KEY_KIND_TRADER && event.kind() != v1::KEY_KIND_ADMINISTRATOR && !is_delegate)
    return fail(Reason::FIELD_OUT_OF_RANGE, "kind", "this kind of key cannot be registered with this event",
                "Set the kind to body (an office), trader or, from rules version 3, delegate.");
  if (any_role)
    return fail(Reason::FIELD_OUT_OF_RANGE, event.exporting() ? "exporting" : "importing",
                "only an office key can have the role exporting or importing",
                "Remove the role, or set the kind to body (an office).");
  if (is_delegate && event.to_ms() == 0)
    return fail(Reason::MISSING_FIELD, "to_ms", "a delegate's key needs an end date",
                "Give the date on which the delegate's authority ends.");
  return {};
}

Result<void> check_registrant(const Context& context, const v1::KeyRegister& event) {
  if (is_administrator(context.signer)) return require_administered_kind(context, event.kind(), "kind");
  if (!signed_by_office_for_traders(context)) {
    TRY(require_root(context.signer));
    const bool represents_root = event.kind() == v1::KEY_KIND_DELEGATE || event.kind() == v1::KEY_KIND_ADMINISTRATOR;
    return represents_root ? require_key_not_being_replaced(context) : Result<void>();
  }
  if (event.kind() == v1::KEY_KIND_TRADER) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "kind", "an office can register only the keys of traders",
              "Sign with the participant's root key.");
}

/// Returns true if an office registers a key for a trader that already exists. One officer could otherwise give the
/// trader a key and sign its receipts. Without a trader registry, the ledger must assume that the trader exists.
bool needs_second_approval(const Context& context, const v1::KeyRegister& event) {
  return signed_by_office_for_traders(context) &&
         (!context.network.lists_traders() ||
          context.transaction.contains(key_of<v1::TraderRecord>(trader_key(context.signer.party(), event.holder()))));
}

void note_registrant(const Context& context, const v1::KeyRegister& event, v1::KeyRecord& record) {
  record.set_registered_by(context.signer.public_key());
  record.set_registered_ms(context.now.value);
  record.set_awaits_approval(is_administrator(context.signer) || needs_second_approval(context, event));
  if (ends_with_root_key(record))
    record.set_root_replacements(
        context.transaction.find<v1::ParticipantRecord>(record.party()).value().root_replacements());
}

/// Returns true if the event may overwrite an existing registration of the key. Under old rules versions, a party
/// can register a public key without holding its private key. A registration that proves ownership therefore replaces
/// one that does not.
bool may_replace_registration(const Context& context, const v1::KeyRecord& known, const v1::KeyRegister& event) {
  return !context.has(RulesFeature::kEveryKeyProvesPossession) && is_registered_by_event(known) && !known.proven() &&
         !event.proof().empty();
}

Result<void> check_trader_key_approval(const Context& context, const v1::KeyRecord& pending) {
  if (pending.registered_by() == context.signer.public_key())
    return fail(Reason::SIGNER_NOT_AUTHORISED, "public_key",
                "the key that registered a trader's key cannot also approve it",
                "Ask another office, or sign with the participant's root key.");
  if (context.transaction.load<v1::KeyRecord>(signing_key_key(pending.registered_by())).value().revoked_ms() != 0)
    return fail(
        Reason::KEY_REVOKED, "public_key",
        "the office key that registered this trader's key has been revoked, so the registration may be a thief's",
        "Have the trader create a new key, and register that.");
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::KeyRegister& event) {
  TRY(check_registrant(context, event));
  TRY(check_kind_and_roles(context, event));
  if (event.to_ms() != 0 && event.to_ms() <= event.from_ms())
    return fail(Reason::BAD_DATES, "to_ms", "the key's end date must be after its start date");
  if (context.has(RulesFeature::kKeyRegistrationNeedsMembership)) TRY(require_member(context));
  // Where every key needs a proof, apply_event() checks the proofs of all events.
  if (!context.has(RulesFeature::kEveryKeyProvesPossession)) TRY(check_key_proofs(context, event));
  std::string key = signing_key_key(event.public_key());
  const auto known = context.transaction.load<v1::KeyRecord>(key);
  if (known && !may_replace_registration(context, *known, event))
    return fail(Reason::KEY_EXISTS, "public_key", "this key is already registered");
  if (known && known->kind() == v1::KEY_KIND_TRADER) count_trader_key(context, known->party(), known->holder(), -1);

  v1::KeyRecord record;
  record.set_public_key(event.public_key());
  record.set_kind(event.kind());
  record.set_party(context.signer.party());
  record.set_holder(event.holder());
  record.set_exporting(event.exporting());
  record.set_importing(event.importing());
  record.set_from_ms(event.from_ms());
  record.set_to_ms(event.to_ms());
  record.set_private_digest(event.private_digest());
  record.set_proven(!event.proof().empty());
  if (context.has(RulesFeature::kOfficesManageTraders)) note_registrant(context, event, record);
  context.transaction.store(std::move(key), record);
  if (event.kind() == v1::KEY_KIND_TRADER && !record.awaits_approval())
    count_trader_key(context, record.party(), record.holder(), 1);
  return {};
}

Result<void> apply(Context& context, const v1::KeyApprove& event) {
  TRY(require_member(context));
  std::string key = signing_key_key(event.public_key());
  auto record = context.transaction.load<v1::KeyRecord>(key);
  if (!record || record->party() != context.signer.party())
    return fail(Reason::UNKNOWN_KEY, "public_key", concat({context.signer.party(), " has not registered this key"}),
                "Check the public key.");
  if (!record->awaits_approval() || record->revoked_ms() != 0)
    return fail(Reason::WRONG_STATE, "public_key",
                "this key is not waiting for approval: it is already in use, or has been revoked",
                "Check the public key.");
  TRY(require_administered_kind(context, record->kind(), "public_key"));
  const bool is_traders = record->kind() == v1::KEY_KIND_TRADER;
  TRY(is_traders ? check_trader_key_approval(context, *record) : check_office_key_approval(context, *record));
  record->set_awaits_approval(false);
  record->set_approved_by(context.signer.public_key());
  context.transaction.store(std::move(key), *record);
  if (is_traders) count_trader_key(context, record->party(), record->holder(), 1);
  return {};
}

}  // namespace kimberlite::ledger
