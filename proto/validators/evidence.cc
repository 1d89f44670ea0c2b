#include "proto/validators/evidence.h"

#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/crypto/ed25519.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite {
namespace {

std::unexpected<Error> invalid(std::string field, const std::string& why) {
  return fail(Reason::PROOF_INVALID, std::move(field), why);
}

// Returns the signature tag of a vote kind. An unknown kind gets the empty tag, under which nothing is ever signed.
std::string_view tag_of(v1::VoteKind kind) {
  switch (kind) {
    case v1::VOTE_KIND_NOTARIZE:
      return kNotarizeTag;
    case v1::VOTE_KIND_NULLIFY:
      return kNullifyTag;
    case v1::VOTE_KIND_FINALIZE:
      return kFinalizeTag;
    default:
      return "";
  }
}

bool is_signed(const v1::Vote& vote, const PublicKey& key, const Digest& chain_id) {
  // A nullify vote signs a zero digest, but must leave `block` empty. Otherwise an attacker could copy an honest vote,
  // fill `block` with zeros, and present the two copies as conflicting votes.
  const bool nullify = vote.kind() == v1::VOTE_KIND_NULLIFY;
  if (nullify != vote.block().empty()) return false;
  const auto block = nullify ? std::optional(Digest{}) : Digest::from_bytes(vote.block());
  const auto signature = Signature::from_bytes(vote.signature());
  return block && signature &&
         verify_tagged(key, tag_of(vote.kind()), vote_payload(chain_id, Epoch{vote.epoch()}, View{vote.view()}, *block),
                       *signature);
}

bool is_signed(const v1::CheckpointSignature& checkpoint, const PublicKey& key, std::string_view origin) {
  const auto root = Digest::from_bytes(checkpoint.root());
  const auto signature = Signature::from_bytes(checkpoint.signature());
  return root && signature &&
         verify_checkpoint_signature({std::string(origin), LogSize{checkpoint.size()}, *root}, key, *signature);
}

bool contradict(const v1::Vote& first, const v1::Vote& second) {
  const auto is = [&](v1::VoteKind kind) { return first.kind() == kind || second.kind() == kind; };
  if (first.epoch() != second.epoch() || first.view() != second.view()) return false;
  return first.block() != second.block() && !(is(v1::VOTE_KIND_NULLIFY) && is(v1::VOTE_KIND_NOTARIZE));
}

// A log has one root for each size, so the epoch in which the checkpoints were signed does not matter.
bool contradict(const v1::CheckpointSignature& first, const v1::CheckpointSignature& second) {
  return first.size() == second.size() && first.root() != second.root();
}

}  // namespace

Result<void> check_evidence_signatures(const v1::EvidencePair& pair, const Digest& chain_id, std::string_view origin) {
  const auto key = PublicKey::from_bytes(pair.node_key());
  if (!key) return invalid("node_key", "the node key is not a 32-byte public key");
  const bool checkpoints = pair.has_first_checkpoint();
  const std::string suffix = checkpoints ? "_checkpoint" : "";
  if (checkpoints ? !contradict(pair.first_checkpoint(), pair.second_checkpoint())
                  : !contradict(pair.first(), pair.second()))
    return invalid("second" + suffix,
                   std::string("the ") + (checkpoints ? "checkpoints" : "votes") + " do not contradict each other");
  if (checkpoints ? !is_signed(pair.first_checkpoint(), *key, origin) : !is_signed(pair.first(), *key, chain_id))
    return invalid("first" + suffix, "the first signature is not valid");
  if (checkpoints ? !is_signed(pair.second_checkpoint(), *key, origin) : !is_signed(pair.second(), *key, chain_id))
    return invalid("second" + suffix, "the second signature is not valid");
  return {};
}

}  // namespace kimberlite
