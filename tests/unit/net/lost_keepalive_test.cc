// Tests that an idle connection survives one lost TCP keepalive. The test polls the kernel's count of unanswered
// keepalives instead of sleeping for a fixed time.
#include <gtest/gtest.h>

#include <fstream>
#include <optional>
#include <sstream>
#include <string>

#include "tests/unit/net/raw_peer.h"
#include "tests/unit/net/test_node.h"

namespace kimberlite::net {
namespace {

/// Returns the number of unanswered keepalives on the connection from `local_port` to `remote_port`, or nullopt if it
/// is no longer established. A reading can also miss a connection while other sockets open or close.
std::optional<int> unanswered_keepalives(std::uint16_t local_port, std::uint16_t remote_port) {
  std::ifstream table("/proc/net/tcp");
  std::string line;
  std::getline(table, line);  // skip the header row
  while (std::getline(table, line)) {
    std::istringstream words(line);
    std::string slot, local, remote, state, queues, timer, retransmissions, user;
    int unanswered = 0;
    words >> slot >> local >> remote >> state >> queues >> timer >> retransmissions >> user >> unanswered;
    const auto port = [](const std::string& address) {
      return std::stoi(address.substr(address.find(':') + 1), nullptr, 16);
    };
    if (state == "01" && port(local) == local_port && port(remote) == remote_port) return unanswered;
  }
  return std::nullopt;
}

TEST(LostKeepalive, IdleConnectionSurvivesOneLoss) {
  const std::vector<SecretKey> keys = ascending_keys(2);
  TestNode node(keys[1], {{&keys[0], 1}});
  RawPeer peer(node.port());
  ASSERT_TRUE(peer.handshake(keys[0]));
  ASSERT_TRUE(peer.write_frame(raw_hello()));
  ASSERT_TRUE(peer.read_frame());
  ASSERT_TRUE(node.wait_connects(1));
  const auto unanswered = [&] { return unanswered_keepalives(node.port(), peer.local_port()); };
  ASSERT_TRUE(node.wait_until([&] { return unanswered() == 0; }));

  peer.start_dropping_packets();
  ASSERT_TRUE(node.wait_until([&] { return unanswered() == 1; })) << "one keepalive was lost";
  peer.stop_dropping_packets();
  // The count is 2 while the next keepalive is under way.
  ASSERT_TRUE(node.wait_until([&] { return unanswered() == 0; })) << "a later keepalive was answered";
  EXPECT_TRUE(node.disconnects().empty());
  EXPECT_TRUE(peer.write_frame("still here"));
  EXPECT_TRUE(node.wait_frames(1));
}

}  // namespace
}  // namespace kimberlite::net
