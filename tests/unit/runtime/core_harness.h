// CoreHarness runs one node's Core on a real disk, in the test's thread and with a manual clock. The test holds the
// keys of the three peers, so it can send any message that they could produce together. Not thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "consensus/leader_order.h"
#include "consensus/types.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "tests/simulation/whole_node/process.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {

/// A simulated clock that moves only when the test advances it. REQUIRES: no other node is running.
class ManualTime final : public SimulatedTime {
 public:
  ManualTime() { simulated_time = this; }
  ~ManualTime() override { simulated_time = nullptr; }
  ManualTime(const ManualTime&) = delete;
  ManualTime& operator=(const ManualTime&) = delete;

  [[nodiscard]] std::chrono::steady_clock::time_point steady_now() const override { return steady_; }
  [[nodiscard]] TimeMs wall_now_ms() const override { return wall_; }
  void sleeps(std::chrono::steady_clock::duration /*wait*/) override {}
  void advance(std::int64_t ms) {
    steady_ += std::chrono::milliseconds(ms);
    wall_.value += ms;
  }

 private:
  std::chrono::steady_clock::time_point steady_ = std::chrono::steady_clock::now();
  TimeMs wall_{
      std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch())
          .count()};
};

class CoreHarness {
 public:
  static constexpr std::int64_t kDeltaMs = 1'000;

  /// Starts the node as a voting validator at genesis, in view 1, which another validator leads. If `leader_connects`
  /// is false, that validator never connects. If `peers_send_status` is false, the node votes only after the test has
  /// sent the peers' voting status.
  explicit CoreHarness(std::uint64_t undecided_bytes_max = kUndecidedBytesMax, bool leader_connects = true,
                       bool peers_send_status = true);

  [[nodiscard]] Core& core() { return process_->core(); }
  [[nodiscard]] TestNetwork& network() { return network_; }
  [[nodiscard]] consensus::ValidatorIndex self() const { return self_; }
  [[nodiscard]] consensus::ValidatorIndex leader(View view) const { return order_.leader(view); }
  /// Returns a peer that does not lead view 1.
  [[nodiscard]] consensus::ValidatorIndex bystander() const;

  /// Delivers a message from a peer, and runs the node until it is idle.
  void send_from(consensus::ValidatorIndex peer, const v1::PeerMessage& message);
  /// Delivers the message with which a voting peer ends its first messages on a connection.
  void send_voting_status_from(consensus::ValidatorIndex peer);
  /// Submits a client's envelope, and runs the node until it is idle. Returns the rejection, if there is one at once.
  std::optional<ledger::Refusal> submit(const EnvelopePtr& envelope);
  void disconnect(consensus::ValidatorIndex peer);
  /// Replaces the connection to a peer.
  void reconnect(consensus::ValidatorIndex peer);
  /// Replaces the connection to a peer with one from a new key of its participant, which reports `height` and sends a
  /// message of `epoch`.
  void reconnect_with_new_key(consensus::ValidatorIndex peer, Height height, Epoch epoch);
  /// Sets whether the send queue for a peer seems to have envelopes left.
  void set_congested(consensus::ValidatorIndex peer, bool is_congested) { is_congested_.at(peer) = is_congested; }
  void advance(std::int64_t ms);
  /// Advances the clock until the condition holds. Returns false if it does not hold within 100 times kDeltaMs.
  bool advance_until(const std::function<bool()>& condition);

  /// Builds a block on the node's stored state, without sending it to the node.
  ExecutedPtr build(const BlockTemplate& what, const std::vector<EnvelopePtr>& envelopes) const;
  /// Returns a proposal for a block on genesis, signed by the leader of the block's view.
  [[nodiscard]] v1::PeerMessage proposal(const BlockHeader& header, const std::vector<EnvelopePtr>& envelopes) const;
  /// Returns a signed vote of any validator, including the node itself.
  [[nodiscard]] consensus::Vote vote(consensus::VoteKind kind, View view, const Digest& block,
                                     consensus::ValidatorIndex by) const;
  /// Returns a certificate with the votes of all three peers.
  [[nodiscard]] v1::PeerMessage certificate(consensus::VoteKind kind, View view, const Digest& block,
                                            Height height = {}) const;

  /// Returns the recipient and content of the node's last message of this kind, or nullopt if it has sent none.
  [[nodiscard]] std::optional<std::pair<consensus::ValidatorIndex, v1::PeerMessage>> last_sent(
      v1::PeerMessage::KindCase kind) const;
  /// Returns the node's messages of this kind to a peer, oldest first.
  [[nodiscard]] std::vector<v1::PeerMessage> sent_to(consensus::ValidatorIndex peer,
                                                     v1::PeerMessage::KindCase kind) const;
  /// Returns the kinds of all of the node's messages to a peer, oldest first.
  [[nodiscard]] std::vector<v1::PeerMessage::KindCase> kinds_sent_to(consensus::ValidatorIndex peer) const;
  [[nodiscard]] bool voted_for(const Digest& block) const;
  /// Returns the metric's count of peer messages rejected for this reason.
  [[nodiscard]] std::uint64_t refused(Reason reason);
  /// Returns the peers that the node disconnected as a penalty.
  [[nodiscard]] const std::vector<consensus::ValidatorIndex>& punished() const { return punished_; }

 private:
  [[nodiscard]] const ValidatorSet& validators() const { return network_.genesis().validators; }
  void settle();

  ManualTime time_;
  TestNetwork network_{kFour};
  consensus::LeaderOrder order_;
  consensus::ValidatorIndex self_;
  std::vector<SecretKey> keys_;
  std::map<std::string, PublicKey> new_keys_;
  std::unique_ptr<storage::Store> store_;
  std::deque<whole_node::Task> tasks_;
  std::vector<std::pair<consensus::ValidatorIndex, v1::PeerMessage>> sent_;
  std::vector<consensus::ValidatorIndex> punished_;
  std::array<bool, 4> is_congested_{};
  std::unique_ptr<whole_node::Process> process_;
};

}  // namespace kimberlite::runtime
