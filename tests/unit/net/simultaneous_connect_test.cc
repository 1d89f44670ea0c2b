// Tests that two nodes which connect to each other at the same time both keep the connection that the smaller key
// opened. Each test holds back one of the two handshakes, so that the order is certain.
#include <gtest/gtest.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <thread>

#include "node/net/backoff.h"
#include "tests/unit/net/test_node.h"

namespace kimberlite::net {
namespace {

/// A relay for one connection, which passes nothing until it is released.
class HeldConnection {
 public:
  HeldConnection() = default;
  HeldConnection(const HeldConnection&) = delete;
  HeldConnection& operator=(const HeldConnection&) = delete;
  ~HeldConnection() { context_.stop(); }

  [[nodiscard]] std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

  /// Relays the waiting connection to `target_port`, until either side closes it.
  void release_to(std::uint16_t target_port) {
    acceptor_.accept(client_);
    server_.connect({boost::asio::ip::address_v4::loopback(), target_port});
    relay(client_, server_, from_client_);
    relay(server_, client_, from_server_);
    thread_ = std::jthread([this] { context_.run(); });
  }

 private:
  using Tcp = boost::asio::ip::tcp;
  using Buffer = std::array<char, 4'096>;

  void relay(Tcp::socket& from, Tcp::socket& to, Buffer& buffer) {
    from.async_read_some(boost::asio::buffer(buffer),
                         [this, &from, &to, &buffer](boost::system::error_code error, std::size_t bytes) {
                           if (!error) boost::asio::write(to, boost::asio::buffer(buffer, bytes), error);
                           if (!error) return relay(from, to, buffer);
                           from.close();
                           to.close();
                         });
  }

  boost::asio::io_context context_;
  Tcp::acceptor acceptor_{context_, {boost::asio::ip::address_v4::loopback(), 0}};
  Tcp::socket client_{context_};
  Tcp::socket server_{context_};
  Buffer from_client_{};
  Buffer from_server_{};
  std::jthread thread_;
};

class SimultaneousConnectTest : public testing::Test {
 protected:
  /// Expects frames to arrive in both directions, on the connection with this number.
  static void expect_stable(TestNode& member, TestNode& newcomer, std::uint64_t connects) {
    for (std::size_t frames = 1; frames <= 3; ++frames) {
      member.send(0, Priority::kVote, "from the member");
      ASSERT_TRUE(newcomer.wait_frames(frames));
      newcomer.send(0, Priority::kVote, "from the newcomer");
      ASSERT_TRUE(member.wait_frames(frames));
    }
    EXPECT_EQ(member.state(0).connects, connects);
    EXPECT_EQ(newcomer.state(0).connects, connects);
  }

  std::vector<SecretKey> keys_ = ascending_keys(2);
  const SecretKey& smaller_ = keys_[0];
  const SecretKey& greater_ = keys_[1];
  HeldConnection held_;
};

TEST_F(SimultaneousConnectTest, LateConnectionOfTheSmallerKeyReplacesTheOther) {
  TestNode member(smaller_, {{&greater_, held_.port()}});
  TestNode newcomer(greater_, {{&smaller_, member.port(), Initiator::kSelf}});
  ASSERT_TRUE(member.wait_connects(1) && newcomer.wait_connects(1));
  held_.release_to(newcomer.port());
  ASSERT_TRUE(member.wait_connects(2) && newcomer.wait_connects(2));
  expect_stable(member, newcomer, 2);
}

TEST_F(SimultaneousConnectTest, LateConnectionOfTheGreaterKeyIsDropped) {
  TestNode newcomer(greater_, {{&smaller_, held_.port(), Initiator::kSelf}});
  TestNode member(smaller_, {{&greater_, newcomer.port()}});
  ASSERT_TRUE(member.wait_connects(1) && newcomer.wait_connects(1));
  // Until then, the limit on reconnections would stop the late connection in any case.
  std::this_thread::sleep_for(std::chrono::milliseconds(2 * kBackoffFirstMs));
  held_.release_to(member.port());
  ASSERT_TRUE(member.wait_refused(1));
  expect_stable(member, newcomer, 1);
  EXPECT_TRUE(newcomer.disconnects().empty());
}

}  // namespace
}  // namespace kimberlite::net
