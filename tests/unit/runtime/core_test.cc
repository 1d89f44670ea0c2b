// Tests of how Core handles Byzantine, unresponsive and early peers. Each invalid input is counted under its reason,
// provably faulty peers are disconnected, and undecided blocks cannot fill the disk.
#include "node/runtime/core/core.h"

#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/runtime/peers/codec.h"
#include "proto/base/civil_time.h"
#include "tests/unit/runtime/core_harness.h"
#include "tests/world/must.h"

namespace kimberlite::runtime {
namespace {

using consensus::VoteKind;

std::vector<EnvelopePtr> envelopes(CoreHarness& harness, std::uint64_t count) {
  std::vector<EnvelopePtr> out;
  for (std::uint64_t number = 1; number <= count; ++number)
    out.push_back(*open_envelope(harness.network().issue("BW", "EC", number), harness.network().genesis().chain_id));
  return out;
}

/// Returns the header of an empty block that the leader of view 1 proposes.
BlockHeader header(CoreHarness& harness, std::int64_t ahead_ms = 0) {
  const auto& leader = harness.network().genesis().validators[harness.leader(View{1})].participant;
  return harness.build({View{1}, TimeMs{wall_now_ms().value + ahead_ms}, leader}, {})->header;
}

/// Returns the recipient of the node's last block request, if that request was for `block`.
std::optional<consensus::ValidatorIndex> peer_requested_for(CoreHarness& harness, const Digest& block) {
  const auto request = harness.last_sent(v1::PeerMessage::kBlockRequest);
  if (!request || request->second.block_request().digest() != block.view()) return std::nullopt;
  return request->first;
}

/// Waits until the node requests the block, and responds with `body`.
void respond_with(CoreHarness& harness, const Digest& block, const v1::PeerMessage& body) {
  ASSERT_TRUE(harness.advance_until([&] { return peer_requested_for(harness, block).has_value(); }));
  harness.send_from(*peer_requested_for(harness, block), body);
}

v1::PeerMessage body_of(const std::string& record_leaf, const std::vector<EnvelopePtr>& envelopes) {
  v1::PeerMessage message;
  message.mutable_block()->set_record_leaf(record_leaf);
  for (const auto& envelope : envelopes) message.mutable_block()->add_envelopes(envelope->signed_bytes());
  return message;
}

void send_other_epoch_message(CoreHarness& harness) {
  auto message = harness.certificate(VoteKind::kNullify, View{1}, {});
  message.mutable_certificate()->set_epoch(3);
  harness.send_from(harness.bystander(), message);
}

void propose_a_time_ahead(CoreHarness& harness) {
  harness.send_from(harness.leader(View{1}), harness.proposal(header(harness, kHourMs), {}));
}

void propose_a_time_long_past(CoreHarness& harness) {
  harness.send_from(harness.leader(View{1}), harness.proposal(header(harness, -kHourMs), {}));
}

void propose_in_anothers_name(CoreHarness& harness) {
  auto block = header(harness);
  block.proposer = harness.network().genesis().validators[harness.bystander()].participant;
  harness.send_from(harness.leader(View{1}), harness.proposal(block, {}));
}

void propose_a_false_state(CoreHarness& harness) {
  auto block = header(harness);
  block.state_root = sha256("false");
  harness.send_from(harness.leader(View{1}), harness.proposal(block, {}));
}

void relay_a_proposal(CoreHarness& harness) {
  harness.send_from(harness.bystander(), harness.proposal(header(harness), {}));
}

void send_a_false_body(CoreHarness& harness) {
  const auto all = envelopes(harness, 2);
  const auto block = harness.build({View{1}, wall_now_ms(), "BW"}, {all[0]});
  harness.send_from(harness.bystander(), harness.certificate(VoteKind::kNotarize, View{1}, block->digest));
  respond_with(harness, block->digest, body_of(block->record_leaf, {all[1]}));
}

/// The body matches the record, but the record's state root is wrong. The sender may be an honest peer that did not
/// execute the block.
void send_the_body_of_a_false_block(CoreHarness& harness) {
  auto block = header(harness);
  block.state_root = sha256("false");
  const std::string leaf = encode_block_leaf(block);
  harness.send_from(harness.bystander(), harness.certificate(VoteKind::kNotarize, View{1}, block_digest(leaf)));
  respond_with(harness, block_digest(leaf), body_of(leaf, {}));
}

void send_a_false_range(CoreHarness& harness) {
  auto far = header(harness);
  far.height = Height{100};
  far.first_index = LogIndex{1};
  const std::string leaf = encode_block_leaf(far);
  harness.send_from(harness.bystander(),
                    harness.certificate(VoteKind::kFinalize, View{1}, block_digest(leaf), far.height));
  respond_with(harness, block_digest(leaf), body_of(leaf, {}));
  const auto asked = test::must(harness.last_sent(v1::PeerMessage::kLogRangeRequest));
  v1::PeerMessage message;
  message.mutable_log_range()->set_target_size(asked->second.log_range_request().target_size());
  message.mutable_log_range()->add_leaves("no leaf of this log");
  harness.send_from(asked->first, message);
}

TEST(Core, EachKindOfBadInputIsCountedByItsReason) {
  struct Row {
    std::string name;
    std::function<void(CoreHarness&)> send_from;
    Reason reason;
    bool punished;  // true if no honest node would send this input
  };
  const std::vector<Row> rows{
      {"a message of another epoch", send_other_epoch_message, Reason::FIELD_OUT_OF_RANGE, false},
      {"a block time ahead of our clock", propose_a_time_ahead, Reason::WRONG_CLOCK, false},
      {"a block time long past", propose_a_time_long_past, Reason::WRONG_CLOCK, false},
      {"a record that names another proposer", propose_in_anothers_name, Reason::LEAF_ALTERED, false},
      {"a false state root", propose_a_false_state, Reason::STATE_ROOT_DIFFERS, false},
      {"a proposal that is passed on", relay_a_proposal, Reason::WRONG_PARTY, false},
      {"a body with other envelopes", send_a_false_body, Reason::PROOF_INVALID, true},
      {"the body of a false block", send_the_body_of_a_false_block, Reason::STATE_ROOT_DIFFERS, false},
      {"leaves of another log", send_a_false_range, Reason::LOG_INCONSISTENT, true},
  };
  for (const Row& row : rows) {
    SCOPED_TRACE(row.name);
    CoreHarness harness;
    EXPECT_EQ(harness.refused(row.reason), 0U);
    row.send_from(harness);
    EXPECT_EQ(harness.refused(row.reason), 1U);
    EXPECT_EQ(harness.punished().size(), row.punished ? 1U : 0U);
    EXPECT_EQ(harness.core().status().replica.final_height, Height{});
  }
}

/// A peer can be connected but unresponsive. If every catch-up tried that peer first, the timeouts would almost stall
/// the network.
TEST(Core, UnresponsivePeerCostsOnlyOneTimeout) {
  CoreHarness harness;
  std::optional<consensus::ValidatorIndex> answers;
  TimeMs time = wall_now_ms();
  for (const View view : {View{1}, View{2}, View{3}}) {
    ++time.value;
    const auto block = harness.build({view, time, "BW"}, {});
    const Height far{100};  // a false height that triggers a catch-up
    harness.send_from(harness.bystander(), harness.certificate(VoteKind::kFinalize, view, block->digest, far));
    const auto asked = test::must(peer_requested_for(harness, block->digest));
    if (answers) {
      EXPECT_EQ(asked, answers);
    } else {
      ASSERT_TRUE(harness.advance_until([&] { return peer_requested_for(harness, block->digest) != asked; }));
      answers = peer_requested_for(harness, block->digest);
    }
    respond_with(harness, block->digest, body_of(block->record_leaf, {}));
    ASSERT_EQ(harness.core().status().replica.final_height, block->header.height);
  }
}

/// A peer that is catching up may request a range just before this node finalizes the range's last block.
TEST(Core, DefersRangeRequestsUntilTheLeavesAreFinal) {
  for (const bool in_time : {true, false}) {
    SCOPED_TRACE(in_time);
    CoreHarness harness;
    const auto next = header(harness);
    v1::PeerMessage request;
    request.mutable_log_range_request()->set_target_size(next.log_size().value);
    request.mutable_log_range_request()->set_count(next.log_size().value);
    harness.send_from(harness.bystander(), request);
    EXPECT_FALSE(harness.last_sent(v1::PeerMessage::kLogRange));
    const auto given_up = NodeClock::now() + std::chrono::milliseconds(kResponseTimeoutMinMs);
    ASSERT_TRUE(in_time || harness.advance_until([&] { return NodeClock::now() > given_up; }));
    harness.send_from(harness.leader(View{1}), harness.proposal(next, {}));
    harness.send_from(harness.leader(View{1}),
                      harness.certificate(VoteKind::kFinalize, View{1}, block_digest(encode_block_leaf(next))));
    ASSERT_TRUE(harness.advance_until([&] { return harness.core().status().replica.final_height == next.height; }));
    const auto answer = harness.last_sent(v1::PeerMessage::kLogRange);
    ASSERT_EQ(answer.has_value(), in_time);
    if (!in_time) continue;
    EXPECT_EQ(answer->first, harness.bystander());
    EXPECT_EQ(answer->second.log_range().leaves_size(), static_cast<int>(next.log_size().value));
  }
}

/// Every leader proposes a valid block, but no block is notarized. The node must keep each body that it voted for, so
/// at its disk limit it accepts only single-envelope blocks and certified ones.
TEST(Core, BoundsTheDiskUsageOfUndecidedBlocks) {
  constexpr std::uint64_t kBytesMax = 10'000;
  constexpr std::uint64_t kViews = 60;
  CoreHarness harness(kBytesMax);
  const auto all = envelopes(harness, 3);
  v1::PeerMessage gossip;
  for (const auto& envelope : all) gossip.mutable_envelopes()->add_envelopes(envelope->signed_bytes());
  harness.send_from(harness.bystander(), gossip);
  const auto propose = [&](View view, std::size_t count) {
    const auto& leader = harness.network().genesis().validators[harness.leader(view)].participant;
    const std::vector<EnvelopePtr> some(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count));
    auto block = harness.build({view, wall_now_ms(), leader}, some);
    harness.send_from(harness.leader(view), harness.proposal(block->header, some));
    return block;
  };
  const auto bytes_of = [&](std::size_t count) {
    const std::vector<EnvelopePtr> some(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count));
    const auto block = harness.build({View{kViews}, wall_now_ms(), "BW"}, some);
    return body_of(block->record_leaf, some).block().ByteSizeLong();
  };
  const auto on_disk = [&] { return harness.core().status().undecided_bytes; };
  std::uint64_t taken = 0;
  ExecutedPtr refused;
  View view{1};
  for (; view.value <= kViews; ++view.value) {
    const std::uint64_t before = on_disk();
    if (harness.leader(view) != harness.self()) {  // in its own views, the node proposes by itself
      const auto block = propose(view, all.size());
      const bool voted = harness.voted_for(block->digest);
      EXPECT_EQ(voted, before < kBytesMax) << "view " << view.value;
      if (voted) ++taken;
      if (!voted) refused = block;
    }
    EXPECT_LE(on_disk() - before, bytes_of(before < kBytesMax ? all.size() : 1)) << "view " << view.value;
    harness.send_from(harness.bystander(), harness.certificate(VoteKind::kNullify, view, {}));
  }
  EXPECT_GT(taken, 1U);
  ASSERT_TRUE(refused);
  EXPECT_GT(harness.refused(Reason::OVERLOADED), 0U);

