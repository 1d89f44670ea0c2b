#include "cli/nodes/http_get.h"

#include <absl/strings/match.h>

#include <boost/json.hpp>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/http/connection_advice.h"
#include "cli/http/http_client.h"
#include "cli/http/http_prefetch.h"
#include "node/tables/query_result.h"
#include "proto/base/civil_time.h"
#include "proto/base/gzip.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/base/reason.h"
#include "proto/base/release.h"
#include "proto/messages/document.h"
#include "proto/text/error_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

constexpr unsigned kHttpOk = 200;
constexpr unsigned kHttpKeyRefused = 403;
constexpr unsigned kHttpNotFound = 404;
constexpr unsigned kHttpGone = 410;
constexpr unsigned kHttpUriTooLong = 414;
constexpr unsigned kHttpTooManyRequests = 429;
constexpr unsigned kHttpHeadersTooLarge = 431;
constexpr unsigned kHttpServerErrorMin = 500;
constexpr std::size_t kErrorExcerptBytesMax = 400;

/// A node also uses the status 503 for errors that are not about its load, such as a missing document. A response
/// to HEAD has no body that names the reason, but a node that counts a document's copies has served the request.
bool signals_overload(const HttpResponse& response) {
  if (response.status != kHttpTooManyRequests && response.status < kHttpServerErrorMin) return false;
  const auto refusal = parse_error_body(response.body);
  return refusal ? refusal->reason == Reason::OVERLOADED : response.header(kCopiesHeader).empty();
}

/// REQUIRES: the request failed.
Error failure_with_advice(const HttpResponse& response) {
  Error failure = response.failure.value_or(Error());
  if (response.timed_out) failure.message.add_remedy(kTimeoutAdvice);
  return failure;
}

/// Reports `error` under the reason UNAVAILABLE, so that the caller may try another node.
std::unexpected<Error> unreadable_body(const std::string& url, const Error& error) {
  Explanation message = error.message.prefixed(std::string(reason_name(error.reason)) + " " + error.field + ": ");
  if (!message.has_own_remedy()) message.add_remedy(reason_remedy(error.reason));
  return fail(Reason::UNAVAILABLE, url, std::move(message));
}

Error error_of_status(const HttpResponse& response, const std::string& url) {
  if (auto refusal = parse_error_body(response.body)) return *std::move(refusal);
  if (response.status == kHttpNotFound || response.status == kHttpGone)
    return {Reason::NOT_FOUND, url, "the server has no resource at this URL",
            "Check the URL, or use another node or mirror."};
  if (response.status == kHttpUriTooLong || response.status == kHttpHeadersTooLarge)
    return {Reason::BAD_REQUEST, url.substr(0, url.find('?')), "the request is longer than the server accepts",
            "Shorten the search text or the conditions."};
  std::string message = "the server responded with HTTP status " + std::to_string(response.status);
  if (const std::string moved = response.header("Location"); response.status / 100 == 3 && !moved.empty())
    return {Reason::UNAVAILABLE, url,
            message + ", which redirects to " + printable(utf8_prefix(moved, kErrorExcerptBytesMax)),
            "The client follows no redirects. If you trust that address, use it instead."};
  // Quote the start of the body, which may explain the failure, for example that only members may read the log.
  std::string_view excerpt = utf8_prefix(response.body, kErrorExcerptBytesMax);
  while (!excerpt.empty() && static_cast<unsigned char>(excerpt.back()) <= ' ') excerpt.remove_suffix(1);
  if (!excerpt.empty()) message += ": " + printable(excerpt);
  return {response.status / 100 == 4 ? Reason::BAD_REQUEST : Reason::UNAVAILABLE, url,
          explanation_of_released_text(message)};
}

}  // namespace

std::optional<Error> parse_error_body(const std::string& body) {
  const auto error = parse_object(body, "");
  if (!error) return std::nullopt;
  const auto reason = reason_from_name(text_at(*error, "reason"));
  if (!reason) return std::nullopt;
  return Error{*reason, text_at(*error, "field"), explanation_in(*error)};
}

Result<void> check_release_in_status(const std::string& body, const std::string& address) {
  const auto status = parse_object(body, "");
  if (!status || !status->contains("software")) return {};
  return check_node_release(text_at(*status, "software"), address);
}

HttpGet::HttpGet(const std::string& host_port, std::int64_t timeout_ms, std::shared_ptr<const AccessKey> access_key,
                 std::string tls)
    : authority_(host_port),
      timeout_ms_(timeout_ms),
      access_key_(std::move(access_key)),
      client_(std::make_unique<HttpClient>(host_port, std::move(tls), timeout_ms)),
      prefetcher_(std::make_unique<HttpPrefetcher>(
          *client_,
          [this](const std::string& method, const std::string& target) { return make_request(method, target); },
          signals_overload)) {}

HttpGet::~HttpGet() = default;

Result<void> HttpGet::check_release() {
  TRY(fetch_status());
  return release_check_;
}

Result<std::string> HttpGet::participant() {
  TRY(fetch_status());
  return node_.value_or("");
}

Result<std::string> HttpGet::post(const std::string& target, std::string body) {
  TRY_ASSIGN(HttpRequest request, make_request("POST", target));
  request.headers.emplace_back("Content-Type", "application/json");
  request.body = std::move(body);
  return body_of(client_->send(std::move(request)), target);
}

