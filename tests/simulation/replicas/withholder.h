// A Byzantine validator that withholds data. It shows the content of its proposals to only some peers, and to the rest
// much later, and it sends many messages to only some peers. It never equivocates. Not thread-safe.
#pragma once

#include "tests/simulation/replicas/equivocator.h"
#include "tests/simulation/replicas/node.h"

namespace kimberlite::simulation {

class Withholder final : public Node {
 public:
  Withholder(Cluster& cluster, NodeId id, const Conspiracy& conspiracy) : Node(cluster, id), conspiracy_(conspiracy) {}

 protected:
  void send(const consensus::Outgoing& outgoing) override;
  [[nodiscard]] bool honest() const override { return false; }
  [[nodiscard]] bool serves(const Digest& body) const override;

 private:
  void withhold(const Digest& block);

  const Conspiracy& conspiracy_;
};

}  // namespace kimberlite::simulation
