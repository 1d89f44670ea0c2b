#include "cli/local_console/node_relay.h"

#include <algorithm>
#include <boost/asio/ssl/error.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/write.hpp>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "cli/local_console/response_filter.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/http_put.h"
#include "cli/nodes/node_connection.h"
#include "proto/base/http_url.h"
#include "proto/base/json_object.h"
#include "proto/base/release.h"
#include "proto/messages/document.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;
using boost::system::error_code;
using ResponseParser = http::response_parser<http::buffer_body>;

constexpr std::uint32_t kHeadBytesMax = 16 * 1024;
constexpr std::size_t kRelayPieceBytes = 64 * 1024;
constexpr std::size_t kStatusBytesMax = 4 * 1024 * 1024;
/// Timeout for receiving the response headers. A node processes a request for at most 10 seconds.
constexpr std::int64_t kHeadTimeoutMs = 30'000;
/// Timeout for each read of the body. A node's event stream sends data at least every 15 seconds.
constexpr std::int64_t kIdleTimeoutMs = 60'000;

/// Every page begins with this request, so the local console checks the node's release in the response.
bool is_status_request(const ConsoleRequest& request) {
  return request.method() == http::verb::get && request.target() == "/v1/status";
}

/// Returns the request to send to the node: the browser's method, target and body, with only the necessary headers.
ConsoleRequest make_upstream_request(const HttpAuthority& node, const ConsoleRequest& request) {
  ConsoleRequest upstream(request.method(), request.target(), 11);
  upstream.set(http::field::host, node.to_string());
  upstream.set(http::field::user_agent, "kimberlite-desk/" + std::string(release_version()));
  upstream.keep_alive(false);
  for (const http::field field : {http::field::accept, http::field::authorization, http::field::content_type})
    if (const auto value = request[field]; !value.empty()) upstream.set(field, value);
  if (const auto last = request["Last-Event-ID"]; !last.empty()) upstream.set("Last-Event-ID", last);
  if (is_document_request(request)) {
    if (const auto range = request[http::field::range]; !range.empty()) upstream.set(http::field::range, range);
  } else if (!is_status_request(request) &&
             request[http::field::accept_encoding].find("gzip") != boost::beast::string_view::npos) {
    upstream.set(http::field::accept_encoding, "gzip");
  }
  upstream.body() = request.body();
  upstream.prepare_payload();
  return upstream;
}

std::unexpected<Error> unreadable(const std::string& why) {
  return fail(Reason::UNAVAILABLE, "node",
              "the node sent no readable response (" + why +
                  "). Contact the node's operator, or choose another node with --node.");
}

/// Reads the headers of the final response, skipping interim (1xx) responses.
Result<void> read_head(NodeConnection& node, boost::beast::flat_buffer& buffer, std::optional<ResponseParser>& parser,
                       bool has_body) {
  node.expires_after(kHeadTimeoutMs);
  for (int interim = 0; interim <= kHttpInterimResponsesMax; ++interim) {
    parser.emplace();
    parser->header_limit(kHeadBytesMax);
    parser->body_limit(boost::none);  // The body is streamed, not buffered.
    parser->skip(!has_body);
    error_code error;
    http::read_header(node, buffer, *parser, error);
    if (error) return unreadable(error.message());
    if (parser->get().result_int() / 100 != 1) return {};
  }
  return unreadable("too many interim responses");
}

/// Passes the body to `on_piece`, until it ends or `should_end` returns true. Returns false if the connection fails or
/// `on_piece` returns false.
bool read_body(NodeConnection& node, boost::beast::flat_buffer& buffer, ResponseParser& parser,
               const std::function<bool(std::string_view)>& on_piece, const std::function<bool()>& should_end) {
  std::string piece(kRelayPieceBytes, '\0');
  buffer.reserve(kRelayPieceBytes);  // Otherwise Beast reads 512 bytes at a time.
  while (!parser.is_done() && !should_end()) {
    parser.get().body() = {.data = piece.data(), .size = piece.size(), .more = true};
    node.expires_after(kIdleTimeoutMs);
    error_code error;
    http::read_some(node, buffer, parser, error);
    const std::size_t bytes = piece.size() - parser.get().body().size;
    if (bytes > 0 && !on_piece(std::string_view(piece).substr(0, bytes))) return false;
    // Nodes close a TLS stream without sending close_notify.
    if (error == boost::asio::ssl::error::stream_truncated && parser.need_eof()) break;
    if (error && error != http::error::need_buffer) return false;
  }
  return true;
}

