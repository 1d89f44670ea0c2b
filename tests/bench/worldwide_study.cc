// Measures the case that the scheme has: dozens of distant validators, single events, and a third of the validators
// offline. Every connection passes through a relay, which adds the delay and counts the traffic.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <list>
#include <numeric>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "consensus/leader_order.h"
#include "kimberlite/v1/peer.pb.h"
#include "proto/crypto/frequent_signer.h"
#include "tests/bench/costs.h"
#include "tests/bench/distances.h"
#include "tests/bench/load.h"
#include "tests/bench/relayed_links.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/cluster/chaos/links/socket_traffic.h"
#include "tests/cluster/chaos/links/tcp_relay.h"

namespace kimberlite::bench {
namespace {

constexpr std::uint64_t kDistancesSeed = 1;
constexpr std::int64_t kWorldReadyMs = 180'000;
constexpr std::int64_t kEventTimeoutMs = 120'000;
/// An idle connection sends a probe every 8 s. In a shorter period, one probe more or less would decide the result.
constexpr std::chrono::seconds kIdlePeriod{160};
/// A validator sends each peer two votes and a checkpoint message, which has two signatures.
constexpr std::size_t kSignaturesPerPeer = 4;
/// After this many events, the nodes have the tables for fast signature checks, as they do in a running network.
constexpr std::size_t kWorldWarmUpEvents = kValidSignaturesBeforeTables / kSignaturesPerPeer + 1;

/// Returns the bytes that a message causes on the wire: its frame, a TLS record, a packet and an acknowledgement.
double wire_bytes(const v1::PeerMessage& message) {
  constexpr std::size_t kFrameHeaderBytes = 4;
  constexpr std::size_t kTlsRecordBytes = 22;
  return static_cast<double>(message.ByteSizeLong() + kFrameHeaderBytes + kTlsRecordBytes +
                             2 * chaos::kPacketHeaderBytes);
}

/// Returns the bytes that a validator must send to one peer for one event, on average. It sends two votes, a checkpoint
/// signature, and a nullify vote for each of the event's `skipped_views`. One of the `online` validators also sends the
/// envelope, and one the proposal.
double needed_bytes_per_peer(std::size_t online, double skipped_views, const std::string& envelope) {
  constexpr std::size_t kBlockRecordBytes = 200;
  const std::string digest(Digest::kSize, 'd');
  const std::string signature(Signature::kSize, 's');
  v1::PeerMessage vote;
  vote.mutable_vote()->set_final_view(1);
  v1::Vote& content = *vote.mutable_vote()->mutable_vote();
  content.set_kind(v1::VOTE_KIND_NOTARIZE);
  content.set_epoch(1);
  content.set_view(1);
  content.set_validator(1);
  content.set_block(digest);
  content.set_signature(signature);
  v1::PeerMessage checkpoint;
  v1::CosignedCheckpoint& cosigned = *checkpoint.mutable_cosigned_checkpoint();
  cosigned.set_time_s(std::uint64_t{1} << 31);
  cosigned.set_cosignature(signature);
  cosigned.mutable_checkpoint()->set_size(1);
  cosigned.mutable_checkpoint()->set_root(digest);
  cosigned.mutable_checkpoint()->set_public_key(digest);
  cosigned.mutable_checkpoint()->set_signature(signature);
  v1::PeerMessage gossip;
  gossip.mutable_envelopes()->add_envelopes(envelope);
  const double once = wire_bytes(gossip) + kBlockRecordBytes + Digest::kSize;
  return 2 * wire_bytes(vote) + skipped_views * (wire_bytes(vote) - Digest::kSize) + wire_bytes(checkpoint) +
         once / static_cast<double>(online);
}

class World {
 public:
  World(const WorldwideStudy& study, std::size_t validators, const Daemon& daemon)
      : study_(study),
        daemon_(daemon),
        distances_(Distances::random(validators, kDistancesSeed)),
        network_({.nodes = validators, .daemon = daemon.path}),
        load_(network_, {}),
        online_(validators),
        connected_(validators) {
    std::iota(online_.begin(), online_.end(), std::size_t{});
    relay_peers(network_, relay_, [this](std::size_t from, std::size_t to) { return distances_.one_way_ms(from, to); });
  }

  // The steps of the study, in their order. Each throws std::runtime_error if the network stops making progress.

  void start() {
    network_.start_all();
    check(network_.wait_all_ready(kWorldReadyMs), "the nodes did not become ready");
    for (std::size_t event = 0; event < kWorldWarmUpEvents; ++event) submit(load_.sign(1).front());
  }

