// Tests the TCP relay on loopback: each rule takes effect, and only in its own direction. The tests assert only lower
// bounds on time, so they do not depend on the machine's speed.
#include <gtest/gtest.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <thread>

#include "tests/cluster/chaos/links/tcp_relay.h"

namespace kimberlite::chaos {
namespace {

using boost::asio::ip::tcp;
using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kQuiet{300};

/// A connection from node 0 to node 1 through the relay. The test owns both ends.
class Relay : public testing::Test {
 protected:
  Relay() : listener_(context_, {boost::asio::ip::address_v4::loopback(), 0}), client_(context_), server_(context_) {
    connect(add_link(0, 1), client_, server_);
  }

  std::uint16_t add_link(std::size_t from, std::size_t to) {
    return relay_.add(from, to, "127.0.0.1:" + std::to_string(listener_.local_endpoint().port())).value();
  }

  void connect(std::uint16_t port, tcp::socket& client, tcp::socket& server) {
    client.connect({boost::asio::ip::address_v4::loopback(), port});
    listener_.accept(server);
  }

  static std::string receive_bytes(tcp::socket& socket, std::size_t count) {
    std::string bytes(count, 0);
    boost::asio::read(socket, boost::asio::buffer(bytes));
    return bytes;
  }

  static void send_text(tcp::socket& socket, const std::string& text) {
    boost::asio::write(socket, boost::asio::buffer(text));
  }

  /// Returns the next bytes received, or "(end)" if the connection is closed.
  static std::string receive_text(tcp::socket& socket) {
    std::array<char, 64> buffer{};
    boost::system::error_code error;
    const std::size_t size = socket.read_some(boost::asio::buffer(buffer), error);
    return error ? "(end)" : std::string(buffer.data(), size);
  }

  static bool quiet(tcp::socket& socket) {
    std::this_thread::sleep_for(kQuiet);
    return socket.available() == 0;
  }

  TcpRelay relay_{1};
  boost::asio::io_context context_;
  tcp::acceptor listener_;
  tcp::socket client_;
  tcp::socket server_;
};

TEST_F(Relay, ForwardsBothWays) {
  send_text(client_, "there");
  EXPECT_EQ(receive_text(server_), "there");
  send_text(server_, "back");
  EXPECT_EQ(receive_text(client_), "back");
}

TEST_F(Relay, CutOneWayLeavesTheOtherAndKeepsTheBytes) {
  relay_.set(0, 1, {.cut = true});
  send_text(client_, "lost?");
  send_text(server_, "back");
  EXPECT_EQ(receive_text(client_), "back");
  EXPECT_TRUE(quiet(server_));
  relay_.set(0, 1, {});
  EXPECT_EQ(receive_text(server_), "lost?");
}

TEST_F(Relay, Delays) {
  relay_.set(1, 0, {.delay_ms = 200});
  const auto begin = Clock::now();
  send_text(server_, "late");
  EXPECT_EQ(receive_text(client_), "late");
  EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(200));
}

TEST_F(Relay, LimitsBandwidth) {
  relay_.set(0, 1, {.bytes_per_s = 100});
  const auto begin = Clock::now();
  for (int i = 0; i < 3; ++i) {
    send_text(client_, "ten bytes!");
    EXPECT_EQ(receive_text(server_), "ten bytes!");
  }
  EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(200));
}

TEST_F(Relay, NewConnectionWaitsForItsHandshake) {
  relay_.set(2, 3, {.delay_ms = 50});
  relay_.set(3, 2, {.delay_ms = 100});
  const auto begin = Clock::now();
  tcp::socket client(context_);
  tcp::socket server(context_);
  connect(add_link(2, 3), client, server);
  send_text(client, "first");
  EXPECT_EQ(receive_text(server), "first");
  EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(200));
}

TEST_F(Relay, DeliversDelayedBytesBeforeItCloses) {
  relay_.set(1, 0, {.delay_ms = 100});
  send_text(server_, "last words");
  server_.close();
  EXPECT_EQ(receive_text(client_), "last words");
  EXPECT_EQ(receive_text(client_), "(end)");
}

TEST_F(Relay, ConnectionsOfANodeShareItsBandwidthInEachDirection) {
  const std::array ports{add_link(2, 3), add_link(4, 2)};
  relay_.limit_bandwidth(2, 10'000);
  std::array limited{tcp::socket(context_), tcp::socket(context_)};
  std::array others{tcp::socket(context_), tcp::socket(context_)};
  connect(ports[0], limited[0], others[0]);
  connect(ports[1], others[1], limited[1]);
  const std::string text(2'000, 'x');
  const auto time_to_send = [&](auto& senders, auto& receivers) {
    const auto begin = Clock::now();
    for (tcp::socket& socket : senders) send_text(socket, text);
    for (tcp::socket& socket : receivers) EXPECT_EQ(receive_bytes(socket, text.size()), text);
    return Clock::now() - begin;
  };
  // With a limit for each connection, the texts would take 200 ms.
  EXPECT_GE(time_to_send(limited, others), std::chrono::milliseconds(350));
  EXPECT_GE(time_to_send(others, limited), std::chrono::milliseconds(350));
  EXPECT_EQ(relay_.sent().at(2).payload_bytes, 2 * text.size());
}

TEST_F(Relay, LimitedLinkFillsTheSendersSocket) {
  const std::uint16_t port = add_link(2, 3);
  relay_.limit_bandwidth(2, 1);
  tcp::socket client(context_);
  tcp::socket server(context_);
  connect(port, client, server);
  for (tcp::socket* sender : {&client, &server}) {
    sender->set_option(tcp::socket::send_buffer_size(4'096));
    sender->non_blocking(true);
    const std::string text(kRelayBytesMax, 'x');
    std::size_t accepted = 0;
    for (int attempt = 0; attempt < 10; ++attempt) {
      boost::system::error_code would_block;
      accepted += boost::asio::write(*sender, boost::asio::buffer(text), would_block);
      std::this_thread::sleep_for(kQuiet / 10);
    }
    EXPECT_LT(accepted, 32U * 1024);
  }
}

TEST_F(Relay, GarblesOneBit) {
  relay_.set(0, 1, {.garble_percent = 100});
  send_text(client_, "x");
  EXPECT_EQ(receive_text(server_), std::string(1, 'x' ^ 0x10));
}

TEST_F(Relay, ResetClosesBothEnds) {
  send_text(client_, "hello");
  EXPECT_EQ(receive_text(server_), "hello");
  relay_.reset(1, 0);
  EXPECT_EQ(receive_text(client_), "(end)");
  EXPECT_EQ(receive_text(server_), "(end)");
}

TEST_F(Relay, RejectsInvalidAddress) {
  EXPECT_FALSE(relay_.add(0, 1, "nonsense"));
  EXPECT_FALSE(relay_.add(0, 1, "127.0.0.1:"));
  EXPECT_FALSE(relay_.add(0, 1, "127.0.0.1:70000"));
}

}  // namespace
}  // namespace kimberlite::chaos
