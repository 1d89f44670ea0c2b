// A Byzantine validator, built as an honest node whose messages pass through an interceptor. The honest node tracks the
// network's state and supplies a voting key. The seed chooses the behaviours, their frequency, and whether recipients
// can detect them. The Byzantine nodes of a run collude (coalition.h). Not thread-safe.
#pragma once

#include <memory>
#include <set>
#include <tuple>
#include <vector>

#include "tests/simulation/whole_node/liars/conspiracy.h"
#include "tests/simulation/whole_node/liars/lie.h"

namespace kimberlite::whole_node {

class Liar final : public Shell {
 public:
  /// Draws this node's behaviours. `coalition` must outlive this object.
  Liar(Scene scene, NodeId id, Conspiracy& conspiracy);

  void send(const PublicKey& to, const FrameBytes& frame) override;
  FrameBytes hear(const PublicKey& from, FrameBytes frame) override;
  [[nodiscard]] std::uint64_t height_told(std::uint64_t height) override;

 private:
  using Said = std::tuple<consensus::VoteKind, Epoch, View, Digest>;
  void draw_lies();
  void parse(const FrameBytes& frame);
  void remember_vote();
  void maybe_speak(std::uint64_t per_mille);
  [[nodiscard]] FrameBytes without_our_lies(FrameBytes frame) const;

  Mouth mouth_;
  Conspiracy& conspiracy_;
  std::vector<std::unique_ptr<Lie>> lies_;
  std::uint64_t speaks_per_mille_{};
  std::uint64_t false_heights_per_mille_{};
  std::set<Said> said_;  ///< Votes that the honest node has cast.
  FrameBytes parsed_;    ///< The frame in `message_`, so that a broadcast is parsed only once.
  std::unique_ptr<v1::PeerMessage> message_;
};

}  // namespace kimberlite::whole_node
