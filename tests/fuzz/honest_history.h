// A recorded run of consensus in the sample network: all validly signed messages of validators 1 to 3 while validator 0
// was offline. Validators 1 and 2 are honest. The fuzzer may sign as validator 3 only, so that no input exceeds the one
// Byzantine node that consensus tolerates. Immutable.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "consensus/leader_order.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/messages/strict.h"
#include "sample_proof.h"
#include "samples.h"

namespace kimberlite::fuzz {

inline constexpr consensus::ValidatorIndex kSelf = 0;
inline constexpr consensus::ValidatorIndex kByzantine = 3;
/// Enough views for more than 16 final blocks, so that a replica that sees the last block first must catch up.
inline constexpr std::uint64_t kViews = 26;

class HonestHistory {
 public:
  HonestHistory() {
    for (std::uint64_t view = 1; view <= kViews; ++view) play(View{view});
  }

  /// Returns the serialised v1::PeerMessages in the order in which they were sent.
  [[nodiscard]] const std::vector<std::string>& messages() const { return messages_; }
  /// Returns the only blocks that can become final, from height 1 on.
  [[nodiscard]] const std::vector<consensus::BlockRef>& chain() const { return chain_; }

  /// Returns the record of the empty block that this leader proposes.
  static std::string record(const consensus::BlockRef& parent, View view, consensus::ValidatorIndex leader) {
    BlockHeader header = test::sample_header();
    header.chain_id = test::sample_network().chain_id;
    header.epoch = Epoch{1};
    header.view = view;
    header.height = Height{parent.height.value + 1};
    header.parent = parent.digest;
    header.time_ms = TimeMs{1'000 + static_cast<std::int64_t>(view.value)};
    header.proposer = test::sample_network().validators[leader].participant;
    header.first_index = LogIndex{parent.height.value};
    header.count = 0;
    header.next_validators = {};
    return encode_block_leaf(header);
  }
  /// Signs the vote with the key of the validator that it names.
  static void sign(consensus::Vote& vote) {
    static const std::array kKeys = {test::sample_key(1), test::sample_key(2), test::sample_key(3),
                                     test::sample_key(4)};
    vote.signature = consensus::Ed25519VoteSigner(test::sample_network().chain_id, kKeys.at(vote.validator)).sign(vote);
  }

 private:
  static constexpr std::uint64_t kNullifiedEvery = 7;

  // Records one view. Views led by the offline validator are nullified. In every seventh view, the block is notarized
  // after all validators have voted to nullify, so it becomes final only through a later block.
  void play(View view) {
    const auto leader = order_.leader(view);
    const bool nullified = view.value % kNullifiedEvery == 0;
    if (leader != kSelf) propose(view, leader);
    if (leader == kSelf || nullified) vote(consensus::VoteKind::kNullify, view, {});
    if (leader != kSelf && !nullified) vote(consensus::VoteKind::kFinalize, view, chain_.back().digest);
  }

  void propose(View view, consensus::ValidatorIndex leader) {
    const consensus::BlockRef parent =
        chain_.empty() ? consensus::BlockRef{test::sample_network().chain_id, {}, {}, {}} : chain_.back();
    const std::string leaf = record(parent, view, leader);
    chain_.push_back({block_digest(leaf), parent.digest, Height{parent.height.value + 1}, view});
    consensus::Vote own{consensus::VoteKind::kNotarize, Epoch{1}, view, chain_.back().digest, leader, {}};
    sign(own);
    v1::PeerMessage message;
    message.mutable_proposal()->set_record_leaf(leaf);
    message.mutable_proposal()->set_parent_view(parent.view.value);
    runtime::encode(own, *message.mutable_proposal()->mutable_vote());
    messages_.push_back(serialize_canonical(message));
    vote(consensus::VoteKind::kNotarize, view, chain_.back().digest);
  }

  void vote(consensus::VoteKind kind, View view, const Digest& block) {
    consensus::QuorumCertificate certificate{kind, Epoch{1}, view, block, {}, {}, {}};
    for (consensus::ValidatorIndex validator = 1; validator <= kByzantine; ++validator) {
      consensus::Vote one{kind, Epoch{1}, view, block, validator, {}};
      sign(one);
      certificate.validators.push_back(validator);
      certificate.signatures.push_back(one.signature);
      v1::PeerMessage message;
      runtime::encode(one, *message.mutable_vote()->mutable_vote());
      messages_.push_back(serialize_canonical(message));
    }
    v1::PeerMessage message;
    runtime::encode(certificate, *message.mutable_certificate());
    messages_.push_back(serialize_canonical(message));
  }

  consensus::LeaderOrder order_{test::sample_network().chain_id, 4};
  std::vector<std::string> messages_;
  std::vector<consensus::BlockRef> chain_;
};

}  // namespace kimberlite::fuzz
