// Tests the chaos checker: a correct history passes, and each deliberate violation is reported as exactly that kind.
// Whether real nodes behave correctly is tested by chaos_main.cc.
#include "tests/cluster/chaos/checker.h"

#include <gtest/gtest.h>

#include <string>

#include "proto/log/merkle_log.h"

namespace kimberlite::chaos {
namespace {

Digest id_of(std::uint64_t number) {
  return sha256("envelope", std::to_string(number));
}

/// A correct history of three nodes and two clients, with six blocks of one envelope each. Envelope n is submitted at
/// time n * 100, final at n * 100 + 50, and read at n * 100 + 60.
class Checker : public testing::Test {
 protected:
  static constexpr std::uint64_t kBlocks = 6;

  Checker() {
    for (const auto* node : {"BW", "EC", "IN"}) logs_.push_back({node, {}});
    for (std::uint64_t height = 1; height <= kBlocks; ++height) {
      for (auto& log : logs_) {
        log.leaves.push_back({leaf_hash("envelope " + std::to_string(height)), id_of(height), height});
        log.leaves.push_back({leaf_hash("record " + std::to_string(height)), std::nullopt, height});
      }
      const auto begin = static_cast<std::int64_t>(height) * 100;
      const std::size_t node = height % 2;
      add(Operation::kSubmit, node, begin, begin + 50, height, CallOutcome::kFinal);
      add(Operation::kFind, node, begin + 55, begin + 60, height, CallOutcome::kFinal);
      add(Operation::kState, node, begin + 55, begin + 60, height, CallOutcome::kFinal);
      add_status(node, begin + 70, height);
    }
    logs_.back().leaves.resize(2 * kBlocks - 2);  // One node is a block behind.
  }

  void add(Operation operation, std::size_t node, std::int64_t invoked, std::int64_t responded, std::uint64_t number,
           CallOutcome outcome) {
    EnvelopeCall call{
        .call = {node, 0, invoked, responded}, .operation = operation, .id = id_of(number), .outcome = outcome};
    if (outcome == CallOutcome::kFinal && operation != Operation::kState) {
      call.height = number;
      call.log_index = 2 * (number - 1);
    }
    history_.envelopes.push_back(call);
  }

  void add_status(std::size_t node, std::int64_t time, std::uint64_t height) {
    CompactRange range;
    for (std::uint64_t i = 0; i < 2 * height; ++i) range.append(logs_.front().leaves[i].hash);
    history_.statuses.push_back(
        {.call = {node, 0, time, time + 5}, .final_height = height, .log_size = 2 * height, .log_root = range.root()});
  }

  void expect_only(Violation violation, std::uint64_t count = 1) const {
    const Verdict verdict = check(history_, logs_);
    EXPECT_EQ(verdict.counts, (std::map<Violation, std::uint64_t>{{violation, count}}))
        << (verdict.messages.empty() ? "no violation was found" : verdict.messages.front());
    ASSERT_FALSE(verdict.messages.empty());
    EXPECT_TRUE(verdict.messages.front().starts_with(violation_name(violation))) << verdict.messages.front();
  }

