// The check "thin": clients flood a network whose links are as thin as the manual allows. Blocks must keep coming, and
// another office's events must not wait for the flood.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <map>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "tests/simulation/violation.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/deployment.h"
#include "tests/world/full_run.h"

namespace kimberlite::whole_node {
namespace {

/// A share of 1 Mbit/s among 45 peers.
constexpr std::int64_t kThinBytesPerPeerAndS = 2'778;
constexpr std::int64_t kFloodStepMs = 50;
constexpr std::int64_t kConnectMs = 5'000;
constexpr std::int64_t kPauseMsMax = 10'000;
constexpr std::int64_t kOtherOfficeMsMax = 15'000;
constexpr std::int64_t kOtherOfficeIntervalMs = 5'000;
constexpr std::int64_t kFloodMsMax = 900'000;
/// The impatient client is that of release 0.4.0. If an envelope is not final after this time, the client gives it to
/// another node too, and tries the first node last for a while.
constexpr std::int64_t kImpatienceMs = 10'000;
constexpr std::int64_t kAvoidanceMs = 3'000;
constexpr std::size_t kImpatientPendingMax = 512;

enum class Flood : std::uint8_t {
  kAtOneNode,  ///< One office submits everything to its node at once.
  kImpatient,  ///< It also tries one node after the other.
  kSpread,     ///< Every node gets a part of the envelopes.
};

struct Scenario {
  const char* name;
  Flood flood{};
  std::size_t validators{};
  std::size_t envelopes{};
  std::int64_t distance_ms{};
  /// The longest duration, in percent of the time that one link needs to send every envelope to every peer.
  std::int64_t duration_percent_max{};
  bool has_slow_peer{};  ///< The last validator's link has a twentieth of the bandwidth.
  net::Protocol protocol{net::Protocol::kPaced};
};

struct PendingEnvelope {
  std::string bytes;
  std::vector<std::size_t> nodes = {};  ///< those that have got it, in that order
  std::int64_t submitted_ms{};          ///< at the last of them
};

class FloodRun {
 public:
  FloodRun(const Scenario& scenario, std::uint64_t seed)
      : scenario_(scenario), deployment_({.seed = seed, .founders = scenario.validators}, {}) {
    deployment_.setting.crash_per_mille = 0;
    std::vector<std::int64_t> rates(scenario.validators, bytes_per_s());
    if (scenario.has_slow_peer) rates.back() /= 20;
    deployment_.connections.limit_links({std::move(rates), scenario.distance_ms, scenario.protocol});
  }

  /// Returns whether the network kept within all limits, and prints its figures.
  bool run() {
    deployment_.start_all();
    deployment_.run_for(kConnectMs);
    const std::int64_t start_ms = now_ms();
    const std::int64_t minimum_ms = begin_flood();
    while (!flood_.empty() && now_ms() < start_ms + kFloodMsMax) step(now_ms() - start_ms);
    const std::int64_t percent = 100 * (now_ms() - start_ms) / minimum_ms;
    while (!singles_.empty() && single_ms_ <= kOtherOfficeMsMax) observe();
    std::cout << scenario_.name << ": " << percent << "% of one link's minimum, longest pause " << pause_ms_
              << " ms, another office waits up to " << single_ms_ << " ms, a node is behind by up to " << behind_ms_
              << " ms, " << deployment_.oracle.log().height().value << " blocks\n";
    return percent <= scenario_.duration_percent_max && pause_ms_ <= kPauseMsMax &&
           std::max(single_ms_, behind_ms_) <= kOtherOfficeMsMax;
  }

 private:
  [[nodiscard]] std::int64_t now_ms() const { return deployment_.world.now_ms(); }
  [[nodiscard]] std::int64_t peers() const { return static_cast<std::int64_t>(scenario_.validators) - 1; }
  [[nodiscard]] std::int64_t bytes_per_s() const { return kThinBytesPerPeerAndS * peers(); }
  [[nodiscard]] bool is_final(const std::string& envelope) const {
    return deployment_.oracle.log().find(envelope_id(envelope)).has_value();
  }

  void submit(std::size_t at, const std::string& envelope) {
    deployment_.node(static_cast<NodeId>(at % scenario_.validators)).submit(envelope, [](const runtime::SubmitResult&) {
    });
  }

  // Returns the minimum duration in milliseconds.
  std::int64_t begin_flood() {
    refill_flood();
    last_block_ms_ = now_ms();
    return static_cast<std::int64_t>(flood_.front().bytes.size() * scenario_.envelopes) * peers() * 1'000 /
           bytes_per_s();
  }