  if (harness.leader(view) == harness.self()) {
    harness.send_from(harness.bystander(), harness.certificate(VoteKind::kNullify, view, {}));
    ++view.value;
  }
  EXPECT_TRUE(harness.voted_for(propose(view, 1)->digest)) << "the node still votes";

  // A block that this node rejected is still accepted once the other validators finalize it.
  harness.send_from(harness.bystander(),
                    harness.certificate(VoteKind::kFinalize, refused->header.view, refused->digest));
  respond_with(harness, refused->digest, body_of(refused->record_leaf, all));
  EXPECT_TRUE(harness.advance_until([&] { return on_disk() == 0; }));
  EXPECT_EQ(harness.core().status().replica.final_height, Height{1});
}

TEST(OfflineValidators, AreNotReportedByANodeThatIsBehindTheirNewKeys) {
  CoreHarness harness;
  harness.reconnect_with_new_key(harness.bystander(), Height{9}, Epoch{3});
  EXPECT_FALSE(harness.core().status().catching_up) << "one validator may lie";
  EXPECT_EQ(harness.core().status().offline.size(), 1U);

  harness.reconnect_with_new_key(harness.leader(View{1}), Height{9}, Epoch{3});
  const CoreStatus status = harness.core().status();
  EXPECT_EQ(status.why, "catching up with the other nodes");
  EXPECT_FALSE(status.progressing);
  EXPECT_TRUE(status.offline.empty());
  EXPECT_TRUE(status.by_validator.empty());
  EXPECT_TRUE(status.skipped_leaders.empty());
}

