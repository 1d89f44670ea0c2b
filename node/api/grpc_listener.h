// Accepts the connections of the gRPC port on a dedicated thread. gRPC's built-in listener stops permanently after one
// failed accept, for example when the process briefly runs out of file descriptors. Not thread-safe.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "node/api/tcp_listener.h"
#include "proto/base/error.h"

namespace kimberlite::api {

class GrpcListener {
 public:
  /// Takes ownership of a connected, non-blocking socket. Called on the listener's thread.
  using Accepted = std::function<void(int descriptor)>;

  /// Stops the thread and closes the port. `Accepted` is not called afterwards.
  ~GrpcListener();

  /// Binds every address that the host:port string `listen` resolves to. "0.0.0.0" and "::" both mean all IPv4 and IPv6
  /// addresses. Returns BAD_CONFIGURATION if the port is in use, or if no address can be bound.
  Result<void> listen(const std::string& listen);
  /// Starts accepting. The kernel closes a connection whose peer accepts no data for `send_timeout`.
  /// REQUIRES: listen() succeeded.
  void start(std::chrono::milliseconds send_timeout, const Accepted& accepted);
  /// Returns the bound port. REQUIRES: listen() succeeded.
  [[nodiscard]] std::uint16_t port() const { return listeners_.front()->port(); }

 private:
  boost::system::error_code add_listener(const boost::asio::ip::address& address, std::uint16_t wanted_port);

  boost::asio::io_context context_{1};
  std::vector<std::unique_ptr<TcpListener>> listeners_;
  std::thread thread_;
};

}  // namespace kimberlite::api
