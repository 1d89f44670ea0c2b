#include "node/ledger/membership/signing_key.h"

#include <optional>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Sets the revocation time of a key that ended with a replacement of the root key. The state has no list of such keys,
/// so the replacement itself cannot change their records.
void revoke_if_root_was_replaced(const Transaction& transaction, v1::KeyRecord& key) {
  if (!ends_with_root_key(key) || key.revoked_ms() != 0) return;
  const auto participant = transaction.find<v1::ParticipantRecord>(key.party());
  if (participant && participant->root_replacements() != key.root_replacements())
    key.set_revoked_ms(participant->root_replaced_ms());
}

}  // namespace

Result<v1::KeyRecord> key_in_force(const Transaction& transaction, const PublicKey& key, std::string_view party,
                                   TimeMs now, std::uint32_t rules_version) {
  std::optional<v1::KeyRecord> record = transaction.load<v1::KeyRecord>(signing_key_key(key.view()));
  if (!record) record = find_recovery_key(transaction, key, party, now, rules_version);
  if (!record)
    return fail(Reason::UNKNOWN_KEY, "public_key",
                concat({"the key ", key.hex(), " is not registered on this network"}));
  if (has_feature(rules_version, RulesFeature::kRecoveryUndoesRecentActs))
    revoke_if_root_was_replaced(transaction, *record);
  if (record->revoked_ms() != 0)
    return fail(
        Reason::KEY_REVOKED, "public_key",
        concat({"the key of ", record->party(), " was revoked at ", format_time(TimeMs{record->revoked_ms()})}));
  if (record->awaits_approval())
    return fail(Reason::KEY_NOT_YET_VALID, "public_key",
                concat({"this key of ", record->holder(), " still needs a second approval"}),
                concat({"Ask another ", record->kind() == v1::KEY_KIND_BODY ? "administrator" : "office", " of ",
                        record->party(), " to approve it (event key.approve)."}));
  if (now.value < record->from_ms())
    return fail(Reason::KEY_NOT_YET_VALID, "public_key",
                concat({"the key is valid from ", format_time(TimeMs{record->from_ms()}), ", but the ledger's time is ",
                        format_time(now)}));
  if (record->to_ms() != 0 && now.value >= record->to_ms())
    return fail(Reason::KEY_EXPIRED, "public_key",
                concat({"the key expired at ", format_time(TimeMs{record->to_ms()}), ", and the ledger's time is ",
                        format_time(now)}));
  if (record->party() != party)
    return fail(Reason::WRONG_PARTY, "participant",
                concat({"the key belongs to ", record->party(), ", but was used to sign as ", party}),
                "Sign with a key that belongs to the party that you act for, or correct the participant's code.");
  if (has_feature(rules_version, RulesFeature::kReturnToPaper) && !outlasts_return_to_paper(*record))
    if (const auto participant = transaction.find<v1::ParticipantRecord>(party); participant && is_leaver(*participant))
      return std::unexpected(suspension_error(*participant));
  return *std::move(record);
}

}  // namespace kimberlite::ledger
