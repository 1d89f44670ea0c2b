// The byte stream of one HTTP connection, with or without TLS, for Beast to read and write. Use it only on its strand.
#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace kimberlite::api {

class HttpStream {
 public:
  using executor_type = boost::beast::tcp_stream::executor_type;

  /// `tls` holds the server's certificate and key, or is null for an unencrypted connection.
  HttpStream(boost::asio::ip::tcp::socket socket, std::shared_ptr<boost::asio::ssl::context> tls)
      : certificate_(std::move(tls)), tcp_(std::move(socket)) {
    if (certificate_) tls_.emplace(tcp_, *certificate_);
  }

  [[nodiscard]] boost::beast::tcp_stream& tcp() { return tcp_; }
  [[nodiscard]] executor_type get_executor() { return tcp_.get_executor(); }
  [[nodiscard]] bool is_encrypted() const { return tls_.has_value(); }

  /// Perform the TLS handshake and the TLS shutdown. REQUIRES: is_encrypted().
  template <typename Handler>
  void async_handshake(Handler&& handler) {
    tls_->async_handshake(boost::asio::ssl::stream_base::server, std::forward<Handler>(handler));
  }
  template <typename Handler>
  void async_shutdown(Handler&& handler) {
    tls_->async_shutdown(std::forward<Handler>(handler));
  }

  // These two functions type-erase the handler, so that the TLS and TCP code is compiled once and not per handler type.
  template <typename Buffers, typename Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    read_some({boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)},
              Done(std::forward<Handler>(handler)));
  }
  template <typename Buffers, typename Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write_some({boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)},
               Done(std::forward<Handler>(handler)));
  }

 private:
  using Done = std::move_only_function<void(const boost::system::error_code&, std::size_t)>;
  void read_some(std::vector<boost::asio::mutable_buffer> buffers, Done done);
  void write_some(std::vector<boost::asio::const_buffer> buffers, Done done);

  /// The TLS context that was current when the client connected. Holding it keeps it alive if the certificate is
  /// reloaded.
  std::shared_ptr<boost::asio::ssl::context> certificate_;
  boost::beast::tcp_stream tcp_;
  std::optional<boost::asio::ssl::stream<boost::beast::tcp_stream&>> tls_;
};

}  // namespace kimberlite::api