// The delay gives peers the time to send back votes that a rolled-back journal lacks.
TEST(OfflineValidators, OneThatNeverConnectedIsSkippedOnceAQuorumHasBeenConnectedForDelta) {
  CoreHarness harness(kUndecidedBytesMax, false);
  const auto start = NodeClock::now();
  ASSERT_TRUE(harness.advance_until([&] { return !harness.core().status().replica.skipped.empty(); }));
  EXPECT_EQ(NodeClock::now() - start, std::chrono::milliseconds(CoreHarness::kDeltaMs));
  EXPECT_EQ(harness.core().status().replica.skipped, std::vector{harness.leader(View{1})});
}

v1::PeerMessage first_nullify_vote(const CoreHarness& harness, consensus::ValidatorIndex by) {
  v1::PeerMessage message;
  encode(harness.vote(VoteKind::kNullify, View{1}, {}, by), *message.mutable_vote()->mutable_vote());
  return message;
}

TEST(FirstVote, WaitsForTheStatusOfAQuorum) {
  CoreHarness harness(kUndecidedBytesMax, true, false);
  harness.send_voting_status_from(harness.bystander());
  harness.send_voting_status_from(harness.bystander());
  harness.reconnect(harness.leader(View{1}));  // as its validator discovery does
  EXPECT_FALSE(harness.core().status().votes);
  harness.send_voting_status_from(harness.leader(View{1}));
  EXPECT_TRUE(harness.core().status().votes);
}

