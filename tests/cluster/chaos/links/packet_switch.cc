#include "tests/cluster/chaos/links/packet_switch.h"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <queue>
#include <random>
#include <thread>
#include <utility>

#include "proto/base/assert.h"
#include "tests/cluster/chaos/links/tun_device.h"

namespace kimberlite::chaos {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::size_t kPacketBytesMax = 2'048;  // Larger than the devices' MTU.
constexpr std::uint8_t kFirstNodeAddress = 11;
constexpr std::uint8_t kClientsAddress = 1;
constexpr std::size_t kIpv4HeaderBytes = 20;
constexpr std::size_t kDestinationAt = 16;
constexpr milliseconds kPollInterval{20};  // The longest wait in poll().

std::string address(std::uint8_t last) {
  return "192.0.2." + std::to_string(last);
}

struct Packet {
  Clock::time_point due;
  std::uint64_t order{};
  std::size_t port{};
  std::string bytes;
};
struct Later {
  bool operator()(const Packet& a, const Packet& b) const {
    return std::tie(a.due, a.order) > std::tie(b.due, b.order);
  }
};

/// File descriptors of one node's namespace and TUN device.
struct NodeNamespace {
  int file = -1;
  int device = -1;
};
Result<NodeNamespace> make_namespace(std::size_t node) {
  Result<NodeNamespace> made;
  // unshare() moves only the calling thread. The open descriptor keeps the namespace alive after the thread exits.
  std::thread([&made, node] {
    if (unshare(CLONE_NEWNET) != 0) {
      made = fail(Reason::BAD_CONFIGURATION, "namespaces",
                  "cannot create a network namespace: run as root, or inside `unshare --user --map-root-user`");
      return;
    }
    const auto device = open_tun_device(PacketSwitch::host(node));
    if (!device) {
      made = std::unexpected(device.error());
      return;
    }
    made = NodeNamespace{open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC), *device};
  }).join();
  return made;
}

/// Moves this thread into a new namespace for the clients and returns its TUN device. On failure the thread stays in
/// its original namespace.
Result<int> enter_client_namespace() {
  const int machine = open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
  Result<int> device = fail(Reason::BAD_CONFIGURATION, "namespaces", "cannot create a network namespace");
  if (machine >= 0 && unshare(CLONE_NEWNET) == 0) {
    device = open_tun_device(address(kClientsAddress));
    if (!device)
      KIMBERLITE_ASSERT(setns(machine, CLONE_NEWNET) == 0, "the thread can return to its original network namespace");
  }
  close(machine);
  return device;
}

}  // namespace

struct PacketSwitch::State {
  ~State() {
    stopping = true;
    if (thread.joinable()) thread.join();
    for (const int device : devices) close(device);
    for (const int file : namespaces) close(file);
  }

  // Returns the switch port for the packet's destination. The nodes have the first ports, and the clients the last.
  [[nodiscard]] std::optional<std::size_t> port_of(const std::string& packet) const {
    if (packet.size() < kIpv4HeaderBytes || (static_cast<unsigned char>(packet[0]) >> 4) != 4) return std::nullopt;
    const auto last = static_cast<std::uint8_t>(packet[kDestinationAt + 3]);
    if (last == kClientsAddress) return namespaces.size();
    if (last < kFirstNodeAddress || last - kFirstNodeAddress >= static_cast<int>(namespaces.size()))
      return std::nullopt;
    return last - kFirstNodeAddress;
  }

  bool happens(std::uint32_t percent) { return percent > 0 && random() % 100 < percent; }

  void arrived(std::size_t from, std::string packet) {
    const auto to = port_of(packet);
    if (!to) return;
    LinkRule rule;
    {
      const std::lock_guard lock(mutex);
      if (const auto found = rules.find({from, *to}); found != rules.end()) rule = found->second;
    }
    if (rule.cut || happens(rule.loss_percent)) return;
    if (happens(rule.garble_percent)) {
      auto& byte = packet[kIpv4HeaderBytes + random() % (packet.size() - kIpv4HeaderBytes)];
      byte = static_cast<char>(byte ^ 0x10);
    }
    if (happens(rule.twice_percent)) enqueue(from, *to, rule, packet);
    enqueue(from, *to, rule, std::move(packet));
  }

