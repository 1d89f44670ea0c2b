// A Byzantine validator that equivocates. As leader it proposes different blocks to the two halves of its peers, and it
// also sends conflicting notarize, finalize and nullify votes. Equivocators collude: each sends every peer votes for
// the block that the peer was shown. Not thread-safe.
#pragma once

#include <map>
#include <vector>

#include "tests/simulation/replicas/node.h"

namespace kimberlite::simulation {

class Equivocator;

/// State shared by the Byzantine validators of a run, through which the equivocators coordinate.
struct Conspiracy {
  std::vector<Equivocator*> members;
  bool active{true};  ///< if false, the Byzantine validators behave honestly
};

class Equivocator final : public Node {
 public:
  Equivocator(Cluster& cluster, NodeId id, Conspiracy& conspiracy);

 protected:
  void send(const consensus::Outgoing& outgoing) override;
  [[nodiscard]] bool honest() const override { return false; }

 private:
  void propose_twice(const consensus::Proposal& proposal);
  /// Sends each peer notarize and finalize votes for the block that the peer was shown.
  void support(View view, const std::map<NodeId, Digest>& shown);
  void send_vote(NodeId to, consensus::VoteKind kind, View view, const Digest& block);

  Conspiracy& conspiracy_;
};

}  // namespace kimberlite::simulation
