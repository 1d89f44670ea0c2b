#include "node/prepare/warnings/quorum_warning.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>

#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/state_view.h"
#include "node/ledger/voting_set.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {

bool is_routine_event(const v1::Event& event) {
  using Option = v1::EventOption;
  if (event.other().Is<v1::KeyApprove>()) return false;
  const Option::Signer signer = event_kind_named(event_name(event))->option->signed_by();
  return signer == Option::EXPORTING_BODY || signer == Option::IMPORTING_BODY || signer == Option::ANY_BODY ||
         signer == Option::TRADER || signer == Option::CLOCK;
}

ValidatorSet with_replaced_key(const ValidatorSet& validators, const Validator& replacement) {
  std::vector<Validator> all = validators.all();
  const auto replaced = std::ranges::find(all, replacement.participant, &Validator::participant);
  if (replaced != all.end()) *replaced = replacement;
  return ValidatorSet(std::move(all));
}

std::optional<ValidatorChange> validator_change_by(const StateReader& state, DryRun run, const v1::Event& event) try {
  if (is_routine_event(event)) return std::nullopt;
  const ledger::VotingSet before = ledger::voting_set(state);
  // Take the epoch from the state. The rules assert that the block's epoch matches the state's, and the epoch in a
  // node's status may be out of date.
  run.block.epoch = before.epoch;
  const auto changes = dry_run_unsigned(state, run, event);
  if (!changes) return std::nullopt;
  const ledger::VotingSet after = ledger::voting_set(facts::state_with(state, *changes));
  ValidatorChange change{.before = before.validators, .after = after.validators};
  for (const ledger::Candidate& candidate : after.candidates)
    if (!std::ranges::contains(before.candidates, candidate))
      change.after = with_replaced_key(change.after, candidate.node);
  if (change.after.all() == change.before.all()) return std::nullopt;
  return change;
} catch (const facts::RecordUnavailable&) {
  // Observers and applicants may be denied read access, but their events never change the validator set.
  return std::nullopt;
}

std::optional<EventWarning> quorum_warning(const ValidatorChange& change, const std::vector<std::string>& offline_now) {
  std::vector<std::string> offline;
  std::vector<std::string> new_keys;
  for (const Validator& validator : change.after.all())
    if (!change.before.index_of(validator.key))
      new_keys.push_back(validator.participant);
    else if (std::ranges::contains(offline_now, validator.participant))
      offline.push_back(validator.participant);
  const std::size_t online = change.after.size() - offline.size() - new_keys.size();
  if (online >= change.after.quorum_size()) return std::nullopt;
  const bool has_stopped = change.before.size() < change.before.quorum_size() + offline_now.size();
  std::string text = std::string(has_stopped ? "The network has stopped already, and this change leaves "
                                             : "This change stops the network: it leaves ") +
                     std::to_string(online) + " of " + std::to_string(change.after.size()) +
                     " validators online, and a block needs " + std::to_string(change.after.quorum_size()) + ".";
  if (!offline.empty()) text += " Offline now: " + absl::StrJoin(offline, ", ") + ".";
  if (!new_keys.empty())
    text += " Offline until the node runs with its new key: " + absl::StrJoin(new_keys, ", ") + ".";
  text += " No event becomes final until enough validators are online.";
  if (has_stopped) text += " If they are lost for good, follow manual/operations/disaster-recovery.md.";
  offline.insert(offline.end(), new_keys.begin(), new_keys.end());
  return EventWarning{"quorum",
                      {{"online", online},
                       {"validators", change.after.size()},
                       {"quorum", change.after.quorum_size()},
                       {"offline", absl::StrJoin(offline, ", ")}},
                      std::move(text)};
}

}  // namespace kimberlite::prepare
