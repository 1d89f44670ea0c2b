// Fuzzes epoch chains, as a node or mirror serves them. No link here has valid signatures, so every chain must either
// be rejected with a message or end at the genesis validators.
#include <cstdint>
#include <string>

#include "edits.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/messages/strict.h"
#include "proto/validators/epoch_chain.h"
#include "sample_proof.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kimberlite;
  static const GenesisDocument& genesis = test::sample_network();
  static const std::string unsigned_chain = [] {
    BlockHeader header = test::sample_header();
    header.next_validators = genesis.validators.digest();
    v1::EpochChain chain;
    auto& link = *chain.add_links();
    link.set_record_leaf(encode_block_leaf(header));
    link.mutable_finalization()->set_kind(v1::VOTE_KIND_FINALIZE);
    link.mutable_finalization()->set_epoch(1);
    link.mutable_finalization()->set_view(3);
    link.mutable_finalization()->set_block(std::string(block_digest(link.record_leaf()).view()));
    for (std::uint32_t index = 0; index < genesis.validators.size(); ++index) {
      const Validator& validator = genesis.validators[index];
      link.mutable_finalization()->add_validators(index);
      link.mutable_finalization()->add_signatures(std::string(64, 's'));
      auto& out = *link.add_validators();
      out.set_participant(validator.participant);
      out.set_node_key(std::string(validator.key.view()));
    }
    return serialize_canonical(chain);
  }();
  for (const std::string& candidate : {fuzz::apply_edits(unsigned_chain, data, size), fuzz::text_of(data, size)}) {
    const auto known = verify_epoch_chain(genesis, candidate);
    KIMBERLITE_ASSERT(!known || known->sets.size() == 1, "a link without a quorum of signatures adds no validator set");
    KIMBERLITE_ASSERT(known || !known.error().message.empty(), "an error has a message");
  }
  return 0;
}
