// Tests of Checkpoints: notes are published at 2f+1 signatures, extended by late ones, and only for locally final
// prefixes.
#include "node/runtime/peers/checkpoints.h"
#include "tests/world/must.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <thread>

namespace kimberlite::runtime {
namespace {

constexpr const char* kOrigin = "kimberlite.example/checkpoints";
constexpr std::size_t kPeer = 7;
constexpr std::uint64_t kTime = 1'700'000'000;
const Checkpoints::Contradicted kExpectNoContradiction = [](const CheckpointContradiction& pair) {
  ADD_FAILURE() << pair.signer.participant << " contradicts itself";
};

CheckpointVote checkpoint_vote(const SecretKey& key, std::uint64_t size, const Digest& root) {
  const Checkpoint checkpoint{kOrigin, LogSize{size}, root};
  return {checkpoint.size, root, key.public_key(), sign_checkpoint(checkpoint, key),
          cosign_note(checkpoint.text(), kTime, key)};
}

struct World {
  std::vector<SecretKey> keys;
  ValidatorSet validators;
  std::vector<std::string> published;
  bool is_complete{};  // whether the last note was reported as complete
  std::vector<CheckpointContradiction> contradictions;
  std::unique_ptr<Checkpoints> checkpoints;

  explicit World(std::size_t nodes = 4) {
    std::vector<Validator> set;
    for (std::size_t i = 0; i < nodes; ++i) {
      keys.push_back(SecretKey::generate());
      set.push_back({std::string(2, static_cast<char>('A' + i)), keys.back().public_key()});
    }
    validators = ValidatorSet(set);
    checkpoints = std::make_unique<Checkpoints>(
        kOrigin, CheckpointSigners{validators, LogSize{}, validators}, "",
        [this](const std::string& note, bool complete) {
          published.push_back(note);
          is_complete = complete;
        },
        [this](const CheckpointContradiction& pair) { contradictions.push_back(pair); });
  }

  CheckpointVote vote(std::size_t by, std::uint64_t size, const Digest& root) const {
    return checkpoint_vote(keys[by], size, root);
  }
  /// Returns the indices of the validators that cosigned the note.
  std::vector<std::size_t> cosigners(const std::string& note) const {
    std::vector<NoteVerifier> keys_of_all;
    for (const Validator& validator : validators.all()) keys_of_all.push_back(cosigner_key(validator, kOrigin));
    return verify_note(*parse_note(note), keys_of_all).value();
  }
};

TEST(Checkpoints, PublishesAtQuorumAndAddsLateSignatures) {
  World world;
  const Digest root = sha256("root");
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(1, 5, root)));
  EXPECT_TRUE(world.published.empty());
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(2, 5, root)));
  ASSERT_EQ(world.published.size(), 1U);
  EXPECT_TRUE(verify_checkpoint(world.published[0], kOrigin, world.validators, 3));
  EXPECT_FALSE(world.is_complete);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(3, 5, root)));
  EXPECT_TRUE(world.is_complete);
  ASSERT_EQ(world.published.size(), 2U);
  EXPECT_TRUE(verify_checkpoint(world.published[1], kOrigin, world.validators, 4));
  EXPECT_EQ(world.checkpoints->newest().signatures, 4U);
}

TEST(Checkpoints, S6PublishesOnlyLocallyFinalPrefixes) {
  World world;
  const Digest root = sha256("root");
  for (std::size_t i = 1; i < 4; ++i) ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(i, 5, root)));
  EXPECT_TRUE(world.published.empty());
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  EXPECT_EQ(world.published.size(), 1U);
}

// The node stores the last note that it was given, so the callbacks must run one at a time and in order.
TEST(Checkpoints, SerializesPublicationAcrossThreads) {
  constexpr std::uint64_t kSizes = 20;
  World world;
  std::atomic<bool> telling = false;
  std::string last;
  const auto tell = [&](const std::string& note, bool) {
    EXPECT_FALSE(telling.exchange(true));
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
    last = note;
    telling = false;
  };
  Checkpoints checkpoints(kOrigin, {world.validators, LogSize{}, world.validators}, "", tell, kExpectNoContradiction);
  const Digest root = sha256("root");
  for (std::uint64_t size = 1; size <= kSizes; ++size) checkpoints.sign(LogSize{size}, root, world.keys[0]);
  std::vector<std::jthread> peers;
  for (std::size_t by = 1; by < 4; ++by) {
    peers.emplace_back([&, by] {
      for (std::uint64_t size = 1; size <= kSizes; ++size) EXPECT_TRUE(checkpoints.add(by, world.vote(by, size, root)));
    });
  }
  peers.clear();
  EXPECT_EQ(last, checkpoints.newest().cosigned);
  EXPECT_EQ(checkpoints.newest().size, LogSize{kSizes});
}

