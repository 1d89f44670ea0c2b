// Tests the simulation's oracle: a valid history passes, and each violation is reported for a history that causes it.
// Whether real replicas satisfy the properties is tested by the simulation itself.
#include "tests/simulation/replicas/oracle.h"

#include <gtest/gtest.h>

#include <cstring>
#include <functional>
#include <string>
#include <vector>

#include "tests/simulation/random.h"
#include "tests/simulation/replicas/fake_keys.h"

namespace kimberlite::simulation {
namespace {

using consensus::BlockRef;
using consensus::QuorumCertificate;
using consensus::ValidatorIndex;
using consensus::Vote;
using consensus::VoteKind;

Digest chain_id() {
  Digest digest;
  digest.bytes.fill(0xc0);
  return digest;
}

/// Four nodes and a chain of two blocks with one event each.
class SimulationOracle : public testing::Test {
 protected:
  [[nodiscard]] static Vote vote(VoteKind kind, std::uint64_t view, const Digest& block, ValidatorIndex by = 1) {
    Vote made{kind, Epoch{1}, View{view}, block, by, {}};
    made.signature = fake_signature(by, made);
    return made;
  }
  [[nodiscard]] static QuorumCertificate finalization(const BlockRef& block, Epoch epoch = Epoch{1}) {
    QuorumCertificate made{VoteKind::kFinalize, epoch, block.view, block.digest, block.height, {}, {}};
    for (ValidatorIndex by = 0; by < 3; ++by) {
      made.validators.push_back(by);
      made.signatures.push_back(fake_signature(by, {made.kind, epoch, made.view, made.block, by, {}}));
    }
    return made;
  }
  /// Returns the state hash after these blocks.
  [[nodiscard]] static std::uint64_t state_hash(const std::vector<BlockRef>& blocks) {
    std::uint64_t state = 0;
    for (const BlockRef& block : blocks) {
      std::uint64_t word = 0;
      std::memcpy(&word, block.digest.bytes.data(), sizeof word);
      state = mix(state, word);
    }
    return state;
  }
  /// Node 0 declares and stores the first block.
  void begin() {
    oracle_.declared_final(0, chain_id(), {first_}, finalization(first_));
    oracle_.reported(0, Height{1}, first_.digest, state_hash({first_}));
  }
  static void expect(const std::string& expected_message, const std::function<void()>& history) {
    try {
      history();
      ADD_FAILURE() << "no violation was reported, expected: " << expected_message;
    } catch (const Violation& violation) {
      EXPECT_NE(std::string(violation.what()).find(expected_message), std::string::npos) << violation.what();
      EXPECT_TRUE(expected_message.starts_with(violation.property)) << violation.property;
    }
  }

