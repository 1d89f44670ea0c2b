#include "tests/cluster/chaos/checker.h"

#include <algorithm>
#include <array>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "proto/log/merkle_log.h"

namespace kimberlite::chaos {
namespace {

struct Place {
  std::uint64_t height{};
  std::uint64_t log_index{};
  bool by_node{};
};

class HistoryChecker {
 public:
  HistoryChecker(const History& history, const std::vector<NodeLog>& logs) : history_(history), logs_(logs) {
    for (const auto& log : logs)
      if (longest_ == nullptr || log.leaves.size() > longest_->leaves.size()) longest_ = &log;
    if (longest_ == nullptr) return;
    for (std::size_t i = 0; i < longest_->leaves.size(); ++i) {
      const auto& leaf = longest_->leaves[i];
      if (leaf.envelope) places_.emplace(*leaf.envelope, Place{leaf.height, i, leaf.by_node});
    }
  }

  Verdict run() && {
    logs_are_prefixes();
    events_are_once();
    events_were_submitted();
    finality_is_true();
    nothing_is_refused();
    reads_are_not_stale();
    order_follows_time();
    roots_are_true();
    heights_are_monotonic();
    nobody_honest_is_accused();
    return std::move(verdict_);
  }

 private:
  void found(Violation violation, const std::string& message) {
    ++verdict_.counts[violation];
    if (verdict_.messages.size() < kViolationMessagesMax)
      verdict_.messages.push_back(std::string(violation_name(violation)) + ": " + message);
  }

  [[nodiscard]] std::string name(std::size_t node) const {
    return node < logs_.size() ? logs_[node].node : "node " + std::to_string(node);
  }

  void logs_are_prefixes() {
    for (const auto& log : logs_) {
      for (std::size_t i = 0; i < log.leaves.size(); ++i) {
        if (log.leaves[i].hash == longest_->leaves[i].hash) continue;
        found(Violation::kFork, log.node + " and " + longest_->node + " diverge at log index " + std::to_string(i));
        break;
      }
    }
  }

  void events_are_once() {
    for (const auto& log : logs_) {
      std::unordered_set<Digest, DigestHash> seen;
      for (std::size_t i = 0; i < log.leaves.size(); ++i) {
        const auto& id = log.leaves[i].envelope;
        if (id && !seen.insert(*id).second)
          found(Violation::kDoubledEvent,
                id->hex() + " appears again at index " + std::to_string(i) + " of " + log.node);
      }
    }
  }

  void events_were_submitted() {
    std::unordered_set<Digest, DigestHash> submitted;
    for (const auto& call : history_.envelopes)
      if (call.operation == Operation::kSubmit) submitted.insert(call.id);
    for (const auto& [id, place] : places_)
      if (!submitted.contains(id) && !place.by_node)
        found(Violation::kInventedEvent, id.hex() + " at " + std::to_string(place.log_index));
  }

  void finality_is_true() {
    std::unordered_set<Digest, DigestHash> lost;
    for (const auto& call : history_.envelopes) {
      if (call.outcome != CallOutcome::kFinal) continue;
      const auto place = places_.find(call.id);
      if (place == places_.end()) {
        if (lost.insert(call.id).second)
          found(Violation::kLostEvent, call.id.hex() + ", final at " + name(call.call.node));
        continue;
      }
      if (call.operation == Operation::kState) continue;
      if (call.height == place->second.height && call.log_index == place->second.log_index) continue;
      found(Violation::kFalseFinality, name(call.call.node) + " reported that " + call.id.hex() + " is at height " +
                                           std::to_string(call.height) + ", index " + std::to_string(call.log_index) +
                                           "; it is at " + std::to_string(place->second.height) + ", " +
                                           std::to_string(place->second.log_index));
    }
  }

  void nothing_is_refused() {
    for (const auto& call : history_.envelopes) {
      if (call.outcome != CallOutcome::kRefused) continue;
      found(Violation::kRefused, name(call.call.node) + " refused " + call.id.hex() + ": " + call.reason);
    }
  }

  // Once a node has reported an envelope as final, it must keep doing so within the same incarnation.
  void reads_are_not_stale() {
    std::map<std::pair<std::size_t, Incarnation>, std::unordered_map<Digest, std::int64_t, DigestHash>> shown;
    for (const auto& call : history_.envelopes) {
      if (call.outcome != CallOutcome::kFinal || call.call.incarnation == kNoIncarnation) continue;
      auto& since =
          shown[{call.call.node, call.call.incarnation}].try_emplace(call.id, call.call.completed_us).first->second;
      since = std::min(since, call.call.completed_us);
    }
    for (const auto& call : history_.envelopes) {
      if (call.outcome != CallOutcome::kPending && call.outcome != CallOutcome::kUnknown) continue;
      const auto known = shown.find({call.call.node, call.call.incarnation});
      if (known == shown.end()) continue;
      const auto since = known->second.find(call.id);
      if (since == known->second.end() || since->second >= call.call.invoked_us) continue;
      found(Violation::kStaleRead, name(call.call.node) + " did not find " + call.id.hex() + " " +
                                       std::to_string((call.call.invoked_us - since->second) / 1000) +
                                       " ms after reporting it as final");
    }
  }

