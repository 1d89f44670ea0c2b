// Core's status report on this node and the other validators, for status pages, systemd and metrics. All functions here
// are read-only.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <set>
#include <utility>

#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/voting_set.h"
#include "node/net/hello.h"
#include "node/runtime/core/clock_skew.h"
#include "node/runtime/core/core.h"
#include "node/runtime/core/stall_reason.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/release.h"
#include "proto/log/block.h"
#include "proto/validators/failure_margin.h"

namespace kimberlite::runtime {
namespace {

// The node counts as stalled if work has been pending for this many consensus timeouts (`delta_ms`) without a commit.
constexpr std::int64_t kStalledDeltas = 10;

std::int64_t clock_offset_of(const PeerInfo& note) {
  return *note.clock_ms + steady_now_ms().value - wall_now_ms().value;
}

}  // namespace

const PeerInfo* Core::peer_info_of(consensus::ValidatorIndex validator) const {
  const auto peer = membership_.peer_of(validator);
  const auto note = peer ? peer_info_.find(*peer) : peer_info_.end();
  return note == peer_info_.end() ? nullptr : &note->second;
}

// Returns how far the median clock is ahead of the local one, in milliseconds. Only connected validators are counted.
std::int64_t Core::median_clock_offset() const {
  std::vector<std::int64_t> others;
  for (consensus::ValidatorIndex validator = 0; validator < membership_.validators().size(); ++validator)
    if (const PeerInfo* note = peer_info_of(validator); note != nullptr && note->clock_ms)
      others.push_back(clock_offset_of(*note));
  return median_offset(std::move(others));
}

// Returns nullopt if the validator can vote. Otherwise returns a short reason, or an empty string if the validator is
// simply not connected.
std::optional<std::string> Core::offline_reason(consensus::ValidatorIndex validator, std::int64_t ahead_ms) const {
  constexpr const char* kNoVote = "online, but not voting";
  const bool is_ours = validator == membership_.own_index();
  const PeerInfo* note = peer_info_of(validator);
  if (!is_ours) {
    if (note != nullptr && note->refusal) return note->refusal;
    if (note != nullptr && note->too_old) return "its release is too old";
    const auto peer = membership_.peer_of(validator);
    if (!peer || !connections_.is_connected(*peer)) return "";
  }
  if (is_ours ? !self() || eligibility_.is_fenced() : !note->votes) return kNoVote;
  if (!is_ours && note->liveness.is_hung()) return "connected, but does not respond";
  return skew_prevents_voting(ahead_ms) ? std::optional("its clock is " + format_clock_skew(ahead_ms)) : std::nullopt;
}

// Returns the height of the block that ends a log of this size. If the size exceeds the local log, returns the local
// height plus one as a lower bound.
Height Core::height_of(LogSize size) const {
  const storage::Snapshot& state = execution_.final_state();
  const storage::Tip& tip = state.tip();
  if (size == tip.log_size) return tip.height;
  if (size > tip.log_size) return Height{tip.height.value + 1};
  if (size.value == 0) return {};
  const auto leaves = state.leaves(LogIndex{size.value - 1}, 1, 1);
  const auto header = leaves && !leaves->empty() ? decode_block_leaf(leaves->front()) : std::unexpected(Error{});
  return header ? header->height : Height{};
}

ValidatorStatus Core::status_of(consensus::ValidatorIndex validator, std::int64_t median_ms) const {
  ValidatorStatus out{.participant = membership_.validators()[validator].participant};
  const PeerInfo* note = peer_info_of(validator);
  if (validator == membership_.own_index()) {
    out.height = execution_.final_state().tip().height;
    out.software = node_software();
    out.rules = ledger::newest_supported_rules_version();
    out.clock_ahead_ms = -median_ms;
  } else if (note != nullptr) {
    out.height = std::max(note->reported_height, height_of(note->signed_size));
    out.software = net::software_without_rules(note->software);
    out.rules = note->rules;
    out.clock_ahead_ms = note->clock_ms ? clock_offset_of(*note) - median_ms : 0;
  }
  const auto why = offline_reason(validator, out.clock_ahead_ms);
  out.offline = why.has_value();
  out.why = note != nullptr && note->too_old && !note->refusal ? *note->too_old : why.value_or("");
  if (out.offline && out.why.empty())
    out.why = note == nullptr || note->disconnect_reason.empty() ? "not connected" : note->disconnect_reason;
  return out;
}

// Returns true if f + 1 validators, and so at least one honest one, reported a height above this node's when they
// connected. Heights reported later are ignored, because under load every node is briefly behind some other.
// A validator may report with a key that the local log does not contain yet. A key that is still in an earlier epoch
// does not count, because a disaster recovery may have abandoned its blocks.
bool Core::is_behind() const {
  std::set<std::string> ahead;
  for (const auto& [peer, note] : peer_info_)
    if (note.reported_height > execution_.final_state().tip().height &&
        (membership_.validator_of(peer) || epochs_.peer_epoch(peer) >= membership_.epoch()))
      ahead.insert(membership_.name_of(peer));
  const auto is_ahead = [&ahead](const Validator& validator) { return ahead.contains(validator.participant); };
  const ValidatorSet& validators = membership_.validators();
  return std::cmp_greater_equal(std::ranges::count_if(validators.all(), is_ahead), validators.weak_quorum_size());
}

bool Core::is_key_refused() const {
  std::size_t refusals = 0;
  for (consensus::ValidatorIndex validator = 0; validator < membership_.validators().size(); ++validator)
    if (const PeerInfo* note = peer_info_of(validator); note != nullptr && note->refusal) ++refusals;
  return refusals >= membership_.validators().weak_quorum_size();
}

CoreStatus Core::status() const {
  CoreStatus out;
  out.replica = replica_->status();
  out.epoch = membership_.epoch();
  out.validators = membership_.validators().size();
  out.votes = self().has_value() && !eligibility_.is_fenced() && !out.replica.rolled_back;
  out.role = eligibility_.not_voting_reason();
  out.is_key_refused = is_key_refused();
  out.pool_envelopes = pool_.size();
  out.pool_bytes = pool_.bytes();
  out.submissions_waiting = intake_.waiting();
  out.evidence = evidence_.pairs();
  out.undecided_blocks = execution_.undecided();
  out.undecided_bytes = bodies_.bytes();
  out.catching_up = catch_up_->active() || is_behind();
  out.rules = ledger::newest_rules(execution_.final_state()).number();

  const auto waited = NodeClock::now() - last_progress_;
  const std::int64_t median_ms = median_clock_offset();
  out.clock_ahead_ms = -median_ms;
  NetworkView reach{.offline = {},
                    .clock_ahead_ms = out.clock_ahead_ms,
                    .catching_up = out.catching_up,
                    .stalled = work_signalled_ && waited > std::chrono::milliseconds(kStalledDeltas * parts_.delta_ms),
                    .is_key_unlisted = !membership_.own_index() && !membership_.candidate_participant()};
  if (!out.role.empty() && !eligibility_.awaits_first_vote())
    out.warnings.push_back("this node does not vote: " + out.role);
  const std::vector<std::string> conflicts = conflicts_.warnings();
  out.recovery_conflicts = conflicts.size();
  out.warnings.insert(out.warnings.end(), conflicts.begin(), conflicts.end());
  if (is_halted()) out.role = conflicts_.halt_reason();
  if (std::abs(out.clock_ahead_ms) > net::kClockOffsetMaxMs)
    out.warnings.push_back("this node's clock is " + format_clock_skew(out.clock_ahead_ms) +
                           "; synchronize it with NTP");
  const storage::Snapshot& state = execution_.final_state();
  if (const auto own = membership_.unseated_participant();
      own && ledger::has_left_ledger(state, *own, state.tip().block_time_ms)) {
    out.why = *own + " no longer uses the ledger, so this node receives no new blocks, and its copy is out of date. " +
              "For current records, use another government's node. See manual/operations/leave.md.";
    return out;
  }
  // The blocks that this node lacks may have replaced the validators or their keys, so it reports nothing about them.
  if (is_behind() && !is_halted()) {
    out.why = stall_reason(reach, membership_.validators(), out.replica);
    return out;
  }
  for (const auto leader : out.replica.skipped)
    out.skipped_leaders.push_back(membership_.validators()[leader].participant);
  for (consensus::ValidatorIndex validator = 0; validator < out.validators; ++validator) {
    ValidatorStatus one = status_of(validator, median_ms);
    if (one.offline) {
      out.offline.push_back(one.participant);
      reach.offline.emplace_back(one.participant, offline_reason(validator, one.clock_ahead_ms).value_or(""));
    }
    if (validator != membership_.own_index() && std::abs(one.clock_ahead_ms) > net::kClockOffsetMaxMs)
      out.warnings.push_back("the clock of " + one.participant + " is " + format_clock_skew(one.clock_ahead_ms));
    out.by_validator.push_back(std::move(one));
  }
  if (auto margin = margin_warning(membership_.validators(), out.offline);
      !margin.empty() && !is_halted() && NodeClock::now() - started_at_ > std::chrono::milliseconds(kConnectingMs))
    out.warnings.push_back(std::move(margin));
  for (const std::string& leaver : ledger::seated_leavers(state))
    out.warnings.push_back(leaver + " has returned to paper, but its validator stays and receives every block until " +
                           "another one has joined. See manual/operations/leave.md.");
  out.why = is_halted() ? conflicts_.halt_reason() : stall_reason(reach, membership_.validators(), out.replica);
  out.progressing = out.why.empty();
  // A new key waits for the other validators, so its operator needs to know which of them are missing, and why.
  if (eligibility_.awaits_first_vote() && !reach.is_key_unlisted && !out.progressing && !is_halted())
    out.role += "; " + out.why;
  return out;
}

}  // namespace kimberlite::runtime