  void refill_flood() {
    const std::size_t pending_max = scenario_.flood == Flood::kImpatient ? kImpatientPendingMax : scenario_.envelopes;
    for (; issued_ < scenario_.envelopes && flood_.size() < pending_max; ++issued_) {
      flood_.push_back({deployment_.participants.issue(0, 1, deployment_.time.true_wall_ms())});
      if (scenario_.flood == Flood::kSpread)
        submit(issued_, flood_.back().bytes);
      else
        submit_to_next_node(flood_.back());
    }
  }

  void submit_to_next_node(PendingEnvelope& envelope) {
    if (!envelope.nodes.empty()) avoided_until_ms_[envelope.nodes.back()] = now_ms() + kAvoidanceMs;
    const auto rank = [&](std::size_t node) {
      return std::pair(std::ranges::count(envelope.nodes, node), avoided_until_ms_[node] > now_ms());
    };
    envelope.nodes.push_back(std::ranges::min(std::views::iota(std::size_t{}, scenario_.validators), {}, rank));
    envelope.submitted_ms = now_ms();
    submit(envelope.nodes.back(), envelope.bytes);
  }

  void step(std::int64_t elapsed_ms) {
    if (scenario_.flood == Flood::kImpatient)
      for (PendingEnvelope& envelope : flood_)
        if (now_ms() - envelope.submitted_ms >= kImpatienceMs) submit_to_next_node(envelope);
    if (elapsed_ms % kOtherOfficeIntervalMs == 0) {
      singles_.emplace_back(deployment_.participants.issue(1, 0, deployment_.time.true_wall_ms()), now_ms());
      // Alternate between the office's own node and the flooded one.
      submit(static_cast<std::size_t>(elapsed_ms / kOtherOfficeIntervalMs % 2), singles_.back().first);
    }
    observe();
    refill_flood();
  }

  void observe() {
    deployment_.run_for(kFloodStepMs);
    pause_ms_ = std::max(pause_ms_, now_ms() - last_block_ms_);
    for (const auto& [envelope, since_ms] : singles_) single_ms_ = std::max(single_ms_, now_ms() - since_ms);
    final_at_ms_.resize(deployment_.oracle.log().height().value, now_ms());
    // An office learns that its event is final from its own node, so no node may stay far behind.
    for (NodeId id = 0; id + (scenario_.has_slow_peer ? 1 : 0) < scenario_.validators; ++id)
      if (const std::uint64_t height = deployment_.node(id).final_height(); height < final_at_ms_.size())
        behind_ms_ = std::max(behind_ms_, now_ms() - final_at_ms_[height]);
    if (std::exchange(height_, deployment_.oracle.log().height()) == deployment_.oracle.log().height()) return;
    last_block_ms_ = now_ms();
    std::erase_if(flood_, [this](const PendingEnvelope& envelope) { return is_final(envelope.bytes); });
    std::erase_if(singles_, [this](const auto& single) { return is_final(single.first); });
  }

  Scenario scenario_;
  Deployment deployment_;
  std::vector<PendingEnvelope> flood_;                         // the envelopes that are not final yet
  std::vector<std::pair<std::string, std::int64_t>> singles_;  // the other office's, with their times of submission
  std::size_t issued_{};                                       // of the flood
  std::map<std::size_t, std::int64_t> avoided_until_ms_;
  Height height_;
  std::int64_t last_block_ms_{};
  std::int64_t pause_ms_{};
  std::int64_t single_ms_{};
  std::vector<std::int64_t> final_at_ms_;  // when each block first became final on any node
  std::int64_t behind_ms_{};               // the longest time for which a node lacked a final block
};

}  // namespace

bool check_thin_links(std::uint64_t first_seed) {
  std::vector<Scenario> scenarios{
      {"one node", Flood::kAtOneNode, 10, 300, 0, 150},
      {"one distant node", Flood::kAtOneNode, 10, 300, 100, 175},
      {"a slow peer", Flood::kAtOneNode, 7, 200, 20, 150, true},
      {"an impatient client", Flood::kImpatient, 7, 400, 20, 175},
      {"an impatient client and distant nodes", Flood::kImpatient, 10, 1'500, 100, 150},
      {"all nodes", Flood::kSpread, 7, 700, 20, 60},
  };
  if (test::is_full_run()) {
    scenarios.push_back({"46 validators", Flood::kAtOneNode, 46, 300, 100, 170});
    scenarios.push_back({"all of 46 validators", Flood::kSpread, 46, 3'000, 100, 30});
  }
  bool good = true;
  try {
    for (const Scenario& scenario : scenarios) good = FloodRun(scenario, first_seed).run() && good;
    // The check must notice a network whose votes wait behind the gossip.
    const Scenario unpaced{"broken: no pacing",        Flood::kImpatient, 4, 600, 20, 1'000, false,
                           net::Protocol::kWholeFrames};
    return !FloodRun(unpaced, first_seed).run() && good;
  } catch (const simulation::Violation& violation) {
    std::cout << violation.what() << "\n";
    return false;
  }
}

}  // namespace kimberlite::whole_node
