#include "cli/local_console/browser_connection.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/http/chunk_encode.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/read.hpp>
#include <chrono>
#include <string>
#include <utility>

namespace kimberlite::cli {

namespace http = boost::beast::http;
using boost::system::error_code;

namespace {

constexpr std::size_t kRequestHeadBytesMax = 16 * 1024;
/// Timeout for reading a request and for writing each chunk. Browsers also open speculative connections that stay idle.
constexpr std::chrono::seconds kBrowserTimeout{30};

constexpr std::size_t kDrainedPieceBytes = 64 * 1024;
/// Covers twice the largest document, so that the browser also gets the refusal of a file that is somewhat too large.
constexpr int kDrainedPiecesMax = 1024;

std::string text_of_head(const http::response_header<>& head) {
  return boost::beast::buffers_to_string(http::fields::writer(head, head.version(), head.result_int()).get());
}

}  // namespace

DeadlineSocket& BrowserConnection::timed() {
  socket_.expires_after(kBrowserTimeout);
  return socket_;
}

bool BrowserConnection::write_bytes(std::string_view bytes) {
  error_code error;
  boost::asio::write(timed(), boost::asio::buffer(bytes), error);
  return !error;
}

const ConsoleRequest& BrowserConnection::read_head(error_code& error) {
  parser_.header_limit(kRequestHeadBytesMax);
  parser_.body_limit(boost::none);
  http::read_header(timed(), buffer_, parser_, error);
  sends_body_ = parser_.get().method() != http::verb::head;
  return parser_.get();
}

ConsoleRequest BrowserConnection::read_body(std::size_t bytes_max, error_code& error) {
  // Beast checked Content-Length when it read the headers, before this limit was set, so check it again below.
  parser_.body_limit(bytes_max);
  if (parser_.content_length().value_or(0) > bytes_max)
    error = http::error::body_limit;
  else
    http::read(timed(), buffer_, parser_, error);
  return parser_.release();
}

std::optional<std::uint64_t> BrowserConnection::content_length() const {
  const auto length = parser_.content_length();
  return length ? std::optional(*length) : std::nullopt;
}

Result<std::string> BrowserConnection::read_piece(std::size_t bytes) {
  std::string piece(bytes, '\0');
  // The start of the body may have arrived together with the headers.
  const std::size_t buffered = boost::asio::buffer_copy(boost::asio::buffer(piece), buffer_.data());
  buffer_.consume(buffered);
  error_code error;
  boost::asio::read(timed(), boost::asio::buffer(piece) + buffered, error);
  if (error)
    return fail(Reason::BAD_REQUEST, "body", "the browser did not send the whole file (" + error.message() + ")",
                "Try again.");
  return piece;
}

bool BrowserConnection::write(ConsoleResponse response) {
  response.keep_alive(false);
  response.prepare_payload();
  return write_bytes(text_of_head(response) + (sends_body_ ? response.body() : ""));
}

bool BrowserConnection::begin_stream(ConsoleResponseHead head) {
  head.keep_alive(false);
  is_chunked_ = !head.has_content_length();
  if (is_chunked_) head.chunked(true);
  return write_bytes(text_of_head(head));
}

bool BrowserConnection::write_piece(std::string_view bytes) {
  if (!sends_body_) return true;
  if (!is_chunked_) return write_bytes(bytes);
  return write_bytes(boost::beast::buffers_to_string(http::make_chunk(boost::asio::buffer(bytes))));
}

bool BrowserConnection::end_stream() {
  if (!sends_body_ || !is_chunked_) return true;
  return write_bytes(boost::beast::buffers_to_string(http::make_chunk_last()));
}

void BrowserConnection::drain() {
  error_code error;
  socket_.shutdown(boost::asio::ip::tcp::socket::shutdown_send, error);
  std::string piece(kDrainedPieceBytes, '\0');
  for (int pieces = 0; pieces < kDrainedPiecesMax && !error; ++pieces)
    boost::asio::read(timed(), boost::asio::buffer(piece), error);
}

}  // namespace kimberlite::cli
