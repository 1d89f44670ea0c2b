#include "cli/nodes/node_connection.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/ssl/host_name_verification.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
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

Result<void> NodeConnection::connect(const HttpAuthority& server, const std::optional<WebProxy>& proxy,
                                     std::int64_t timeout_ms) {
  const HttpAuthority& first_hop = proxy ? proxy->server : server;
  error_code error;
  boost::asio::ip::tcp::resolver resolver(io_);
  const auto endpoints = resolver.resolve(first_hop.host, first_hop.port, error);
  expires_after(timeout_ms);
  if (!error) {
    run_to_completion(io_, error, [&](auto done) {
      stream_.async_connect(endpoints, [done](const error_code& outcome, const auto&) { done(outcome, 0); });
    });
  }
  const std::string problem = error ? error.message() : proxy ? open_tunnel(server, *proxy) : "";
  if (problem.empty()) return {};
  const std::string route = proxy ? " through the web proxy " + proxy->server.to_string() : "";
  return fail(Reason::UNAVAILABLE, server.to_string(), "cannot connect" + route + ": " + problem);
}

std::string NodeConnection::open_tunnel(const HttpAuthority& server, const WebProxy& proxy) {
  namespace http = boost::beast::http;
  http::request<http::empty_body> request(http::verb::connect, server.to_string(), 11);
  request.set(http::field::host, server.to_string());
  if (!proxy.authorization.empty()) request.set(http::field::proxy_authorization, proxy.authorization);
  error_code error;
  http::write(*this, request, error);
  // Whatever a gRPC server sends before the client speaks is lost with this buffer, so only a probe may reach one.
  boost::beast::flat_buffer buffer;
  http::response_parser<http::empty_body> parser;
  parser.skip(true);
  if (!error) http::read(*this, buffer, parser, error);
  if (error) return error.message();
  const unsigned status = parser.get().result_int();
  if (status / 100 == 2) return "";
  return "the proxy responded with HTTP status " + std::to_string(status) +
         (parser.get().result() == http::status::proxy_authentication_required
              ? ". Put your user name and password into the variable, as in http://USER:PASSWORD@HOST:PORT."
              : ". Check that the node is running and that the proxy allows CONNECT to this port, or list the node in "
                "no_proxy.");
}

Result<void> NodeConnection::open(const HttpAuthority& server, const std::string& tls, std::int64_t timeout_ms) {
  const HttpAuthority target{server.host, !server.port.empty() ? server.port : tls.empty() ? "80" : "443"};
  TRY(connect(target, proxy_for(target), timeout_ms));
  error_code error;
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
