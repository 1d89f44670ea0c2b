// Tests the HTTP server over real sockets: methods, headers, keep-alive, limits, malformed requests, load and shutdown.
#include "node/api/http/http_server.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <atomic>
#include <ctime>
#include <filesystem>
#include <memory>
#include <thread>
#include <vector>

#include "node/registers/process/reader_process.h"
#include "node/tables/sqlite.h"
#include "tests/unit/api/http_client.h"
#include "tests/unit/api/log_fixture.h"
#include "tests/world/must.h"

namespace kimberlite::api {
namespace {

using testing::HasSubstr;

class HttpServerTest : public testing::Test {
 protected:
  LogFixture log_{300};
  std::unique_ptr<HttpServer> server_ = start(log_.backend());

  static std::unique_ptr<HttpServer> start(HttpBackend backend) {
    auto server = HttpServer::start("127.0.0.1:0", std::move(backend));
    EXPECT_TRUE(server.has_value()) << server.error().to_string();
    return *std::move(server);
  }
  static bool alive(HttpClient& client) {
    const auto reply = client.send_request("GET", "/livez");
    return reply && reply->status == 200;
  }
};

TEST_F(HttpServerTest, OneConnectionCarriesManyRequests) {
  HttpClient client(server_->port());
  for (int i = 0; i < 20; ++i) {
    const auto reply = client.send_request("GET", "/checkpoint");
    ASSERT_TRUE(reply.has_value()) << i;
    EXPECT_EQ(reply->status, 200U);
    EXPECT_EQ(reply->body, "note, cosigned\n");
  }
}

TEST_F(HttpServerTest, RespondsToPipelinedRequestsInOrder) {
  HttpClient client(server_->port());
  client.send("GET /livez HTTP/1.1\r\nHost: n\r\n\r\nGET /checkpoint HTTP/1.1\r\nHost: n\r\n\r\n");
  EXPECT_EQ(client.read()->body, "alive\n");
  EXPECT_EQ(client.read()->body, "note, cosigned\n");
}

TEST_F(HttpServerTest, HeadersOfATile) {
  HttpClient client(server_->port());
  const auto reply = test::must(client.send_request("GET", "/tile/0/000"));
  EXPECT_EQ(reply->status, 200U);
  EXPECT_EQ(reply->body.size(), 8192U);
  EXPECT_EQ(reply->headers.at("content-type"), "application/octet-stream");
  EXPECT_EQ(reply->headers.at("access-control-allow-origin"), "*");
  EXPECT_THAT(reply->headers.at("cache-control"), HasSubstr("max-age=31536000"));
}

TEST_F(HttpServerTest, PrivateResponsesCarryNoCrossOriginHeader) {
  HttpClient client(server_->port());
  EXPECT_FALSE(client.send_request("GET", "/metrics")->headers.contains("access-control-allow-origin"));
}

TEST_F(HttpServerTest, HeadReturnsHeadersWithoutBody) {
  HttpClient client(server_->port());
  const auto head = test::must(client.send_request("HEAD", "/tile/0/000"));
  EXPECT_EQ(head->status, 200U);
  EXPECT_EQ(head->headers.at("content-length"), "8192");
  EXPECT_EQ(client.send_request("GET", "/livez")->body, "alive\n");  // no stray body in between
}

/// Creates a tables file whose table `notes_notes` has `count` rows.
void write_notes(const HttpBackend& backend, int count) {
  auto tables = tables::Database::open(backend.tables().file, tables::Database::Mode::kWrite);
  const Result<void> done = tables->run(
      "CREATE TABLE tables (height INTEGER, clock TEXT); INSERT INTO tables VALUES (12, '2007-01-31');"
      "CREATE TABLE notes_notes (key INTEGER PRIMARY KEY, text TEXT) WITHOUT ROWID;"
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " +
      std::to_string(count) + ") INSERT INTO notes_notes SELECT i, 'of some length, to fill a piece' FROM n");
  ASSERT_TRUE(done) << done.error().to_string();
}

TEST_F(HttpServerTest, DownloadHasAllRowsAndPageLinksToTheNext) {
  write_notes(log_.backend(), 25'000);
  HttpClient client(server_->port());
  const auto lines = [](const HttpReply& reply) { return std::ranges::count(reply.body, '\n'); };
  const auto page = test::must(client.send_request("GET", "/v1/notes_notes?format=csv&limit=10"));
  EXPECT_EQ(lines(*page), 11);
  EXPECT_THAT(page->headers.at("link"), HasSubstr("<notes_notes?"));
  EXPECT_EQ(page->headers.at("kimberlite-height"), "12");
  client.send("GET /v1/notes_notes?format=csv HTTP/1.0\r\n\r\n");
  EXPECT_GT(client.read_to_end(), 25'000U * 30);
  HttpClient second(server_->port());
  EXPECT_EQ(second.send_request("HEAD", "/v1/notes_notes?format=csv")->headers.at("transfer-encoding"), "chunked");
  EXPECT_TRUE(alive(second)) << "the connection stays open";
  second.send("GET /v1/notes_notes?format=csv HTTP/1.1\r\nHost: n\r\nConnection: close\r\n\r\n");
  EXPECT_GT(second.read_to_end(), 25'000U * 30);
}

TEST_F(HttpServerTest, LogStreamStartsWithChainIdAndSize) {
  HttpClient client(server_->port());
  client.send("GET /v1/log?from=999999 HTTP/1.1\r\nHost: n\r\n\r\n");
  const std::string begin = client.read_until("that index is from another network");
  EXPECT_THAT(begin, HasSubstr("X-Accel-Buffering: no\r\n")) << "nginx buffers a stream without this header";
  EXPECT_THAT(begin, HasSubstr("event: log\ndata: {\"chain_id\":\""));
  EXPECT_THAT(begin, HasSubstr("\"log_size\":300,\"from\":999999"));
}

TEST_F(HttpServerTest, AClientThatReconnectsBeforeItsFirstLeafMissesNone) {
  for (const std::size_t leaves : {0U, 100U}) {
    const LogFixture shorter(leaves);
    const auto before = start(shorter.backend());
    HttpClient first(before->port());
    first.send("GET /v1/log HTTP/1.1\r\nHost: n\r\n\r\n");
    const std::string opening = first.read_until("\n\n");
    const std::size_t id = opening.find("\nid: ");
    ASSERT_NE(id, std::string::npos) << opening;
    const std::string last_id = opening.substr(id + 5, opening.find('\n', id + 1) - id - 5);
    // Meanwhile the log has grown to 300 leaves.
    HttpClient second(server_->port());
    second.send("GET /v1/log HTTP/1.1\r\nHost: n\r\nLast-Event-ID: " + last_id + "\r\n\r\n");
    const std::string resumed = second.read_until("id: 299\n");
    EXPECT_THAT(resumed, HasSubstr("\"from\":" + std::to_string(leaves) + "}"));
    EXPECT_THAT(resumed, HasSubstr("id: " + std::to_string(leaves) + "\ndata: {\"index\""));
  }
}

TEST_F(HttpServerTest, RejectsOtherMethodsWithAllowHeader) {
  for (const char* method : {"POST", "PUT", "DELETE", "OPTIONS", "PATCH", "TRACE"}) {
    HttpClient client(server_->port());
    const auto reply = client.send_request(method, "/checkpoint");
    ASSERT_TRUE(reply.has_value()) << method;
    EXPECT_EQ(reply->status, 405U) << method;
    EXPECT_EQ(reply->headers.at("allow"), "GET, HEAD");
  }
}

TEST_F(HttpServerTest, UnknownMethodReturns501) {
  HttpClient client(server_->port());
  EXPECT_EQ(client.send_request("FETCH", "/checkpoint")->status, 501U);
}

TEST_F(HttpServerTest, RejectsUnexpectedBodyAndCloses) {
  HttpClient post(server_->port());
  post.send("POST / HTTP/1.1\r\nHost: n\r\nContent-Length: 100000\r\n\r\n" + std::string(100'000, 'x'));
  EXPECT_EQ(post.read()->status, 405U);
  EXPECT_TRUE(post.closed());
  HttpClient get(server_->port());
  get.send("GET / HTTP/1.1\r\nHost: n\r\nContent-Length: 5\r\n\r\nhello");
  EXPECT_EQ(get.read()->status, 400U);
  EXPECT_TRUE(get.closed());
  HttpClient chunked(server_->port());
  chunked.send("GET / HTTP/1.1\r\nHost: n\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n");
  EXPECT_EQ(chunked.read()->status, 400U);
  EXPECT_TRUE(chunked.closed());
}

/// Returns a backend that parses registers with `read`. `at_home` sets whether callers belong to the node's
/// participant.
HttpBackend with_reader(HttpBackend backend, std::function<Result<std::string>(std::string_view)> read,
                        bool at_home = true) {
  backend.authorize = [at_home](const auto&, const auto&) {
    return access::Reader{.scope = access::AccessScope::kEverything, .is_local = at_home};
  };
  backend.participant = "BW";
  backend.read_register = std::move(read);
  return backend;
}
std::string post_head(const std::string& path, std::size_t bytes, const std::string& more = "") {
  return "POST " + path + " HTTP/1.1\r\nHost: n\r\nContent-Length: " + std::to_string(bytes) + "\r\n" + more + "\r\n";
}

TEST_F(HttpServerTest, OnlyRegistersMayBeLarge) {
  const auto server = start(with_reader(log_.backend(), [](auto body) { return std::to_string(body.size()); }));
  constexpr std::size_t kLarge = 10UL * 1024 * 1024;
  HttpClient client(server->port());
  client.send(post_head("/v1/register", kLarge, "Expect: 100-continue\r\n"));
  EXPECT_EQ(client.read(true)->status, 100U) << "curl waits for 100 Continue";
  client.send(std::string(kLarge, 'x'));
  EXPECT_EQ(client.read()->body, std::to_string(kLarge));
  for (const auto& [path, bytes] : {std::pair{"/v1/register", registers::kReaderRequestBytesMax + 1},
                                    {"/v1/envelopes", kHttpPostBytesMax + 1},
                                    {"/v1/complete", kHttpPostBytesMax + 1}}) {
    HttpClient announced(server->port());
    announced.send(post_head(path, bytes, "Expect: 100-continue\r\n"));
    EXPECT_EQ(announced.read()->status, 413U) << path;
  }
  HttpClient chunked(server->port());
  chunked.send("POST /v1/complete HTTP/1.1\r\nHost: n\r\nTransfer-Encoding: chunked\r\n\r\n30000\r\n" +
               std::string(0x30000, 'x') + "\r\n0\r\n\r\n");
  EXPECT_EQ(chunked.read()->status, 413U);
}

TEST_F(HttpServerTest, RejectsForeignRegisterBeforeReadingTheBody) {
  const auto server = start(with_reader(log_.backend(), [](auto) { return "read"; }, false));
  HttpClient client(server->port());
  client.send(post_head("/v1/register", 1'000, "Expect: 100-continue\r\n"));
  const auto reply = test::must(client.read());
  EXPECT_EQ(reply->status, 403U);
  EXPECT_THAT(reply->body, HasSubstr("kimberlite console"));
}

TEST_F(HttpServerTest, LimitsConcurrentRegisterUploads) {
  constexpr int kSenders = 20;
  std::atomic<int> read{};
  std::atomic<int> refused{};
  const auto server = start(with_reader(log_.backend(), [&](auto) {
    while (refused < kSenders - registers::kReadersMax) std::this_thread::yield();
    return "{}";
  }));
  const auto send = [&] {
    HttpClient client(server->port());
    client.send(post_head("/v1/register", 1) + "x");
    return client.read()->status;
  };
  std::vector<std::thread> senders;
  for (int i = 0; i < kSenders; ++i) senders.emplace_back([&] { ++(send() == 200 ? read : refused); });
  for (std::thread& sender : senders) sender.join();
  EXPECT_EQ(read, registers::kReadersMax);
  // A client that disconnects during an upload must release its parser slot.
  for (int i = 0; i < 2 * registers::kReadersMax; ++i)
    EXPECT_TRUE(HttpClient(server->port()).send(post_head("/v1/register", 1'000) + "x"));
  unsigned status = 0;
  for (int tries = 0; tries < 1'000 && status != 200; ++tries) status = send();
  EXPECT_EQ(status, 200U);
}

TEST_F(HttpServerTest, ConnectionCloseIsHonoured) {
  HttpClient client(server_->port());
  client.send("GET /livez HTTP/1.1\r\nHost: n\r\nConnection: close\r\n\r\n");
  EXPECT_EQ(client.read()->body, "alive\n");
  EXPECT_TRUE(client.closed());
  HttpClient old(server_->port());
  old.send("GET /livez HTTP/1.0\r\n\r\n");
  EXPECT_EQ(old.read()->body, "alive\n");
  EXPECT_TRUE(old.closed());
}

TEST_F(HttpServerTest, MalformedRequestsAreBadRequests) {
  for (const std::string& bytes :
       {std::string("garbage\r\n\r\n"), std::string("GET\r\n\r\n"), std::string("GET / HTTP/9.9\r\n\r\n"),
        std::string("GET / FTP/1.1\r\n\r\n"), std::string("GET / HTTP/1.1\r\nno colon\r\n\r\n"),
        std::string("GET / HTTP/1.1\r\nContent-Length: -1\r\n\r\n"),
        std::string("\x16\x03\x01\x00\x05hello\r\n\r\n", 14), std::string("GET /\x01 HTTP/1.1\r\n\r\n"),
        std::string("GET ftp://node/ HTTP/1.1\r\nHost: n\r\n\r\n"),
        std::string("GET checkpoint HTTP/1.1\r\nHost: n\r\n\r\n")}) {
    HttpClient client(server_->port());
    client.send(bytes);
    const auto reply = client.read();
    ASSERT_TRUE(reply.has_value()) << bytes;
    EXPECT_EQ(reply->status, 400U) << bytes;
  }
}

/// RFC 9112, 3.2: every HTTP/1.1 request has exactly one Host header.
TEST_F(HttpServerTest, MissingDoubledAndWrongHostsAreBadRequests) {
  for (const std::string lines : {"", "Host: n\r\nHost: n\r\n", "Host: two words\r\n", "Host: n/path\r\n"}) {
    for (const std::string method : {"GET", "HEAD", "POST"}) {
      HttpClient client(server_->port());
      client.send(std::string(method).append(" /livez HTTP/1.1\r\n").append(lines).append("\r\n"));
      const auto reply = client.read(true);
      ASSERT_TRUE(reply.has_value()) << method << " " << lines;
      EXPECT_EQ(reply->status, 400U) << method << " " << lines;
    }
  }
  for (const std::string lines : {"Host: n:7300\r\n", "Host: [::1]:7300\r\n", "Host:\r\n"}) {
    HttpClient client(server_->port());
    client.send("GET /livez HTTP/1.1\r\n" + lines + "\r\n");
    EXPECT_EQ(client.read()->status, 200U) << lines;
  }
}

TEST_F(HttpServerTest, TheWaitHeaderMustBeAWholeNumber) {
  for (const auto& [value, status] : {std::pair("2000", 200U), {"999999", 200U}, {"2s", 400U}, {"-1", 400U}}) {
    HttpClient client(server_->port());
    client.send(std::string("GET /livez HTTP/1.1\r\nHost: n\r\nKimberlite-Wait-Ms: ").append(value).append("\r\n\r\n"));
    EXPECT_EQ(client.read()->status, status) << value;
  }
}

/// RFC 9112, 3.2.2: the absolute form, which clients send to proxies.
TEST_F(HttpServerTest, AcceptsAbsoluteTargets) {
  HttpClient client(server_->port());
  for (const std::string target : {"http://node.example:7300/livez", "HTTP://[::1]/livez?x", "https://n/livez"}) {
    client.send("GET " + target + " HTTP/1.1\r\nHost: other\r\n\r\n");
    const auto reply = client.read();
    ASSERT_TRUE(reply.has_value()) << target;
    EXPECT_EQ(reply->body, "alive\n") << target;
  }
  client.send("GET http://node.example HTTP/1.1\r\nHost: node.example\r\n\r\n");
  EXPECT_EQ(client.read()->headers.at("content-type"), "text/html; charset=utf-8");
}

/// RFC 9110, 6.6.1.
TEST_F(HttpServerTest, ResponsesHaveADateHeader) {
  HttpClient client(server_->port());
  for (const char* target : {"/livez", "/nothing", "/tile/0/000"}) {
    const std::string date = client.send_request("GET", target)->headers.at("date");
    std::tm read{};
    const char* end = strptime(date.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &read);
    ASSERT_TRUE(end != nullptr && *end == '\0') << date;
    EXPECT_EQ(date.size(), 29U) << date;
  }
}

/// RFC 9110, 12.5.3.
TEST_F(HttpServerTest, HonoursAcceptEncoding) {
  HttpClient client(server_->port());
  for (const auto& [lines, packed] :
       std::vector<std::pair<std::string, bool>>{{"", false},
                                                 {"Accept-Encoding:\r\n", false},
                                                 {"Accept-Encoding: identity\r\n", false},
                                                 {"Accept-Encoding: gzip\r\n", true},
                                                 {"Accept-Encoding: deflate, GZIP;q=0.5, identity\r\n", true},
                                                 {"Accept-Encoding: br\r\nAccept-Encoding: gzip\r\n", true},
                                                 {"Accept-Encoding: *\r\n", true},
                                                 {"Accept-Encoding: *, gzip;q=0\r\n", false},
                                                 {"Accept-Encoding: gzip;q=0.000\r\n", false},
                                                 {"Accept-Encoding: *;q=0\r\n", false}}) {
    client.send("GET /tile/entries/000 HTTP/1.1\r\nHost: n\r\n" + lines + "\r\n");
    const auto reply = client.read();
    ASSERT_TRUE(reply.has_value()) << lines;
    EXPECT_EQ(reply->headers.contains("content-encoding"), packed) << lines;
    EXPECT_EQ(reply->headers.at("vary"), "Accept-Encoding");
  }
}

TEST_F(HttpServerTest, OversizedHeadersAreRefused) {
  HttpClient client(server_->port());
  client.send("GET / HTTP/1.1\r\nX: " + std::string(2 * kHttpRequestBytesMax, 'x') + "\r\n\r\n");
  const auto reply = test::must(client.read());
  EXPECT_EQ(reply->status, 431U);
  EXPECT_TRUE(client.closed());
}

TEST_F(HttpServerTest, ClientHoldingAllConnectionsCannotBlockOthers) {
  HttpClient old(server_->port(), "127.0.0.2");
  ASSERT_TRUE(alive(old));
  std::vector<std::unique_ptr<HttpClient>> crowd;
  for (std::size_t i = 1; i < kHttpConnectionsMax; ++i) {
    crowd.push_back(std::make_unique<HttpClient>(server_->port()));
    ASSERT_TRUE(alive(*crowd.back())) << i;
  }
  for (std::size_t i = 1; i < crowd.size(); ++i) ASSERT_TRUE(alive(*crowd[i])) << i;
  HttpClient late(server_->port(), "127.0.0.3");
  EXPECT_TRUE(alive(late));
  EXPECT_TRUE(crowd.front()->closed()) << "the largest holder loses its longest-idle connection";
  EXPECT_TRUE(alive(*crowd.back()));
  EXPECT_TRUE(alive(old)) << "no other client loses a connection";
}

TEST_F(HttpServerTest, PartialRequestDoesNotCountAsProgress) {
  std::vector<std::unique_ptr<HttpClient>> crowd;
  for (std::size_t i = 0; i < kHttpConnectionsMax; ++i) {
    crowd.push_back(std::make_unique<HttpClient>(server_->port()));
    ASSERT_TRUE(alive(*crowd.back())) << i;
  }
  for (std::size_t i = 1; i < crowd.size(); ++i) ASSERT_TRUE(alive(*crowd[i])) << i;
  crowd.front()->send("GET /livez HTTP/1.1\r\n");
  HttpClient late(server_->port(), "127.0.0.3");
  EXPECT_TRUE(alive(late));
  for (std::size_t i = 1; i < crowd.size(); ++i) EXPECT_TRUE(alive(*crowd[i])) << i;
  EXPECT_TRUE(crowd.front()->closed());
}

TEST_F(HttpServerTest, EvictsUnreadResponsesForOtherClients) {
  // Each response is a quarter of the limit, and stays in the server's memory until its client reads it.
  HttpBackend backend = log_.backend();
  backend.metrics = [] { return std::string(kHttpResponseBytesMax / 4, 'm'); };
  const auto server = start(std::move(backend));
  const auto request_metrics = [&](const char* from) {
    auto client = std::make_unique<HttpClient>(server->port(), from);
    client->send("GET /metrics HTTP/1.1\r\nHost: n\r\nConnection: close\r\n\r\n");
    const auto head = client->read(true);
    return std::pair{std::move(client), head.has_value() ? head->status : 0};
  };
  auto [alone, first] = request_metrics("127.0.0.2");
  ASSERT_EQ(first, 200U);
  std::vector<std::unique_ptr<HttpClient>> slow;
  for (int i = 0; i < 3; ++i) {
    auto [client, status] = request_metrics("127.0.0.1");
    ASSERT_EQ(status, 200U);
    slow.push_back(std::move(client));
  }
  auto [late, status] = request_metrics("127.0.0.3");
  ASSERT_EQ(status, 200U);
  EXPECT_EQ(late->read_to_end(), kHttpResponseBytesMax / 4);
  EXPECT_EQ(alone->read_to_end(), kHttpResponseBytesMax / 4);
  const auto whole = [](const auto& client) { return client->read_to_end() == kHttpResponseBytesMax / 4; };
  EXPECT_EQ(std::ranges::count_if(slow, whole), 2) << "one response was cut off";
}

// The fault itself takes a minute to show, so the test inspects the server's end of the connection.
TEST_F(HttpServerTest, ASlowDownloadDoesNotLookIdle) {
  HttpClient client(server_->port());
  ASSERT_TRUE(alive(client));
  std::vector<int> unsent_limits;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    const int socket = std::stoi(entry.path().filename());
    sockaddr_in address{};
    socklen_t size = sizeof address;
    if (::getpeername(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0 || address.sin_family != AF_INET)
      continue;
    ::getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size);
    if (ntohs(address.sin_port) != server_->port()) continue;
    size = sizeof(int);
    ::getsockopt(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_limits.emplace_back(), &size);
  }
  EXPECT_THAT(unsent_limits, testing::ElementsAre(testing::AllOf(testing::Gt(0), testing::Le(128 * 1024))));
}

TEST_F(HttpServerTest, RejectsResponseLargerThanTheByteLimit) {
  HttpBackend backend = log_.backend();
  backend.metrics = [] { return std::string(kHttpResponseBytesMax + 1, 'm'); };
  const auto server = start(std::move(backend));
  HttpClient client(server->port());
  EXPECT_EQ(client.send_request("GET", "/metrics")->status, 503U);
  EXPECT_EQ(client.send_request("GET", "/livez")->status, 200U);
}

TEST_F(HttpServerTest, ConcurrentClientsGetTheirOwnResponses) {
  std::atomic<int> wrong{};
  std::vector<std::thread> threads;
  for (unsigned thread = 0; thread < 4; ++thread) {
    threads.emplace_back([&, thread] {
      HttpClient client(server_->port());
      for (unsigned i = 0; i < 100; ++i) {
        const unsigned width = 1 + (thread * 100 + i) % 44;
        const auto reply = client.send_request("GET", "/tile/0/001.p/" + std::to_string(width));
        if (!reply || reply->status != 200 || reply->body.size() != width * 32) ++wrong;
      }
    });
  }
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(wrong, 0);
}

TEST_F(HttpServerTest, StoppingEndsConnections) {
  HttpClient idle(server_->port());
  EXPECT_EQ(idle.send_request("GET", "/livez")->status, 200U);
  server_.reset();
  EXPECT_TRUE(idle.closed());
}

TEST_F(HttpServerTest, ReportsAddressesThatCannotBeBound) {
  for (const std::string& address :
       {std::string("nonsense"), std::string("192.0.2.1:0"), "127.0.0.1:" + std::to_string(server_->port())}) {
    const Error error = test::error_of(HttpServer::start(address, log_.backend()));
    EXPECT_EQ(error.reason, Reason::BAD_CONFIGURATION);
    EXPECT_EQ(error.field, "listen_http");
  }
}

}  // namespace
}  // namespace kimberlite::api
