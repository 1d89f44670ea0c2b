#include "node/api/http/internal/http_request.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>

#include <algorithm>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "node/api/caller.h"
#include "node/api/http/http_handler.h"
#include "node/tables/query_result.h"
#include "proto/base/http_url.h"
#include "proto/base/percent_encoding.h"
#include "proto/keys/access_token.h"
#include "proto/messages/document.h"

namespace kimberlite::api {
namespace {

namespace http = boost::beast::http;
using boost::beast::iequals;

// Checks the Host header. HTTP/1.1 requires exactly one, even if the request target is a full URL. A node has no
// virtual hosts, so the value matters only for access control.
bool has_valid_host(const HttpRequest& request) {
  const auto lines = request.count(http::field::host);
  if (lines == 0) return request.version() < kHttp11;
  const auto host = request[http::field::host];
  return lines == 1 && (host.empty() || parse_http_authority({host.data(), host.size()}));
}

/// The path and the host name of a request.
struct RequestTarget {
  std::string path;
  std::string host;
};

// Parses a target of the form "/path" or "http://host/path". In the second form, the host overrides the Host header.
std::optional<RequestTarget> parse_target(const HttpRequest& request) {
  const std::string_view target(request.target().data(), request.target().size());
  const auto field = request[http::field::host];
  if (target.starts_with('/')) {
    auto named = parse_http_authority({field.data(), field.size()});
    return RequestTarget{std::string(target), named ? std::move(named->host) : ""};
  }
  auto url = parse_http_url(target);
  return url ? std::optional(RequestTarget{std::move(url->target), std::move(url->server.host)}) : std::nullopt;
}

bool is_forwarded(const HttpRequest& request) {
  return std::ranges::any_of(kProxyHeaders,
                             [&](std::string_view name) { return request.count({name.data(), name.size()}) > 0; });
}

// Returns true if a page of another origin sent the request, or if it uses HTTP/1.0. By default, nginx forwards
// requests in that version and without a header that declares the proxy.
bool may_be_relayed(const HttpRequest& request) {
  const auto site = request["Sec-Fetch-Site"];
  const std::string origin(request[http::field::origin]);
  const bool is_own_origin = origin.empty() || origin.ends_with("://" + std::string(request[http::field::host]));
  return request.version() < kHttp11 || !is_own_origin || !(site.empty() || site == "same-origin" || site == "none");
}

// Returns true if the parameters contain a zero weight such as ";q=0.0", which means that the coding is unacceptable.
bool has_zero_quality(const http::param_list& parameters) {
  return std::ranges::any_of(parameters, [](const auto& parameter) {
    return iequals(parameter.first, "q") && parameter.second.find_first_not_of("0.") == std::string_view::npos;
  });
}

// Returns whether the response may be compressed with gzip. Returns false if there is no Accept-Encoding header,
// because the client of release 0.1.0 cannot decompress responses.
bool accepts_gzip(const HttpRequest& request) {
  bool any = false;
  const auto [first, last] = request.equal_range(http::field::accept_encoding);
  for (auto line = first; line != last; ++line) {
    for (const auto& [coding, parameters] : http::ext_list(line->value())) {
      if (iequals(coding, "gzip") || iequals(coding, "x-gzip")) return !has_zero_quality(parameters);
      if (coding == "*") any = !has_zero_quality(parameters);
    }
  }
  return any;
}

std::string access_token_of(const HttpRequest& request) {
  const auto header = request[http::field::authorization];
  return std::string(bearer_token({header.data(), header.size()}));
}

/// Decodes the escapes in the path of an API request, because generated clients escape the ids that they put there. A
/// character that would change the target's structure, or that is not printable, stays escaped.
std::string with_decoded_path(const std::string& target) {
  if (!target.starts_with("/v1/")) return target;
  const std::size_t path_end = std::min(target.find('?'), target.size());
  const auto is_plain = [](char byte) { return absl::ascii_isgraph(byte) && !std::string_view("%?#").contains(byte); };
  return percent_decoded(std::string_view(target).substr(0, path_end), is_plain).append(target, path_end);
}

ApiResponse method_not_allowed(std::string_view path) {
  ApiResponse response = text_response(405,
                                       "this method is not allowed for this path; use GET or HEAD to read, or POST "
                                       "/v1/envelope to submit a signed envelope");
  response.headers.emplace_back("Allow", accepts_post(path)                      ? "GET, HEAD, POST"
                                         : path.starts_with(kDocumentPathPrefix) ? "GET, HEAD, PUT"
                                                                                 : "GET, HEAD");
  return response;
}

}  // namespace

std::expected<ApiRequest, ApiResponse> parse_request(const HttpRequest& request) {
  const auto refuse = [](unsigned status, std::string sentence) {
    return std::unexpected(text_response(status, std::move(sentence)));
  };
  if (!has_valid_host(request))
    return refuse(400, "the request must have exactly one valid Host header, such as Host: 192.0.2.7:7300");
  if (request.method() == http::verb::unknown) return refuse(501, "unknown HTTP method");
  auto parsed_target = parse_target(request);
  if (!parsed_target) return refuse(400, "the request target must begin with / or http://");
  parsed_target->path = with_decoded_path(parsed_target->path);
  const std::string_view path = std::string_view(parsed_target->path).substr(0, parsed_target->path.find('?'));
  const bool posts = request.method() == http::verb::post && accepts_post(path);
  const bool puts = request.method() == http::verb::put && path.starts_with(kDocumentPathPrefix);
  if (!posts && !puts && request.method() != http::verb::get && request.method() != http::verb::head)
    return std::unexpected(method_not_allowed(path));
  const std::string wait_header(tables::kWaitHeader);
  const std::string wait_text(request[wait_header]);
  std::uint32_t wait_ms = 0;
  if (!wait_text.empty() && !absl::SimpleAtoi(wait_text, &wait_ms))
    return refuse(400, "the header " + wait_header + " must be a whole number of milliseconds, such as 2000");
  return ApiRequest{.target = std::move(parsed_target->path),
                    .user_agent = std::string(request[http::field::user_agent]),
                    .accepts_gzip = accepts_gzip(request),
                    .caller = {.address = {},
                               .access_token = access_token_of(request),
                               .host = std::move(parsed_target->host),
                               .forwarded = is_forwarded(request),
                               .may_be_relayed = may_be_relayed(request)},
                    .forwarded_for = std::string(request["X-Forwarded-For"]),
                    .last_event_id = std::string(request["Last-Event-ID"]),
                    .table_wait_ms = std::min<std::int64_t>(wait_ms, kHttpWaitMs),
                    .is_post = posts,
                    .is_head = request.method() == http::verb::head,
                    .is_put = puts,
                    .range = std::string(request[http::field::range])};
}

}  // namespace kimberlite::api
