// A Byzantine validator that sends bogus messages in addition to its honest ones: forged signatures and signers, votes
// for views far ahead, replayed votes and certificates of other validators, false final views, and invalid proposals
// and requests. Not thread-safe.
#pragma once

#include <vector>

#include "tests/simulation/replicas/equivocator.h"
#include "tests/simulation/replicas/node.h"

namespace kimberlite::simulation {

class Forger final : public Node {
 public:
  Forger(Cluster& cluster, NodeId id, const Conspiracy& conspiracy) : Node(cluster, id), conspiracy_(conspiracy) {}
  void receive(NodeId from, const PacketPtr& packet) override;

 protected:
  void send(const consensus::Outgoing& outgoing) override;
  [[nodiscard]] bool honest() const override { return false; }

 private:
  void send_bogus_message();
  [[nodiscard]] consensus::Message forged();
  [[nodiscard]] consensus::Message far_ahead();
  [[nodiscard]] consensus::Message stale();
  [[nodiscard]] consensus::Message invalid_message();
  [[nodiscard]] consensus::Vote signed_vote(consensus::VoteKind kind, View view, const Digest& block) const;
  [[nodiscard]] View view() const { return replica().status().view; }

  const Conspiracy& conspiracy_;
  std::vector<PacketPtr> received_;  ///< messages from other validators, at most kReceivedMax
};

}  // namespace kimberlite::simulation
