// A Byzantine validator that votes honestly but never sends a proposal, so that each of its turns times out. It
// continues even after the other Byzantine validators start to behave. Not thread-safe.
#pragma once

#include <variant>

#include "tests/simulation/replicas/node.h"

namespace kimberlite::simulation {

class Idler final : public Node {
 public:
  using Node::Node;

 protected:
  void send(const consensus::Outgoing& outgoing) override {
    if (!std::holds_alternative<consensus::Proposal>(outgoing.message)) return Node::send(outgoing);
    cluster().world.faults.add(Fault::kNoProposal);
  }
  [[nodiscard]] bool honest() const override { return false; }
};

}  // namespace kimberlite::simulation
