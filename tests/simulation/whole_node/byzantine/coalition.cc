#include "tests/simulation/whole_node/byzantine/coalition.h"

#include <algorithm>

#include "kimberlite/v1/peer.pb.h"

namespace kimberlite::whole_node {

using consensus::VoteKind;

bool Coalition::has(NodeId id) const {
  return std::ranges::any_of(members_, [id](const ByzantineContext* member) { return member->id() == id; });
}

void Coalition::support(Epoch epoch, View view, const std::map<PublicKey, Digest>& shown) const {
  for (const ByzantineContext* member : members_) {
    member->later(0, [member, epoch, view, shown] {
      if (!member->validator_index(epoch)) return;
      for (const auto& [peer, block] : shown) {
        member->send(peer, member->vote_message(member->vote(VoteKind::kNotarize, epoch, view, block)));
        member->send(peer, member->vote_message(member->vote(VoteKind::kFinalize, epoch, view, block)));
      }
    });
  }
}

}  // namespace kimberlite::whole_node
