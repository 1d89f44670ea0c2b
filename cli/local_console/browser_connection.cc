#include "cli/local_console/browser_connection.h"

#include <boost/asio/buffer.hpp>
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
constexpr int kDrainedPiecesMax = 256;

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

bool BrowserConnection::write(ConsoleResponse response) {
  response.keep_alive(false);
  response.prepare_payload();
  if (!sends_body_) response.body().clear();
  return !run_with_timeout([&](auto done) { http::async_write(stream_, response, done); });
}

bool BrowserConnection::begin_chunked(ConsoleResponseHead head) {
  head.keep_alive(false);
  head.chunked(true);
  http::response_serializer<http::empty_body> serializer(head);
  return !run_with_timeout([&](auto done) { http::async_write_header(stream_, serializer, done); });
}

bool BrowserConnection::write_chunk(std::string_view bytes) {
  if (!sends_body_) return true;
  const auto chunk = http::make_chunk(boost::asio::const_buffer(bytes.data(), bytes.size()));
  return !run_with_timeout([&](auto done) { boost::asio::async_write(stream_, chunk, done); });
}

bool BrowserConnection::end_chunked() {
  if (!sends_body_) return true;
  return !run_with_timeout([&](auto done) { boost::asio::async_write(stream_, http::make_chunk_last(), done); });
}

void BrowserConnection::drain() {
  error_code ignored;
  stream_.socket().shutdown(boost::asio::ip::tcp::socket::shutdown_send, ignored);
  std::string piece(kDrainedPieceBytes, '\0');
  const auto read = [&](auto done) { stream_.async_read_some(boost::asio::buffer(piece), done); };
  for (int pieces = 0; pieces < kDrainedPiecesMax && !run_with_timeout(read); ++pieces) continue;
}

}  // namespace kimberlite::cli
