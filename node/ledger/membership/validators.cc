#include "node/ledger/membership/validators.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::ledger {
namespace {

/// How many changes a participant can make ahead of time: one to replace a machine that is lost just after a change,
/// and one to correct a mistake in that replacement.
constexpr std::int64_t kEarlyNodeChangesMax = 2;

v1::ValidatorsRecord load_set(const Context& context) {
  auto record = context.transaction.find<v1::ValidatorsRecord>();
  KIMBERLITE_ASSERT(record, "the state has a validator set");
  return *std::move(record);
}

auto entry_of(v1::ValidatorsRecord& set, const std::string& participant) {
  return std::ranges::find(*set.mutable_validators(), participant, &v1::ValidatorEntry::participant);
}

/// Returns the validator set for the next epoch, and uses up one of this epoch's allowed changes. Fails with
/// TOO_MANY_CHANGES if none is left.
Result<v1::ValidatorsRecord> begin_change(const Context& context) {
  v1::ValidatorsRecord set = load_set(context);
  if (set.epoch() == context.epoch.value) {
    const std::size_t faulty = max_faulty(static_cast<std::size_t>(set.validators_size()));
    set.set_epoch(set.epoch() + 1);
    set.set_changes_left(context.is_recovery ? kValidatorsMax
                                             : static_cast<std::uint32_t>(std::max<std::size_t>(faulty, 1)));
  }
  KIMBERLITE_ASSERT(set.epoch() == context.epoch.value + 1,
                    "the validator set that is being changed belongs to the next epoch");
  if (set.changes_left() == 0)
    return fail(Reason::TOO_MANY_CHANGES, "", "too many validator changes are already waiting to take effect",
                "Try again when those changes have taken effect.");
  set.set_changes_left(set.changes_left() - 1);
  return set;
}

Result<void> finish_change(Context& context, const v1::ValidatorsRecord& set) {
  const std::size_t least = fewest_validators(context);
  if (std::cmp_less(set.validators_size(), least))
    return fail(Reason::TOO_FEW_VALIDATORS, "",
                "the network must keep at least " + std::to_string(least) + " validators");
  if (set.validators_size() > kValidatorsMax)
    return fail(Reason::TOO_MANY_VALIDATORS, "",
                "the network can have at most " + std::to_string(kValidatorsMax) + " validators");
  context.transaction.store(key_of<v1::ValidatorsRecord>(), set);
  return {};
}

void revoke_key(Context& context, const std::string& node_key) {
  std::string key = signing_key_key(node_key);
  auto record = context.transaction.load<v1::KeyRecord>(key);
  KIMBERLITE_ASSERT(record, "a validator's key is registered");
  record->set_revoked_ms(context.now.value);
  context.transaction.store(std::move(key), *record);
}

}  // namespace

std::size_t fewest_validators(const Context& context) {
  return context.network.development() ? 1 : kValidatorsMin;
}

bool has_validator(const Context& context, const std::string& participant) {
  v1::ValidatorsRecord set = load_set(context);
  return entry_of(set, participant) != set.mutable_validators()->end();
}

std::optional<v1::ValidatorEntry> find_validator(const Context& context, const std::string& participant) {
  v1::ValidatorsRecord set = load_set(context);
  const auto entry = entry_of(set, participant);
  return entry == set.mutable_validators()->end() ? std::nullopt : std::optional(*entry);
}

Result<void> put_validator(Context& context, const v1::ValidatorEntry& entry) {
  TRY_ASSIGN(auto set, begin_change(context));
  const auto before = entry_of(set, entry.participant());
  const bool replaces = before != set.mutable_validators()->end();
  v1::ValidatorEntry added = entry;
  if (added.node_address().empty() && replaces) added.set_node_address(before->node_address());
  if (added.node_address().empty())
    return fail(Reason::MISSING_FIELD, "node_address",
                "a participant's first node needs the address at which its peers can connect, as HOST:PORT",
                "Give the address that the other participants' nodes will use to reach this node.");
  if (replaces) {
    revoke_key(context, before->node_key());
    *before = added;
  } else {
    *set.add_validators() = added;
    std::ranges::sort(*set.mutable_validators(), {}, &v1::ValidatorEntry::participant);
  }
  v1::KeyRecord key;
  key.set_public_key(added.node_key());
  key.set_kind(v1::KEY_KIND_NODE);
  key.set_party(added.participant());
  context.transaction.store(signing_key_key(added.node_key()), key);
  TRY(finish_change(context, set));
  if (context.has(RulesFeature::kDeferredValidatorRemoval)) remove_departed(context);
  return {};
}

