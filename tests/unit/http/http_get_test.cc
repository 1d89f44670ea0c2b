// Tests the HTTP client against canned responses that cover the server behaviours that the specifications allow. The
// cluster tests cover real nodes.
#include "cli/nodes/http_get.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <string>
#include <thread>

#include "cli/http/http_client.h"
#include "cli/nodes/tile_source.h"
#include "proto/base/gzip.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using ::testing::HasSubstr;

constexpr std::int64_t kHttpTimeoutMs = 30'000;

/// A server that sends a fixed response to one request and then closes the connection.
class OneShotServer {
 public:
  OneShotServer(const std::string& address, std::string response)
      : acceptor_(context_, tcp::endpoint(asio::ip::make_address(address), 0)),
        response_(std::move(response)),
        thread_([this] {
          tcp::socket socket = acceptor_.accept();
          for (std::string piece(8192, '\0'); !request_.ends_with("\r\n\r\n"); ++pieces_)
            request_.append(piece, 0, socket.read_some(asio::buffer(piece)));
          asio::write(socket, asio::buffer(response_));
        }) {}

  [[nodiscard]] std::string port() const { return std::to_string(acceptor_.local_endpoint().port()); }
  /// Waits until the response is sent, and returns the request.
  const std::string& request() {
    if (thread_.joinable()) thread_.join();
    return request_;
  }
  /// Returns the number of socket reads that the request took. Call request() first.
  [[nodiscard]] int pieces() const { return pieces_; }

 private:
  asio::io_context context_;
  tcp::acceptor acceptor_;
  std::string response_;
  std::string request_;
  int pieces_{};
  std::jthread thread_;
};

std::string ok(const std::string& headers, const std::string& body) {
  return "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) + "\r\n" + headers + "\r\n" + body;
}

