#include "sample_proof.h"

#include "samples.h"
#include "tests/world/proof.h"

namespace kimberlite::test {
namespace {

Leaves leaves_with(const BlockHeader& header) {
  Leaves leaves = numbered_leaves(kSampleLogSize);
  leaves[kSampleRecordIndex] = encode_block_leaf(header);
  return leaves;
}

}  // namespace

const GenesisDocument& sample_network() {
  static const GenesisDocument document = sample_genesis_document();
  return document;
}

StateValues sample_state() {
  StateValues values;
  for (int i = 0; i < 30; ++i) values["certificate/BW-" + std::to_string(2'600 + i)] = "record " + std::to_string(i);
  return values;
}

BlockHeader sample_header() {
  BlockHeader header;
  header.chain_id = sample_network().chain_id;
  header.epoch = Epoch{1};
  header.view = View{3};
  header.height = Height{2};
  header.parent = sha256("parent");
  header.time_ms = TimeMs{1'170'244'800'000};
  header.proposer = "BW";
  header.first_index = LogIndex{kSampleRecordIndex - 2};
  header.count = 2;
  header.events_root = sha256("events");
  header.state_root = naive_map_root(sample_state());
  header.validators = sample_network().validators.digest();
  return header;
}

Checkpoint sample_log_checkpoint(const BlockHeader& header, const std::string& origin) {
  return {origin, LogSize{kSampleLogSize}, naive_root(leaves_with(header), 0, kSampleLogSize)};
}

v1::StateProof make_proof(const SampleProof& sample) {
  return prove(sample_state(), sample.key, leaves_with(sample.header), kSampleRecordIndex,
               sample_checkpoint_note(sample_log_checkpoint(sample.header, sample.origin), sample.signers));
}

v1::StateProof make_proof_in(const StateValues& state, const std::string& key) {
  SampleProof sample;
  sample.header.state_root = naive_map_root(state);
  return prove(state, key, leaves_with(sample.header), kSampleRecordIndex,
               sample_checkpoint_note(sample_log_checkpoint(sample.header, sample.origin), sample.signers));
}

v1::ProvenRecord make_proven_record(const StateValues& state, const std::string& key) {
  const v1::StateProof proof = make_proof_in(state, key);
  v1::ProvenRecord record;
  record.set_key(key);
  record.set_value(proof.value());
  *record.mutable_map() = proof.map();
  return record;
}

}  // namespace kimberlite::test
