#include "node/office/erasure/recent_signatures.h"

#include <algorithm>
#include <set>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "node/office/erasure/retention.h"

namespace kimberlite::office {
namespace {

/// An earlier key may have been replaced by anybody, which says nothing about the person's removal.
Result<bool> was_removed_by_another(Session& session, const std::set<std::string>& keys) {
  const auto end_of = [&](const std::string& key) {
    return keys_ended_ms(session, {.kind = {}, .subject = {}, .keys = {key}});
  };
  const std::string last_key = std::ranges::max(keys, {}, end_of);
  TRY_ASSIGN(const auto removals,
             session.store.number("SELECT count(*) FROM activity WHERE action = 'key.revoke' AND subject = ? "
                                  "AND actor_role IN ('root', 'administrator') AND actor_code != ?",
                                  {last_key, session.user.code}));
  return removals > 0;
}

}  // namespace

Result<RecentSignatures> recent_signatures_of(Session& session, const Party& party) {
  std::set<std::string> keys = party.keys;
  std::erase_if(keys, [&](const std::string& key) {
    const auto record = find_key(session, key);
    return !record || record->kind() == v1::KEY_KIND_TRADER;
  });
  RecentSignatures signatures;
  if (keys.empty()) return signatures;
  const TimeMs now = ledger::ledger_time(session.ledger, session.deletion_time);
  TRY_ASSIGN(signatures.count,
             session.count_signatures(keys, TimeMs{now.value - kRetentionYearsMin * kRetentionYearMs}));
  // While a key is valid, it is open who will revoke it.
  if (signatures.count == 0 || session.user.is_root || keys_ended_ms(session, party) == kKeysNotEnded)
    return signatures;
  TRY_ASSIGN(const bool has_second_person, was_removed_by_another(session, keys));
  signatures.need_other_administrator = !has_second_person;
  return signatures;
}

}  // namespace kimberlite::office
