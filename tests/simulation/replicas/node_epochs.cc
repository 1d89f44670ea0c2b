// Epoch handling in the simulated runtime. A new epoch begins when the closing block is durable locally. A peer in an
// older epoch is sent that epoch's closing finalization, and a peer in a newer epoch is asked for ours. All epochs have
// the same validators; only the leader order, the votes and the rules at the epoch boundary differ.
#include <algorithm>
#include <utility>

#include "tests/simulation/replicas/describe.h"
#include "tests/simulation/replicas/node.h"

namespace kimberlite::simulation {

using namespace consensus;

Epoch epoch_of(const Message& message) {
  struct EpochVisitor {
    Epoch operator()(const VoteMessage& vote) const { return vote.vote.epoch; }
    Epoch operator()(const QuorumCertificate& certificate) const { return certificate.epoch; }
    Epoch operator()(const Proposal& proposal) const { return proposal.vote.epoch; }
    Epoch operator()(const QuorumCertificateRequest& request) const { return request.epoch; }
  };
  return std::visit(EpochVisitor{}, message);
}

Epoch Node::epoch() const {
  if (cluster_.ignores_epochs) return Epoch{1};
  return epoch_after(cluster_.blocks.at(disk_.log.empty() ? cluster_.chain_id : disk_.log.back()));
}

Digest Node::last_closing() const {
  const auto closing = disk_.closings.find(Epoch{epoch().value - 1});
  return closing == disk_.closings.end() ? cluster_.chain_id : closing->second.block;
}

Config Node::config() const {
  const bool follower = lost_disk_ && !cluster_.votes_after_disk_loss;
  return {.chain_id = cluster_.chain_id,
          .epoch = epoch(),
          .leader_seed = last_closing(),
          .validators = cluster_.validators,
          .self = follower ? std::nullopt : std::optional(id_),
          .delta_ms = cluster_.delta_ms,
          .signer = &signer_};
}

void Node::begin_epoch_if_closed() {
  if (epoch() == replica_->epoch()) return;
  cluster_.world.note(id_, epoch().value, [&] { return "BEGINS epoch " + std::to_string(epoch().value); });
  fetching_.clear();
  waiting_.clear();
  catching_up_.reset();
  apply(replica_->begin_epoch(config(), cluster_.blocks.at(disk_.log.back()).ref, local_now()));
  for (const auto& [peer, messages] : std::exchange(next_epoch_, {}))
    for (const Message& message : messages)
      if (up()) on_packet(peer, message);
  if (!up()) return;
  for (const auto& [peer, message_epoch] : peer_epochs_)
    if (message_epoch >= epoch()) request_epoch_closing(peer);
  later(std::max<std::int64_t>(cluster_.delta_ms / 4, 1), [this, begun = epoch()] {
    for (NodeId peer = 0; peer < cluster_.validators.size(); ++peer)
      if (peer != id_ && peer_epochs_[peer] < begun) send_closing(peer, Epoch{begun.value - 1});
  });
}

void Node::on_other_epoch(NodeId from, Epoch message_epoch, const Message& message) {
  const auto* certificate = std::get_if<QuorumCertificate>(&message);
  const auto closing = disk_.closings.find(message_epoch);
  const bool knows_its_end = certificate != nullptr && certificate->kind == VoteKind::kFinalize &&
                             closing != disk_.closings.end() && closing->second.block == certificate->block;
  Epoch& highest = peer_epochs_[from];
  highest = std::max(highest, Epoch{message_epoch.value + (knows_its_end ? 1 : 0)});
  if (knows_its_end) return;
  if (message_epoch < replica_->epoch()) return send_closing(from, message_epoch);
  if (message_epoch.value == replica_->epoch().value + 1) {
    auto& waiting = next_epoch_[from];
    waiting.push_back(message);
    if (waiting.size() > kNextEpochMessagesMax) waiting.pop_front();
  }
  request_epoch_closing(from);
}

void Node::request_epoch_closing(NodeId peer) {
  send_to(peer, Message{QuorumCertificateRequest{replica_->epoch(), replica_->status().final_view, true}});
}

void Node::send_closing(NodeId to, Epoch epoch) {
  const auto closing = disk_.closings.find(epoch);
  if (closing != disk_.closings.end()) send_to(to, Message{closing->second});
}

}  // namespace kimberlite::simulation