  // Checks linearizability: an envelope submitted after another was reported final must follow it in the log.
  void order_follows_time() {
    std::unordered_map<Digest, std::int64_t, DigestHash> first_invoked;
    std::vector<std::pair<std::int64_t, std::uint64_t>> responded;  // Pairs of response time and log index.
    for (const auto& call : history_.envelopes) {
      if (call.operation == Operation::kState) continue;
      if (call.operation == Operation::kSubmit) {
        auto& first = first_invoked.try_emplace(call.id, call.call.invoked_us).first->second;
        first = std::min(first, call.call.invoked_us);
      }
      const auto place = places_.find(call.id);
      if (call.outcome == CallOutcome::kFinal && place != places_.end())
        responded.emplace_back(call.call.completed_us, place->second.log_index);
    }
    std::ranges::sort(responded);
    std::vector<std::pair<std::int64_t, Digest>> invoked;
    for (const auto& [id, time] : first_invoked)
      if (places_.contains(id)) invoked.emplace_back(time, id);
    std::ranges::sort(invoked);
    std::size_t next = 0;
    std::uint64_t behind = 0;  // Log indices below this were final before `time`.
    for (const auto& [time, id] : invoked) {
      for (; next < responded.size() && responded[next].first < time; ++next)
        behind = std::max(behind, responded[next].second + 1);
      const auto index = places_.at(id).log_index;
      if (index >= behind) continue;
      found(Violation::kOutOfOrder, id.hex() + " is at index " + std::to_string(index) + " although " +
                                        std::to_string(behind - 1) + " was final before it was first submitted");
    }
  }

  void roots_are_true() {
    std::map<std::uint64_t, std::vector<const StatusCall*>> by_size;
    for (const auto& call : history_.statuses) by_size[call.log_size].push_back(&call);
    CompactRange range;
    std::size_t leaf = 0;
    for (const auto& [size, calls] : by_size) {
      const std::size_t known = longest_ == nullptr ? 0 : longest_->leaves.size();
      while (leaf < size && leaf < known) range.append(longest_->leaves[leaf++].hash);
      const Digest root = range.size().value == 0 ? empty_log_root() : range.root();
      for (const auto* call : calls) {
        if (size <= known && call->log_root == root) continue;
        found(Violation::kFalseRoot, name(call->call.node) + " at size " + std::to_string(size) + ": " +
                                         call->log_root.hex() + "; the log has " +
                                         (size <= known ? root.hex() : "only " + std::to_string(known) + " leaves"));
      }
    }
  }

  void heights_are_monotonic() {
    std::map<std::pair<std::size_t, Incarnation>, std::vector<const StatusCall*>> by_incarnation;
    for (const auto& call : history_.statuses)
      if (call.call.incarnation != kNoIncarnation)
        by_incarnation[{call.call.node, call.call.incarnation}].push_back(&call);
    for (auto& [incarnation, calls] : by_incarnation) {
      auto by_completion = calls;
      std::ranges::sort(calls, {}, [](const auto* call) { return call->call.invoked_us; });
      std::ranges::sort(by_completion, {}, [](const auto* call) { return call->call.completed_us; });
      std::size_t next = 0;
      std::uint64_t highest = 0;
      for (const auto* call : calls) {
        for (; by_completion[next]->call.completed_us < call->call.invoked_us; ++next)
          highest = std::max(highest, by_completion[next]->final_height);
        if (call->final_height >= highest) continue;
        found(Violation::kBackwards, name(incarnation.first) + " was at height " + std::to_string(highest) +
                                         " but reported " + std::to_string(call->final_height) + " later");
      }
    }
  }

  void nobody_honest_is_accused() {
    std::set<std::pair<std::size_t, PublicKey>> reported;
    for (const auto& call : history_.statuses) {
      for (const auto& key : call.accused) {
        const auto excused = history_.excused.find(key);
        if (excused != history_.excused.end() && excused->second <= call.call.completed_us) continue;
        if (!reported.emplace(call.call.node, key).second) continue;
        found(Violation::kEvidence, name(call.call.node) + " has evidence of conflicting votes by " + key.hex());
      }
    }
  }

  const History& history_;
  const std::vector<NodeLog>& logs_;
  const NodeLog* longest_ = nullptr;
  std::unordered_map<Digest, Place, DigestHash> places_;
  Verdict verdict_;
};

constexpr std::array<std::string_view, 11> kNames = {"lost_event",     "doubled_event", "invented_event", "fork",
                                                     "false_finality", "false_root",    "stale_read",     "backwards",
                                                     "out_of_order",   "refused",       "evidence"};

}  // namespace

std::string_view violation_name(Violation violation) {
  return kNames.at(static_cast<std::size_t>(violation));
}

std::uint64_t Verdict::total() const {
  std::uint64_t sum = 0;
  for (const auto& [violation, count] : counts) sum += count;
  return sum;
}

Verdict check(const History& history, const std::vector<NodeLog>& logs) {
  return HistoryChecker(history, logs).run();
}

}  // namespace kimberlite::chaos