Result<void> HttpGet::fetch_status() {
  if (node_) return {};
  if (unreported_failure_) return std::unexpected(*std::exchange(unreported_failure_, std::nullopt));
  const std::string target = "/v1/status";
  HttpResponse response = client_->send({.target = target, .headers = {{"Accept-Encoding", "gzip, identity"}}});
  if (response.failure && (response.status == 0 || response.timed_out))
    return std::unexpected(failure_with_advice(response));
  node_.emplace();
  const std::string body = body_of(std::move(response), target).value_or("{}");
  release_check_ = check_release_in_status(body, authority_);
  const boost::json::object fields = parse_object(body, "").value_or(boost::json::object());
  node_ = text_at(fields, "participant");
  if (const auto time = parse_time(text_at(fields, "ledger_time")); time && text_at(fields, "clock") == "wall")
    node_clock_ahead_ms_ = node_clock_ahead_ms(*time);
  return {};
}

Result<std::string> HttpGet::authorization() {
  if (!access_key_) return "";
  TRY(fetch_status());
  return node_->empty() ? "" : access_key_->authorization(*node_, node_clock_ahead_ms_);
}

Result<HttpRequest> HttpGet::make_request(const std::string& method, const std::string& target) {
  HttpRequest request{.method = method, .target = target, .headers = {{"Accept-Encoding", "gzip, identity"}}};
  // Half of the timeout remains for the query itself.
  if (waits_for_tables_) request.headers.emplace_back(tables::kWaitHeader, std::to_string(timeout_ms_ / 2));
  TRY_ASSIGN(std::string token, authorization());
  if (!token.empty()) request.headers.emplace_back("Authorization", std::move(token));
  return request;
}

void HttpGet::expect(const std::string& method, const std::string& target) {
  if (unreported_failure_) return;
  if (auto status = access_key_ ? fetch_status() : Result<void>(); !status)
    unreported_failure_ = std::move(status.error());
  else
    prefetcher_->expect(method, target);
}

void HttpGet::prefetch(const std::string& target) {
  expect("GET", target);
}

void HttpGet::prefetch_head(const std::string& target) {
  expect("HEAD", target);
}

void HttpGet::limit_prefetching(std::size_t requests) {
  prefetcher_->limit_window(requests);
}

Result<HttpResponse> HttpGet::fetch(const std::string& method, const std::string& target) {
  if (auto prefetched = prefetcher_->take(method, target)) return *std::move(prefetched);
  TRY_ASSIGN(HttpRequest request, make_request(method, target));
  return client_->send(std::move(request));
}

Result<std::string> HttpGet::get(const std::string& target) {
  TRY_ASSIGN(HttpResponse response, fetch("GET", target));
  return body_of(std::move(response), target);
}

Result<void> HttpGet::read(const std::string& target, const ChunkHandler& on_chunk, std::uint64_t bytes_max) {
  std::optional<HttpResponse> response = prefetcher_->take("GET", target);
  if (!response) {
    TRY_ASSIGN(HttpRequest request, make_request("GET", target));
    request.headers.front().second = "identity";
    request.response_bytes_max = bytes_max;
    request.on_piece = [&on_chunk](HttpResponse& partial, std::string_view piece) {
      if (partial.status != kHttpOk) return partial.body.append(piece).size() <= kHttpBodyBytesMax;
      on_chunk(piece);
      return true;
    };
    response = client_->send(std::move(request));
  }
  TRY_ASSIGN(const std::string prefetched, body_of(*std::move(response), target));
  if (prefetched.size() > bytes_max) return std::unexpected(response_too_large(client_->url_of(target), bytes_max));
  if (!prefetched.empty()) on_chunk(prefetched);
  return {};
}

Result<HttpGet::Head> HttpGet::head(const std::string& target, std::string_view header) {
  TRY_ASSIGN(const HttpResponse response, fetch("HEAD", target));
  if (response.failure) return std::unexpected(failure_with_advice(response));
  return Head{response.status, response.header(header)};
}

Result<std::string> HttpGet::body_of(HttpResponse response, const std::string& target) {
  if (response.failure) return std::unexpected(failure_with_advice(response));
  stale_reason_ = response.header(tables::kStaleHeader);
  // libcurl's own decompression accepts a truncated stream, which an audit would report as a damaged log. Some servers
  // compress responses even if the client did not request it, which C2SP tlog-tiles allows.
  if (absl::EqualsIgnoreCase(response.header("Content-Encoding"), "gzip")) {
    auto opened = gunzip(response.body, kHttpBodyBytesMax);
    if (!opened) return unreadable_body(client_->url_of(target), opened.error());
    response.body = *std::move(opened);
  }
  if (response.status == kHttpOk) return std::move(response.body);
  Error error = error_of_status(response, client_->url_of(target));
  if (response.status == kHttpKeyRefused && !access_key_ && target.contains("/tile/entries/"))
    error.message.add_remedy(
        "No key was sent. An observer's key belongs in the home folder, as keys/CODE/observer.key.");
  return std::unexpected(std::move(error));
}

}  // namespace kimberlite::cli