void relay_body(NodeConnection& node, boost::beast::flat_buffer& buffer, ResponseParser& parser,
                BrowserConnection& browser, const std::function<bool()>& superseded) {
  const bool is_stream = parser.get()[http::field::content_type].starts_with("text/event-stream");
  const auto write = [&](std::string_view piece) { return browser.write_piece(piece); };
  if (read_body(node, buffer, parser, write, [&] { return is_stream && superseded(); })) browser.end_stream();
}

/// Returns the body of the node's status. Fails with RELEASE_TOO_OLD or UNAVAILABLE.
Result<std::string> read_status(NodeConnection& node, const HttpAuthority& name, boost::beast::flat_buffer& buffer,
                                ResponseParser& parser) {
  std::string body;
  const auto append = [&](std::string_view piece) { return body.append(piece).size() <= kStatusBytesMax; };
  if (!read_body(node, buffer, parser, append, [] { return false; }))
    return unreadable("its status is incomplete or too long");
  TRY(check_release_in_status(body, name.to_string()));
  return body;
}

/// Relays the request to one node, and returns true. If the node responds with 503 and the callback `may_retry` returns
/// true, sends the browser nothing and returns false, so that the caller can try another node.
Result<bool> relay_to_node(NodeConnection& node, const HttpAuthority& name, const ConsoleRequest& request,
                           BrowserConnection& browser, const std::function<bool()>& may_retry,
                           const std::function<bool()>& superseded) {
  const ConsoleRequest upstream = make_upstream_request(name, request);
  error_code error;
  node.expires_after(kIdleTimeoutMs);
  http::write(node, upstream, error);
  if (error) return unreadable(error.message());
  boost::beast::flat_buffer buffer;
  std::optional<ResponseParser> parser;
  TRY(read_head(node, buffer, parser, request.method() != http::verb::head));
  if (parser->get().result() == http::status::service_unavailable && may_retry()) return false;
  const auto length = parser->content_length();
  TRY_ASSIGN(const auto head,
             is_document_request(request)
                 ? document_head_for_browser(parser->get(), length ? std::optional(*length) : std::nullopt)
                 : head_for_browser(parser->get()));
  if (is_status_request(request)) {
    TRY_ASSIGN(const auto status, read_status(node, name, buffer, *parser));
    if (browser.begin_stream(head) && (status.empty() || browser.write_piece(status))) browser.end_stream();
  } else if (browser.begin_stream(head)) {
    relay_body(node, buffer, *parser, browser, superseded);
  }
  return true;
}

/// Calls relay_to_node() for the first reachable node, starting at index `first`.
Result<bool> relay_to_first_reachable(const ConsoleNodes& nodes, std::size_t first, const ConsoleRequest& request,
                                      BrowserConnection& browser, const std::function<bool()>& may_retry,
                                      const std::function<bool()>& superseded) {
  Error why{Reason::UNAVAILABLE, "node", "no node has a valid HTTP address. Set one in client.toml or with --http."};
  for (std::size_t step = 0; step < nodes.addresses.size(); ++step) {
    const NodeAddress& address = nodes.addresses[(first + step) % nodes.addresses.size()];
    const auto server = parse_http_authority(address.http);
    if (!server) continue;
    NodeConnection node;
    if (const auto opened = node.open(*server, address.tls, nodes.timeout_ms); opened)
      return relay_to_node(node, *server, request, browser, may_retry, superseded);
    else
      why = opened.error();
  }
  return std::unexpected(why);
}

}  // namespace

