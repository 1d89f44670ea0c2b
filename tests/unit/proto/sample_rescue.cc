#include "sample_rescue.h"

#include "kimberlite/v1/state.pb.h"
#include "proto/rescue.h"
#include "proto/strict.h"
#include "proto/vote_payload.h"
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

v1::EpochLink make_rescue_link(const SampleRescue& sample) {
  const StateValues state = state_with_roots(sample.voters);
  v1::Rescue rescue;
  BlockHeader header = sample_header();
  header.epoch = sample.epoch;
  header.validators = sample.voters.digest();
  header.state_root = naive_map_root(state);
  rescue.set_record_leaf(sample.ground.empty() ? encode_block_leaf(header) : sample.ground);
  for (const std::uint32_t signer : sample.signers) {
    v1::ProvenRootKey& root = *rescue.add_roots();
    root.set_public_key(std::string(root_key(signer).public_key().view()));
    root.set_record(state.at(state_key(signer)));
    for (const Digest& sibling : naive_map_proof(state, state_key(signer)).siblings)
      root.mutable_map()->add_siblings(std::string(sibling.view()));
  }

  header.parent = block_digest(rescue.record_leaf());
  header.view = View{7};
  header.height = Height{header.height.value + 1};
  header.next_validators = sample.next.digest();
  header.rescue = !sample.made_by_nodes;
  sample.last(header);
  v1::EpochLink link;
  link.set_record_leaf(encode_block_leaf(header));
  if (sample.ground.empty() || sample.made_by_nodes) {
    rescue.mutable_certificate()->set_kind(v1::VOTE_KIND_NOTARIZE);
    rescue.mutable_certificate()->set_epoch(sample.epoch.value);
    rescue.mutable_certificate()->set_view(3);
    const std::string& certified = sample.made_by_nodes ? link.record_leaf() : rescue.record_leaf();
    sign(*rescue.mutable_certificate(), kNotarizeTag, block_digest(certified), {0, 1, 2}, 1);
  }
  v1::QuorumCertificate& votes = *link.mutable_finalization();
  votes.set_kind(v1::VOTE_KIND_FINALIZE);
  votes.set_epoch(sample.epoch.value);
  votes.set_view(7);
  sign(votes, kRescueTag, block_digest(link.record_leaf()), sample.signers, 11);
  sample.alter(rescue);
  votes.set_rescue(serialize_canonical(rescue));
  for (const Validator& validator : sample.next.all()) {
    v1::EpochValidator& out = *link.add_validators();
    out.set_participant(validator.participant);
    out.set_node_key(std::string(validator.key.view()));
  }
  return link;
}

}  // namespace kimberlite::test
