// Tests parallel requests, timeouts and uploads of the HTTP client against scripted servers on real sockets. It does
// not measure speed; the benchmarks do.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/home/home.h"
#include "cli/http/http_prefetch.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/http_put.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ServerSocket = boost::asio::ip::tcp::socket;

constexpr std::int64_t kAmpleTimeoutMs = 30'000;
constexpr std::int64_t kShortTimeoutMs = 2'000;
constexpr std::chrono::milliseconds kServerStep{20};
/// This many steps last longer than kShortTimeoutMs.
constexpr int kStepsBeyondTimeout = 130;

/// Serves each connection on its own thread, and closes those beyond `connections_max` at once, as a full node does.
/// REQUIRES: the clients are destroyed first.
class ScriptedServer {
 public:
  using Handler = std::function<void(ServerSocket& socket, const std::string& target)>;

  explicit ScriptedServer(Handler handler, int connections_max = 1'000)
      : handler_(std::move(handler)), thread_([this, connections_max] { accept_all(connections_max); }) {}
  ~ScriptedServer() {
    stopping_ = true;
    boost::system::error_code ignored;
    ServerSocket(context_).connect(endpoint_, ignored);
  }

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(endpoint_.port()); }
  [[nodiscard]] int connections() const { return connections_; }
  [[nodiscard]] int open() const { return open_; }

  /// Waits until `condition` holds or the server stops.
  void wait_for(const std::function<bool()>& condition) const {
    while (!condition() && !stopping_) std::this_thread::sleep_for(kServerStep);
  }

 private:
  void accept_all(int connections_max) {
    std::vector<std::jthread> sessions;
    for (ServerSocket socket = acceptor_.accept(); !stopping_; socket = acceptor_.accept()) {
      ++connections_;
      if (open_ >= connections_max) {
        socket.close();
        continue;
      }
      ++open_;
      sessions.emplace_back([this, accepted = std::move(socket)]() mutable { serve(accepted); });
    }
  }

  void serve(ServerSocket& socket) {
    boost::system::error_code closed;
    for (std::string head; boost::asio::read_until(socket, boost::asio::dynamic_buffer(head), "\r\n\r\n", closed) > 0;
         head.clear()) {
      const std::size_t begin = head.find(' ') + 1;
      handler_(socket, head.substr(begin, head.find(' ', begin) - begin));
    }
    --open_;
  }

  Handler handler_;
  boost::asio::io_context context_;
  boost::asio::ip::tcp::acceptor acceptor_{context_, {boost::asio::ip::address_v4::loopback(), 0}};
  boost::asio::ip::tcp::endpoint endpoint_ = acceptor_.local_endpoint();
  std::atomic<bool> stopping_{};
  std::atomic<int> connections_{};
  std::atomic<int> open_{};
  std::jthread thread_;
};

bool send_bytes(ServerSocket& socket, const std::string& bytes) {
  boost::system::error_code error;
  boost::asio::write(socket, boost::asio::buffer(bytes), error);
  return !error;
}

std::string response_head(std::size_t body_bytes, int status = 200) {
  return "HTTP/1.1 " + std::to_string(status) + " Status\r\nContent-Length: " + std::to_string(body_bytes) + "\r\n\r\n";
}

void echo_target(ServerSocket& socket, const std::string& target) {
  send_bytes(socket, response_head(target.size()) + target);
}

/// Also expects that the client finally holds at most `connections_max` connections.
void expect_all_echoed(const ScriptedServer& server, int count, int connections_max = kPrefetchWindowMax) {
  HttpGet http(server.address(), kAmpleTimeoutMs);
  for (int number = 0; number < count; ++number) http.prefetch("/" + std::to_string(number));
  for (int number = 0; number < count; ++number)
    ASSERT_EQ(http.get("/" + std::to_string(number)), "/" + std::to_string(number));
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kAmpleTimeoutMs);
  server.wait_for([&] { return server.open() <= connections_max || std::chrono::steady_clock::now() > deadline; });
  EXPECT_LE(server.open(), connections_max);
}

