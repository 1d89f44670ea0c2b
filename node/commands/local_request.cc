#include "node/commands/local_request.h"

#include <openssl/ssl.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <chrono>

#include "node/api/server_certificate.h"
#include "proto/base/deadline_socket.h"
#include "proto/base/host_port.h"

namespace kimberlite {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;

template <typename Stream>
LocalResponse get_path(const std::string& path, Stream& stream) {
  const std::string request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
  boost::system::error_code error;
  asio::write(stream, asio::buffer(request), error);
  if (error) return {};
  http::response<http::string_body> response;
  boost::beast::flat_buffer buffer;
  http::read(stream, buffer, response, error);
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
  asio::ssl::stream<DeadlineSocket> stream(context, tls);
  DeadlineSocket& connection = stream.next_layer();
  connection.expires_after(kTimeout);
  asio::connect(connection, endpoints, error);
  if (error) return {};
  if (configuration.tls_certificate_file.empty()) return get_path(path, connection);
  stream.handshake(asio::ssl::stream_base::client, error);
  if (error) return {};
  LocalResponse response = get_path(path, stream);
  response.certificate = api::fingerprint_of(SSL_get0_peer_certificate(stream.native_handle()));
  return response;
}

}  // namespace kimberlite
