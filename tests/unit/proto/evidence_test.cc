// Tests which pairs of signatures prove equivocation, and which do not: votes that agree, one vote encoded in two ways,
// and invalid signatures. The ownership of the key is tested in tests/unit/cli/evidence_proof_test.cc and
// tests/unit/ledger/evidence_test.cc.
#include "proto/validators/evidence.h"

#include <gtest/gtest.h>

#include "samples.h"
#include "tests/world/evidence.h"

namespace kimberlite {
namespace {

using enum v1::VoteKind;

const std::string kEvidenceOrigin = "test.example/evidence";

v1::Vote vote(v1::VoteKind kind, char block, unsigned char signer = 1) {
  return test::signed_vote(test::sample_key(signer), test::sample_chain_id(), kind, block);
}

v1::CheckpointSignature checkpoint(std::uint64_t size, char root, unsigned char signer = 1) {
  return test::signed_checkpoint(test::sample_key(signer), kEvidenceOrigin, size, root);
}

/// Returns "field: message" if the pair is not valid evidence against signer 1, and "" if it is.
template <typename Signed>
std::string fault(const Signed& first, const Signed& second) {
  const auto pair = test::evidence_pair("BW", test::sample_key(1).public_key(), first, second);
  const auto held = check_evidence_signatures(pair, test::sample_chain_id(), kEvidenceOrigin);
  return held ? "" : held.error().field + ": " + held.error().message.text();
}

TEST(Evidence, AcceptsConflictingVotesOfOneKey) {
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), vote(VOTE_KIND_NOTARIZE, 'b')), "");
  EXPECT_EQ(fault(vote(VOTE_KIND_FINALIZE, 'a'), vote(VOTE_KIND_FINALIZE, 'b')), "");
  EXPECT_EQ(fault(vote(VOTE_KIND_FINALIZE, 'a'), vote(VOTE_KIND_NULLIFY, 0)), "");
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), vote(VOTE_KIND_FINALIZE, 'b')), "");
}

TEST(Evidence, VotesThatAgreeProveNothing) {
  const std::string agree = "second: the votes do not contradict each other";
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), vote(VOTE_KIND_NOTARIZE, 'a')), agree);
  EXPECT_EQ(fault(vote(VOTE_KIND_NULLIFY, 0), vote(VOTE_KIND_NULLIFY, 0)), agree);
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), vote(VOTE_KIND_NULLIFY, 0)), agree);
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), vote(VOTE_KIND_FINALIZE, 'a')), agree);
  auto other_view = vote(VOTE_KIND_NOTARIZE, 'b');
  other_view.set_view(8);
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), other_view), agree);
}

/// A nullify vote signs a zero digest. Writing those zeros out explicitly must not create a second vote.
TEST(Evidence, RejectsOneVoteEncodedInTwoWays) {
  auto written_out = vote(VOTE_KIND_NULLIFY, 0);
  written_out.set_block(std::string(Digest::kSize, '\0'));
  EXPECT_EQ(fault(vote(VOTE_KIND_NULLIFY, 0), written_out), "second: the second signature is not valid");
  EXPECT_EQ(fault(written_out, vote(VOTE_KIND_NULLIFY, 0)), "first: the first signature is not valid");
  auto of_no_kind = vote(VOTE_KIND_FINALIZE, 'a');
  of_no_kind.clear_kind();
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'b'), of_no_kind), "second: the second signature is not valid");
}

TEST(Evidence, RejectsInvalidVoteSignatures) {
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a', 2), vote(VOTE_KIND_NOTARIZE, 'b')),
            "first: the first signature is not valid");
  auto altered = vote(VOTE_KIND_NOTARIZE, 'b');
  altered.set_block(std::string(Digest::kSize, 'c'));
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), altered), "second: the second signature is not valid");
  altered.set_block("short");
  EXPECT_EQ(fault(vote(VOTE_KIND_NOTARIZE, 'a'), altered), "second: the second signature is not valid");
}

TEST(Evidence, VotesOfAnotherNetworkProveNothing) {
  const auto pair = test::evidence_pair("BW", test::sample_key(1).public_key(), vote(VOTE_KIND_NOTARIZE, 'a'),
                                        vote(VOTE_KIND_NOTARIZE, 'b'));
  EXPECT_TRUE(check_evidence_signatures(pair, test::sample_chain_id(), kEvidenceOrigin));
  EXPECT_FALSE(check_evidence_signatures(pair, Digest{}, kEvidenceOrigin));
}

TEST(Evidence, AcceptsCheckpointsOfOneSizeWithTwoRoots) {
  EXPECT_EQ(fault(checkpoint(5, 'a'), checkpoint(5, 'b')), "");
  const std::string agree = "second_checkpoint: the checkpoints do not contradict each other";
  EXPECT_EQ(fault(checkpoint(5, 'a'), checkpoint(5, 'a')), agree);
  EXPECT_EQ(fault(checkpoint(5, 'a'), checkpoint(6, 'b')), agree);
}

TEST(Evidence, RejectsInvalidCheckpointSignatures) {
  EXPECT_EQ(fault(checkpoint(5, 'a', 2), checkpoint(5, 'b')), "first_checkpoint: the first signature is not valid");
  auto altered = checkpoint(5, 'b');
  altered.set_root(std::string(Digest::kSize, 'c'));
  EXPECT_EQ(fault(checkpoint(5, 'a'), altered), "second_checkpoint: the second signature is not valid");
  altered.set_root("short");
  EXPECT_EQ(fault(checkpoint(5, 'a'), altered), "second_checkpoint: the second signature is not valid");
}

}  // namespace
}  // namespace kimberlite