  void silence_a_third() {
    online_.resize(online_.size() - max_faulty(online_.size()));
    signal_offline(SIGSTOP);
  }

  void restart_one() {
    const std::string& restarted = code(online_.back());
    network_.signal(restarted, SIGKILL);
    network_.start(restarted);
    check(network_.wait_ready(restarted, kWorldReadyMs), "the restarted node did not become ready");
  }

  void kill_the_silent() {
    // The silent validators must vote again, or the others would already skip them when they are killed.
    signal_offline(SIGCONT);
    check(network_.wait_equal(1, kWorldReadyMs) && network_.wait_all_ready(kWorldReadyMs),
          "the silent nodes did not catch up");
    submit(load_.sign(1).front());
    signal_offline(SIGKILL);
    connected_ = online_.size();
  }

  void compare_logs() { check(network_.wait_equal(1, kWorldReadyMs), "the nodes ended with different logs"); }

  /// Starts the measurement for one row of the report.
  void begin_row() {
    envelopes_ = load_.sign(study_.events);
    timings_.clear();
    before_ = costs();
    began_ = std::chrono::steady_clock::now();
  }

  void time_next_event() { timings_.push_back(submit(envelopes_[timings_.size()])); }

  /// Returns the row for the events since begin_row().
  std::string event_row(const char* situation) {
    const Costs spent = costs() - before_;
    std::vector<double> taken_ms;
    std::vector<double> minimum_ms;
    for (const Timing& timing : timings_) {
      taken_ms.push_back(timing.taken_ms);
      minimum_ms.push_back(timing.minimum_ms);
    }
    const auto each = static_cast<double>(online_.size() * envelopes_.size());
    const double signatures = spent.signatures_verified / each;
    const double bytes = spent.peer_bytes / each;
    const double skipped_views = spent.views / static_cast<double>(envelopes_.size()) - 1;
    const double needed_signatures = (kSignaturesPerPeer + skipped_views) * static_cast<double>(online_.size() - 1);
    const double needed_bytes =
        needed_bytes_per_peer(online_.size(), skipped_views, envelopes_.front()) * static_cast<double>(connected_ - 1);
    return ReportText::format("| %zu | %s | %s | %.0f | %.0f | %.0f | %.1f | %.0f | %.2f | %.1f | %.2f | %.0f | %.1f |",
                              network_.codes().size(), situation, daemon_.name, median(taken_ms), median(minimum_ms),
                              std::ranges::max(taken_ms), spent.processor_us / each / 1e3, signatures,
                              signatures / needed_signatures, bytes / 1e3, bytes / needed_bytes,
                              spent.disk_bytes / each / 1e3, spent.synced_writes / each);
  }

  /// Returns the row for the idle time since begin_row().
  std::string idle_row() {
    const Costs spent = costs() - before_;
    const double each = static_cast<double>(online_.size()) * seconds_since(began_);
    return ReportText::format("| %zu | %s | %.2f | %.0f | %.0f | %.0f |", online_.size(), daemon_.name,
                              spent.processor_us / each / 1e4, spent.peer_bytes / each, spent.synced_writes,
                              mean_memory_mib(network_));
  }

 private:
  struct Timing {
    double taken_ms{};
    double minimum_ms{};
  };

  [[nodiscard]] const std::string& code(std::size_t node) const { return network_.codes()[node]; }

  void check(bool condition, const std::string& problem) const { require(condition, daemon_.name + (": " + problem)); }

  void signal_offline(int number) {
    for (std::size_t node = online_.size(); node < network_.codes().size(); ++node) network_.signal(code(node), number);
  }

  /// Returns the first leader at or after the node's current view that is online.
  std::size_t next_leader(std::size_t node) {
    const auto status = network_.client(code(node)).status();
    if (!status) throw std::runtime_error(status.error().to_string());
    const ValidatorSet& validators = network_.genesis().validators;
    const consensus::LeaderOrder order(network_.genesis().chain_id, validators.size());
    for (View view{status->view()};; ++view.value)
      for (const std::size_t leader : online_)
        if (code(leader) == validators[order.leader(view)].participant) return leader;
  }

