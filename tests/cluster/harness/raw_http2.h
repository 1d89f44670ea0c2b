// Hand-written HTTP/2 for clients that send requests but never read the responses, which no library allows.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace kimberlite::cluster {

/// Returns the opening bytes of a connection that makes `count` gRPC calls with empty messages, and keeps the default
/// flow-control window. `method`, such as "/kimberlite.v1.Ledger/Watch", must be shorter than 100 bytes.
std::string http2_calls(std::string_view method, std::size_t count);

/// How a client avoids receiving responses.
enum class StallMode {
  kWindows,  ///< Never extends the initial 65,535-byte flow-control window.
  kSocket,   ///< Grants a huge window, but never reads from the socket.
};

/// One connection that makes gRPC calls and does not consume the responses. Not thread-safe.
class StalledClient {
 public:
  /// Connects from the local address `from` to `address` (host:port), and makes `count` calls. A node treats each
  /// source address as a separate client. Throws boost::system::system_error on failure.
  StalledClient(const char* from, const std::string& address, StallMode mode, std::string_view method,
                std::size_t count);
  /// Reads until `count` calls have received response headers or a reset. Returns false if the connection closes first,
  /// or nothing arrives for a minute.
  bool wait_for_responses(std::size_t count);
  /// Waits, without reading, until the server closes the connection. Returns false on timeout.
  bool wait_closed(std::chrono::milliseconds time);

 private:
  bool read_exactly(std::string& out, std::size_t bytes);

  boost::asio::io_context context_;
  boost::asio::ip::tcp::socket socket_{context_};
  std::set<std::uint32_t> begun_;  ///< Streams that have received headers or a reset.
};

}  // namespace kimberlite::cluster
