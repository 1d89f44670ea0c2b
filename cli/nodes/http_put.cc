#include "cli/nodes/http_put.h"

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <utility>

#include "cli/nodes/http_get.h"
#include "cli/nodes/node_connection.h"
#include "proto/base/http_url.h"
#include "proto/base/release.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;

constexpr std::uint64_t kPutResponseBytesMax = 64 * 1024;
/// Extra time for the final response. The node first receives what is still buffered, and syncs the file to its disk.
constexpr std::int64_t kPutCompletionTimeoutMs = 60'000;

/// Reads the next final response. With `stops_at_continue`, also returns the interim response "100 Continue".
Result<PutResponse> read_put_response(NodeConnection& connection, boost::beast::flat_buffer& buffer,
                                      const std::string& address, bool stops_at_continue) {
  for (int interim = 0; interim <= kHttpInterimResponsesMax; ++interim) {
    http::response_parser<http::string_body> parser;
    parser.body_limit(kPutResponseBytesMax);
    boost::system::error_code error;
    http::read(connection, buffer, parser, error);
    if (error) return fail(Reason::UNAVAILABLE, address, "no response to the upload: " + error.message());
    const unsigned status = parser.get().result_int();
    if (status / 100 != 1 || (stops_at_continue && status == 100))
      return PutResponse{status, std::move(parser.get().body())};
  }
  return fail(Reason::UNAVAILABLE, address, "the server sent only interim (1xx) responses");
}

}  // namespace

Result<PutResponse> http_put(const NodeAddress& node, std::int64_t timeout_ms, const PutRequest& request) {
  const auto server = parse_http_authority(node.http);
  if (!server)
    return fail(Reason::UNAVAILABLE, "node",
                "the node has no valid HTTP address. Set one in client.toml or with --http.");
  NodeConnection connection;
  TRY(connection.open(*server, node.tls, timeout_ms));
  http::request<http::empty_body> head(http::verb::put, request.target, 11);
  head.set(http::field::host, server->to_string());
  head.set(http::field::user_agent, "kimberlite/" + std::string(release_version()));
  head.set(http::field::content_type, "application/octet-stream");
  head.set(http::field::expect, "100-continue");
  if (!request.authorization.empty()) head.set(http::field::authorization, request.authorization);
  head.content_length(request.bytes);
  head.keep_alive(false);
  http::request_serializer<http::empty_body> serializer(head);
  boost::system::error_code error;
  connection.expires_after(timeout_ms);
  http::write_header(connection, serializer, error);
  if (error) return fail(Reason::UNAVAILABLE, node.http, "cannot send the request: " + error.message());
  boost::beast::flat_buffer buffer;
  if (auto early = read_put_response(connection, buffer, node.http, true); !early || early->status != 100) return early;
  for (std::uint64_t sent = 0; sent < request.bytes && !error;) {
    TRY_ASSIGN(const std::string piece, request.next_piece());
    connection.expires_after(timeout_ms);
    sent += boost::asio::write(connection, boost::asio::buffer(piece), error);
  }
  // A node that refuses the file midway stops reading, so its response may be readable after a failed write.
  connection.expires_after(timeout_ms + kPutCompletionTimeoutMs);
  auto response = read_put_response(connection, buffer, node.http, false);
  if (!response && error) return fail(Reason::UNAVAILABLE, node.http, "the upload was interrupted: " + error.message());
  return response;
}

}  // namespace kimberlite::cli
