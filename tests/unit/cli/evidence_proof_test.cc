// Tests that evidence incriminates only the participant that held the key in a verified epoch.
// tests/unit/proto/evidence_test.cc covers the signatures, and tests/cluster/security/hostile_peers_test.cc covers
// evidence from real nodes.
#include "cli/commands/evidence_proof.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/genesis.pb.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/evidence.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;

class EvidenceProof : public ::testing::Test {
 protected:
  /// Returns two conflicting notarize votes that are signed by the key `signer` and attributed to `participant`.
  v1::EvidencePair votes(const std::string& participant, const std::string& signer) const {
    const SecretKey& key = test::key_named(signer);
    return test::evidence_pair(participant, key.public_key(),
                               test::signed_vote(key, genesis_.chain_id, v1::VOTE_KIND_NOTARIZE, 'a'),
                               test::signed_vote(key, genesis_.chain_id, v1::VOTE_KIND_NOTARIZE, 'b'));
  }
  v1::EvidencePair checkpoints(const std::string& participant, const std::string& signer) const {
    const SecretKey& key = test::key_named(signer);
    const std::string origin = genesis_.genesis->network_name();
    return test::evidence_pair(participant, key.public_key(), test::signed_checkpoint(key, origin, 5, 'a'),
                               test::signed_checkpoint(key, origin, 5, 'b'));
  }
  /// Returns the verification error for the pair, or "" if it is valid evidence.
  std::string fault(const v1::EvidencePair& pair) const {
    const auto held = check_evidence(pair, epochs_, genesis_);
    return held ? "" : held.error().message.text();
  }

  GenesisDocument genesis_ = test_genesis();
  EpochSets epochs_ = *verify_epoch_chain(genesis_, std::string_view());
};

TEST_F(EvidenceProof, AcceptsConflictingSignaturesOfValidator) {
  EXPECT_EQ(fault(votes("BW", "BW/node")), "");
  EXPECT_EQ(fault(checkpoints("BW", "BW/node")), "");
}

TEST_F(EvidenceProof, RejectsAlteredVotes) {
  auto altered = votes("BW", "BW/node");
  altered.mutable_second()->set_view(8);
  EXPECT_EQ(fault(altered), "the votes do not contradict each other");
  altered.mutable_first()->set_view(8);
  EXPECT_EQ(fault(altered), "the first signature is not valid");
}

/// A Byzantine node must not be able to frame a participant with a key that it generated itself.
TEST_F(EvidenceProof, RejectsKeyThatIsNotTheParticipants) {
  EXPECT_EQ(fault(votes("BW", "mallory")), "the key is not the validator key of BW in epoch 1");
  EXPECT_EQ(fault(checkpoints("BW", "mallory")), "the key is not the validator key of BW in any verified epoch");
  EXPECT_EQ(fault(votes("BW", "EC/node")), "the key is not the validator key of BW in epoch 1");
  auto of_another = votes("EC", "EC/node");
  EXPECT_EQ(fault(of_another), "");
  of_another.set_node_key("short");
  EXPECT_THAT(fault(of_another), HasSubstr("the key is not the validator key of EC"));
}

TEST_F(EvidenceProof, RejectsUnverifiedEpoch) {
  auto later = votes("BW", "BW/node");
  later.mutable_first()->set_epoch(2);
  later.mutable_second()->set_epoch(2);
  EXPECT_EQ(fault(later), "no node provided a proof of the validators of epoch 2");
  later.mutable_first()->set_epoch(0);
  EXPECT_EQ(fault(later), "no node provided a proof of the validators of epoch 0");
}

}  // namespace
}  // namespace kimberlite::cli
