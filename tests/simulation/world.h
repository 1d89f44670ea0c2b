// Virtual time and the unreliable network of a simulated run: a deterministic event queue, links with loss,
// duplication, replay, delay and cuts, and the trace. The packet type is a parameter of PacketWorld. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/simulation/faults.h"
#include "tests/simulation/random.h"

namespace kimberlite::simulation {

using NodeId = std::uint32_t;

/// Number of sent packets that the network keeps for replaying.
inline constexpr std::size_t kReplayMemory = 512;

/// The current delay and duplication settings of all links.
struct NetworkConditions {
  std::int64_t delay_ms_min{1};  ///< added to the link's own delay
  std::int64_t delay_ms_max{10};
  std::uint64_t duplicate_per_mille{};
  std::uint64_t spike_per_mille{};  ///< probability that a packet gets an extra delay of up to `spike_ms`
  std::int64_t spike_ms{};
  /// Whether packets may still arrive after their sender's process has ended. A real network is kinder, because
  /// connections end with the process. A late packet gives its receiver a wrong idea of what the restarted peer knows,
  /// until that peer sends its next message.
  bool outlives_processes{true};
};

/// Virtual time, the random generator, the state of the links, and the trace.
class World {
 public:
  /// Receives one line of the trace.
  using TraceSink = std::function<void(const std::string& line)>;

  /// If `trace` is empty, events only contribute to the trace hash.
  World(std::uint64_t seed, std::size_t nodes, TraceSink trace);
  virtual ~World() = default;
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  [[nodiscard]] std::int64_t now_ms() const { return now_ms_; }
  Random& random() { return random_; }
  /// Schedules `action` after a delay. Actions with equal times run in the order in which they were scheduled.
  void after(std::int64_t delay_ms, std::function<void()> action);
  /// Runs events up to `time_ms`. Returns false if the queue became empty.
  bool run_until(std::int64_t time_ms);
  [[nodiscard]] bool idle() const { return events_.empty(); }
  [[nodiscard]] std::uint64_t events_run() const { return events_run_; }

  /// Delivers `count` randomly chosen earlier packets again, over their original links.
  virtual void replay(std::size_t count) = 0;

  NetworkConditions network_conditions;
  FaultCounts faults;
  /// Cuts or restores one direction of a link.
  void cut(NodeId from, NodeId to, bool is_cut) { cut_[from * nodes_ + to] = is_cut; }
  [[nodiscard]] bool is_cut(NodeId from, NodeId to) const { return cut_[from * nodes_ + to]; }
  void restore_all() { cut_.assign(cut_.size(), false); }
  /// Records that this node's process has ended.
  void process_ended(NodeId node) { ++processes_[node]; }
  /// Returns how many times this node's process has ended.
  [[nodiscard]] std::uint64_t processes_ended(NodeId node) const { return processes_[node]; }
  /// Sets the packet loss of one direction of a link. Initially 0.
  void set_loss(NodeId from, NodeId to, std::uint64_t per_mille) { loss_per_mille_[from * nodes_ + to] = per_mille; }
  /// Sets the fixed delay of one direction of a link, to which the random delay is added. Initially 0.
  void set_distance(NodeId from, NodeId to, std::int64_t delay_ms) { distance_ms_[from * nodes_ + to] = delay_ms; }

  /// Mixes `fact` into the trace hash. If tracing is on, also prints the line returned by `words`.
  template <typename Words>
  void note(NodeId node, std::uint64_t fact, const Words& words) {
    trace_hash_ = mix(trace_hash_ ^ mix(static_cast<std::uint64_t>(now_ms_), node), fact);
    if (trace_) trace_line(node, words());
  }
  [[nodiscard]] std::uint64_t trace_hash() const { return trace_hash_; }

 protected:
  [[nodiscard]] std::uint64_t loss_per_mille(NodeId from, NodeId to) const {
    return loss_per_mille_[from * nodes_ + to];
  }
  /// Draws a packet's delay on this link under the current network conditions.
  [[nodiscard]] std::int64_t draw_delay_ms(NodeId from, NodeId to);