TEST(Checkpoints, PublishesPeerSignaturesOnceTheLocalRootIsKnown) {
  World world;
  const Digest root = sha256("root");
  for (std::size_t i = 1; i < 4; ++i) ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(i, 5, root)));
  world.checkpoints->add_local_root(LogSize{5}, root);
  ASSERT_EQ(world.published.size(), 1U);
  EXPECT_TRUE(verify_checkpoint(world.published[0], kOrigin, world.validators, 3));
  EXPECT_FALSE(world.checkpoints->own_newest()) << "this node did not sign the checkpoint";
  world.checkpoints->add_local_root(LogSize{6}, root);
  EXPECT_EQ(test::error_of(world.checkpoints->add(kPeer, world.vote(1, 6, sha256("theirs")))).reason,
            Reason::LOG_INCONSISTENT);
}

TEST(Checkpoints, RejectsARootThatDiffersFromTheLocalLog) {
  World world;
  world.checkpoints->sign(LogSize{5}, sha256("ours"), world.keys[0]);
  EXPECT_EQ(test::error_of(world.checkpoints->add(kPeer, world.vote(1, 5, sha256("theirs")))).reason,
            Reason::LOG_INCONSISTENT);
}

/// Contradictions must be detected in either order of arrival, after later checkpoints, and without a local root.
class ContradictingCheckpoints : public ::testing::Test {
 protected:
  void add(std::size_t by, std::uint64_t size, const Digest& root) {
    static_cast<void>(world_.checkpoints->add(kPeer, world_.vote(by, size, root)));
  }
  void publish(std::uint64_t size) {
    world_.checkpoints->sign(LogSize{size}, true_root_, world_.keys[0]);
    add(1, size, true_root_);
    add(2, size, true_root_);
    ASSERT_EQ(world_.checkpoints->newest().size, LogSize{size});
  }
  void expect_one(std::uint64_t size) {
    ASSERT_EQ(world_.contradictions.size(), 1U);
    const auto& pair = world_.contradictions.front();
    EXPECT_EQ(pair.signer.participant, world_.validators[3].participant);
    EXPECT_EQ(pair.first.root, std::min(true_root_, false_root_));
    EXPECT_EQ(pair.second.root, std::max(true_root_, false_root_));
    for (const CheckpointVote& vote : {pair.first, pair.second}) {
      EXPECT_EQ(vote.size, LogSize{size});
      EXPECT_TRUE(verify_checkpoint_signature({kOrigin, vote.size, vote.root}, pair.signer.key, vote.signature));
    }
  }

  World world_;
  const Digest true_root_ = sha256("truth");
  const Digest false_root_ = sha256("lie");
};

TEST_F(ContradictingCheckpoints, AreReportedOnce) {
  for (int i = 0; i < 3; ++i) {
    add(3, 5, true_root_);
    add(3, 5, false_root_);
  }
  expect_one(5);
}

TEST_F(ContradictingCheckpoints, AreReportedEvenIfTheFalseRootWasRejected) {
  publish(5);
  add(3, 5, false_root_);
  EXPECT_TRUE(world_.contradictions.empty()) << "a contradiction needs two signatures";
  add(3, 5, true_root_);
  expect_one(5);
}

TEST_F(ContradictingCheckpoints, AreReportedForSupersededSizes) {
  publish(5);
  add(3, 5, true_root_);
  publish(9);
  add(3, 5, false_root_);
  expect_one(5);
}

TEST_F(ContradictingCheckpoints, RequireTheSameSizeAndKey) {
  add(3, 5, true_root_);
  add(3, 6, false_root_);
  add(2, 5, false_root_);
  EXPECT_TRUE(world_.contradictions.empty());
}

TEST(Checkpoints, KeepsCosignaturesInASeparateNote) {
  World world;
  const Digest root = sha256("root");
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(1, 5, root)));
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(2, 5, root)));
  const Checkpoints::Note note = world.checkpoints->newest();
  EXPECT_EQ(world.cosigners(note.cosigned), (std::vector<std::size_t>{0, 1, 2}));
  EXPECT_TRUE(verify_checkpoint(note.cosigned, kOrigin, world.validators, 3));
  EXPECT_EQ(parse_note(note.bytes)->signatures.size(), 3U) << "readers of release 0.1.0 do not accept cosignatures";
}

