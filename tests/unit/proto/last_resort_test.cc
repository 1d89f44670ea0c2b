// The conditions of a recovery with too few statements, at every network size.
// tests/cluster/recovery/last_resort_test.cc runs the procedure with real daemons.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/rescue.pb.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/recovery/lower_bound.h"
#include "proto/validators/vote_payload.h"
#include "sample_proof.h"
#include "samples.h"
#include "tests/world/must.h"

namespace kimberlite {
namespace {

using testing::HasSubstr;

/// A network that stopped after its first block. Its first validators survive, and the next ones get new nodes.
class StoppedAfterOneBlock {
 public:
  explicit StoppedAfterOneBlock(std::size_t size) : genesis_(test::sample_network()) {
    std::vector<Validator> validators;
    for (std::size_t index = 0; index < size; ++index) {
      keys_.push_back(test::sample_key(static_cast<unsigned char>(index + 1)));
      validators.push_back(
          {{static_cast<char>('A' + index / 26), static_cast<char>('A' + index % 26)}, keys_.back().public_key()});
    }
    genesis_.validators = ValidatorSet(std::move(validators));
    base_ = test::sample_header();
    base_.first_index = LogIndex{};
    base_.count = 0;
    base_.validators = genesis_.validators.digest();
  }

  /// With `is_reused`, the validators themselves have certified the last block.
  [[nodiscard]] v1::RescueProposal propose(std::size_t statements, std::size_t replaced, bool is_reused = false) const {
    v1::RescueProposal proposal;
    std::vector<Validator> next = genesis_.validators.all();
    for (std::size_t index = 0; index < next.size(); ++index) {
      if (index >= statements && index < statements + replaced)
        next[index].key = *PublicKey::from_bytes(sha256(next[index].participant).view());
      v1::EpochValidator& out = *proposal.add_validators();
      out.set_participant(next[index].participant);
      out.set_node_key(std::string(next[index].key.view()));
      proposal.mutable_rescue()->add_roots();
    }
    proposal.mutable_rescue()->set_record_leaf(encode_block_leaf(base_));
    BlockHeader last = base_;
    last.parent = block_digest(proposal.rescue().record_leaf());
    last.first_index = LogIndex{1};
    last.events_root = last.parent;
    last.next_validators = ValidatorSet(std::move(next)).digest();
    last.is_recovery = !is_reused;
    proposal.add_blocks()->set_record_leaf(encode_block_leaf(last));
    proposal.mutable_recent()->set_leaves(std::string(last.parent.view()));
    *proposal.mutable_rescue()->mutable_certificate() =
        notarization(is_reused ? block_digest(encode_block_leaf(last)) : last.parent);
    for (std::size_t index = 0; index < statements; ++index) *proposal.add_testimonies() = statement(index, false);
    return proposal;
  }

  [[nodiscard]] v1::Testimony statement(std::size_t index, bool is_key_new) const {
    v1::Testimony out;
    out.set_chain_id(std::string(genesis_.chain_id.view()));
    out.set_epoch(1);
    out.set_validator(static_cast<std::uint32_t>(index));
    out.set_new_key(is_key_new);
    out.set_signature(
        std::string(keys_[index].sign_tagged(kRecoveryStatementTag, recovery_statement_payload(out)).view()));
    return out;
  }

  [[nodiscard]] Result<RecoveryPlan> check(const v1::RescueProposal& proposal, LastResort last_resort) const {
    return check_recovery_proposal(genesis_, proposal, last_resort);
  }

 private:
  [[nodiscard]] v1::QuorumCertificate notarization(const Digest& block) const {
    v1::QuorumCertificate votes;
    votes.set_kind(v1::VOTE_KIND_NOTARIZE);
    votes.set_epoch(1);
    votes.set_view(1);
    votes.set_block(std::string(block.view()));
    const std::string payload = vote_payload(genesis_.chain_id, Epoch{1}, View{1}, block);
    for (std::size_t index = 0; index < keys_.size(); ++index) {
      votes.add_validators(static_cast<std::uint32_t>(index));
      votes.add_signatures(std::string(keys_[index].sign_tagged(kNotarizeTag, payload).view()));
    }
    return votes;
  }