TEST(HttpGet, SendsHostUserAgentAndAcceptEncoding) {
  OneShotServer server("127.0.0.1", ok("", "body"));
  EXPECT_EQ(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/checkpoint"), "body");
  EXPECT_THAT(server.request(), HasSubstr("GET /checkpoint HTTP/1.1\r\n"));
  EXPECT_THAT(server.request(), HasSubstr("\r\nHost: 127.0.0.1:" + server.port() + "\r\n"));
  EXPECT_THAT(server.request(), HasSubstr("\r\nAccept-Encoding: gzip, identity\r\n"));
  EXPECT_THAT(server.request(), HasSubstr("\r\nUser-Agent: kimberlite/"));
}

// Nagle's algorithm delays a second small write by about 40 ms. The test repeats, because separate writes can arrive
// together by chance.
TEST(HttpGet, SendsRequestInOneWrite) {
  for (int time = 0; time < 10; ++time) {
    OneShotServer server("127.0.0.1", ok("", "body"));
    EXPECT_EQ(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/checkpoint"), "body");
    EXPECT_FALSE(server.request().empty());
    EXPECT_EQ(server.pieces(), 1);
  }
}

TEST(HttpGet, AcceptsBracketedIpv6Addresses) {
  for (const std::string scheme : {"http://", "HTTP://", ""}) {
    OneShotServer server("::1", ok("", "body"));
    const auto tiles =
        test::must(open_tiles(scheme + "[::1]:" + server.port() + (scheme.empty() ? "" : "/logs/kp/"), kHttpTimeoutMs));
    EXPECT_EQ((*tiles)->get("checkpoint"), "body");
    EXPECT_THAT(server.request(), HasSubstr("\r\nHost: [::1]:" + server.port() + "\r\n"));
  }
}

TEST(HttpGet, AcceptsLegacyIpv6AddressesWithoutBrackets) {
  OneShotServer server("::1", ok("", "body"));
  const auto tiles = test::must(open_tiles("::1:" + server.port(), kHttpTimeoutMs));
  EXPECT_EQ((*tiles)->get("checkpoint"), "body");
}

TEST(HttpGet, RejectsInvalidAddressesWithoutConnecting) {
  for (const char* text : {"ws://node.example", "ftp://node.example", "node.example", "http://", "nothing/here"})
    EXPECT_EQ(test::error_of(open_tiles(text, kHttpTimeoutMs)).reason, Reason::BAD_REQUEST) << text;
}

TEST(HttpGet, ReportsTruncatedStream) {
  const std::string head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n";
  for (const bool complete : {true, false}) {
    OneShotServer server("127.0.0.1", head + (complete ? "0\r\n\r\n" : ""));
    std::string received;
    const auto read =
        HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).read("/v1/events?format=csv", [&](auto piece) {
          received += piece;
        });
    EXPECT_EQ(received, "hello");
    EXPECT_EQ(read.has_value(), complete);
  }
}

TEST(HttpGet, DecompressesGzipResponses) {
  const std::string body(100'000, 'x');
  OneShotServer server("127.0.0.1", ok("Content-Encoding: gzip\r\n", gzip(body)));
  EXPECT_EQ(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/tile/entries/000"), body);
  OneShotServer damaged("127.0.0.1", ok("Content-Encoding: gzip\r\n", gzip(body).substr(0, 50)));
  EXPECT_EQ(test::error_of(HttpGet("127.0.0.1:" + damaged.port(), kHttpTimeoutMs).get("/tile/entries/000")).reason,
            Reason::UNAVAILABLE);
}

/// RFC 9110, section 15.2: a client must skip interim responses, even unexpected ones.
TEST(HttpGet, SkipsInterimResponses) {
  const std::string hint = "HTTP/1.1 103 Early Hints\r\nLink: </style.css>\r\n\r\n";
  OneShotServer server("127.0.0.1", "HTTP/1.1 100 Continue\r\n\r\n" + hint + ok("", "body"));
  EXPECT_EQ(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/checkpoint"), "body");
  std::string endless;
  for (int i = 0; i <= 2 * kHttpInterimResponsesMax; ++i) endless += hint;
  OneShotServer talker("127.0.0.1", endless);
  const Error error = test::error_of(HttpGet("127.0.0.1:" + talker.port(), kHttpTimeoutMs).get("/checkpoint"));
  EXPECT_THAT(error.message.text(), HasSubstr("interim"));
}

TEST(HttpGet, DoesNotFollowRedirects) {
  OneShotServer server("127.0.0.1", "HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n");
  EXPECT_THAT(test::error_of(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/checkpoint")).message.text(),
              HasSubstr("status 302, which redirects to /elsewhere"));
}

TEST(HttpGet, RejectsOversizedAndAmbiguousResponses) {
  const auto message_for = [](const std::string& response) {
    OneShotServer server("127.0.0.1", response);
    return test::error_of(HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).get("/checkpoint")).message.text();
  };
  EXPECT_THAT(message_for(ok("Content-Encoding: gzip\r\n", gzip(std::string(kHttpBodyBytesMax + 1, '\0')))),
              HasSubstr("larger than the limit"));
  EXPECT_THAT(message_for(ok("X-Long: " + std::string(kHttpHeadBytesMax, 'x') + "\r\n", "")), HasSubstr("too long"));
  EXPECT_THAT(message_for(ok("Transfer-Encoding: chunked\r\n", "0\r\n\r\n")), HasSubstr("length twice"));
  EXPECT_THAT(message_for("HTTP/1.1 200 OK\r\nX-Cut: short\r\n"), HasSubstr("within its headers"));
  OneShotServer server("127.0.0.1", ok("", "body"));
  const auto read = HttpGet("127.0.0.1:" + server.port(), kHttpTimeoutMs).read("/v1/document/x", [](auto) {}, 3);
  EXPECT_THAT(test::error_of(read).message.text(), HasSubstr("larger than the limit of 3 bytes"));
}

TEST(HttpGet, ReadsChunkedAndCloseDelimitedBodies) {
  OneShotServer chunked("127.0.0.1",
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nbo\r\n2\r\ndy\r\n0\r\n\r\n");
  EXPECT_EQ(HttpGet("127.0.0.1:" + chunked.port(), kHttpTimeoutMs).get("/checkpoint"), "body");
  OneShotServer to_the_end("127.0.0.1", "HTTP/1.0 200 OK\r\n\r\nbody");
  EXPECT_EQ(HttpGet("127.0.0.1:" + to_the_end.port(), kHttpTimeoutMs).get("/checkpoint"), "body");
}

}  // namespace
}  // namespace kimberlite::cli
