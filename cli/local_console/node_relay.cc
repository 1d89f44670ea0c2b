#include "cli/local_console/node_relay.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/http/http_client.h"
#include "cli/local_console/response_filter.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/http_put.h"
#include "proto/base/release.h"
#include "proto/messages/document.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;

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
HttpRequest make_upstream_request(const ConsoleRequest& request) {
  HttpRequest upstream{.method = std::string(request.method_string()),
                       .target = std::string(request.target()),
                       .headers = {{"User-Agent", "kimberlite-desk/" + std::string(release_version())}},
                       .body = request.body(),
                       .head_timeout_ms = kHeadTimeoutMs,
                       .body_timeout_ms = kIdleTimeoutMs};
  const auto pass_on = [&](const char* name) {
    if (const auto value = request[name]; !value.empty()) upstream.headers.emplace_back(name, std::string(value));
  };
  for (const char* name : {"Accept", "Authorization", "Content-Type", "Last-Event-ID"}) pass_on(name);
  if (is_document_request(request)) {
    pass_on("Range");
  } else if (!is_status_request(request) &&
             request[http::field::accept_encoding].find("gzip") != boost::beast::string_view::npos) {
    upstream.headers.emplace_back("Accept-Encoding", "gzip");
  }
  return upstream;
}

/// Returns the error for a response that is absent or incomplete. REQUIRES: `response` has a failure.
std::unexpected<Error> failure_of(const HttpResponse& response) {
  if (!response.was_sent) return std::unexpected(*response.failure);
  return fail(Reason::UNAVAILABLE, "node",
              "the node sent no readable response (" + response.failure->message.text() + ")",
              "Contact the node's operator, or choose another node with --node.");
}

/// Returns the headers for the browser, or the error of response_filter.h.
Result<ConsoleResponseHead> filtered_head(const ConsoleRequest& request, const HttpResponse& response) {
  http::response_header<> head;
  head.result(response.status);
  for (const auto& [name, value] : response.headers) head.insert(name, value);
  if (!is_document_request(request)) return head_for_browser(head);
  std::uint64_t length = 0;
  const bool has_length = absl::SimpleAtoi(response.header("Content-Length"), &length);
  return document_head_for_browser(head, has_length ? std::optional(length) : std::nullopt);
}

/// One request of the browser on its way to a node.
struct RelayedRequest {
  const ConsoleRequest& request;
  BrowserConnection& browser;
  std::function<bool()> may_retry;   ///< returns whether a response with the status 503 should be discarded
  std::function<bool()> superseded;  ///< returns whether an event stream should end
  bool was_sent{};                   ///< whether a node may have received it
};

/// Relays the request to one node, and returns true. If the node responds with 503 and `may_retry` returns true, sends
/// the browser nothing and returns false, so that the caller can try another node.
Result<bool> relay_to_node(const NodeAddress& node, std::int64_t timeout_ms, RelayedRequest& relayed) {
  BrowserConnection& browser = relayed.browser;
  const bool is_status = is_status_request(relayed.request);
  bool should_retry = false;
  bool is_stream = false;
  std::optional<Result<ConsoleResponseHead>> head;
  HttpRequest upstream = make_upstream_request(relayed.request);
  upstream.on_head = [&](const HttpResponse& response) {
    should_retry = response.status == static_cast<unsigned>(http::status::service_unavailable) && relayed.may_retry();
    if (should_retry) return false;
    is_stream = response.header("Content-Type").starts_with("text/event-stream");
    head = filtered_head(relayed.request, response);
    return head->has_value() && (is_status || browser.begin_stream(**head));
  };
  upstream.response_bytes_max = is_status ? kStatusBytesMax : std::numeric_limits<std::uint64_t>::max();
  upstream.may_trickle = !is_status;
  if (!is_status) {
    upstream.on_piece = [&](HttpResponse&, std::string_view piece) {
      return browser.write_piece(piece) && !(is_stream && relayed.superseded());
    };
  }
  const HttpResponse response = HttpClient(node.http, node.tls, timeout_ms).send(std::move(upstream));
  relayed.was_sent = response.was_sent;
  if (should_retry) return false;
  if (head && !*head) return std::unexpected(head->error());
  if (!head || (is_status && response.failure)) return failure_of(response);
  if (is_status) {
    TRY(check_release_in_status(response.body, node.http));
    if (!browser.begin_stream(**head) || (!response.body.empty() && !browser.write_piece(response.body))) return true;
  }
  // The browser must notice a truncated response, but an event stream has no proper end.
  if (!response.failure || is_stream) browser.end_stream();
  return true;
}

/// Calls relay_to_node() for the first reachable node, starting at index `first`.
Result<bool> relay_to_first_reachable(const ConsoleNodes& nodes, std::size_t first, RelayedRequest relayed) {
  std::vector<NodeAddress> addresses = nodes.addresses;
  std::ranges::rotate(addresses, addresses.begin() + static_cast<std::ptrdiff_t>(first));
  std::erase_if(addresses, [](const NodeAddress& node) { return node.http.empty(); });
  if (addresses.empty())
    return fail(Reason::UNAVAILABLE, "node", "no node has an HTTP address", "Set one in client.toml or with --http.");
  return try_nodes<bool>(
      addresses, {.kind = {NodePort::kHttp, nodes.timeout_ms},
                  .call = [&](const NodeAddress& node) { return relay_to_node(node, nodes.timeout_ms, relayed); },
                  .rank = [&](const Result<bool>&) { return relayed.was_sent ? kDefinite : 1; }});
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
             relay_to_first_reachable(selector.nodes(), chosen, {request, browser, chooses_another, superseded}));
  if (!relayed)
    TRY(relay_to_first_reachable(selector.nodes(), chosen, {request, browser, [] { return false; }, superseded}));
  return {};
}

Result<void> relay_only_to(const ConsoleNodes& nodes, std::size_t index, const ConsoleRequest& request,
                           BrowserConnection& browser) {
  const auto never = [] { return false; };
  TRY(relay_to_first_reachable({{nodes.addresses.at(index)}, nodes.timeout_ms}, 0, {request, browser, never, never}));
  return {};
}

bool is_document_request(const ConsoleRequest& request) {
  return std::string(request.target()).starts_with(kDocumentPathPrefix);
}

Result<void> relay_upload(NodeSelector& selector, const ConsoleRequest& head, BrowserConnection& browser) {
  const auto bytes = browser.content_length();
  if (!bytes)
    return fail(Reason::BAD_REQUEST, "Content-Length", "the upload does not state its size", "Send this header.");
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

}  // namespace kimberlite::cli