  GenesisDocument genesis_;
  std::vector<SecretKey> keys_;
  BlockHeader base_;
};

/// Searches for the smallest size of which any two groups share more validators than may be faulty.
std::size_t smallest_safe_group(std::size_t size) {
  std::size_t faulty = 0;
  while (3 * (faulty + 1) < size) ++faulty;
  std::size_t group = 1;
  while (group + group <= size + faulty) ++group;
  return group;
}

TEST(LastResort, NeedsTheOptionAndAQuorumOfStoppedKeysAtEverySize) {
  for (std::size_t size = 4; size <= 85; ++size) {
    SCOPED_TRACE(size);
    const StoppedAfterOneBlock network(size);
    const std::size_t group = smallest_safe_group(size);
    // With this many statements, all the other validators are just enough to have finalized a block.
    const std::size_t too_few = size - group;
    const auto possible = network.propose(too_few, group - too_few);
    EXPECT_EQ(test::error_of(network.check(possible, LastResort::kRefused)).reason, Reason::NOT_ENOUGH_SIGNATURES);
    const RecoveryPlan plan = *test::must(network.check(possible, LastResort::kAccepted));
    EXPECT_TRUE(plan.is_last_resort());
    EXPECT_EQ(plan.unanswered().size(), size - group);
    EXPECT_THAT(test::error_of(network.check(network.propose(1, group - 2), LastResort::kAccepted)).message.text(),
                HasSubstr("needs " + std::to_string(group) + " participants"));
    EXPECT_FALSE(test::must(network.check(network.propose(too_few + 1, 1), LastResort::kRefused))->is_last_resort());
  }
}

TEST(LastResort, NeedsAStatementOfANodeThatHasVoted) {
  const StoppedAfterOneBlock network(4);
  auto proposal = network.propose(0, 4);
  EXPECT_THAT(test::error_of(network.check(proposal, LastResort::kAccepted)).message.text(), HasSubstr("has voted"));
  *proposal.add_testimonies() = network.statement(0, true);
  EXPECT_THAT(test::error_of(network.check(proposal, LastResort::kAccepted)).message.text(), HasSubstr("has voted"));
  *proposal.mutable_testimonies(0) = network.statement(0, false);
  EXPECT_TRUE(network.check(proposal, LastResort::kAccepted));
}

TEST(LastResort, NeverReusesABlockThatEndsTheEpoch) {
  const StoppedAfterOneBlock network(4);
  EXPECT_THAT(test::error_of(network.check(network.propose(1, 3, true), LastResort::kAccepted)).message.text(),
              HasSubstr("a later epoch may have run"));
  EXPECT_TRUE(network.check(network.propose(2, 1, true), LastResort::kRefused)) << "enough statements may reuse it";
}

TEST(LastResort, IsNotSignedByAParticipantWhoseNodeCouldStillVote) {
  const StoppedAfterOneBlock network(4);
  auto proposal = network.propose(1, 2);
  EXPECT_THAT(describe_possible_loss(*test::must(network.check(proposal, LastResort::kAccepted))),
              HasSubstr("Did not answer: AD."));
  proposal.add_signatures()->set_validator(3);
  EXPECT_THAT(test::error_of(network.check(proposal, LastResort::kAccepted)).message.text(),
              HasSubstr("AD may not sign"));
  EXPECT_TRUE(check_may_sign(*test::must(network.check(network.propose(2, 1), LastResort::kAccepted)), "AD"))
      << "an ordinary recovery needs no such condition";
}

TEST(LastResort, KeepsTheBlocksThatACopyProvesBeyondItsCheckpoint) {
  const StoppedAfterOneBlock network(4);
  const RecoveryPlan plan = *test::must(network.check(network.propose(1, 3), LastResort::kAccepted));
  const auto check = [&](std::uint64_t log_size, const Digest& block) {
    return check_lower_bound(plan, {"backup", {}, {{LogSize{log_size}, block}}}, {});
  };
  EXPECT_TRUE(check(1, plan.last.parent));
  for (const std::uint64_t log_size : {1, 2, 3})
    EXPECT_EQ(test::error_of(check(log_size, sha256("another block"))).reason, Reason::RECOVERY_LOSES_BLOCKS);
}

}  // namespace
}  // namespace kimberlite