  Blocks blocks_{chain_id()};
  Oracle oracle_{blocks_, 4};
  const BlockRef first_ = blocks_.make(blocks_.genesis().ref, View{1}, {1}, 0).ref;
  const BlockRef second_ = blocks_.make(first_, View{2}, {2}, 0).ref;
};

TEST_F(SimulationOracle, ValidHistoryPasses) {
  oracle_.cast(1);
  oracle_.sent(vote(VoteKind::kNotarize, 1, first_.digest));
  oracle_.sent(vote(VoteKind::kNotarize, 1, first_.digest));  // repeating a vote is allowed
  oracle_.sent(vote(VoteKind::kFinalize, 1, first_.digest));
  oracle_.sent(vote(VoteKind::kNotarize, 2, second_.digest));
  oracle_.sent(vote(VoteKind::kNullify, 2, {}));
  begin();
  oracle_.declared_final(0, first_.digest, {second_}, finalization(second_));
  oracle_.reported(0, Height{2}, second_.digest, state_hash({first_, second_}));
  oracle_.restarted(0, Height{2}, second_.digest);
  EXPECT_EQ(oracle_.reported_height(), Height{2});
  EXPECT_EQ(oracle_.events_final(), 2U);
}

TEST_F(SimulationOracle, S3VotesThatContradictOneAnother) {
  const Digest a = first_.digest;
  const Digest b = second_.digest;
  oracle_.sent(vote(VoteKind::kNotarize, 1, a));
  expect("S3: validator 1 in view 1 notarized", [&] { oracle_.sent(vote(VoteKind::kNotarize, 1, b)); });
  expect("S3: validator 1 in view 1 notarized", [&] { oracle_.sent(vote(VoteKind::kFinalize, 1, b)); });
  oracle_.sent(vote(VoteKind::kNullify, 2, {}));
  expect("S3: validator 1 in view 2 notarized after", [&] { oracle_.sent(vote(VoteKind::kNotarize, 2, a)); });
  expect("S3: validator 1 in view 2 finalized after", [&] { oracle_.sent(vote(VoteKind::kFinalize, 2, a)); });
  oracle_.sent(vote(VoteKind::kFinalize, 3, a));
  expect("S3: validator 1 in view 3 nullified after", [&] { oracle_.sent(vote(VoteKind::kNullify, 3, {})); });
  expect("S3: validator 1 in view 3 finalized", [&] { oracle_.sent(vote(VoteKind::kFinalize, 3, b)); });
  expect("S3: validator 1 in view 3 notarized", [&] { oracle_.sent(vote(VoteKind::kNotarize, 3, b)); });
}

TEST_F(SimulationOracle, S3VotesOfAKeyThatMustNotVote) {
  oracle_.disk_lost(1);
  expect("S3: node 1 votes after it lost its disk", [&] { oracle_.cast(1); });
  oracle_.rolled_back(2, Height{0});
  oracle_.sent(vote(VoteKind::kNotarize, 1, first_.digest, 2));
  oracle_.sent(vote(VoteKind::kNotarize, 1, second_.digest, 2));  // allowed before the rollback is detected
  oracle_.noticed_rollback(2);
  expect("S3: node 2 votes after it noticed", [&] { oracle_.cast(2); });
}

TEST_F(SimulationOracle, S1AFinalizationWithoutAQuorum) {
  const auto declare = [&](const QuorumCertificate& by) { oracle_.declared_final(0, chain_id(), {first_}, by); };
  QuorumCertificate forged = finalization(first_);
  forged.signatures[1] = forged.signatures[0];
  expect("S1: a finalization of", [&] { declare(forged); });
  QuorumCertificate doubled = finalization(first_);
  doubled.validators[1] = doubled.validators[0];
  doubled.signatures[1] = doubled.signatures[0];
  expect("S1: a finalization of", [&] { declare(doubled); });
  QuorumCertificate other = finalization(first_);
  other.kind = VoteKind::kNotarize;
  expect("S1: a finalization of", [&] { declare(other); });
}

TEST_F(SimulationOracle, S1TwoBlocksAtOneHeight) {
  begin();
  const BlockRef rival = blocks_.make(blocks_.genesis().ref, View{2}, {3}, 0).ref;
  expect("S1: node 1 has", [&] { oracle_.declared_final(1, chain_id(), {rival}, finalization(rival)); });
}

TEST_F(SimulationOracle, S1InconsistentChain) {
  expect("S1: node 0 finalizes " + second_.digest.hex().substr(0, 8) + " out of order",
         [&] { oracle_.declared_final(0, chain_id(), {second_}, finalization(second_)); });
  expect("S1: node 0 finalizes what its certificate does not name",
         [&] { oracle_.declared_final(0, chain_id(), {first_}, finalization(second_)); });
  expect("S1: node 0 reports a wrong height",
         [&] { oracle_.reported(0, Height{2}, first_.digest, state_hash({first_})); });
}

TEST_F(SimulationOracle, S1ACertificateOfAnotherEpoch) {
  expect("S1: node 0 finalizes blocks of two epochs",
         [&] { oracle_.declared_final(0, chain_id(), {first_}, finalization(first_, Epoch{2})); });
  expect("S1: node 0 finalizes " + first_.digest.hex().substr(0, 8) + " in another epoch",
         [&] { oracle_.declared_final(0, first_.digest, {}, finalization(first_, Epoch{2})); });
}

TEST_F(SimulationOracle, S2ABlockThatBreaksARule) {
  const BlockRef bad = blocks_.make(blocks_.genesis().ref, View{1}, {9}, 0, false).ref;
  expect("S2: block", [&] { oracle_.declared_final(0, chain_id(), {bad}, finalization(bad)); });
}

TEST_F(SimulationOracle, S2AnEventThatIsFinalTwice) {
  begin();
  const BlockRef again = blocks_.make(first_, View{2}, {1}, 0).ref;
  expect("S2: event 1 is final twice", [&] { oracle_.declared_final(0, first_.digest, {again}, finalization(again)); });
}

TEST_F(SimulationOracle, S4LogShrinks) {
  begin();
  oracle_.reported(0, Height{2}, second_.digest, state_hash({first_, second_}));
  expect("S4: node 0 goes back", [&] { oracle_.reported(0, Height{1}, first_.digest, state_hash({first_})); });
  expect("S4: node 0 lost final blocks", [&] { oracle_.restarted(0, Height{1}, first_.digest); });
}

TEST_F(SimulationOracle, S4HeightNeverDeclaredFinal) {
  expect("S4: no node declared height 1",
         [&] { oracle_.reported(0, Height{2}, second_.digest, state_hash({first_, second_})); });
}

TEST_F(SimulationOracle, S5StateDoesNotMatchLog) {
  expect("S5: node 0 has another state", [&] { oracle_.reported(0, Height{1}, first_.digest, 42); });
}

}  // namespace
}  // namespace kimberlite::simulation