 private:
  struct Event {
    std::int64_t time_ms;
    std::uint64_t order;
    std::function<void()> action;
  };
  static bool runs_later(const Event& a, const Event& b);
  void trace_line(NodeId node, const std::string& words) const;

  Random random_;
  std::size_t nodes_;
  TraceSink trace_;
  std::int64_t now_ms_ = 0;
  std::uint64_t next_order_ = 0;
  std::uint64_t events_run_ = 0;
  std::uint64_t trace_hash_ = 0;
  std::vector<Event> events_;  ///< a heap, earliest first
  std::vector<bool> cut_;
  std::vector<std::uint64_t> processes_;  ///< number of ended processes, by node
  std::vector<std::uint64_t> loss_per_mille_;
  std::vector<std::int64_t> distance_ms_;
};

/// A World that carries shared, immutable packets of the given type.
template <typename Packet>
class PacketWorld final : public World {
 public:
  using PacketPtr = std::shared_ptr<const Packet>;
  using World::World;

  /// Sends a packet, subject to the link's current faults. The on_deliver() callback runs when it arrives.
  void send(NodeId from, NodeId to, PacketPtr packet) {
    ++packets_sent_;
    if (observe_) observe_(from, to, packet);
    const Sent sent{from, to, packet, processes_ended(from)};
    remember(sent);
    if (is_cut(from, to) || (passes_ && !passes_(from, to, *packet))) return lost(from, to);
    if (random().chance(loss_per_mille(from, to))) {
      faults.add(Fault::kLostMessage);
      return lost(from, to);
    }
    deliver_later(sent);
    if (!random().chance(network_conditions.duplicate_per_mille)) return;
    faults.add(Fault::kDuplicatedMessage);
    deliver_later(sent);
  }
  void on_deliver(std::function<void(NodeId to, NodeId from, const PacketPtr&)> deliver) {
    deliver_ = std::move(deliver);
  }
  /// Calls `observe` for every packet that is sent, including those that will be lost.
  void on_send(std::function<void(NodeId from, NodeId to, const PacketPtr&)> observe) { observe_ = std::move(observe); }
  /// Calls `lost` for every packet that is lost.
  void on_lost(std::function<void(NodeId from, NodeId to)> lost) { lost_ = std::move(lost); }
  /// Drops every later packet for which `passes` returns false. An empty function drops none.
  void set_filter(std::function<bool(NodeId from, NodeId to, const Packet&)> passes) { passes_ = std::move(passes); }
  [[nodiscard]] std::uint64_t packets_sent() const { return packets_sent_; }

  void replay(std::size_t count) override {
    for (std::size_t i = 0; i < count && !remembered_.empty(); ++i) {
      deliver_later(remembered_[random().below(remembered_.size())]);
      faults.add(Fault::kReplay);
    }
  }

 private:
  struct Sent {
    NodeId from;
    NodeId to;
    PacketPtr packet;
    std::uint64_t process;  ///< processes_ended(from) when the packet was sent
  };

  void lost(NodeId from, NodeId to) {
    if (lost_) lost_(from, to);
  }

  // Once the buffer is full, every fourth packet replaces a random entry, so some old packets remain for a long time.
  void remember(Sent sent) {
    if (remembered_.size() < kReplayMemory)
      remembered_.push_back(std::move(sent));
    else if (packets_sent_ % 4 == 0)
      remembered_[random().below(kReplayMemory)] = std::move(sent);
  }

  void deliver_later(const Sent& sent) {
    after(draw_delay_ms(sent.from, sent.to), [this, sent] {
      const bool too_old = !network_conditions.outlives_processes && sent.process != processes_ended(sent.from);
      if (too_old || is_cut(sent.from, sent.to)) return lost(sent.from, sent.to);
      deliver_(sent.to, sent.from, sent.packet);
    });
  }

  std::uint64_t packets_sent_ = 0;
  std::vector<Sent> remembered_;  ///< at most kReplayMemory
  std::function<void(NodeId, NodeId, const PacketPtr&)> deliver_;
  std::function<void(NodeId, NodeId, const PacketPtr&)> observe_;
  std::function<void(NodeId, NodeId)> lost_;
  std::function<bool(NodeId, NodeId, const Packet&)> passes_;
};

}  // namespace kimberlite::simulation
