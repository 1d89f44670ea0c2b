#include "cli/import/validator_change.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "node/ledger/rules.h"
#include "node/ledger/voting_set.h"
#include "proto/base/printable.h"
#include "proto/envelope.h"

namespace kimberlite::cli {

ValidatorSet with_replaced_key(const ValidatorSet& validators, const Validator& replacement) {
  std::vector<Validator> all = validators.all();
  const auto replaced = std::ranges::find(all, replacement.participant, &Validator::participant);
  if (replaced != all.end()) *replaced = replacement;
  return ValidatorSet(std::move(all));
}

Result<std::optional<ValidatorChange>> predict_validator_change(const SignedBytes& envelope, const Digest& chain_id,
                                                                TimeMs ledger_time, const RemoteState::Fetch& read) {
  const auto opened = open_envelope(envelope.bytes, chain_id);
  if (!opened) return std::nullopt;
  RemoteState state(read);
  TRY_ASSIGN(const auto before, state.read(ledger::voting_set));
  // Take the epoch from the state. The rules assert that the block's epoch matches the state's, and the epoch in a
  // node's status may be out of date.
  const auto applied = state.read([&](const StateReader& records) {
    return ledger::apply_envelope(records, {.time_ms = ledger_time, .epoch = before.epoch}, **opened);
  });
  TRY(applied);
  if (!*applied) return std::nullopt;
  state.apply((*applied)->changes);
  TRY_ASSIGN(const auto after, state.read(ledger::voting_set));
  ValidatorChange change{.before = before.validators, .after = after.validators};
  for (const ledger::Candidate& candidate : after.candidates)
    if (std::ranges::find(before.candidates, candidate) == before.candidates.end())
      change.after = with_replaced_key(change.after, candidate.node);
  if (change.after.all() == change.before.all()) return std::nullopt;
  return change;
}

std::optional<std::string> quorum_warning(const ValidatorChange& change, const v1::GetStatusResponse& status) {
  std::vector<std::string> offline;
  std::vector<std::string> new_keys;
  for (const Validator& validator : change.after.all())
    if (!change.before.index_of(validator.key))
      new_keys.push_back(validator.participant);
    else if (std::ranges::find(status.away(), validator.participant) != status.away().end())
      offline.push_back(validator.participant);
  const std::size_t online = change.after.size() - offline.size() - new_keys.size();
  if (online >= change.after.quorum_size()) return std::nullopt;
  std::string text = "this change stops the network: it leaves " + std::to_string(online) + " of " +
                     std::to_string(change.after.size()) + " validators online, and a block needs " +
                     std::to_string(change.after.quorum_size()) + ".";
  if (!offline.empty()) text += " Offline now: " + absl::StrJoin(offline, ", ") + ".";
  if (!new_keys.empty())
    text += " Offline until the node runs with its new key: " + absl::StrJoin(new_keys, ", ") + ".";
  return printable(text + " No event becomes final until enough validators are online.");
}

}  // namespace kimberlite::cli
