#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/state_key.h"
#include "proto/ed25519.h"
#include "proto/key_claim.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_kind_and_roles(const Context& context, const v1::KeyRegister& event) {
  const bool any_role = event.exporting() || event.importing();
  const bool is_delegate = event.kind() == v1::KEY_KIND_DELEGATE && context.has(RulesFeature::kDelegateKeys);
  if (event.kind() == v1::KEY_KIND_BODY) {
    if (any_role) return {};
    return fail(Reason::FIELD_OUT_OF_RANGE, "exporting",
                "an office key needs a role. Set exporting, importing or both.");
  }
  if (event.kind() != v1::KEY_KIND_TRADER && !is_delegate)
    return fail(Reason::FIELD_OUT_OF_RANGE, "kind",
                "this kind of key cannot be registered with this event. Set the kind to body (an office), trader or, "
                "from rules version 3, delegate.");
  if (any_role)
    return fail(Reason::FIELD_OUT_OF_RANGE, event.exporting() ? "exporting" : "importing",
                "only an office key can have the role exporting or importing. Remove the role, or set the kind to body "
                "(an office).");
  if (is_delegate && event.to_ms() == 0)
    return fail(Reason::MISSING_FIELD, "to_ms",
                "a delegate's key needs an end date. Give the date on which the delegate's authority ends.");
  return {};
}

Result<void> check_proof(const Context& context, const v1::KeyRegister& event) {
  if (event.proof().empty()) return {};
  const auto key = PublicKey::from_bytes(event.public_key());
  const auto proof = Signature::from_bytes(event.proof());
  const std::string claim = key_claim(context.chain_id, context.signer.party(), event.holder());
  if (key && proof && verify_tagged(*key, kKeyClaimTag, claim, *proof)) return {};
  return fail(
      Reason::PROOF_INVALID, "proof",
      concat({"the proof of ownership is invalid, because it is not the new key's signature for ",
              context.signer.party(), " ", event.holder(),
              ". Have the key's holder create the proof again, for this network, participant and holder name."}));
}

/// Returns true if the event may overwrite an existing registration of the key. A party can register a public key
/// without holding its private key. A registration that proves ownership therefore replaces one that does not.
bool may_replace_registration(const v1::KeyRecord& known, const v1::KeyRegister& event) {
  const bool registered = is_registered_by_event(known);
  return registered && !known.proven() && !event.proof().empty();
}

}  // namespace

Result<void> apply(Context& context, const v1::KeyRegister& event) {
  TRY(require_root(context.signer));
  TRY(check_kind_and_roles(context, event));
  if (event.to_ms() != 0 && event.to_ms() <= event.from_ms())
    return fail(Reason::BAD_DATES, "to_ms", "the key's end date must be after its start date");
  if (context.has(RulesFeature::kKeyRegistrationNeedsMembership) && !is_member(context, context.signer.party()))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({context.signer.party(), " is not currently a participant"}));
  TRY(check_proof(context, event));
  std::string key = signing_key_key(event.public_key());
  const auto known = context.transaction.load<v1::KeyRecord>(key);
  if (known && !may_replace_registration(*known, event))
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
  context.transaction.store(std::move(key), record);
  if (event.kind() == v1::KEY_KIND_TRADER) count_trader_key(context, record.party(), record.holder(), 1);
  return {};
}

}  // namespace kimberlite::ledger