TEST(Checkpoints, ForgedCosignaturesAreRefused) {
  World world;
  const Digest root = sha256("root");
  CheckpointVote forged = world.vote(1, 5, root);
  ++forged.cosignature.time_s;
  const Error error = test::error_of(world.checkpoints->add(kPeer, forged));
  EXPECT_EQ(error.reason, Reason::BAD_SIGNATURE);
  EXPECT_EQ(error.field, "cosignature");
}

/// Go's sumdb/note package rejects a note of more than 100 lines. A reader needs only f + 1 cosignatures.
TEST(Checkpoints, LimitsNoteLinesWithManyValidators) {
  World world(60);
  const Digest root = sha256("root");
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  for (std::size_t by = 1; by < 60; ++by) ASSERT_TRUE(world.checkpoints->add(by, world.vote(by, 5, root)));
  const std::string note = world.checkpoints->newest().cosigned;
  EXPECT_EQ(parse_note(note)->signatures.size(), kClientNoteLinesMax);
  EXPECT_TRUE(verify_checkpoint(note, kOrigin, world.validators, 60));
  EXPECT_GT(world.cosigners(note).size(), world.validators.faulty());
}

/// A client that trusts only one validator's key must find that signature, even if that validator signs last.
class ServedCheckpoint : public ::testing::Test {
 protected:
  void publish(std::uint64_t size, std::size_t signers) {
    world_.checkpoints->sign(LogSize{size}, root_, world_.keys[0]);
    for (std::size_t by = 1; by < signers; ++by) add(by, size);
  }
  void add(std::size_t by, std::uint64_t size) {
    ASSERT_TRUE(world_.checkpoints->add(by, world_.vote(by, size, root_)));
  }
  std::uint64_t served_size(std::int64_t later_ms = 0) {
    const Checkpoints::Served served =
        world_.checkpoints->served(NodeClock::now() + std::chrono::milliseconds(later_ms));
    EXPECT_EQ(served.validators.digest(), world_.validators.digest());
    return served.note.size.value;
  }

  World world_;
  const Digest root_ = sha256("root");
};

TEST_F(ServedCheckpoint, IsTheNewestThatAllSigned) {
  EXPECT_EQ(served_size(), 0U);
  publish(5, 3);
  EXPECT_EQ(served_size(), 5U) << "there is no other checkpoint";
  add(3, 5);
  publish(6, 3);
  EXPECT_EQ(world_.checkpoints->newest().size, LogSize{6});
  EXPECT_EQ(served_size(), 5U);
  publish(7, 3);
  add(3, 6);
  EXPECT_EQ(served_size(), 6U) << "the last signature may arrive after a newer checkpoint is published";
  add(3, 7);
  EXPECT_EQ(served_size(), 7U);
}

TEST_F(ServedCheckpoint, FallsBackToTheNewestIfAValidatorIsOffline) {
  publish(5, 4);
  publish(6, 3);
  EXPECT_EQ(served_size(), 5U);
  EXPECT_EQ(served_size(kCompletePreferredMs), 6U);
  EXPECT_EQ(served_size(), 6U) << "the served log never shrinks";
  publish(7, 3);
  EXPECT_EQ(served_size(), 7U);
  publish(8, 4);
  EXPECT_EQ(served_size(), 8U);
}

TEST(Checkpoints, IgnoresUnknownKeysAndRejectsForgeries) {
  World world;
  const Digest root = sha256("root");
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  for (int i = 0; i < 3; ++i) {
    const auto unknown_key = SecretKey::generate();
    EXPECT_TRUE(world.checkpoints->add(kPeer, checkpoint_vote(unknown_key, 5, root)));
  }
  EXPECT_TRUE(world.published.empty());
  auto forged = world.vote(1, 5, root);
  forged.size = LogSize{6};
  EXPECT_EQ(world.checkpoints->add(kPeer, forged).error().reason, Reason::BAD_SIGNATURE);
}

TEST(Checkpoints, NotifiesWaitersOnceTheirSizeIsCovered) {
  World world;
  const Digest root = sha256("root");
  std::vector<std::uint64_t> received;
  const auto wait = [&](std::uint64_t size) {
    return world.checkpoints->when_covered(LogSize{size},
                                           [&](const Checkpoints::Note& note) { received.push_back(note.size.value); });
  };
  EXPECT_TRUE(wait(4));
  EXPECT_TRUE(wait(9));
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(1, 5, root)));
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(2, 5, root)));
  EXPECT_EQ(received, std::vector<std::uint64_t>{5});
  EXPECT_TRUE(wait(5));
  EXPECT_EQ(received.size(), 2U);
  world.checkpoints->close();
  EXPECT_EQ(received, (std::vector<std::uint64_t>{5, 5, 0}));
  EXPECT_FALSE(wait(10));
}

