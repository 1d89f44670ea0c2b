// The environment of a chaos run: a network of daemons, the links between them, and a disk and clock for each node. If
// the machine does not permit a feature, the testbed records why. Not thread-safe, except for incarnation() and
// recorder().
#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tests/cluster/chaos/history.h"
#include "tests/cluster/chaos/links/links.h"
#include "tests/cluster/chaos/links/packet_switch.h"
#include "tests/cluster/chaos/node_clock.h"
#include "tests/cluster/chaos/node_disk.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::chaos {

enum class NetworkKind : std::uint8_t { kAuto, kNamespaces, kRelay };

struct TestbedOptions {
  std::size_t nodes = 4;
  NetworkKind network = NetworkKind::kAuto;
  std::uint64_t seed = 1;
  std::string previous;  ///< Path of an earlier kimberlited that all nodes run first. Empty means this build.
};

class Testbed {
 public:
  /// Sets up the testbed without starting any daemon. Throws std::runtime_error if the basic setup fails, or if
  /// namespaces were requested and are unavailable. REQUIRES: the process has a single thread.
  explicit Testbed(const TestbedOptions& options);
  /// Kills the daemons and removes their disks and files.
  ~Testbed();
  Testbed(const Testbed&) = delete;
  Testbed& operator=(const Testbed&) = delete;

  [[nodiscard]] cluster::DaemonNetwork& network() { return *network_; }
  [[nodiscard]] std::size_t nodes() const { return network_->codes().size(); }
  [[nodiscard]] const std::string& code(std::size_t node) const { return network_->codes().at(node); }
  [[nodiscard]] std::filesystem::path data(std::size_t node) const;
  [[nodiscard]] Links& links() { return *links_; }
  [[nodiscard]] NodeClock& clock(std::size_t node) { return clocks_.at(node); }
  /// REQUIRES: why_no_disks() is empty.
  [[nodiscard]] NodeDisk& disk(std::size_t node) { return disks_.at(node); }
  /// These return why the nodes have no namespaces or no private disks, or an empty string if they have them.
  [[nodiscard]] const std::string& why_no_namespaces() const { return why_no_namespaces_; }
  [[nodiscard]] const std::string& why_no_disks() const { return why_no_disks_; }

  /// Returns the nodes that still run the earlier build.
  [[nodiscard]] const std::vector<std::size_t>& outdated() const { return outdated_; }
  /// Makes the node run this build from its next start.
  void upgrade(std::size_t node);

  /// Returns the recorder of client calls. Thread-safe.
  [[nodiscard]] Recorder& recorder() { return recorder_; }

  /// Returns the node's current incarnation. Thread-safe.
  [[nodiscard]] Incarnation incarnation(std::size_t node) const { return incarnations_[node]; }
  void begin_incarnation(std::size_t node) { ++incarnations_[node]; }

 private:
  void make_links(const TestbedOptions& options, std::unique_ptr<PacketSwitch> packets);
  void make_relay(std::uint64_t seed);
  void make_disks(const Result<void>& mounts);

  Recorder recorder_;
  std::string why_no_namespaces_;
  std::string why_no_disks_;
  std::unique_ptr<cluster::DaemonNetwork> network_;
  std::unique_ptr<Links> links_;
  std::vector<NodeClock> clocks_;
  std::vector<NodeDisk> disks_;
  std::vector<std::atomic<Incarnation>> incarnations_;
  std::vector<std::size_t> outdated_;
};

}  // namespace kimberlite::chaos