Result<void> relay(NodeSelector& selector, const ConsoleRequest& request, BrowserConnection& browser) {
  // An office's private notes are stored only at its own node, which is the first. Request them there even if that node
  // is not ready, and never send them to another.
  if (request.target().starts_with("/v1/office-notes")) return relay_only_to(selector.nodes(), 0, request, browser);
  std::size_t chosen = selector.selected();
  const auto superseded = [&] { return selector.selected() != chosen; };
  const auto chooses_another = [&] {
    const std::size_t before = chosen;
    chosen = selector.select_again();
    return chosen != before;
  };
  TRY_ASSIGN(const auto relayed,
             relay_to_first_reachable(selector.nodes(), chosen, request, browser, chooses_another, superseded));
  if (!relayed)
    TRY(relay_to_first_reachable(selector.nodes(), chosen, request, browser, [] { return false; }, superseded));
  return {};
}

Result<void> relay_only_to(const ConsoleNodes& nodes, std::size_t index, const ConsoleRequest& request,
                           BrowserConnection& browser) {
  const auto never = [] { return false; };
  TRY(relay_to_first_reachable({{nodes.addresses.at(index)}, nodes.timeout_ms}, 0, request, browser, never, never));
  return {};
}

bool is_document_request(const ConsoleRequest& request) {
  return std::string(request.target()).starts_with(kDocumentPathPrefix);
}

Result<void> relay_upload(NodeSelector& selector, const ConsoleRequest& head, BrowserConnection& browser) {
  const auto bytes = browser.content_length();
  if (!bytes)
    return fail(Reason::BAD_REQUEST, "Content-Length", "the upload does not state its size. Send this header.");
  TRY(check_document_size(*bytes));
  if (head.count(http::field::expect) > 0) browser.write_piece("HTTP/1.1 100 Continue\r\n\r\n");
  std::uint64_t unread = *bytes;
  const auto read_piece = [&] {
    const std::uint64_t size = std::min<std::uint64_t>(unread, kRelayPieceBytes);
    unread -= size;
    return browser.read_piece(size);
  };
  // The node would refuse a key file too, but the key would then have left this machine.
  static_assert(kRelayPieceBytes >= kDocumentHeadBytes);
  TRY_ASSIGN(std::string first, read_piece());
  TRY(check_not_a_key_file(first));
  const PutRequest request{
      .target = std::string(head.target()),
      .authorization = std::string(head[http::field::authorization]),
      .bytes = *bytes,
      .next_piece = [&]() -> Result<std::string> { return first.empty() ? read_piece() : std::exchange(first, {}); }};
  TRY_ASSIGN(auto put, http_put(selector.nodes().addresses.at(selector.selected()), kHeadTimeoutMs, request));
  http::response_header<> status;
  status.result(put.status);
  status.set(http::field::content_type, "application/json");
  TRY_ASSIGN(auto safe, head_for_browser(status));
  browser.write(ConsoleResponse(std::move(safe.base()), std::move(put.body)));
  return {};
}

Result<boost::json::object> post_json(const NodeAddress& node, std::int64_t timeout_ms, const std::string& target,
                                      const std::string& authorization, const boost::json::object& body) {
  const auto server = parse_http_authority(node.http);
  if (!server) return unreadable("it has no valid HTTP address");
  NodeConnection connection;
  TRY(connection.open(*server, node.tls, timeout_ms));
  ConsoleRequest request(http::verb::post, target, 11, boost::json::serialize(body));
  request.set(http::field::authorization, authorization);
  request.set(http::field::content_type, "application/json");
  connection.expires_after(kHeadTimeoutMs);
  error_code error;
  http::write(connection, make_upstream_request(*server, request), error);
  boost::beast::flat_buffer buffer;
  ConsoleResponse response;
  if (!error) http::read(connection, buffer, response, error);
  if (error) return unreadable(error.message());
  auto object = parse_object(response.body(), "response");
  if (object && response.result() == http::status::ok) return object;
  return unreadable(object ? text_at(*object, "message") : object.error().message);
}

}  // namespace kimberlite::cli