TEST(HttpPrefetch, KeepsManyRequestsInFlightOverReusedConnections) {
  constexpr int kRequests = 300;
  std::atomic<int> received = 0;
  const ScriptedServer server([&](ServerSocket& socket, const std::string& target) {
    ++received;
    server.wait_for([&] { return received >= 16; });
    echo_target(socket, target);
  });
  expect_all_echoed(server, kRequests);
  EXPECT_EQ(received, kRequests);
  EXPECT_LE(server.connections(), static_cast<int>(kPrefetchWindowMax));
}

TEST(HttpPrefetch, ManagesWithFewConnectionsAndLeavesSomeToOthers) {
  expect_all_echoed(ScriptedServer(echo_target, 3), 200, 2);
}

TEST(HttpPrefetch, RepeatsRequestsThatABusyServerRefused) {
  for (const int status : {429, 503}) {
    std::atomic<int> received = 0;
    const ScriptedServer server([&](ServerSocket& socket, const std::string& target) {
      if (++received <= 10) return static_cast<void>(send_bytes(socket, response_head(0, status)));
      echo_target(socket, target);
    });
    expect_all_echoed(server, 50);
  }
}

TEST(HttpPrefetch, DoesNotTakeAMissingDocumentForABusyServer) {
  std::atomic<int> received = 0;
  const ScriptedServer server([&](ServerSocket& socket, const std::string&) {
    ++received;
    send_bytes(socket, "HTTP/1.1 503 Status\r\nContent-Length: 90\r\nKimberlite-Copies: 2\r\n\r\n");
  });
  HttpGet http(server.address(), kAmpleTimeoutMs);
  http.prefetch_head("/missing");
  EXPECT_EQ(test::must(http.head("/missing", "Kimberlite-Copies"))->value, "2");
  EXPECT_EQ(received, 1);
}

TEST(HttpPrefetch, ReportsALastingFailure) {
  const ScriptedServer server(
      [](ServerSocket& socket, const std::string&) { send_bytes(socket, response_head(0, 503)); });
  HttpGet http(server.address(), kAmpleTimeoutMs);
  for (int number = 0; number < 50; ++number) http.prefetch("/" + std::to_string(number));
  EXPECT_THAT(test::error_of(http.get("/0")).message.text(), HasSubstr("status 503"));
}

TEST(HttpPrefetch, PostponesResponsesThatExceedItsMemory) {
  constexpr int kLarge = 3;
  const std::string body(kPrefetchedBytesMax * 3 / 4, 'x');
  std::atomic<int> requested = 0;
  std::atomic<int> answered = 0;
  const ScriptedServer server([&](ServerSocket& socket, const std::string& target) {
    if (target == "/first") {
      server.wait_for([&] { return answered >= kLarge; });
      return echo_target(socket, target);
    }
    ++requested;
    if (send_bytes(socket, response_head(body.size()))) send_bytes(socket, body);
    ++answered;
  });
  HttpGet http(server.address(), kAmpleTimeoutMs);
  http.prefetch("/first");
  for (int number = 0; number < kLarge; ++number) http.prefetch("/" + std::to_string(number));
  EXPECT_EQ(http.get("/first"), "/first");
  for (int number = 0; number < kLarge; ++number) EXPECT_TRUE(http.get("/" + std::to_string(number)) == body);
  EXPECT_GT(requested, kLarge) << "a response was dropped and requested again";
}

TEST(HttpTimeout, ARequestWaitsWhileAnotherUsesTheLink) {
  const std::string piece(kHttpProgressBytesMin, 'x');
  std::atomic<bool> is_link_free = false;
  const ScriptedServer server([&](ServerSocket& socket, const std::string& target) {
    if (target == "/queued") {
      server.wait_for([&] { return is_link_free.load(); });
      return echo_target(socket, target);
    }
    send_bytes(socket, response_head(piece.size() * kStepsBeyondTimeout));
    for (int step = 0; step < kStepsBeyondTimeout && send_bytes(socket, piece); ++step)
      std::this_thread::sleep_for(kServerStep);
    is_link_free = true;
  });
  HttpGet http(server.address(), kShortTimeoutMs);
  http.prefetch("/moving");
  EXPECT_EQ(http.get("/queued"), "/queued");
}

