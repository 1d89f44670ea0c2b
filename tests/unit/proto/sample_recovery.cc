#include "sample_recovery.h"

#include "kimberlite/v1/state.pb.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/vote_payload.h"
#include "sample_proof.h"
#include "samples.h"
#include "tests/world/naive_map.h"

namespace kimberlite::test {
namespace {

SecretKey root_key(std::uint32_t validator) {
  return sample_key(static_cast<unsigned char>(validator + 11));
}

std::string state_key(std::uint32_t validator) {
  return "key/" + root_key(validator).public_key().hex();
}

/// Returns the sample state plus the root key records of all validators' participants.
StateValues state_with_roots(const ValidatorSet& voters) {
  StateValues values = sample_state();
  for (std::uint32_t validator = 0; validator < voters.size(); ++validator) {
    v1::KeyRecord record;
    record.set_public_key(std::string(root_key(validator).public_key().view()));
    record.set_kind(v1::KEY_KIND_ROOT);
    record.set_party(voters[validator].participant);
    values[state_key(validator)] = serialize_canonical(record);
  }
  return values;
}

void sign(v1::QuorumCertificate& votes, std::string_view tag, const Digest& block,
          const std::vector<std::uint32_t>& signers, unsigned first_key) {
  votes.set_block(std::string(block.view()));
  const std::string payload = vote_payload(sample_network().chain_id, Epoch{votes.epoch()}, View{votes.view()}, block);
  for (const std::uint32_t signer : signers) {
    votes.add_validators(signer);
    const SecretKey key = sample_key(static_cast<unsigned char>(first_key + signer));
    votes.add_signatures(std::string(key.sign_tagged(tag, payload).view()));
  }
}

}  // namespace

v1::EpochLink make_recovery_link(const SampleRecovery& sample) {
  const StateValues state = state_with_roots(sample.voters);
  v1::Rescue recovery_proof;
  BlockHeader header = sample_header();
  header.epoch = sample.epoch;
  header.validators = sample.voters.digest();
  header.state_root = naive_map_root(state);
  recovery_proof.set_record_leaf(sample.base_record.empty() ? encode_block_leaf(header) : sample.base_record);
  for (const std::uint32_t signer : sample.signers) {
    v1::ProvenRootKey& root = *recovery_proof.add_roots();
    root.set_public_key(std::string(root_key(signer).public_key().view()));
    root.set_record(state.at(state_key(signer)));
    for (const Digest& sibling : naive_map_proof(state, state_key(signer)).siblings)
      root.mutable_map()->add_siblings(std::string(sibling.view()));
  }

  header.parent = block_digest(recovery_proof.record_leaf());
  header.view = View{7};
  header.height = Height{header.height.value + 1};
  header.next_validators = sample.next.digest();
  header.is_recovery = !sample.made_by_nodes;
  sample.alter_last_block(header);
  v1::EpochLink link;
  link.set_record_leaf(encode_block_leaf(header));
  if (sample.base_record.empty() || sample.made_by_nodes) {
    recovery_proof.mutable_certificate()->set_kind(v1::VOTE_KIND_NOTARIZE);
    recovery_proof.mutable_certificate()->set_epoch(sample.epoch.value);
    recovery_proof.mutable_certificate()->set_view(3);
    const std::string& certified = sample.made_by_nodes ? link.record_leaf() : recovery_proof.record_leaf();
    sign(*recovery_proof.mutable_certificate(), kNotarizeTag, block_digest(certified), {0, 1, 2}, 1);
  }
  v1::QuorumCertificate& votes = *link.mutable_finalization();
  votes.set_kind(v1::VOTE_KIND_FINALIZE);
  votes.set_epoch(sample.epoch.value);
  votes.set_view(7);
  sign(votes, kRecoveryTag, block_digest(link.record_leaf()), sample.signers, 11);
  sample.alter(recovery_proof);
  votes.set_rescue(serialize_canonical(recovery_proof));
  for (const Validator& validator : sample.next.all()) {
    v1::EpochValidator& out = *link.add_validators();
    out.set_participant(validator.participant);
    out.set_node_key(std::string(validator.key.view()));
  }
  return link;
}

}  // namespace kimberlite::test
