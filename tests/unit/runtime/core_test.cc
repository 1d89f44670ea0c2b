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

#include "tests/unit/runtime/core_bench.h"
#include "tests/world/must.h"

namespace kimberlite::runtime {
namespace {

using consensus::VoteKind;

constexpr std::int64_t kHourMs = 3'600'000;

std::vector<EnvelopePtr> envelopes(CoreBench& bench, std::uint64_t count) {
  std::vector<EnvelopePtr> out;
  for (std::uint64_t number = 1; number <= count; ++number)
    out.push_back(*open_envelope(bench.network().issue("BW", "EC", number), bench.network().genesis().chain_id));
  return out;
}

/// Returns the header of an empty block that the leader of view 1 proposes.
BlockHeader header(CoreBench& bench, std::int64_t ahead_ms = 0) {
  const auto& leader = bench.network().genesis().validators[bench.leader(View{1})].participant;
  return bench.build({View{1}, TimeMs{wall_now_ms().value + ahead_ms}, leader}, {})->header;
}

/// Returns the recipient of the node's last block request, if that request was for `block`.
std::optional<consensus::ValidatorIndex> peer_requested_for(CoreBench& bench, const Digest& block) {
  const auto request = bench.heard(v1::PeerMessage::kBlockRequest);
  if (!request || request->second.block_request().digest() != block.view()) return std::nullopt;
  return request->first;
}

/// Waits until the node requests the block, and responds with `body`.
void respond_with(CoreBench& bench, const Digest& block, const v1::PeerMessage& body) {
  ASSERT_TRUE(bench.pass_until([&] { return peer_requested_for(bench, block).has_value(); }));
  bench.say(*peer_requested_for(bench, block), body);
}

v1::PeerMessage body_of(const std::string& record_leaf, const std::vector<EnvelopePtr>& envelopes) {
  v1::PeerMessage message;
  message.mutable_block()->set_record_leaf(record_leaf);
  for (const auto& envelope : envelopes) message.mutable_block()->add_envelopes(envelope->signed_bytes());
  return message;
}

void speak_of_another_epoch(CoreBench& bench) {
  auto message = bench.certificate(VoteKind::kNullify, View{1}, {});
  message.mutable_certificate()->set_epoch(3);
  bench.say(bench.bystander(), message);
}

void propose_a_time_ahead(CoreBench& bench) {
  bench.say(bench.leader(View{1}), bench.proposal(header(bench, kHourMs), {}));
}

void propose_a_time_long_past(CoreBench& bench) {
  bench.say(bench.leader(View{1}), bench.proposal(header(bench, -kHourMs), {}));
}

void propose_in_anothers_name(CoreBench& bench) {
  auto block = header(bench);
  block.proposer = bench.network().genesis().validators[bench.bystander()].participant;
  bench.say(bench.leader(View{1}), bench.proposal(block, {}));
}

void propose_a_false_state(CoreBench& bench) {
  auto block = header(bench);
  block.state_root = sha256("false");
  bench.say(bench.leader(View{1}), bench.proposal(block, {}));
}

void pass_on_a_proposal(CoreBench& bench) {
  bench.say(bench.bystander(), bench.proposal(header(bench), {}));
}

void send_a_false_body(CoreBench& bench) {
  const auto all = envelopes(bench, 2);
  const auto block = bench.build({View{1}, wall_now_ms(), "BW"}, {all[0]});
  bench.say(bench.bystander(), bench.certificate(VoteKind::kNotarize, View{1}, block->digest));
  respond_with(bench, block->digest, body_of(block->record_leaf, {all[1]}));
}

/// The body matches the record, but the record's state root is wrong. The sender may be an honest peer that did not
/// execute the block.
void send_the_body_of_a_false_block(CoreBench& bench) {
  auto block = header(bench);
  block.state_root = sha256("false");
  const std::string leaf = encode_block_leaf(block);
  bench.say(bench.bystander(), bench.certificate(VoteKind::kNotarize, View{1}, block_digest(leaf)));
  respond_with(bench, block_digest(leaf), body_of(leaf, {}));
}

void send_a_false_range(CoreBench& bench) {
  auto far = header(bench);
  far.height = Height{100};
  far.first_index = LogIndex{1};
  const std::string leaf = encode_block_leaf(far);
  bench.say(bench.bystander(), bench.certificate(VoteKind::kFinalize, View{1}, block_digest(leaf), far.height));
  respond_with(bench, block_digest(leaf), body_of(leaf, {}));
  const auto asked = test::must(bench.heard(v1::PeerMessage::kLogRangeRequest));
  v1::PeerMessage message;
  message.mutable_log_range()->set_target_size(asked->second.log_range_request().target_size());
  message.mutable_log_range()->add_leaves("no leaf of this log");
  bench.say(asked->first, message);
}

TEST(Core, EachKindOfBadInputIsCountedByItsReason) {
  struct Row {
    std::string name;
    std::function<void(CoreBench&)> say;
    Reason reason;
    bool punished;  // true if no honest node would send this input
  };
  const std::vector<Row> rows{
      {"a word of another epoch", speak_of_another_epoch, Reason::FIELD_OUT_OF_RANGE, false},
      {"a block time ahead of our clock", propose_a_time_ahead, Reason::WRONG_CLOCK, false},
      {"a block time long past", propose_a_time_long_past, Reason::WRONG_CLOCK, false},
      {"a record in another's name", propose_in_anothers_name, Reason::LEAF_ALTERED, false},
      {"a false state root", propose_a_false_state, Reason::STATE_ROOT_DIFFERS, false},
      {"a proposal that is passed on", pass_on_a_proposal, Reason::WRONG_PARTY, false},
      {"a body with other envelopes", send_a_false_body, Reason::PROOF_INVALID, true},
      {"the body of a false block", send_the_body_of_a_false_block, Reason::STATE_ROOT_DIFFERS, false},
      {"leaves of another log", send_a_false_range, Reason::LOG_INCONSISTENT, true},
  };
  for (const Row& row : rows) {
    SCOPED_TRACE(row.name);
    CoreBench bench;
    EXPECT_EQ(bench.refused(row.reason), 0U);
    row.say(bench);
    EXPECT_EQ(bench.refused(row.reason), 1U);
    EXPECT_EQ(bench.punished().size(), row.punished ? 1U : 0U);
    EXPECT_EQ(bench.core().status().replica.final_height, Height{});
  }
}

/// A peer can be connected but unresponsive. If every catch-up tried that peer first, the timeouts would almost stall
/// the network.
TEST(Core, UnresponsivePeerCostsOnlyOneTimeout) {
  CoreBench bench;
  std::optional<consensus::ValidatorIndex> answers;
  TimeMs time = wall_now_ms();
  for (const View view : {View{1}, View{2}, View{3}}) {
    ++time.value;
    const auto block = bench.build({view, time, "BW"}, {});
    const Height far{100};  // a false height that triggers a catch-up
    bench.say(bench.bystander(), bench.certificate(VoteKind::kFinalize, view, block->digest, far));
    const auto asked = test::must(peer_requested_for(bench, block->digest));
    if (answers) {
      EXPECT_EQ(asked, answers);
    } else {
      ASSERT_TRUE(bench.pass_until([&] { return peer_requested_for(bench, block->digest) != asked; }));
      answers = peer_requested_for(bench, block->digest);
    }
    respond_with(bench, block->digest, body_of(block->record_leaf, {}));
    ASSERT_EQ(bench.core().status().replica.final_height, block->header.height);
  }
}

/// A peer that is catching up may request a range just before this node finalizes the range's last block.
TEST(Core, DefersRangeRequestsUntilTheLeavesAreFinal) {
  for (const bool in_time : {true, false}) {
    SCOPED_TRACE(in_time);
    CoreBench bench;
    const auto next = header(bench);
    v1::PeerMessage request;
    request.mutable_log_range_request()->set_target_size(next.log_size().value);
    request.mutable_log_range_request()->set_count(next.log_size().value);
    bench.say(bench.bystander(), request);
    EXPECT_FALSE(bench.heard(v1::PeerMessage::kLogRange));
    const auto given_up = NodeClock::now() + std::chrono::milliseconds(kResponseTimeoutMinMs);
    ASSERT_TRUE(in_time || bench.pass_until([&] { return NodeClock::now() > given_up; }));
    bench.say(bench.leader(View{1}), bench.proposal(next, {}));
    bench.say(bench.leader(View{1}),
              bench.certificate(VoteKind::kFinalize, View{1}, block_digest(encode_block_leaf(next))));
    ASSERT_TRUE(bench.pass_until([&] { return bench.core().status().replica.final_height == next.height; }));
    const auto answer = bench.heard(v1::PeerMessage::kLogRange);
    ASSERT_EQ(answer.has_value(), in_time);
    if (!in_time) continue;
    EXPECT_EQ(answer->first, bench.bystander());
    EXPECT_EQ(answer->second.log_range().leaves_size(), static_cast<int>(next.log_size().value));
  }
}

/// Every leader proposes a valid block, but no block is notarized. The node must keep each body that it voted for, so
/// at its disk limit it accepts only single-envelope blocks and certified ones.
TEST(Core, BoundsTheDiskUsageOfUndecidedBlocks) {
  constexpr std::uint64_t kBytesMax = 10'000;
  constexpr std::uint64_t kViews = 60;
  CoreBench bench(kBytesMax);
  const auto all = envelopes(bench, 3);
  v1::PeerMessage gossip;
  for (const auto& envelope : all) gossip.mutable_envelopes()->add_envelopes(envelope->signed_bytes());
  bench.say(bench.bystander(), gossip);
  const auto propose = [&](View view, std::size_t count) {
    const auto& leader = bench.network().genesis().validators[bench.leader(view)].participant;
    const std::vector<EnvelopePtr> some(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count));
    auto block = bench.build({view, wall_now_ms(), leader}, some);
    bench.say(bench.leader(view), bench.proposal(block->header, some));
    return block;
  };
  const auto bytes_of = [&](std::size_t count) {
    const std::vector<EnvelopePtr> some(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count));
    const auto block = bench.build({View{kViews}, wall_now_ms(), "BW"}, some);
    return body_of(block->record_leaf, some).block().ByteSizeLong();
  };
  const auto on_disk = [&] { return bench.core().status().undecided_bytes; };
  std::uint64_t taken = 0;
  ExecutedPtr refused;
  View view{1};
  for (; view.value <= kViews; ++view.value) {
    const std::uint64_t before = on_disk();
    if (bench.leader(view) != bench.self()) {  // in its own views, the node proposes by itself
      const auto block = propose(view, all.size());
      const bool voted = bench.voted_for(block->digest);
      EXPECT_EQ(voted, before < kBytesMax) << "view " << view.value;
      if (voted) ++taken;
      if (!voted) refused = block;
    }
    EXPECT_LE(on_disk() - before, bytes_of(before < kBytesMax ? all.size() : 1)) << "view " << view.value;
    bench.say(bench.bystander(), bench.certificate(VoteKind::kNullify, view, {}));
  }
  EXPECT_GT(taken, 1U);
  ASSERT_TRUE(refused);
  EXPECT_GT(bench.refused(Reason::OVERLOADED), 0U);

  if (bench.leader(view) == bench.self()) {
    bench.say(bench.bystander(), bench.certificate(VoteKind::kNullify, view, {}));
    ++view.value;
  }
  EXPECT_TRUE(bench.voted_for(propose(view, 1)->digest)) << "the network goes on";

  // A block that this node rejected is still accepted once the other validators finalize it.
  bench.say(bench.bystander(), bench.certificate(VoteKind::kFinalize, refused->header.view, refused->digest));
  respond_with(bench, refused->digest, body_of(refused->record_leaf, all));
  EXPECT_TRUE(bench.pass_until([&] { return on_disk() == 0; }));
  EXPECT_EQ(bench.core().status().replica.final_height, Height{1});
}

}  // namespace
}  // namespace kimberlite::runtime
