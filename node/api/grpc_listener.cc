#include "node/api/grpc_listener.h"

#include <fcntl.h>
#include <netinet/tcp.h>
#include <pthread.h>

#include <set>
#include <utility>

#include "node/runtime/platform/thread_priority.h"
#include "proto/base/host_port.h"

namespace kimberlite::api {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

// Sets the socket options that gRPC would set itself, and releases the socket's file descriptor to the caller. Returns
// the descriptor, or -1 on failure.
int release_for_grpc(tcp::socket& socket, std::chrono::milliseconds send_timeout) {
  const auto timeout_ms = static_cast<unsigned>(send_timeout.count());
  setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms, sizeof timeout_ms);
  fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
  error_code error;
  socket.set_option(tcp::no_delay(true), error);
  if (!error) socket.native_non_blocking(true, error);
  if (!error) socket.remote_endpoint(error);  // skip disconnected clients, for which gRPC would log an error
  return error ? -1 : socket.release(error);
}

}  // namespace

GrpcListener::~GrpcListener() {
  context_.stop();
  if (thread_.joinable()) thread_.join();
}

error_code GrpcListener::add_listener(const asio::ip::address& address, std::uint16_t wanted_port) {
  auto listener = std::make_unique<TcpListener>(context_);
  const error_code error = listener->listen({address, listeners_.empty() ? wanted_port : port()});
  if (!error) listeners_.push_back(std::move(listener));
  return error;
}

Result<void> GrpcListener::listen(const std::string& listen) {
  TRY_ASSIGN(const auto wanted, parse_host_port(listen, "listen.grpc"));
  error_code error;
  std::set<asio::ip::address> addresses;
  for (const auto& entry : tcp::resolver(context_).resolve(wanted.host, "0", tcp::resolver::passive, error))
    addresses.insert(entry.endpoint().address());
  // Tolerate addresses that cannot be bound: a name such as localhost may resolve to an IPv6 address on a machine
  // without IPv6.
  for (const asio::ip::address& address : addresses) {
    error =
        add_listener(address.is_unspecified() ? asio::ip::address(asio::ip::address_v6::any()) : address, wanted.port);
    if (error && address.is_unspecified()) error = add_listener(asio::ip::address_v4::any(), wanted.port);
    if (error == asio::error::address_in_use) break;
  }
  if (!listeners_.empty() && error != asio::error::address_in_use) return {};
  return fail(Reason::BAD_CONFIGURATION, "listen.grpc", "cannot listen on " + listen + ": " + error.message(),
              "Check the setting listen.grpc, and that no other process uses the port.");
}

void GrpcListener::start(std::chrono::milliseconds send_timeout, const Accepted& accepted) {
  for (const auto& listener : listeners_) {
    listener->start([send_timeout, accepted](tcp::socket socket) {
      if (const int descriptor = release_for_grpc(socket, send_timeout); descriptor >= 0) accepted(descriptor);
    });
  }
  thread_ = std::thread([this] {
    pthread_setname_np(pthread_self(), "kimberlite-grpc");
    runtime::lower_thread_priority();
    context_.run();
  });
}

}  // namespace kimberlite::api
