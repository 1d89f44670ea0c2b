#include "node/commands/local_request.h"

#include <openssl/ssl.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <chrono>
#include <cstddef>

#include "node/api/server_certificate.h"
#include "proto/base/host_port.h"

namespace kimberlite {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;

template <typename Stream>
LocalResponse get_path(const std::string& path, Stream& stream, boost::beast::tcp_stream& connection,
                       asio::io_context& context) {
  http::request<http::string_body> request{http::verb::get, path, 11};
  request.set(http::field::host, "localhost");
  http::response<http::string_body> response;
  boost::beast::flat_buffer buffer;
  boost::system::error_code error = asio::error::timed_out;
  http::async_write(stream, request, [&](const boost::system::error_code& unsent, std::size_t) {
    if (unsent) return;
    http::async_read(stream, buffer, response,
                     [&](const boost::system::error_code& unread, std::size_t) { error = unread; });
  });
  context.run();
  connection.close();
  return error ? LocalResponse() : LocalResponse{response.result(), response.body()};
}

}  // namespace

LocalResponse fetch_from_node(const runtime::Configuration& configuration, const std::string& path) {
  constexpr std::chrono::seconds kTimeout{10};
  const auto address = parse_host_port(configuration.listen_http, "listen.http");
  if (!address) return {};
  const bool everywhere = address->host == "0.0.0.0" || address->host == "::";
  asio::io_context context;
  boost::system::error_code error;
  const auto endpoints = asio::ip::tcp::resolver(context).resolve(everywhere ? "localhost" : address->host,
                                                                  std::to_string(address->port), error);
  if (error) return {};
  // Skips TLS verification: this is a health check of the local node.
  asio::ssl::context tls(asio::ssl::context::tls_client);
  asio::ssl::stream<boost::beast::tcp_stream> stream(context, tls);
  boost::beast::tcp_stream& connection = stream.next_layer();
  connection.expires_after(kTimeout);
  connection.connect(endpoints, error);
  if (error) return {};
  if (configuration.tls_certificate_file.empty()) return get_path(path, connection, connection, context);
  stream.handshake(asio::ssl::stream_base::client, error);
  if (error) return {};
  LocalResponse response = get_path(path, stream, connection, context);
  response.certificate = api::fingerprint_of(SSL_get0_peer_certificate(stream.native_handle()));
  return response;
}

}  // namespace kimberlite
