#include "tests/world/evidence.h"

#include "proto/log/checkpoint.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite::test {

v1::Vote signed_vote(const SecretKey& key, const Digest& chain_id, v1::VoteKind kind, char block) {
  v1::Vote vote;
  vote.set_kind(kind);
  vote.set_epoch(1);
  vote.set_view(7);
  if (kind != v1::VOTE_KIND_NULLIFY) vote.set_block(std::string(Digest::kSize, block));
  const auto tag = kind == v1::VOTE_KIND_NOTARIZE  ? kNotarizeTag
                   : kind == v1::VOTE_KIND_NULLIFY ? kNullifyTag
                                                   : kFinalizeTag;
  const Digest digest = vote.block().empty() ? Digest{} : *Digest::from_bytes(vote.block());
  const auto payload = vote_payload(chain_id, Epoch{vote.epoch()}, View{vote.view()}, digest);
  vote.set_signature(std::string(key.sign_tagged(tag, payload).view()));
  return vote;
}

v1::CheckpointSignature signed_checkpoint(const SecretKey& key, const std::string& origin, std::uint64_t size,
                                          char root) {
  v1::CheckpointSignature signature;
  signature.set_size(size);
  signature.set_root(std::string(Digest::kSize, root));
  const Checkpoint checkpoint{origin, LogSize{size}, *Digest::from_bytes(signature.root())};
  signature.set_signature(std::string(sign_checkpoint(checkpoint, key).view()));
  return signature;
}

v1::EvidencePair evidence_pair(const std::string& participant, const PublicKey& key, const v1::Vote& first,
                               const v1::Vote& second) {
  v1::EvidencePair pair;
  *pair.mutable_first() = first;
  *pair.mutable_second() = second;
  pair.set_participant(participant);
  pair.set_node_key(std::string(key.view()));
  return pair;
}

v1::EvidencePair evidence_pair(const std::string& participant, const PublicKey& key,
                               const v1::CheckpointSignature& first, const v1::CheckpointSignature& second) {
  v1::EvidencePair pair;
  *pair.mutable_first_checkpoint() = first;
  *pair.mutable_second_checkpoint() = second;
  pair.set_participant(participant);
  pair.set_node_key(std::string(key.view()));
  return pair;
}

}  // namespace kimberlite::test