  /// Submits an envelope to the next online node, waits until it is final, and then pauses.
  Timing submit(const std::string& envelope) {
    const std::size_t entry = online_[submitted_++ % online_.size()];
    const auto minimum_ms = static_cast<double>(distances_.finality_min_ms(entry, next_leader(entry), online_));
    const auto start = std::chrono::steady_clock::now();
    check(submit_until_final(network_.client(code(entry)), envelope, kEventTimeoutMs),
          "an event did not become final at " + code(entry));
    const std::chrono::duration<double, std::milli> taken = std::chrono::steady_clock::now() - start;
    std::this_thread::sleep_for(std::chrono::duration<double>(study_.pause_seconds));
    return {taken.count(), minimum_ms};
  }

  /// Returns the costs of the online nodes. `peer_bytes` is what they sent, including all packet headers.
  Costs costs() {
    std::vector<std::string> codes;
    codes.reserve(online_.size());
    for (const std::size_t node : online_) codes.push_back(code(node));
    Costs sum = costs_of(network_, codes);
    const auto sent = relay_.sent();
    sum.peer_bytes = 0;
    for (const std::size_t node : online_) sum.peer_bytes += static_cast<double>(sent.at(node).wire_bytes);
    return sum;
  }

  const WorldwideStudy& study_;
  const Daemon& daemon_;
  Distances distances_;
  chaos::TcpRelay relay_{kDistancesSeed};
  cluster::DaemonNetwork network_;
  Load load_;
  std::vector<std::size_t> online_;
  std::size_t connected_;  // Includes the silent validators, which a node cannot tell from the others.
  std::size_t submitted_{};
  // The current row.
  std::vector<std::string> envelopes_;
  std::vector<Timing> timings_;
  Costs before_;
  std::chrono::steady_clock::time_point began_;
};

/// Runs one network for each daemon at the same time. They take turns with each event, so that a change in the
/// machine's speed affects them all alike. Throws std::runtime_error if one of them stops making progress.
void measure_worlds(const WorldwideStudy& study, std::size_t validators, const std::vector<Daemon>& daemons,
                    ReportText& text, std::vector<std::string>& idle_rows) {
  std::list<World> worlds;
  for (const Daemon& daemon : daemons) worlds.emplace_back(study, validators, daemon);
  const auto in_each = [&worlds](void (World::*step)()) { std::ranges::for_each(worlds, step); };
  const auto measure_events = [&](const char* situation) {
    in_each(&World::begin_row);
    for (std::size_t event = 0; event < study.events; ++event) in_each(&World::time_next_event);
    for (World& world : worlds) text.line("%s", world.event_row(situation).c_str());
  };

  in_each(&World::start);
  measure_events("all online");
  in_each(&World::begin_row);
  std::this_thread::sleep_for(kIdlePeriod);
  for (World& world : worlds) idle_rows.push_back(world.idle_row());
  in_each(&World::silence_a_third);
  measure_events("a third silent");
  in_each(&World::restart_one);
  measure_events("silent, one restarted");
  in_each(&World::kill_the_silent);
  measure_events("a third killed");
  in_each(&World::restart_one);
  measure_events("killed, one restarted");
  in_each(&World::compare_logs);
}

}  // namespace

bool study_worldwide(const WorldwideStudy& study, const std::vector<Daemon>& daemons, ReportText& text) {
  text.line("\nRound trips of %lld to %lld ms. %zu events in each row, with pauses of %.1f s.",
            static_cast<long long>(kRoundTripMinMs), static_cast<long long>(kRoundTripMaxMs), study.events,
            study.pause_seconds);
  if (daemons.size() > 1)
    text.line("The daemons' networks take turns, so each pause also includes the others' events.");
  text.line("Costs are per online node and event. Bytes include packet headers and the idle traffic of the pauses.\n");
  text.line(
      "| validators | situation | daemon | p50 ms | minimum ms | longest ms | CPU ms | signatures | x needed | "
      "kB sent | x needed | kB written | syncs |");
  text.line("|---:|---|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|");
  std::vector<std::string> idle_rows;
  bool succeeded = true;
  for (const std::size_t validators : study.sizes) {
    try {
      measure_worlds(study, validators, daemons, text, idle_rows);
    } catch (const std::runtime_error& error) {
      // Go on, because a failure at one size says nothing about the other sizes.
      text.line("| %zu | failed: %s |", validators, error.what());
      succeeded = false;
    }
  }
  text.line("\nAn idle node, with all validators online:\n");
  text.line("| validators | daemon | % of a core | bytes sent per second | syncs | MiB of memory |");
  text.line("|---:|---|---:|---:|---:|---:|");
  for (const std::string& row : idle_rows) text.line(row.c_str());
  return succeeded;
}

}  // namespace kimberlite::bench
