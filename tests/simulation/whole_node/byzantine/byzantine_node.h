// A Byzantine validator, built as an honest node whose messages pass through an interceptor. The honest node tracks the
// network's state and supplies a voting key. The seed chooses the behaviours, their frequency, and whether recipients
// can detect them. The Byzantine nodes of a run collude (coalition.h). Not thread-safe.
#pragma once

#include <memory>
#include <set>
#include <tuple>
#include <vector>

#include "tests/simulation/whole_node/byzantine/behaviour.h"
#include "tests/simulation/whole_node/byzantine/coalition.h"

namespace kimberlite::whole_node {

class ByzantineNode final : public Interceptor {
 public:
  /// Draws this node's behaviours. `coalition` must outlive this object.
  ByzantineNode(ByzantineEnvironment environment, NodeId id, Coalition& coalition);

  void send(const PublicKey& to, const FrameBytes& frame) override;
  FrameBytes on_receive(const PublicKey& from, FrameBytes frame) override;
  [[nodiscard]] std::uint64_t advertised_height(std::uint64_t height) override;

 private:
  using VoteKey = std::tuple<consensus::VoteKind, Epoch, View, Digest>;
  void draw_behaviours();
  void parse(const FrameBytes& frame);
  void remember_vote();
  void maybe_inject(std::uint64_t per_mille);
  [[nodiscard]] FrameBytes strip_forged_votes(FrameBytes frame) const;

  ByzantineContext context_;
  Coalition& coalition_;
  std::vector<std::unique_ptr<Behaviour>> behaviours_;
  std::uint64_t injects_per_mille_{};
  std::uint64_t false_heights_per_mille_{};
  std::set<VoteKey> own_votes_;  ///< Votes that the honest node has cast.
  FrameBytes parsed_;            ///< The frame in `message_`, so that a broadcast is parsed only once.
  std::unique_ptr<v1::PeerMessage> message_;
};

}  // namespace kimberlite::whole_node