TEST(Checkpoints, StoredNoteSurvivesARestart) {
  World world;
  const Digest root = sha256("root");
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(1, 5, root)));
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(2, 5, root)));
  const CheckpointSigners signers{world.validators, LogSize{}, world.validators};
  const Checkpoints again(
      kOrigin, signers, world.published.back(), [](const std::string&, bool) {}, kExpectNoContradiction);
  EXPECT_EQ(again.newest().size.value, 5U);
  EXPECT_EQ(again.newest().bytes, world.checkpoints->newest().bytes);
  EXPECT_EQ(again.newest().cosigned, world.checkpoints->newest().cosigned);
  const SignedNote note = parse_note(world.published.back()).value();
  const SecretKey outsider = SecretKey::generate();
  const std::string witnessed =
      world.published.back() + format_signatures({sign_note(note.text, "witness.example", outsider),
                                                  sign_note(note.text, kOrigin, outsider), note.signatures.front()});
  const Checkpoints restored(kOrigin, signers, witnessed, [](const std::string&, bool) {}, kExpectNoContradiction);
  EXPECT_EQ(restored.newest().bytes, again.newest().bytes);
  EXPECT_EQ(restored.newest().cosigned, again.newest().cosigned);
  const Checkpoints damaged(
      kOrigin, signers, world.published.back().substr(1), [](const std::string&, bool) {}, kExpectNoContradiction);
  EXPECT_TRUE(damaged.newest().bytes.empty());
}

/// A validator that signs thousands of bogus prefixes evicts only its own signatures.
TEST(Checkpoints, SignatureFloodDoesNotEvictOtherSigners) {
  World world;
  const Digest root = sha256("root");
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(1, 5, root)));
  constexpr std::uint64_t kFarAhead = 1'000'000;
  for (std::uint64_t i = 0; i < 2 * kCheckpointVotesPerSignerMax; ++i) {
    ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(3, kFarAhead + i, root)));
    ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(3, 5, sha256("lie " + std::to_string(i)))));
  }
  world.checkpoints->sign(LogSize{5}, root, world.keys[0]);
  ASSERT_TRUE(world.checkpoints->add(kPeer, world.vote(2, 5, root)));
  EXPECT_EQ(world.checkpoints->newest().size, LogSize{5});
  EXPECT_EQ(world.checkpoints->newest().signatures, 3U);
}

/// Both Byzantine validators out of seven fill their quota with bogus sizes. Each real prefix must still be published
/// at its fifth signature, unless a longer one has been published.
TEST(Checkpoints, BogusSizesDoNotDelayRealCheckpoints) {
  constexpr std::size_t kHonest = 5;
  constexpr std::uint64_t kFarAhead = 1'000'000;
  World world(7);
  const Digest root = sha256("root");
  const auto corruption = [&](std::uint64_t count) {
    for (std::size_t byzantine_peer = kHonest; byzantine_peer < world.keys.size(); ++byzantine_peer)
      for (std::uint64_t i = 0; i < count; ++i)
        ASSERT_TRUE(world.checkpoints->add(byzantine_peer, world.vote(byzantine_peer, kFarAhead + i, root)));
  };
  corruption(kCheckpointVotesPerSignerMax);
  for (std::uint64_t size = 5; size <= 8; ++size) world.checkpoints->sign(LogSize{size}, root, world.keys[0]);
  for (std::size_t by = 1; by + 1 < kHonest; ++by)
    for (std::uint64_t size = 5; size <= 8; ++size) ASSERT_TRUE(world.checkpoints->add(by, world.vote(by, size, root)));
  EXPECT_TRUE(world.published.empty());
  std::vector<std::uint64_t> newest;
  for (const std::uint64_t size : {6, 5, 8, 7}) {
    corruption(1);
    ASSERT_TRUE(world.checkpoints->add(kHonest - 1, world.vote(kHonest - 1, size, root)));
    newest.push_back(world.checkpoints->newest().size.value);
  }
  EXPECT_EQ(newest, (std::vector<std::uint64_t>{6, 6, 8, 8}));
  EXPECT_EQ(world.published.size(), 2U);
  EXPECT_EQ(world.checkpoints->newest().signatures, kHonest);
}

