#include "tests/cluster/chaos/testbed.h"

#include <stdexcept>
#include <utility>

#include "tests/cluster/chaos/links/tcp_relay.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::chaos {

Testbed::Testbed(const TestbedOptions& options) : incarnations_(options.nodes) {
  // Create the namespaces first, because that is impossible once the process has a second thread.
  const auto mounts = enter_mount_namespace();
  std::unique_ptr<PacketSwitch> packets;
  if (options.network == NetworkKind::kRelay) {
    why_no_namespaces_ = "--network relay was specified";
  } else if (auto made = PacketSwitch::make(options.nodes, options.seed)) {
    packets = *std::move(made);
  } else {
    why_no_namespaces_ = made.error().message.text();
    if (options.network == NetworkKind::kNamespaces) throw std::runtime_error(why_no_namespaces_);
  }
  cluster::NetworkOptions wanted;
  wanted.nodes = options.nodes;
  wanted.daemon = options.previous;
  wanted.rules = options.previous.empty() ? 0 : cluster::kRulesBeforeUpgrade;
  network_ = std::make_unique<cluster::DaemonNetwork>(wanted);
  make_links(options, std::move(packets));
  make_disks(mounts);
  for (std::size_t node = 0; node < options.nodes && !options.previous.empty(); ++node) outdated_.push_back(node);
}

Testbed::~Testbed() {
  // Thaw first, because a node that is blocked on a frozen disk cannot be killed. Unmount before the network's folder
  // is removed.
  for (auto& disk : disks_) disk.thaw();
  network_->kill_all();
  disks_.clear();
}

void Testbed::upgrade(std::size_t node) {
  network_->upgrade(code(node));
  std::erase(outdated_, node);
}

std::filesystem::path Testbed::data(std::size_t node) const {
  return network_->folder() / "nodes" / code(node) / "data";
}

void Testbed::make_links(const TestbedOptions& options, std::unique_ptr<PacketSwitch> packets) {
  for (std::size_t node = 0; node < nodes(); ++node) {
    auto clock = NodeClock::make(network_->folder() / (code(node) + ".clock"));
    if (!clock) throw std::runtime_error(clock.error().to_string());
    clocks_.push_back(*std::move(clock));
    network_->set_launch(code(node), {.network_namespace = packets ? packets->network_namespace(node) : -1,
                                      .environment = clocks_.back().environment()});
  }
  if (!packets) return make_relay(options.seed);
  for (std::size_t node = 0; node < nodes(); ++node) {
    std::map<std::string, std::string> peers;
    for (std::size_t peer = 0; peer < nodes(); ++peer) {
      const std::string address = network_->peer_address(code(peer));
      if (peer != node) peers[code(peer)] = PacketSwitch::host(peer) + address.substr(address.rfind(':'));
    }
    network_->set_peers(code(node), peers);
  }
  for (std::size_t node = 0; node < nodes(); ++node) network_->move_to(code(node), PacketSwitch::host(node));
  links_ = std::move(packets);
}

void Testbed::make_relay(std::uint64_t seed) {
  auto relay = std::make_unique<TcpRelay>(seed);
  for (std::size_t node = 0; node < nodes(); ++node) {
    std::map<std::string, std::string> peers;
    for (std::size_t peer = 0; peer < nodes(); ++peer) {
      if (peer == node) continue;
      const auto port = relay->add(node, peer, network_->peer_address(code(peer)));
      if (!port) throw std::runtime_error(port.error().to_string());
      peers[code(peer)] = "127.0.0.1:" + std::to_string(*port);
    }
    network_->set_peers(code(node), peers);
  }
  links_ = std::move(relay);
}

void Testbed::make_disks(const Result<void>& mounts) {
  if (!mounts) {
    why_no_disks_ = mounts.error().message.text();
    return;
  }
  for (std::size_t node = 0; node < nodes(); ++node) {
    auto disk = NodeDisk::make(network_->folder() / (code(node) + ".ext4"), data(node));
    if (!disk) {
      why_no_disks_ = disk.error().message.text();
      disks_.clear();
      return;
    }
    disks_.push_back(*std::move(disk));
  }
}

}  // namespace kimberlite::chaos