TEST(FirstVote, ASlowEchoPreventsAConflictingVote) {
  CoreHarness harness(kUndecidedBytesMax, true, false);
  harness.send_voting_status_from(harness.leader(View{1}));
  harness.send_from(harness.leader(View{1}), harness.proposal(header(harness), {}));
  harness.advance(10 * CoreHarness::kDeltaMs);
  harness.send_from(harness.bystander(), first_nullify_vote(harness, harness.self()));
  harness.send_voting_status_from(harness.bystander());
  EXPECT_TRUE(harness.core().status().role.contains("JOURNAL_ROLLED_BACK"));
  EXPECT_FALSE(harness.last_sent(v1::PeerMessage::kVote));
}

TEST(FirstVote, ANodeSendsItsStatusAfterTheEcho) {
  CoreHarness harness;
  const auto peer = harness.bystander();
  harness.send_from(peer, first_nullify_vote(harness, peer));
  harness.reconnect(peer);
  const auto votes = harness.sent_to(peer, v1::PeerMessage::kVote);
  ASSERT_FALSE(votes.empty());
  EXPECT_EQ(votes.back().vote().vote().validator(), peer);
  EXPECT_EQ(harness.kinds_sent_to(peer).back(), v1::PeerMessage::kStanding);
}

}  // namespace
}  // namespace kimberlite::runtime
