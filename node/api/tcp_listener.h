// A listening TCP socket for the HTTP and gRPC ports. It keeps accepting after a failure, such as a temporary lack of
// file descriptors. Not thread-safe; its handlers run on the threads of its context.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <functional>

namespace kimberlite::api {

class TcpListener {
 public:
  /// Callback for each accepted connection. Each socket has its own Asio strand as its executor.
  using Accepted = std::function<void(boost::asio::ip::tcp::socket socket)>;

  /// `context` must outlive this object, and must be stopped before this object is destroyed.
  explicit TcpListener(boost::asio::io_context& context);
  TcpListener(const TcpListener&) = delete;
  TcpListener& operator=(const TcpListener&) = delete;

  /// Binds the socket and listens. An IPv6 socket also accepts IPv4. Returns the system's error if that fails.
  [[nodiscard]] boost::system::error_code listen(const boost::asio::ip::tcp::endpoint& endpoint);
  /// Starts accepting. REQUIRES: listen() succeeded.
  void start(Accepted accepted);
  /// Returns the bound port.
  [[nodiscard]] std::uint16_t port() const { return port_; }

 private:
  void accept();

  boost::asio::io_context& context_;
  boost::asio::ip::tcp::acceptor acceptor_;
  boost::asio::steady_timer retry_;
  Accepted accepted_;
  std::uint16_t port_{};
  bool failing_{};  // only the first failure in a row is logged
};

}  // namespace kimberlite::api
