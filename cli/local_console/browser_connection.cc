#include "cli/local_console/browser_connection.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/chunk_encode.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/serializer.hpp>
#include <boost/beast/http/write.hpp>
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

}  // namespace

// Runs one asynchronous operation to completion, because Beast's timeouts do not apply to synchronous operations.
template <typename Start>
error_code BrowserConnection::run_with_timeout(const Start& start) {
  error_code outcome;
  stream_.expires_after(kBrowserTimeout);
  start([&](const error_code& error, std::size_t) { outcome = error; });
  io_.restart();
  io_.run();
  return outcome;
}

const ConsoleRequest& BrowserConnection::read_head(error_code& error) {
  parser_.header_limit(kRequestHeadBytesMax);
  parser_.body_limit(boost::none);
  error = run_with_timeout([&](auto done) { http::async_read_header(stream_, buffer_, parser_, done); });
  sends_body_ = parser_.get().method() != http::verb::head;
  return parser_.get();
}

ConsoleRequest BrowserConnection::read_body(std::size_t bytes_max, error_code& error) {
  // Beast checked Content-Length when it read the headers, before this limit was set, so check it again below.
  parser_.body_limit(bytes_max);
  if (parser_.content_length().value_or(0) > bytes_max)
    error = http::error::body_limit;
  else
    error = run_with_timeout([&](auto done) { http::async_read(stream_, buffer_, parser_, done); });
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
  const auto read = [&](auto done) { boost::asio::async_read(stream_, boost::asio::buffer(piece) + buffered, done); };
  if (const error_code error = run_with_timeout(read))
    return fail(Reason::BAD_REQUEST, "body", "the browser did not send the whole file (" + error.message() + ")",
                "Try again.");
  return piece;
}

bool BrowserConnection::write(ConsoleResponse response) {
  response.keep_alive(false);
  response.prepare_payload();
  if (!sends_body_) response.body().clear();
  return !run_with_timeout([&](auto done) { http::async_write(stream_, response, done); });
}

bool BrowserConnection::begin_stream(ConsoleResponseHead head) {
  head.keep_alive(false);
  is_chunked_ = !head.has_content_length();
  if (is_chunked_) head.chunked(true);
  http::response_serializer<http::empty_body> serializer(head);
  return !run_with_timeout([&](auto done) { http::async_write_header(stream_, serializer, done); });
}

bool BrowserConnection::write_piece(std::string_view bytes) {
  if (!sends_body_) return true;
  const boost::asio::const_buffer piece(bytes.data(), bytes.size());
  if (!is_chunked_) return !run_with_timeout([&](auto done) { boost::asio::async_write(stream_, piece, done); });
  const auto chunk = http::make_chunk(piece);
  return !run_with_timeout([&](auto done) { boost::asio::async_write(stream_, chunk, done); });
}

bool BrowserConnection::end_stream() {
  if (!sends_body_ || !is_chunked_) return true;
  return !run_with_timeout([&](auto done) { boost::asio::async_write(stream_, http::make_chunk_last(), done); });
}

void BrowserConnection::drain() {
  error_code ignored;
  stream_.socket().shutdown(boost::asio::ip::tcp::socket::shutdown_send, ignored);
  std::string piece(kDrainedPieceBytes, '\0');
  const auto read = [&](auto done) { boost::asio::async_read(stream_, boost::asio::buffer(piece), done); };
  for (int pieces = 0; pieces < kDrainedPiecesMax && !run_with_timeout(read); ++pieces) continue;
}

}  // namespace kimberlite::cli
