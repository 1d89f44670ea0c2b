// Fuzzes recovery proposals, which arrive as untrusted files. No input has a valid recovery statement, so each must be
// rejected with a message. It also edits epoch links that root keys signed, which must never lead to other validators.
#include <cstdint>
#include <string>

#include "edits.h"
#include "kimberlite/v1/rescue.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/epoch_chain.h"
#include "sample_proof.h"
#include "sample_recovery.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kimberlite;
  static const GenesisDocument& genesis = test::sample_network();
  static const v1::EpochLink link =
      test::make_recovery_link({.voters = genesis.validators, .next = genesis.validators});
  static const std::string proposal_bytes = [] {
    v1::RescueProposal proposal;
    proposal.add_blocks()->set_record_leaf(link.record_leaf());
    *proposal.mutable_validators() = link.validators();
    KIMBERLITE_ASSERT(proposal.mutable_rescue()->ParseFromString(link.finalization().rescue()), "the sample is valid");
    const std::uint64_t leaves = decode_block_leaf(link.record_leaf())->record_index().value;
    proposal.mutable_recent()->set_leaves(std::string(leaves * Digest::kSize, 'h'));
    return serialize_canonical(proposal);
  }();
  for (const std::string& candidate : {fuzz::apply_edits(proposal_bytes, data, size), fuzz::text_of(data, size)}) {
    v1::RescueProposal proposal;
    if (!parse_strict(candidate, proposal)) continue;
    const auto plan = check_recovery_proposal(genesis, proposal);
    KIMBERLITE_ASSERT(!plan && !plan.error().message.empty(), "a proposal without statements is rejected");
  }

  const auto chain_of = [](const v1::EpochLink& one) {
    v1::EpochChain links;
    *links.add_links() = one;
    return serialize_canonical(links);
  };
  static const std::string chain = chain_of(link);
  static const std::string made_by_nodes = chain_of(
      test::make_recovery_link({.voters = genesis.validators, .next = genesis.validators, .made_by_nodes = true}));
  for (const std::string& valid : {chain, made_by_nodes}) {
    const auto known = verify_epoch_chain(genesis, fuzz::apply_edits(valid, data, size));
    KIMBERLITE_ASSERT(!known || known->sets.size() == 1 || known->sets.back().digest() == genesis.validators.digest(),
                      "the validators are those that the root keys signed for");
  }
  return 0;
}
