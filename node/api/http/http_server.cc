#include "node/api/http/http_server.h"

#include <pthread.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <cstddef>
#include <thread>
#include <utility>
#include <vector>

#include "node/api/http/http_handler.h"
#include "node/api/http/internal/http_session.h"
#include "node/api/http/route_limits.h"
#include "node/api/tcp_listener.h"
#include "node/runtime/platform/thread_priority.h"
#include "proto/base/host_port.h"

namespace kimberlite::api {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// Threads that no route can take. They accept connections, and read and write their bytes.
constexpr std::size_t kConnectionThreads = 2;

class BeastServer final : public HttpServer {
 public:
  BeastServer(HttpBackend backend, std::shared_ptr<ServerCertificate> certificate)
      : certificate_(std::move(certificate)), listener_(context_) {
    shared_.backend = std::move(backend);
    for (const RouteLimit* limit : all_route_limits()) shared_.queues.try_emplace(limit, *limit);
  }
  BeastServer(const BeastServer&) = delete;
  BeastServer& operator=(const BeastServer&) = delete;

  ~BeastServer() override {
    context_.stop();
    for (std::thread& thread : threads_) thread.join();
  }

  Result<void> listen(const std::string& listen) {
    TRY_ASSIGN(const auto address, parse_host_port(listen, "listen_http"));
    const auto refuse = [&](const error_code& error) {
      return fail(Reason::BAD_CONFIGURATION, "listen_http", "cannot listen on " + listen + ": " + error.message(),
                  "Check the setting listen.http, and that no other process uses the port.");
    };
    error_code error;
    tcp::resolver resolver(context_);
    const auto found = resolver.resolve(address.host, std::to_string(address.port), tcp::resolver::passive, error);
    if (error) return refuse(error);
    error = listener_.listen(found.begin()->endpoint());
    if (error) return refuse(error);
    return {};
  }

  void run() {
    listener_.start([this](tcp::socket socket) { serve(std::move(socket)); });
    std::size_t count = kConnectionThreads;
    for (const auto& [limit, queue] : shared_.queues) count += limit->running_max;
    for (std::size_t i = 0; i < count; ++i) {
      threads_.emplace_back([this] {
        pthread_setname_np(pthread_self(), "kimberlite-http");
        runtime::lower_thread_priority();
        context_.run();
      });
    }
  }

  [[nodiscard]] std::uint16_t port() const override { return listener_.port(); }

 private:
  void serve(tcp::socket socket) {
    const auto executor = socket.get_executor();
    const auto session = std::make_shared<HttpSession>(
        std::move(socket), certificate_ ? certificate_->for_new_connection()->context : nullptr, shared_);
    asio::post(executor, [session] { session->run(); });
  }

  const std::shared_ptr<ServerCertificate> certificate_;  ///< null if TLS is off
  HttpShared shared_;  // must outlive `context_`, whose pending operations own the sessions
  asio::io_context context_;
  TcpListener listener_;
  std::vector<std::thread> threads_;
};

}  // namespace

Result<std::unique_ptr<HttpServer>> HttpServer::start(const std::string& listen, HttpBackend backend,
                                                      std::shared_ptr<ServerCertificate> certificate) {
  auto server = std::make_unique<BeastServer>(std::move(backend), std::move(certificate));
  TRY(server->listen(listen));
  server->run();
  return server;
}

}  // namespace kimberlite::api
