// One browser connection to the local console, carrying a single request and response. Every operation has a timeout,
// so that a slow client cannot hold a connection slot forever. Not thread-safe.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/deadline_socket.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Size limit of a request body, the same as a node's. Registers and documents have separate limits.
inline constexpr std::size_t kConsolePostBytesMax = 128 * 1024;

using ConsoleRequest = boost::beast::http::request<boost::beast::http::string_body>;
using ConsoleResponse = boost::beast::http::response<boost::beast::http::string_body>;
/// The status line and headers of a streamed response, which is chunked unless it has a Content-Length.
using ConsoleResponseHead = boost::beast::http::response<boost::beast::http::empty_body>;

class BrowserConnection {
 public:
  /// Returns the socket into which the server accepts the connection.
  boost::asio::ip::tcp::socket& socket() { return socket_; }

  /// Reads the request line and headers. Sets `error` if the input is not an HTTP request.
  const ConsoleRequest& read_head(boost::system::error_code& error);
  /// Reads the body and returns the whole request. Sets `error` to http::error::body_limit if the body exceeds
  /// `bytes_max`. REQUIRES: read_head() succeeded.
  ConsoleRequest read_body(std::size_t bytes_max, boost::system::error_code& error);
  /// Returns the request's Content-Length, or nullopt if it has none. REQUIRES: read_head() succeeded.
  [[nodiscard]] std::optional<std::uint64_t> content_length() const;
  /// Reads the next `bytes` of the body, as an alternative to read_body(). Fails with BAD_REQUEST if the browser has
  /// disconnected or timed out. REQUIRES: that much of content_length() is unread.
  Result<std::string> read_piece(std::size_t bytes);

  // The following methods send a response. Each returns false if the browser has disconnected or timed out.
  bool write(ConsoleResponse response);
  bool begin_stream(ConsoleResponseHead head);
  /// Before begin_stream(), sends the bytes unchanged, which an interim (1xx) response needs.
  bool write_piece(std::string_view bytes);
  /// Ends a streamed response. If this is not called, the browser treats a chunked response as truncated.
  bool end_stream();
  /// Reads and discards the rest of the request, because a browser does not read the response until it has finished
  /// sending.
  void drain();

 private:
  /// Returns the socket, with a new deadline for the next operation.
  DeadlineSocket& timed();
  bool write_bytes(std::string_view bytes);

  bool sends_body_ = true;  ///< false for a HEAD request
  bool is_chunked_ = false;
  boost::beast::flat_buffer buffer_;
  boost::beast::http::request_parser<boost::beast::http::string_body> parser_;
  boost::asio::io_context io_;
  DeadlineSocket socket_{io_};
};

}  // namespace kimberlite::cli
