#include "cli/nodes/node_connection.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/ssl/host_name_verification.hpp>
#include <chrono>
#include <utility>

#include "cli/home/home.h"

namespace kimberlite::cli {

namespace ssl = boost::asio::ssl;
using boost::system::error_code;

namespace {

// Runs one asynchronous operation to completion, because Beast's timeouts do not apply to synchronous operations.
// Returns the number of bytes transferred.
template <typename Start>
std::size_t run_to_completion(boost::asio::io_context& io, error_code& error, const Start& start) {
  std::size_t moved = 0;
  start([&](const error_code& outcome, std::size_t bytes) {
    error = outcome;
    moved = bytes;
  });
  io.restart();
  io.run();
  return moved;
}

}  // namespace

Result<void> NodeConnection::open(const HttpAuthority& server, const std::string& tls, std::int64_t timeout_ms) {
  const std::string port = !server.port.empty() ? server.port : tls.empty() ? "80" : "443";
  error_code error;
  boost::asio::ip::tcp::resolver resolver(io_);
  const auto endpoints = resolver.resolve(server.host, port, error);
  expires_after(timeout_ms);
  if (!error) {
    run_to_completion(io_, error, [&](auto done) {
      stream_.async_connect(endpoints, [done](const error_code& outcome, const auto&) { done(outcome, 0); });
    });
  }
  if (error) return fail(Reason::UNAVAILABLE, server.to_string(), "cannot connect: " + error.message());
  expires_after(timeout_ms);
  if (!tls.empty()) error = start_tls(server.host, tls);
  if (!error) return {};
  std::string message = "cannot establish a TLS connection: " + error.message();
  // Unlike a timeout, an error in the TLS protocol persists until the user changes something.
  if (error.category() == boost::asio::error::get_ssl_category())
    message += ". Check that this port uses TLS, and that --tls or client.toml names the CA of the node's certificate.";
  return fail(Reason::UNAVAILABLE, server.to_string(), std::move(message));
}

void NodeConnection::expires_after(std::int64_t timeout_ms) {
  stream_.expires_after(std::chrono::milliseconds(timeout_ms));
}

std::size_t NodeConnection::read(const std::vector<boost::asio::mutable_buffer>& buffers, error_code& error) {
  return run_to_completion(io_, error, [&](auto done) {
    encrypted_ ? encrypted_->async_read_some(buffers, done) : stream_.async_read_some(buffers, done);
  });
}

std::size_t NodeConnection::write(const std::vector<boost::asio::const_buffer>& buffers, error_code& error) {
  return run_to_completion(io_, error, [&](auto done) {
    encrypted_ ? encrypted_->async_write_some(buffers, done) : stream_.async_write_some(buffers, done);
  });
}

// Performs the TLS handshake, and verifies that the certificate matches `host` and is signed by a CA that `tls` trusts.
error_code NodeConnection::start_tls(const std::string& host, const std::string& tls) {
  error_code error;
  if (tls == kSystemTrust)
    trusted_.set_default_verify_paths(error);
  else
    trusted_.load_verify_file(tls, error);
  if (error) return error;
  encrypted_.emplace(stream_, trusted_);
  encrypted_->set_verify_mode(ssl::verify_peer, error);
  encrypted_->set_verify_callback(ssl::host_name_verification(host), error);
  std::string server_name = host;  // Server Name Indication (SNI)
  SSL_ctrl(encrypted_->native_handle(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, server_name.data());
  run_to_completion(io_, error, [&](auto done) {
    encrypted_->async_handshake(ssl::stream_base::client, [done](const error_code& outcome) { done(outcome, 0); });
  });
  return error;
}

}  // namespace kimberlite::cli
