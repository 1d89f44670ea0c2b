// Test oracle for the web console's proof verifier. Prints the genesis document in hex, and then valid and corrupted
// proofs with the result of `verify_state_proof`, as "1 HEX" or "0 HEX". The console's independent verifier must agree.
#include <cstdio>
#include <cstdlib>
#include <random>
#include <string>

#include "proto/base/encoding.h"
#include "proto/messages/strict.h"
#include "proto/state/state_proof.h"
#include "proto/validators/vote_payload.h"
#include "sample_proof.h"
#include "sample_recovery.h"
#include "samples.h"
#include "tests/world/keys.h"

namespace kimberlite::test {
namespace {

using Random = std::mt19937_64;

/// Returns the validator set of epoch 2, in which the last participant has a different key.
ValidatorSet second_set() {
  std::vector<Validator> validators = sample_network().validators.all();
  validators.back().key = sample_key(5).public_key();
  return ValidatorSet(std::move(validators));
}

/// Returns the link that ends epoch 1, signed by three of its four validators.
v1::EpochLink first_link() {
  BlockHeader closing = sample_header();
  closing.height = Height{1};
  closing.first_index = LogIndex{0};
  closing.count = 1;
  closing.next_validators = second_set().digest();
  v1::EpochLink link;
  link.set_record_leaf(encode_block_leaf(closing));
  const Digest block = block_digest(link.record_leaf());
  v1::QuorumCertificate& votes = *link.mutable_finalization();
  votes.set_kind(v1::VOTE_KIND_FINALIZE);
  votes.set_epoch(1);
  votes.set_view(3);
  votes.set_block(std::string(block.view()));
  const std::string payload = vote_payload(closing.chain_id, Epoch{1}, View{3}, block);
  for (const unsigned signer : {0U, 1U, 3U}) {
    votes.add_validators(signer);
    votes.add_signatures(
        std::string(sample_key(static_cast<unsigned char>(signer + 1)).sign_tagged(kFinalizeTag, payload).view()));
  }
  const ValidatorSet next = second_set();
  for (const Validator& validator : next.all()) {
    v1::EpochValidator& entry = *link.add_validators();
    entry.set_participant(validator.participant);
    entry.set_node_key(std::string(validator.key.view()));
  }
  return link;
}

/// Returns a link that ends epoch 1 by disaster recovery, signed by root keys. Some variants are invalid on purpose.
v1::EpochLink recovery_link(Random& random) {
  SampleRecovery sample{
      .voters = sample_network().validators, .next = second_set(), .made_by_nodes = random() % 3 == 0};
  switch (random() % 12) {
    case 0:
      sample.alter = [](v1::Rescue& recovery) { recovery.mutable_roots(0)->Swap(recovery.mutable_roots(1)); };
      break;
    case 1:
      sample.alter = [](v1::Rescue& recovery) { recovery.mutable_certificate()->set_view(4); };
      break;
    case 2:
      sample.alter_last_block = [](BlockHeader& header) { header.parent = sha256("x"); };
      break;
    case 3:
      sample.alter_last_block = [](BlockHeader& header) { header.is_recovery = !header.is_recovery; };
      break;
    case 4:
      sample.signers = {1, 3};
      break;
    default:
      sample.signers = {1, 2, 3};
  }
  sample.alter_last_block = [last = sample.alter_last_block](BlockHeader& header) {
    header.first_index = LogIndex{0};
    header.count = 1;
    last(header);
  };
  return make_recovery_link(sample);
}

v1::StateProof valid_proof(Random& random) {
  SampleProof sample;
  // some of these keys are absent from the state
  sample.key = "certificate/BW-" + std::to_string(2'590 + random() % 50);
  const bool later = random() % 2 == 0;
  if (later) {
    sample.header.epoch = Epoch{2};
    sample.header.validators = second_set().digest();
  }
  if (random() % 3 == 0) sample.signers = {1, 2, 3};
  v1::StateProof proof = make_proof(sample);
  if (later) *proof.add_epochs() = random() % 2 == 0 ? first_link() : recovery_link(random);
  return proof;
}

/// Serialises the proof with one random change to a byte, a number or a list.
std::string altered(v1::StateProof proof, Random& random) {
  switch (random() % 12) {
    case 0:
      proof.set_log_size(proof.log_size() + 1);
      break;
    case 1:
      proof.set_record_index(proof.record_index() - 1);
      break;
    case 2:
      proof.mutable_inclusion()->RemoveLast();
      break;
    case 3:
      proof.add_inclusion(std::string(32, '\1'));
      break;
    case 4:
      proof.mutable_map()->add_siblings(std::string(32, '\0'));
      break;
    case 5:
      proof.clear_value();
      break;
    case 6:
      proof.clear_epochs();
      break;
    case 7:
      *proof.add_epochs() = first_link();
      break;
    case 8:
      if (proof.epochs_size() > 0) proof.mutable_epochs(0)->mutable_finalization()->mutable_signatures()->RemoveLast();
      break;
    default: {
      std::string bytes = serialize_canonical(proof);
      const std::size_t at = random() % bytes.size();
      if (random() % 4 == 0) return bytes.substr(0, at);
      if (random() % 4 == 0) return bytes.insert(at, 1, static_cast<char>(random()));
      bytes[at] = static_cast<char>(bytes[at] ^ (1 << random() % 8));
      return bytes;
    }
  }
  return serialize_canonical(proof);
}

void write(const std::string& proof) {
  const bool is_valid = verify_state_proof(proof, sample_network()).has_value();
  std::printf("%d %s\n", is_valid ? 1 : 0, to_hex(proof).c_str());
}

int write_all(int count) {
  std::printf("%s\n", to_hex(sample_network().bytes).c_str());
  Random random(7);
  for (int i = 0; i < count; ++i) {
    const v1::StateProof proof = valid_proof(random);
    write(i % 10 == 0 ? serialize_canonical(proof) : altered(proof, random));
  }
  return 0;
}

}  // namespace
}  // namespace kimberlite::test

int main(int argc, char** argv) {
  return argc == 2 ? kimberlite::test::write_all(std::atoi(argv[1])) : 2;
}
