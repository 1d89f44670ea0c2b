// Tests the packet switch with UDP datagrams between two namespaces: each rule takes effect, and only in its own
// direction. Skipped if the machine does not permit namespaces.
#include "tests/cluster/chaos/links/packet_switch.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sched.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <string>
#include <thread>

namespace kimberlite::chaos {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint16_t kPort = 7'000;
constexpr int kQuietMs = 300;
constexpr int kWaitTimeoutMs = 90'000;

sockaddr_in address_of(std::size_t node) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(kPort);
  inet_pton(AF_INET, PacketSwitch::host(node).c_str(), &address.sin_addr);
  return address;
}

/// Two nodes with one UDP socket each.
class Packets : public testing::Test {
 protected:
  void SetUp() override {
    auto made = PacketSwitch::make(2, 1);
    ASSERT_TRUE(made) << made.error().to_string();
    switch_ = *std::move(made);
    for (std::size_t node = 0; node < sockets_.size(); ++node) sockets_[node] = open_socket(node);
    ASSERT_TRUE(sockets_[0] >= 0 && sockets_[1] >= 0);
  }
  void TearDown() override {
    for (const int socket : sockets_)
      if (socket >= 0) close(socket);
  }

  /// Opens the node's socket on a temporary thread, because a socket belongs to the namespace in which it is created.
  int open_socket(std::size_t node) const {
    int made = -1;
    std::thread([&] {
      if (setns(switch_->network_namespace(node), CLONE_NEWNET) != 0) return;
      const sockaddr_in own = address_of(node);
      const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
      if (bind(socket, reinterpret_cast<const sockaddr*>(&own), sizeof(own)) == 0) made = socket;
    }).join();
    return made;
  }

  void send_text(std::size_t from, std::size_t to, const std::string& text) const {
    const sockaddr_in address = address_of(to);
    ASSERT_EQ(sendto(sockets_[from], text.data(), text.size(), 0, reinterpret_cast<const sockaddr*>(&address),
                     sizeof(address)),
              static_cast<ssize_t>(text.size()));
  }

  /// Returns the next datagram, or "(nothing)" on timeout.
  [[nodiscard]] std::string receive_text(std::size_t node, int timeout_ms = kWaitTimeoutMs) const {
    pollfd wait{sockets_[node], POLLIN, 0};
    if (poll(&wait, 1, timeout_ms) != 1) return "(nothing)";
    std::array<char, 64> buffer{};
    const auto size = recv(sockets_[node], buffer.data(), buffer.size(), 0);
    return {buffer.data(), static_cast<std::size_t>(size)};
  }

  std::unique_ptr<PacketSwitch> switch_;
  std::array<int, 2> sockets_{-1, -1};
};

TEST_F(Packets, ArriveBothWays) {
  send_text(0, 1, "there");
  EXPECT_EQ(receive_text(1), "there");
  send_text(1, 0, "back");
  EXPECT_EQ(receive_text(0), "back");
}

TEST_F(Packets, CutOneWayLeavesTheOther) {
  switch_->set(0, 1, {.cut = true});
  send_text(0, 1, "lost");
  EXPECT_EQ(receive_text(1, kQuietMs), "(nothing)");
  send_text(1, 0, "back");
  EXPECT_EQ(receive_text(0), "back");
  switch_->set(0, 1, {});
  send_text(0, 1, "there");
  EXPECT_EQ(receive_text(1), "there");
}

TEST_F(Packets, Lost) {
  switch_->set(0, 1, {.loss_percent = 100});
  send_text(0, 1, "lost");
  EXPECT_EQ(receive_text(1, kQuietMs), "(nothing)");
}

TEST_F(Packets, Duplicated) {
  switch_->set(0, 1, {.twice_percent = 100});
  send_text(0, 1, "twice");
  EXPECT_EQ(receive_text(1), "twice");
  EXPECT_EQ(receive_text(1), "twice");
}

// The receiver drops the datagram because its checksum is wrong.
TEST_F(Packets, GarbledIsThrownAway) {
  switch_->set(0, 1, {.garble_percent = 100});
  send_text(0, 1, "garbled");
  EXPECT_EQ(receive_text(1, kQuietMs), "(nothing)");
}

TEST_F(Packets, Delayed) {
  switch_->set(0, 1, {.delay_ms = 200});
  const auto begin = Clock::now();
  send_text(0, 1, "late");
  EXPECT_EQ(receive_text(1), "late");
  EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(200));
}

TEST_F(Packets, Reordered) {
  switch_->set(0, 1, {.delay_ms = 300});
  send_text(0, 1, "first");
  send_text(1, 0, "read");
  EXPECT_EQ(receive_text(0), "read");  // The switch polls its ports in order, so it has now queued "first".
  switch_->set(0, 1, {});
  send_text(0, 1, "second");
  EXPECT_EQ(receive_text(1), "second");
  EXPECT_EQ(receive_text(1), "first");
}

TEST_F(Packets, BandwidthIsLimited) {
  switch_->set(0, 1, {.bytes_per_s = 500});  // Each datagram is 50 bytes with its 28 bytes of headers.
  const auto begin = Clock::now();
  for (int i = 0; i < 4; ++i) send_text(0, 1, "twenty-two bytes more.");
  for (int i = 0; i < 4; ++i) EXPECT_EQ(receive_text(1), "twenty-two bytes more.");
  EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(250));
}

}  // namespace
}  // namespace kimberlite::chaos
