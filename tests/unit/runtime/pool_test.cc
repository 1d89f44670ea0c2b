// Tests of the mempool: ordering, deduplication, limits, and which envelopes count as work.
#include "node/runtime/blocks/pool.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"

namespace kimberlite::runtime {
namespace {

EnvelopePtr envelope_of(const std::string& participant, std::uint16_t number, std::size_t bytes = 12) {
  Digest id;
  id.bytes[0] = static_cast<std::uint8_t>(number);
  id.bytes[1] = static_cast<std::uint8_t>(number >> 8);
  auto content = std::make_unique<v1::Envelope>();
  content->set_participant(participant);
  return std::make_shared<const OpenedEnvelope>(std::string(bytes, 's'), id, PublicKey{}, std::move(content));
}

// Returns an envelope from a participant that is unique to `number`.
EnvelopePtr envelope(std::uint16_t number, std::size_t bytes = 12) {
  return envelope_of(std::to_string(number), number, bytes);
}

TEST(Pool, KeepsOrderAndTakesEachIdOnce) {
  Pool pool(10);
  for (std::uint8_t i = 3; i > 0; --i) EXPECT_EQ(pool.add(envelope(i), Height{1}), Pool::Added::kNew);
  EXPECT_EQ(pool.add(envelope(2), Height{1}), Pool::Added::kKnown);
  const auto all = pool.unblocked(10);
  ASSERT_EQ(all.size(), 3U);
  EXPECT_EQ(all[0]->id().bytes[0], 3);
  EXPECT_EQ(all[2]->id().bytes[0], 1);
  EXPECT_EQ(pool.unblocked(2).size(), 2U);
}

// If a client submits such an envelope, it is dry-run immediately, so the client need not wait for the next block.
TEST(Pool, PeerEnvelopeNeedsADryRunUntilMarkedValid) {
  Pool pool(10);
  const Digest id = envelope(1)->id();
  EXPECT_FALSE(pool.needs_dry_run(id)) << "the envelope is not in the pool";
  pool.add_unvalidated(envelope(1), Height{1}, 7);
  EXPECT_TRUE(pool.needs_dry_run(id));
  pool.mark_precheck_failed(id, 7);
  EXPECT_TRUE(pool.needs_dry_run(id));
  pool.mark_valid(id);
  EXPECT_FALSE(pool.needs_dry_run(id));
  pool.mark_blocked(id);
  EXPECT_TRUE(pool.needs_dry_run(id));
  pool.mark_decided(id);
  EXPECT_FALSE(pool.needs_dry_run(id)) << "the envelope is in a final block";
}

TEST(Pool, HeldEnvelopeIsPendingButNoWorkAndNoCandidate) {
  Pool pool(10);
  const Digest id = envelope(1)->id();
  pool.add(envelope(1), Height{1});
  pool.hold(id);
  EXPECT_TRUE(pool.is_pending(id) && pool.is_held(id));
  EXPECT_FALSE(pool.has_work() || pool.needs_dry_run(id));
  EXPECT_TRUE(pool.candidates().empty() && pool.released().empty());
  pool.release(id);
  pool.add(envelope(2), Height{1});
  EXPECT_EQ(pool.candidates().size(), 2U);
  ASSERT_EQ(pool.released().size(), 1U);
  EXPECT_EQ(pool.released()[0]->id(), id);
  pool.remove(envelope(2)->id());
  EXPECT_TRUE(pool.has_work());
}

TEST(Pool, RefusesWhenFull) {
  Pool pool(2);
  EXPECT_EQ(pool.add(envelope(1), Height{}), Pool::Added::kNew);
  EXPECT_EQ(pool.add(envelope(2), Height{}), Pool::Added::kNew);
  EXPECT_EQ(pool.add(envelope(3), Height{}), Pool::Added::kFull);
  pool.remove(envelope(1)->id());
  EXPECT_EQ(pool.add(envelope(3), Height{}), Pool::Added::kNew);
}

/// One participant's flood of valid envelopes must not lock out the others.
TEST(Pool, HalfFullPoolLimitsEachParticipantToAQuarter) {
  Pool pool(8);
  for (std::uint16_t i = 1; i <= 4; ++i) EXPECT_EQ(pool.add(envelope_of("BW", i), Height{}), Pool::Added::kNew);
  EXPECT_EQ(pool.add(envelope_of("BW", 5), Height{}), Pool::Added::kFull);
  EXPECT_EQ(pool.add_needed(envelope_of("BW", 5), Height{}, 7), Pool::Added::kNew) << "a proposal needs the envelope";
  for (std::uint16_t i = 6; i <= 7; ++i) EXPECT_EQ(pool.add(envelope_of("IN", i), Height{}), Pool::Added::kNew);
  EXPECT_EQ(pool.add_unvalidated(envelope_of("IN", 8), Height{}, 7), Pool::Added::kFull);
  EXPECT_EQ(pool.add(envelope_of("ZA", 9), Height{}), Pool::Added::kNew);
  for (std::uint16_t i = 1; i <= 4; ++i) pool.remove(envelope_of("BW", i)->id());
  EXPECT_EQ(pool.add(envelope_of("BW", 10), Height{}), Pool::Added::kNew);
}

/// A peer's invalid envelopes must not lock out a proposal's envelopes, or the node could never vote and drain the
/// pool.
TEST(Pool, AdmitsAProposalsEnvelopesWhenFull) {
  Pool pool(2);
  pool.add(envelope(1), Height{});
  pool.add(envelope(2), Height{});
  pool.mark_precheck_failed(envelope(2)->id(), 7);
  EXPECT_EQ(pool.add(envelope(4), Height{}), Pool::Added::kFull);
  pool.evict_for_proposal({envelope(3)->id()});
  EXPECT_FALSE(pool.find(envelope(2)->id())) << "the envelope was evicted";
  EXPECT_EQ(pool.add_needed(envelope(3), Height{}, 7), Pool::Added::kNew);
  EXPECT_EQ(pool.add_needed(envelope(4), Height{}, 7), Pool::Added::kNew) << "the limit may be exceeded for a proposal";
  EXPECT_EQ(pool.size(), 3U);
}

/// The envelopes of a failed proposal must not lock out those of the next proposal.
TEST(Pool, EvictsTheEnvelopesOfAFailedProposal) {
  Pool pool(2);
  pool.add(envelope(1), Height{});
  pool.add_needed(envelope(2), Height{}, 7);
  std::uint16_t lost = 100;
  while (pool.add_needed(envelope(lost), Height{}, 7) == Pool::Added::kNew) ++lost;
  ASSERT_EQ(pool.size(), 2 + kNeededEnvelopesMax);
  pool.mark_valid(envelope(100)->id());
  pool.mark_precheck_failed(envelope(101)->id(), 7);

  EXPECT_EQ(pool.add_needed(envelope(3), Height{}, 8), Pool::Added::kFull);
  pool.evict_for_proposal({envelope(2)->id(), envelope(3)->id()});
  EXPECT_EQ(pool.add_needed(envelope(3), Height{}, 8), Pool::Added::kNew);
  EXPECT_EQ(pool.size(), 3U) << "only the client's envelope and the needed envelopes remain";
  EXPECT_TRUE(pool.find(envelope(1)->id()));
  EXPECT_TRUE(pool.find(envelope(2)->id()));
}

/// An envelope fails the local dry run if it depends on an earlier envelope of the same proposal.
TEST(Pool, KeepsAProposalsEnvelopesThatFailedThePrecheck) {
  Pool pool(1);
  pool.add(envelope(1), Height{});
  const std::vector<Digest> wanted{envelope(2)->id(), envelope(3)->id()};
  pool.evict_for_proposal(wanted);
  pool.add_needed(envelope(2), Height{}, 7);
  pool.mark_precheck_failed(envelope(2)->id(), 7);
  pool.evict_for_proposal(wanted);
  EXPECT_EQ(pool.add_needed(envelope(3), Height{}, 7), Pool::Added::kNew);
  EXPECT_TRUE(pool.find(envelope(2)->id()));
}

TEST(Pool, EvictsNothingIfNotFullOrNothingIsWanted) {
  Pool pool(2);
  pool.add_needed(envelope(1), Height{}, 7);
  pool.evict_for_proposal({envelope(9)->id()});
  EXPECT_EQ(pool.size(), 1U);
  pool.add_needed(envelope(2), Height{}, 7);
  pool.evict_for_proposal({});
  EXPECT_EQ(pool.size(), 2U);
}

TEST(Pool, CountsPrecheckFailuresPerPeer) {
  Pool pool(10);
  for (std::uint8_t i = 1; i <= 3; ++i) pool.add(envelope(i), Height{});
  pool.mark_precheck_failed(envelope(1)->id(), 7);
  pool.mark_precheck_failed(envelope(2)->id(), 7);
  pool.mark_precheck_failed(envelope(2)->id(), 8);  // only the first sender is charged
  pool.mark_precheck_failed(envelope(3)->id(), 8);
  EXPECT_EQ(pool.precheck_failures(7), 2U);
  EXPECT_EQ(pool.precheck_failures(8), 1U);
  EXPECT_FALSE(pool.has_work());
  pool.remove(envelope(1)->id());
  EXPECT_EQ(pool.precheck_failures(7), 1U);
  EXPECT_EQ(pool.on_final(Height{1}).size(), 2U);
  EXPECT_FALSE(pool.has_work()) << "the envelopes have not been revalidated yet";
  pool.mark_valid(envelope(2)->id());
  EXPECT_TRUE(pool.has_work());
  EXPECT_EQ(pool.precheck_failures(7), 0U);
  EXPECT_EQ(pool.precheck_failures(8), 1U);
}

TEST(Pool, BlockedAndDecidedEnvelopesAreNoWork) {
  Pool pool(10);
  EXPECT_FALSE(pool.has_work());
  pool.add(envelope(1), Height{});
  pool.add(envelope(2), Height{});
  EXPECT_TRUE(pool.has_work());
  pool.mark_blocked(envelope(1)->id());
  EXPECT_TRUE(pool.has_work());
  pool.mark_decided(envelope(2)->id());
  EXPECT_FALSE(pool.has_work());
  EXPECT_TRUE(pool.find(envelope(2)->id()));
  pool.remove(envelope(2)->id());
  EXPECT_EQ(pool.on_final(Height{1}).size(), 1U);
  EXPECT_FALSE(pool.has_work()) << "the envelope has not passed a dry run yet";
  pool.mark_valid(envelope(1)->id());
  EXPECT_TRUE(pool.has_work());
  pool.remove(envelope(1)->id());
  EXPECT_FALSE(pool.has_work());
  EXPECT_EQ(pool.bytes(), 0U);
}

// With 25 or more nodes, the invalid envelopes of a Byzantine third could outnumber a block's candidates.
TEST(Pool, BlockedEnvelopesAreTheLastCandidates) {
  Pool pool(10);
  for (std::uint8_t i = 1; i <= 5; ++i) pool.add(envelope(i), Height{});
  pool.mark_precheck_failed(envelope(1)->id(), 7);
  pool.mark_blocked(envelope(2)->id());
  pool.mark_decided(envelope(4)->id());
  std::vector<int> numbers;
  for (const auto& candidate : pool.candidates()) numbers.push_back(candidate->id().bytes[0]);
  EXPECT_EQ(numbers, (std::vector{3, 5, 1, 2}));
}

TEST(Pool, RevalidatesBlockedAndStaleEnvelopes) {
  Pool pool(10);
  pool.add(envelope(1), Height{5});
  pool.add(envelope(2), Height{5});
  pool.mark_blocked(envelope(2)->id());
  const auto first = pool.on_final(Height{6});
  ASSERT_EQ(first.size(), 1U);
  EXPECT_EQ(first[0]->id().bytes[0], 2);
  pool.mark_valid(envelope(2)->id());
  const auto second = pool.on_final(Height{7});
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second[0]->id().bytes[0], 1);
}

// Revalidating a whole backlog after each block would cost more than executing the blocks, and halve the throughput
// under overload.
TEST(Pool, RevalidatesABacklogInBoundedBatches) {
  constexpr std::size_t kBacklog = 3 * kRevalidatedMax;
  Pool pool(2 * kBacklog);
  for (std::uint16_t i = 0; i < kBacklog; ++i) pool.add(envelope(i), Height{5});
  for (std::uint16_t i = 0; i < kBacklog; ++i) pool.add(envelope(kBacklog + i), Height{6});
  for (std::uint16_t i = 0; i < kBacklog; ++i) pool.mark_blocked(envelope(i)->id());
  EXPECT_EQ(pool.on_final(Height{7}).size(), kBacklog) << "a client is waiting for the result of each envelope";
  for (std::uint16_t i = 0; i < kBacklog; ++i) pool.mark_valid(envelope(i)->id());
  std::set<Digest> seen;
  for (std::uint64_t height = 8; height < 8 + kBacklog / kRevalidatedMax; ++height) {
    const auto again = pool.on_final(Height{height});
    ASSERT_EQ(again.size(), kRevalidatedMax);
    for (const auto& one : again) EXPECT_TRUE(seen.insert(one->id()).second) << "other envelopes have waited longer";
  }
}

TEST(Pool, UnvalidatedEnvelopesAreNoWork) {
  Pool pool(10);
  for (std::uint16_t i = 1; i <= 4; ++i) EXPECT_EQ(pool.add_unvalidated(envelope(i), Height{}, 7), Pool::Added::kNew);
  EXPECT_FALSE(pool.has_work());
  EXPECT_EQ(pool.candidates().size(), 4U) << "a leader may still put an unvalidated envelope in a block";
  ASSERT_TRUE(pool.next_unvalidated());
  EXPECT_EQ(pool.next_unvalidated()->envelope->id(), envelope(1)->id());
  EXPECT_EQ(pool.next_unvalidated()->peer, 7U);
  pool.mark_precheck_failed(envelope(1)->id(), 7);
  EXPECT_EQ(pool.next_unvalidated()->envelope->id(), envelope(2)->id());
  pool.mark_valid(envelope(2)->id());
  EXPECT_TRUE(pool.has_work());
  pool.mark_decided(envelope(2)->id());
  EXPECT_FALSE(pool.has_work());
  pool.mark_blocked(envelope(3)->id());  // a failure while building a block counts as a dry run
  EXPECT_EQ(pool.next_unvalidated()->envelope->id(), envelope(4)->id());
  pool.remove(envelope(4)->id());
  EXPECT_FALSE(pool.next_unvalidated());
  EXPECT_FALSE(pool.has_work());
}

TEST(Pool, TracksWhetherAProposalNeedsAnUnvalidatedEnvelope) {
  Pool pool(10);
  pool.add_needed(envelope(1), Height{}, 7);
  EXPECT_TRUE(pool.next_unvalidated()->needed);
  EXPECT_FALSE(pool.has_work());
}

TEST(Pool, LimitsUnvalidatedEnvelopes) {
  Pool pool(10'000);
  std::uint16_t number = 0;
  for (std::size_t i = 0; i < kUnvalidatedMax; ++i) {
    EXPECT_FALSE(pool.unvalidated_limit_reached()) << i;
    pool.add_unvalidated(envelope(++number), Height{}, 7);
  }
  EXPECT_TRUE(pool.unvalidated_limit_reached());
  pool.mark_valid(envelope(1)->id());
  EXPECT_FALSE(pool.unvalidated_limit_reached());
  pool.add_unvalidated(envelope(++number, kUnvalidatedBytesMax), Height{}, 8);
  pool.remove(envelope(2)->id());
  EXPECT_TRUE(pool.unvalidated_limit_reached()) << "the byte limit is still reached";
  pool.remove(envelope(number)->id());
  EXPECT_FALSE(pool.unvalidated_limit_reached());
}

TEST(Pool, RevalidatesStaleUnvalidatedEnvelopes) {
  Pool pool(10);
  pool.add_unvalidated(envelope(1), Height{5}, 7);
  EXPECT_TRUE(pool.on_final(Height{6}).empty());
  EXPECT_EQ(pool.on_final(Height{7}).size(), 1U);
  EXPECT_FALSE(pool.has_work());
}

}  // namespace
}  // namespace kimberlite::runtime
