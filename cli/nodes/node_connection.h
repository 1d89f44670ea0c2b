// A plaintext or TLS connection to a node's HTTP port. It is a synchronous stream for Asio and Beast, but with a
// deadline. Not thread-safe.
#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/nodes/web_proxy.h"
#include "proto/base/error.h"
#include "proto/base/http_url.h"

namespace kimberlite::cli {

class NodeConnection {
 public:
  /// Connects to the server, through a web proxy if proxy_for() names one. `tls` has the meaning of NodeAddress::tls.
  /// Fails with UNAVAILABLE if the connection fails or times out, or if the server's certificate is not trusted.
  Result<void> open(const HttpAuthority& server, const std::string& tls, std::int64_t timeout_ms);
  /// Opens only the TCP connection, directly or as a tunnel through `proxy`. Fails with UNAVAILABLE. REQUIRES: `server`
  /// has a port.
  Result<void> connect(const HttpAuthority& server, const std::optional<WebProxy>& proxy, std::int64_t timeout_ms);
  /// Sets one deadline for all following operations.
  void expires_after(std::int64_t timeout_ms);

  template <typename Buffers>
  std::size_t read_some(const Buffers& buffers, boost::system::error_code& error) {
    return read({boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)}, error);
  }
  template <typename Buffers>
  std::size_t write_some(const Buffers& buffers, boost::system::error_code& error) {
    return write({boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)}, error);
  }
  // Beast's stream concepts require these overloads, but never call them.
  template <typename Buffers>
  std::size_t read_some(const Buffers& buffers);
  template <typename Buffers>
  std::size_t write_some(const Buffers& buffers);

 private:
  std::size_t read(const std::vector<boost::asio::mutable_buffer>& buffers, boost::system::error_code& error);
  // Writes all buffers in one operation. With separate small writes, Nagle's algorithm would delay the second.
  std::size_t write(const std::vector<boost::asio::const_buffer>& buffers, boost::system::error_code& error);
  /// Asks the proxy, to which this object is connected, for a tunnel. Returns why that failed, or an empty string.
  std::string open_tunnel(const HttpAuthority& server, const WebProxy& proxy);
  boost::system::error_code start_tls(const std::string& host, const std::string& tls);

  boost::asio::io_context io_;
  boost::beast::tcp_stream stream_{io_};
  boost::asio::ssl::context trusted_{boost::asio::ssl::context::tls_client};
  std::optional<boost::asio::ssl::stream<boost::beast::tcp_stream&>> encrypted_;
};

}  // namespace kimberlite::cli