TEST(HttpTimeout, ATricklingServerTimesOut) {
  const ScriptedServer server([](ServerSocket& socket, const std::string&) {
    send_bytes(socket, response_head(kHttpProgressBytesMin));
    while (send_bytes(socket, "x")) std::this_thread::sleep_for(kServerStep);
  });
  EXPECT_THAT(test::error_of(HttpGet(server.address(), 200).get("/checkpoint")).message.text(), HasSubstr("timed out"));
}

TEST(HttpTimeout, ASilentNodeGetsOnlyTheStatusRequest) {
  const ScriptedServer server([](ServerSocket&, const std::string& target) { EXPECT_EQ(target, "/v1/status"); });
  const SecretKey key = SecretKey::generate();
  HttpGet http(server.address(), 200, std::make_shared<const AccessKey>("BW", key, Digest{}));
  http.prefetch("/0");
  http.prefetch("/1");
  EXPECT_THAT(test::error_of(http.get("/0")).message.text(), HasSubstr("timed out"));
  EXPECT_LE(server.connections(), 1);
}

TEST(HttpPut, WaitsForAProxyThatPassesOnItsBufferSlowly) {
  constexpr std::size_t kPieces = 256;
  const std::string piece(64UL * 1024, 'x');
  const ScriptedServer server([&](ServerSocket& socket, const std::string& target) {
    if (target == "/livez") return echo_target(socket, target);
    send_bytes(socket, "HTTP/1.1 100 Continue\r\n\r\n");
    std::this_thread::sleep_for(kServerStep * kStepsBeyondTimeout);
    std::string body(kPieces * piece.size(), '\0');
    boost::system::error_code error;
    boost::asio::read(socket, boost::asio::buffer(body), error);
    if (!error && body.find_first_not_of('x') == std::string::npos) echo_target(socket, target);
  });
  const auto response = http_put({"node", "", server.address()}, kShortTimeoutMs,
                                 {"/file", "", kPieces * piece.size(), [&]() -> Result<std::string> { return piece; }});
  EXPECT_EQ(test::must(response)->body, "/file");
}

TEST(HttpPut, UploadsThroughAProxyThatNeverSendsContinue) {
  const ScriptedServer server([](ServerSocket& socket, const std::string& target) {
    std::string body(10, '\0');
    boost::system::error_code error;
    if (target == "/file") boost::asio::read(socket, boost::asio::buffer(body), error);
    echo_target(socket, body);
  });
  const auto piece = []() -> Result<std::string> { return "0123456789"; };
  const auto response = http_put({"node", "", server.address()}, 3 * kShortTimeoutMs, {"/file", "", 10, piece});
  EXPECT_EQ(test::must(response)->body, "0123456789");
}

TEST(HttpPut, GivesUpOnANodeThatFreezes) {
  const ScriptedServer server([&server](ServerSocket& socket, const std::string& target) {
    if (target == "/file") send_bytes(socket, "HTTP/1.1 100 Continue\r\n\r\n");
    server.wait_for([] { return false; });
  });
  const auto piece = []() -> Result<std::string> { return "0123456789"; };
  const Error error = test::error_of(http_put({"node", "", server.address()}, 200, {"/file", "", 10, piece}));
  // On a busy machine, the timeout can pass before the server accepts the headers.
  EXPECT_THAT(error.message.text(), ::testing::AnyOf(HasSubstr("stopped responding"), HasSubstr("after 200 ms")));
}

TEST(HttpPut, SendsNoBodyToAServerThatRefusesTheHeaders) {
  const ScriptedServer server([](ServerSocket& socket, const std::string&) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1'200));  // By default, libcurl waits for only one second.
    send_bytes(socket, response_head(2, 401) + "no");
  });
  const auto never = []() -> Result<std::string> { return fail(Reason::BAD_REQUEST, "FILE", "the file was read"); };
  const auto response = test::must(http_put({"node", "", server.address()}, kAmpleTimeoutMs, {"/file", "", 10, never}));
  EXPECT_EQ(response->status, 401U);
  EXPECT_EQ(response->body, "no");
}

}  // namespace
}  // namespace kimberlite::cli
