// The numbers of the rules: which ones the other nodes know, and the end of a node whose release does not know those of
// the network.
#include <string>
#include <utility>

#include <absl/strings/str_join.h>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/ledger/rules_number/rules_number.h"
#include "node/runtime/core/core.h"
#include "node/runtime/machine/log.h"

namespace kimberlite::runtime {

std::vector<std::pair<std::string, std::uint32_t>> Core::rules_of_validators() const {
  std::vector<std::pair<std::string, std::uint32_t>> numbers;
  const ValidatorSet& validators = membership_.validators();
  for (consensus::ValidatorIndex validator = 0; validator < validators.size(); ++validator) {
    const auto peer = membership_.peer_of(validator);
    const auto note = peer ? notes_.find(*peer) : notes_.end();
    const bool ours = validator == membership_.place();
    const std::uint32_t theirs = note == notes_.end() ? 0 : note->second.rules;
    numbers.emplace_back(validators[validator].participant, ours ? ledger::rules_known() : theirs);
  }
  return numbers;
}

// A validator that does not know the new rules could vote on nothing any more, and one that is gone may be of any
// release.
std::optional<ledger::Refusal> Core::refuse_early_rules(const OpenedEnvelope& envelope) const {
  const std::uint32_t begun = ledger::rules_begun_by(envelope.envelope());
  if (begun == 0) return std::nullopt;
  std::vector<std::string> behind;
  for (const auto& [participant, rules] : rules_of_validators())
    if (rules < begun) behind.push_back(participant);
  if (behind.empty()) return std::nullopt;
  return ledger::Refusal{
      Reason::NODES_NOT_READY, 0, "number",
      "these have not said that they know rules number " + std::to_string(begun) + ": " + absl::StrJoin(behind, ", ")};
}

// What needs newer rules must not stay in the pool, which is passed on to all peers: a release that knows no numbers
// cuts off who sends it such an event. And who lacks an envelope votes for no block that holds it, so that rules begin
// only where a quorum knows them, whatever the Chair signs.
bool Core::is_too_early(const OpenedEnvelope& envelope) const {
  return (envelope.rules_needed() > 1 && envelope.rules_needed() > execution_.rules()) ||
         ledger::rules_begun_by(envelope.envelope()) > ledger::rules_known();
}

// The block that begins the new rules is final and kept; nothing after it can be decided here.
void Core::end_if_too_old(const storage::Snapshot& state) {
  const v1::RulesRecord rules = ledger::newest_rules(state);
  if (rules.number() <= ledger::rules_known() || !parts_.ended) return;
  const Error why = ledger::too_old(rules);
  log_event(Level::kError, "rules_too_new", {{"why", why.to_string()}});
  std::exchange(parts_.ended, nullptr)(why);
}

}  // namespace kimberlite::runtime