Result<void> set_validator_address(Context& context, const std::string& participant, const std::string& address) {
  TRY_ASSIGN(auto set, begin_change(context));
  const auto entry = entry_of(set, participant);
  KIMBERLITE_ASSERT(entry != set.mutable_validators()->end(), "the participant whose address changes has a validator");
  entry->set_node_address(address);
  return finish_change(context, set);
}

Result<void> record_node_change(Context& context, const std::string& participant) {
  const std::int64_t rest_ms = context.network.parameters().node_change_rest_hours() * kHourMs;
  if (rest_ms == 0) return {};
  std::string key = key_of<v1::NodeChangeRecord>(participant);
  const auto last = context.transaction.load<v1::NodeChangeRecord>(key);
  const bool allows_early = context.has(RulesFeature::kCorrections);
  const std::int64_t rested_ms = last ? last->at_ms() + rest_ms : context.now.value;
  const TimeMs earliest{rested_ms - (allows_early ? kEarlyNodeChangesMax * rest_ms : 0)};
  if (!context.is_recovery && context.now < earliest)
    return fail(
        Reason::TOO_MANY_CHANGES, "",
        concat({participant, " changed its node ", allows_early ? "several times " : "",
                "recently, and must wait (network parameter node_change_rest_hours)"}),
        concat({"Try again after ", format_time(earliest),
                ". If the node is lost, your offices can use another participant's node until then. A disaster ",
                "recovery, for a network without a quorum, need not wait."}));
  v1::NodeChangeRecord record;
  // An early change counts as made when its waiting period ends, so the rate of changes stays the same in the long run.
  record.set_at_ms(allows_early && !context.is_recovery ? std::max(context.now.value, rested_ms) : context.now.value);
  context.transaction.store(std::move(key), record);
  return {};
}

Result<void> remove_validator(Context& context, const std::string& participant) {
  TRY_ASSIGN(auto set, begin_change(context));
  const auto entry = entry_of(set, participant);
  KIMBERLITE_ASSERT(entry != set.mutable_validators()->end(), "the participant whose validator is removed has one");
  const std::string node_key = entry->node_key();
  set.mutable_validators()->erase(entry);
  TRY(finish_change(context, set));
  revoke_key(context, node_key);
  // A leaver can replace its node only while it has a seat.
  if (is_leaver(context, participant)) revoke_candidate(context, participant);
  return {};
}

bool remove_departed(Context& context) {
  const v1::ValidatorsRecord set = load_set(context);
  // A client's dry run can pair a state with the epoch of another block.
  if (set.epoch() != context.epoch.value && set.epoch() != context.epoch.value + 1) return false;
  const bool waits_for_seats = context.has(RulesFeature::kDeparturesWaitForSeat);
  bool has_removed_all = true;
  for (const v1::ValidatorEntry& entry : set.validators()) {
    if (is_connected_member(context, entry.participant())) continue;
    const Result<void> removed = remove_validator(context, entry.participant());
    if (removed) continue;
    if (!waits_for_seats) return removed.error().reason != Reason::TOO_MANY_CHANGES;
    list_departure(context, entry.participant(), context.now);
    has_removed_all = false;
  }
  return has_removed_all;
}

void list_departure(Context& context, const std::string& participant, TimeMs at) {
  v1::NetworkRecord network = load_network(context.transaction);
  auto& departures = *network.mutable_departures();
  const auto listed = std::ranges::find(departures, participant, &v1::Departure::participant);
  // Every envelope tries again to remove a validator that must wait, and should not rewrite the record for that.
  if (listed != departures.end() && at == context.now && listed->at_ms() <= at.value) return;
  v1::Departure& departure = listed == departures.end() ? *departures.Add() : *listed;
  departure.set_participant(participant);
  departure.set_at_ms(at.value);
  context.transaction.store(key_of<v1::NetworkRecord>(), network);
}

}  // namespace kimberlite::ledger