  void enqueue(std::size_t from, std::size_t to, const LinkRule& rule, std::string packet) {
    if (waiting.size() >= kSwitchPacketsMax) return;
    const auto jitter = rule.jitter_ms > 0 ? static_cast<std::int64_t>(random() % (rule.jitter_ms + 1)) : 0;
    auto due = Clock::now() + milliseconds(rule.delay_ms + jitter);
    if (rule.bytes_per_s > 0) {
      auto& free = link_free_at[{from, to}];
      due = std::max(due, free);
      free = due + std::chrono::microseconds(static_cast<std::int64_t>(packet.size()) * 1'000'000 / rule.bytes_per_s);
    }
    waiting.push({due, order++, to, std::move(packet)});
  }

  void deliver_due() {
    const auto now = Clock::now();
    while (!waiting.empty() && waiting.top().due <= now) {
      const auto& packet = waiting.top();
      // If the device's queue is full, the packet is dropped, as on a congested link.
      [[maybe_unused]] const auto written = write(devices[packet.port], packet.bytes.data(), packet.bytes.size());
      waiting.pop();
    }
  }

  void run() {
    std::vector<pollfd> files;
    for (const int device : devices) files.push_back({device, POLLIN, 0});
    std::array<char, kPacketBytesMax> buffer{};
    while (!stopping) {
      auto wait = kPollInterval;
      if (!waiting.empty()) {
        const auto until = std::chrono::ceil<milliseconds>(waiting.top().due - Clock::now());
        wait = std::clamp(until, milliseconds{0}, kPollInterval);
      }
      poll(files.data(), files.size(), static_cast<int>(wait.count()));
      for (std::size_t port = 0; port < files.size(); ++port) {
        if ((files[port].revents & POLLIN) == 0) continue;
        while (true) {
          const auto size = read(devices[port], buffer.data(), buffer.size());
          if (size <= 0) break;
          arrived(port, std::string(buffer.data(), static_cast<std::size_t>(size)));
        }
      }
      deliver_due();
    }
  }

  std::vector<int> devices;
  std::vector<int> namespaces;
  std::mutex mutex;
  std::map<std::pair<std::size_t, std::size_t>, LinkRule> rules;  // Guarded by mutex.
  // The next four members are used only by the switch's thread.
  std::map<std::pair<std::size_t, std::size_t>, Clock::time_point> link_free_at;
  std::priority_queue<Packet, std::vector<Packet>, Later> waiting;
  std::uint64_t order = 0;
  std::mt19937_64 random;
  std::atomic<bool> stopping{false};
  std::thread thread;
};

Result<std::unique_ptr<PacketSwitch>> PacketSwitch::make(std::size_t nodes, std::uint64_t seed) {
  KIMBERLITE_ASSERT(nodes <= kSwitchNodesMax, "at most kSwitchNodesMax nodes");
  auto state = std::make_unique<State>();
  state->random.seed(seed);
  for (std::size_t node = 0; node < nodes; ++node) {
    TRY_ASSIGN(const auto made, make_namespace(node));
    state->namespaces.push_back(made.file);
    state->devices.push_back(made.device);
  }
  TRY_ASSIGN(const auto clients, enter_client_namespace());
  state->devices.push_back(clients);
  state->thread = std::thread([running = state.get()] { running->run(); });
  return std::unique_ptr<PacketSwitch>(new PacketSwitch(std::move(state)));
}

PacketSwitch::PacketSwitch(std::unique_ptr<State> state) : state_(std::move(state)) {}
PacketSwitch::~PacketSwitch() = default;

std::string PacketSwitch::host(std::size_t node) {
  return address(static_cast<std::uint8_t>(kFirstNodeAddress + node));
}

int PacketSwitch::network_namespace(std::size_t node) const {
  return state_->namespaces.at(node);
}

void PacketSwitch::set(std::size_t from, std::size_t to, const LinkRule& rule) {
  const std::lock_guard lock(state_->mutex);
  state_->rules[{from, to}] = rule;
}

void PacketSwitch::reset(std::size_t /*one*/, std::size_t /*other*/) {
  KIMBERLITE_ASSERT(false, "only the relay can reset connections");
}

}  // namespace kimberlite::chaos