  History history_;
  std::vector<NodeLog> logs_;
};

TEST_F(Checker, CorrectRunPasses) {
  add(Operation::kFind, 2, 310, 320, 3, CallOutcome::kUnknown);   // A different node may lag.
  add(Operation::kSubmit, 0, 700, 750, 7, CallOutcome::kFailed);  // Never finalized, and never reported as final.
  const Verdict verdict = check(history_, logs_);
  EXPECT_EQ(verdict.total(), 0U) << verdict.messages.front();
}

TEST_F(Checker, LostEvent) {
  add(Operation::kSubmit, 0, 700, 750, 7, CallOutcome::kFinal);
  expect_only(Violation::kLostEvent);
}

TEST_F(Checker, DuplicatedEvent) {
  for (auto& log : logs_) {
    log.leaves.resize(2 * kBlocks);
    log.leaves.back() = {leaf_hash("envelope 4 again"), id_of(4), kBlocks};
  }
  history_.statuses.pop_back();  // Avoids an additional false root violation.
  logs_.resize(1);
  expect_only(Violation::kDoubledEvent);
}

TEST_F(Checker, InventedEvent) {
  for (auto& log : logs_) log.leaves.resize(2 * kBlocks - 2);
  for (auto& log : logs_) log.leaves.push_back({leaf_hash("nobody's"), id_of(99), kBlocks});
  std::erase_if(history_.envelopes, [](const auto& call) { return call.id == id_of(kBlocks); });
  history_.statuses.pop_back();
  expect_only(Violation::kInventedEvent);
}

TEST_F(Checker, ForkInTheMiddle) {
  logs_.back().leaves[3].hash = leaf_hash("another record");
  expect_only(Violation::kFork);
}

TEST_F(Checker, ForkAtTheEnd) {
  logs_[1].leaves.back().hash = leaf_hash("another record");
  expect_only(Violation::kFork);
}

TEST_F(Checker, FalseFinalityIndex) {
  history_.envelopes.front().log_index += 2;
  expect_only(Violation::kFalseFinality);
}

TEST_F(Checker, FalseFinalityHeight) {
  history_.envelopes[1].height += 1;
  expect_only(Violation::kFalseFinality);
}

TEST_F(Checker, StaleFind) {
  add(Operation::kFind, 1, 200, 210, 1, CallOutcome::kUnknown);
  expect_only(Violation::kStaleRead);
}

TEST_F(Checker, StaleState) {
  add(Operation::kState, 1, 200, 210, 1, CallOutcome::kUnknown);
  expect_only(Violation::kStaleRead);
}

TEST_F(Checker, PendingAfterFinalIsStale) {
  add(Operation::kSubmit, 1, 200, 210, 1, CallOutcome::kPending);
  expect_only(Violation::kStaleRead);
}

TEST_F(Checker, ReadFromAnotherIncarnationIsNotStale) {
  add(Operation::kFind, 1, 200, 210, 1, CallOutcome::kUnknown);
  history_.envelopes.back().call.incarnation = 1;
  add(Operation::kFind, 1, 220, 230, 1, CallOutcome::kUnknown);
  history_.envelopes.back().call.incarnation = kNoIncarnation;
  EXPECT_EQ(check(history_, logs_).total(), 0U);
}

TEST_F(Checker, ReadThatOverlapsIsNotStale) {
  add(Operation::kFind, 1, 140, 145, 1, CallOutcome::kUnknown);
  EXPECT_EQ(check(history_, logs_).total(), 0U);
}

TEST_F(Checker, FalseRoot) {
  history_.statuses[2].log_root = sha256("another root");
  expect_only(Violation::kFalseRoot);
}

TEST_F(Checker, RootBeyondTheEndOfTheLog) {
  history_.statuses.back().log_size += 2;
  expect_only(Violation::kFalseRoot);
}

TEST_F(Checker, HeightDecreases) {
  add_status(1, 900, 2);
  expect_only(Violation::kBackwards);
}

TEST_F(Checker, LaterSubmissionOrderedEarlier) {
  for (auto& call : history_.envelopes)
    if (call.id == id_of(2)) call.call.invoked_us += 500, call.call.completed_us += 500;
  expect_only(Violation::kOutOfOrder);
}

TEST_F(Checker, Refused) {
  add(Operation::kSubmit, 0, 700, 750, 7, CallOutcome::kRefused);
  expect_only(Violation::kRefused);
}

TEST_F(Checker, Evidence) {
  history_.statuses.back().accused.insert(SecretKey::generate().public_key());
  expect_only(Violation::kEvidence);
}

TEST_F(Checker, AllowsEvidenceAgainstAnExcusedKey) {
  const PublicKey key = SecretKey::generate().public_key();
  history_.statuses.back().accused.insert(key);
  history_.excused[key] = history_.statuses.back().call.completed_us;
  EXPECT_EQ(check(history_, logs_).total(), 0U);
}

TEST_F(Checker, EvidenceFromBeforeTheFault) {
  const PublicKey key = SecretKey::generate().public_key();
  history_.statuses.front().accused.insert(key);
  history_.excused[key] = history_.statuses.back().call.completed_us;
  expect_only(Violation::kEvidence);
}

TEST_F(Checker, EvidenceAgainstAnotherKey) {
  history_.statuses.back().accused.insert(SecretKey::generate().public_key());
  history_.excused[SecretKey::generate().public_key()] = 0;
  expect_only(Violation::kEvidence);
}

TEST_F(Checker, MessagesAreBoundedAndCountsAreNot) {
  for (std::uint64_t i = 0; i < 3 * kViolationMessagesMax; ++i)
    add(Operation::kSubmit, 0, 700, 750, 1000 + i, CallOutcome::kFinal);
  const Verdict verdict = check(history_, logs_);
  EXPECT_EQ(verdict.counts.at(Violation::kLostEvent), 3 * kViolationMessagesMax);
  EXPECT_EQ(verdict.messages.size(), kViolationMessagesMax);
}

}  // namespace
}  // namespace kimberlite::chaos
