// Tests of when a key may cast its first vote despite f Byzantine peers, and of which views its journal covers.
#include "node/runtime/core/first_vote.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "proto/validators/validator_set.h"

namespace kimberlite::runtime {
namespace {

constexpr Height kHonest{100};
constexpr Height kOneLess{kHonest.value - 1};
constexpr Height kHuge{std::numeric_limits<std::uint64_t>::max()};

/// The roles of the other validators, one character each, so that a string describes a network.
constexpr std::array kRoles = {'h', 'a', 'l', 'u'};  // honest, absent, reports a low height, reports a huge height

/// Returns the network whose roles are the base-4 digits of `number`.
std::string network_of(std::size_t others, std::uint64_t number) {
  std::string network;
  for (std::size_t i = 0; i < others; ++i, number /= kRoles.size()) network += kRoles.at(number % kRoles.size());
  return network;
}

std::vector<Height> heights_reported_by(const std::string& network) {
  std::vector<Height> reported;
  for (const char role : network)
    if (role != 'a') reported.push_back(role == 'h' ? kHonest : role == 'l' ? Height{} : kHuge);
  return reported;
}

/// Checks every network of this size with at most f Byzantine validators. A node that is behind the honest validators
/// must not vote. A node that has caught up must vote, if at most f others are Byzantine or absent.
void check_all_networks(std::size_t validators) {
  const std::size_t others = validators - 1;
  for (std::uint64_t number = 0; number < std::uint64_t{1} << (2 * others); ++number) {
    const std::string network = network_of(others, number);
    const auto honest = static_cast<std::size_t>(std::ranges::count(network, 'h'));
    const auto absent = static_cast<std::size_t>(std::ranges::count(network, 'a'));
    if (others - honest - absent > max_faulty(validators)) continue;
    ASSERT_FALSE(has_caught_up(validators, kOneLess, heights_reported_by(network))) << network;
    if (others - honest > max_faulty(validators)) continue;
    ASSERT_TRUE(has_caught_up(validators, kHonest, heights_reported_by(network))) << network;
  }
}

TEST(FirstVote, FaultyValidatorsCanNeitherHastenNorBlockIt) {
  for (std::size_t validators = 4; validators <= 10; ++validators) {
    SCOPED_TRACE(validators);
    check_all_networks(validators);
  }
}

// With four validators, two reports complete a quorum. One of them may be Byzantine, so the node must have reached both
// heights.
TEST(FirstVote, MinimalQuorumOfFourRequiresBothReportedHeights) {
  EXPECT_FALSE(has_caught_up(4, Height{}, {Height{}, kHonest}));
  EXPECT_FALSE(has_caught_up(4, kHonest, {kHonest, kHuge})) << "the third peer may still report its height";
  EXPECT_TRUE(has_caught_up(4, kHonest, {kHonest, kHonest}));
  EXPECT_TRUE(has_caught_up(4, kHonest, {kHonest, kHonest, kHuge}));
}

TEST(FirstVote, EveryReportCountsIfNoFaultsAreTolerated) {
  EXPECT_TRUE(has_caught_up(1, Height{}, {}));
  for (const std::size_t validators : {2U, 3U}) {
    EXPECT_FALSE(has_caught_up(validators, kHonest, {}));
    EXPECT_FALSE(has_caught_up(validators, kOneLess, {kHonest}));
    EXPECT_TRUE(has_caught_up(validators, kHonest, {kHonest}));
  }
  EXPECT_FALSE(has_caught_up(3, kOneLess, {Height{}, kHonest}));
}

using enum consensus::VoteKind;

struct Cast {
  std::uint64_t epoch;
  std::uint64_t view;
  consensus::VoteKind kind = kNotarize;
};

/// Returns the views of a journal with these votes. The first record has this sequence number.
JournaledViews voted_in(std::uint64_t sequence, const std::vector<Cast>& votes) {
  JournaledViews voted;
  for (const auto& [epoch, view, kind] : votes) {
    consensus::JournalRecord record;
    record.sequence = sequence++;
    record.vote.kind = kind;
    record.vote.epoch = Epoch{epoch};
    record.vote.view = View{view};
    voted.add(record);
  }
  return voted;
}

TEST(JournaledViews, RecreatedJournalCoversNoEarlierViews) {
  const auto voted = voted_in(1, {{2, 7}, {2, 9}, {2, 8}});
  for (const std::uint64_t view : {7, 8, 9}) EXPECT_TRUE(voted.covers(Epoch{2}, View{view})) << view;
  EXPECT_FALSE(voted.covers(Epoch{2}, View{6})) << "the node proposed in this view before the journal was recreated";
  EXPECT_FALSE(voted.covers(Epoch{1}, View{8}));
  EXPECT_FALSE(voted.covers(Epoch{2}, View{10})) << "the journal is an old copy";
  EXPECT_FALSE(voted.covers(Epoch{3}, View{1}));
}

// The copy ends in view 3. The restored node times out in view 4, learns of view 20, and votes there before it has the
// blocks in between.
TEST(JournaledViews, VotesAfterARestoreDoNotCoverTheViewsThatTheJournalLost) {
  const auto voted = voted_in(1, {{1, 3}, {1, 3, kFinalize}, {1, 4, kNullify}, {1, 20, kNullify}, {1, 21}});
  for (std::uint64_t view = 1; view <= 22; ++view)
    EXPECT_EQ(voted.covers(Epoch{1}, View{view}), view == 3 || view == 21) << view;
}

TEST(JournaledViews, WrappedJournalCoversTheViewsThatItMayHaveOverwritten) {
  const auto voted = voted_in(2, {{2, 5, kFinalize}, {2, 7, kNullify}, {2, 9}, {3, 1}});
  EXPECT_TRUE(voted.covers(Epoch{1}, View{100}));
  for (std::uint64_t view = 1; view <= 10; ++view)
    EXPECT_EQ(voted.covers(Epoch{2}, View{view}), view <= 7 || view == 9) << view;
  EXPECT_TRUE(voted.covers(Epoch{3}, View{1}));
  EXPECT_FALSE(voted.covers(Epoch{3}, View{2}));
}

TEST(JournaledViews, ViewsBeyondTheLimitStayCovered) {
  std::vector<Cast> votes;
  for (std::uint64_t view = 2; view <= 4 * kJournaledViewsMax; view += 2) votes.push_back({1, view});
  const auto voted = voted_in(1, votes);
  for (const Cast& vote : votes) ASSERT_TRUE(voted.covers(Epoch{1}, View{vote.view})) << vote.view;
  EXPECT_FALSE(voted.covers(Epoch{1}, View{votes.back().view - 1}));
}

TEST(JournaledViews, AnEmptyJournalCoversNothing) {
  EXPECT_FALSE(JournaledViews{}.covers(Epoch{1}, View{1}));
}

}  // namespace
}  // namespace kimberlite::runtime