/// A second epoch that begins at 10 leaves, in which a fifth key replaces the first validator's.
class NextEpoch : public ::testing::Test {
 protected:
  NextEpoch() {
    world_.keys.push_back(SecretKey::generate());
    std::vector<Validator> set = world_.validators.all();
    set[0].key = world_.keys[4].public_key();
    next_ = ValidatorSet(set);
  }
  void begin() { world_.checkpoints->begin_epoch({world_.validators, LogSize{10}, next_}); }
  void sign(std::uint64_t size) { world_.checkpoints->sign(LogSize{size}, root_, world_.keys[1]); }
  void add(std::size_t by, std::uint64_t size, std::size_t peer = kPeer) {
    ASSERT_TRUE(world_.checkpoints->add(peer, world_.vote(by, size, root_)));
  }

  World world_;
  ValidatorSet next_;
  const Digest root_ = sha256("root");
};

TEST_F(NextEpoch, TheClosingPrefixIsSignedByThePreviousSet) {
  begin();
  sign(10);
  add(2, 10);
  add(4, 10);
  EXPECT_TRUE(world_.published.empty()) << "the new key cannot sign for the previous epoch";
  add(0, 10);
  ASSERT_EQ(world_.published.size(), 1U);
  EXPECT_TRUE(verify_checkpoint(world_.published[0], kOrigin, world_.validators, 3));
}

TEST_F(NextEpoch, LongerPrefixesAreSignedByTheNewSet) {
  begin();
  sign(11);
  add(2, 11);
  add(0, 11);
  EXPECT_TRUE(world_.published.empty()) << "the replaced key cannot sign longer prefixes";
  add(4, 11);
  ASSERT_EQ(world_.published.size(), 1U);
  EXPECT_TRUE(verify_checkpoint(world_.published[0], kOrigin, next_, 3));
}

TEST_F(NextEpoch, SignaturesThatCameBeforeTheEpochBeganCount) {
  add(2, 11);
  add(3, 11);
  begin();
  sign(11);
  EXPECT_EQ(world_.published.size(), 1U);
}

// A node that is catching up receives signatures by keys that it does not know yet. An idle network does not resend
// them, so they must be kept.
TEST_F(NextEpoch, ASignatureByAKeyThatOnlyTheNewSetKnowsCounts) {
  add(4, 11);
  add(2, 11);
  EXPECT_TRUE(world_.published.empty());
  world_.checkpoints->add_local_root(LogSize{11}, root_);
  begin();
  EXPECT_TRUE(world_.published.empty());
  add(3, 11);
  ASSERT_EQ(world_.published.size(), 1U);
  EXPECT_TRUE(verify_checkpoint(world_.published[0], kOrigin, next_, 3));
}

TEST_F(NextEpoch, PublishesOnlyTheNewestReadyPrefix) {
  for (const std::uint64_t size : {11, 12}) {
    world_.checkpoints->add_local_root(LogSize{size}, root_);
    add(2, size);
    add(3, size);
    add(4, size, kPeer + size);
  }
  EXPECT_TRUE(world_.published.empty()) << "the fifth key is not a validator key yet";
  begin();
  ASSERT_EQ(world_.published.size(), 1U);
  EXPECT_EQ(world_.checkpoints->newest().size, LogSize{12});
  EXPECT_TRUE(verify_checkpoint(world_.published[0], kOrigin, next_, 3));
}

TEST_F(NextEpoch, KeepsOneUnknownKeySignaturePerPeer) {
  constexpr std::size_t kAnother = 8;
  add(4, 11);
  const auto unknown_key = SecretKey::generate();
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(world_.checkpoints->add(kAnother, checkpoint_vote(unknown_key, 11, root_)));
  add(2, 11);
  add(3, 11);
  begin();
  sign(11);
  ASSERT_EQ(world_.published.size(), 1U);
  EXPECT_EQ(world_.checkpoints->newest().signatures, 4U) << "another peer cannot evict the new key's signature";
}

TEST_F(NextEpoch, AStoredNoteOfTheClosingPrefixSurvivesARestart) {
  sign(10);
  add(2, 10);
  add(3, 10);
  ASSERT_EQ(world_.published.size(), 1U);
  const CheckpointSigners signers{world_.validators, LogSize{10}, next_};
  const Checkpoints again(
      kOrigin, signers, world_.published.back(), [](const std::string&, bool) {}, kExpectNoContradiction);
  EXPECT_EQ(again.newest().size.value, 10U);
}

}  // namespace
}  // namespace kimberlite::runtime
