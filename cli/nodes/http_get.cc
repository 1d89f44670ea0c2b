#include "cli/nodes/http_get.h"

#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/json.hpp>
#include <optional>
#include <string_view>

#include "cli/home/access_key.h"
#include "cli/nodes/node_connection.h"
#include "node/tables/query_result.h"
#include "proto/base/civil_time.h"
#include "proto/base/gzip.h"
#include "proto/base/printable.h"
#include "proto/base/reason.h"
#include "proto/base/release.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace beast = boost::beast;
namespace http = boost::beast::http;

namespace {

constexpr std::size_t kPieceBytes = 64UL * 1024;

}  // namespace

std::optional<Error> parse_error_body(const std::string& body) {
  boost::system::error_code no_json;
  const auto value = boost::json::parse(body, no_json);
  if (no_json || !value.is_object()) return std::nullopt;
  const auto reason = reason_from_name(text_at(value.get_object(), "reason"));
  if (!reason) return std::nullopt;
  return Error{*reason, text_at(value.get_object(), "field"), text_at(value.get_object(), "message")};
}

Result<void> check_release_in_status(const std::string& body, const std::string& address) {
  boost::system::error_code no_json;
  const auto status = boost::json::parse(body, no_json);
  if (no_json || !status.is_object() || !status.get_object().contains("software")) return {};
  return check_node_release(text_at(status.get_object(), "software"), address);
}

HttpGet::HttpGet(const std::string& host_port, std::int64_t timeout_ms, std::shared_ptr<const AccessKey> access_key,
                 std::string tls)
    : authority_(host_port),
      server_(parse_http_authority(host_port)),
      timeout_ms_(timeout_ms),
      access_key_(std::move(access_key)),
      tls_(std::move(tls)) {}

HttpGet::~HttpGet() = default;

void HttpGet::fetch_node_identity() {
  if (access_key_) fetch_status();
}

Result<void> HttpGet::check_release() {
  fetch_status();
  return release_check_;
}

void HttpGet::fetch_status() {
  if (node_) return;
  node_.emplace();  // Prevents recursion: the status request below is sent without an access token.
  const std::string body = get("/v1/status").value_or("{}");
  release_check_ = check_release_in_status(body, authority_);
  boost::system::error_code no_json;
  const auto status = boost::json::parse(body, no_json);
  if (no_json || !status.is_object()) return;
  const boost::json::object& fields = status.get_object();
  node_ = text_at(fields, "participant");
  if (const auto time = parse_time(text_at(fields, "ledger_time")); time && text_at(fields, "clock") == "wall")
    node_clock_ahead_ms_ = node_clock_ahead_ms(*time);
}

Result<std::string> HttpGet::get(const std::string& target) {
  fetch_node_identity();
  const bool fresh = !connection_;
  auto body = get_once(target, {}, kHttpBodyBytesMax);
  if (!body && body.error().reason == Reason::UNAVAILABLE && !fresh) {
    // The server may have closed the idle connection, so retry once on a new connection.
    body = get_once(target, {}, kHttpBodyBytesMax);
  }
  return body;
}

// Uses a new connection and never retries, because chunks that were already delivered cannot be withdrawn.
Result<void> HttpGet::read(const std::string& target, const ChunkHandler& on_chunk, std::uint64_t bytes_max) {
  fetch_node_identity();
  connection_.reset();
  const auto rest = get_once(target, on_chunk, bytes_max);
  return rest ? Result<void>() : std::unexpected(rest.error());
}

Result<HttpGet::Head> HttpGet::head(const std::string& target, std::string_view header) {
  fetch_node_identity();
  connection_.reset();
  TRY(send(target, true, false));
  beast::flat_buffer buffer;
  http::response_parser<http::empty_body> parser;
  parser.skip(true);
  boost::system::error_code error;
  http::read(*connection_, buffer, parser, error);
  if (error) return unavailable(target, "no response: " + error.message());
  connection_.reset();
  return Head{parser.get().result_int(), std::string(parser.get()[std::string(header)])};
}

Result<std::string> HttpGet::authorization() {
  fetch_node_identity();
  if (!access_key_ || !node_ || node_->empty()) return "";
  return access_key_->authorization(*node_, node_clock_ahead_ms_);
}

std::string HttpGet::url_of(const std::string& target) const {
  return (tls_.empty() ? "http://" : "https://") + authority_ + target;
}

std::unexpected<Error> HttpGet::unavailable(const std::string& target, const std::string& what) {
  connection_.reset();
  return fail(Reason::UNAVAILABLE, url_of(target), what);
}

Result<void> HttpGet::send(const std::string& target, bool is_head, bool accepts_gzip) {
  if (!server_)
    return unavailable(
        target,
        "the address is not in the form HOST:PORT. Correct it, and put an IPv6 address in brackets, as in [::1]:7301.");
  if (!connection_) {
    connection_ = std::make_unique<NodeConnection>();
    if (const auto opened = connection_->open(*server_, tls_, timeout_ms_); !opened)
      return unavailable(target, opened.error().message);
  }
  http::request<http::empty_body> request(is_head ? http::verb::head : http::verb::get, target, 11);
  request.set(http::field::host, authority_);
  request.set(http::field::user_agent, "kimberlite/" + std::string(release_version()));
  request.set(http::field::accept_encoding, accepts_gzip ? "gzip, identity" : "identity");
  // Half of the timeout remains for the query itself.
  if (waits_for_tables_) request.set(std::string(tables::kWaitHeader), std::to_string(timeout_ms_ / 2));
  TRY_ASSIGN(const std::string token, authorization());
  if (!token.empty()) request.set(http::field::authorization, token);
  boost::system::error_code error;
  connection_->expires_after(timeout_ms_);
  http::write(*connection_, request, error);
  if (error) return unavailable(target, "cannot send the request: " + error.message());
  return {};
}

Result<std::string> HttpGet::get_once(const std::string& target, const ChunkHandler& on_chunk,
                                      std::uint64_t bytes_max) {
  TRY(send(target, false, !on_chunk));
  const std::string url = url_of(target);
  boost::system::error_code error;
  http::response<http::string_body> response;
  beast::flat_buffer buffer;
  buffer.reserve(kPieceBytes);  // Otherwise Beast reads 512 bytes at a time.
  for (int interim = 0; response.result_int() / 100 == 1 || interim == 0; ++interim) {
    if (interim > kHttpInterimResponsesMax) return unavailable(target, "the server sent only interim (1xx) responses");
    http::response_parser<http::buffer_body> parser;
    parser.body_limit(bytes_max);
    connection_->expires_after(timeout_ms_);
    http::read_header(*connection_, buffer, parser, error);
    response.base() = parser.get().base();
    while (!error && !parser.is_done()) {
      char piece[kPieceBytes];
      parser.get().body().data = piece;
      parser.get().body().size = sizeof piece;
      connection_->expires_after(timeout_ms_);
      http::read(*connection_, buffer, parser, error);
      if (error == http::error::need_buffer) error = {};
      const std::size_t bytes = sizeof piece - parser.get().body().size;
      if (on_chunk && response.result() == http::status::ok)
        on_chunk({piece, bytes});
      else
        response.body().append(piece, bytes);
    }
    if (error) return unavailable(target, "no response: " + error.message());
  }
  if (!response.keep_alive()) connection_.reset();
  const auto stale_header = response.find(std::string(tables::kStaleHeader));
  stale_reason_ = stale_header == response.end() ? std::string() : std::string(stale_header->value());
  // Some servers compress responses even if the client did not request it, which C2SP tlog-tiles allows.
  if (beast::iequals(response[http::field::content_encoding], "gzip")) {
    auto opened = gunzip(response.body(), kHttpBodyBytesMax);
    if (!opened) return fail(Reason::UNAVAILABLE, url, opened.error().to_string());
    response.body() = *std::move(opened);
  }
  if (response.result() == http::status::ok) return std::move(response.body());
  if (auto refusal = parse_error_body(response.body())) return std::unexpected(*std::move(refusal));
  if (response.result() == http::status::not_found || response.result() == http::status::gone)
    return fail(Reason::NOT_FOUND, url,
                "the server has no resource at this URL. Check the URL, or use another node or mirror.");
  // Quote the start of the body, which may explain the failure, for example that only members may read the log.
  constexpr std::size_t kExcerptBytesMax = 200;
  std::string message = "the server responded with HTTP status " + std::to_string(response.result_int());
  std::string_view excerpt = utf8_prefix(response.body(), kExcerptBytesMax);
  while (!excerpt.empty() && static_cast<unsigned char>(excerpt.back()) <= ' ') excerpt.remove_suffix(1);
  if (!excerpt.empty()) message += ": " + printable(excerpt);
  const bool client_error = response.result_int() / 100 == 4;
  return fail(client_error ? Reason::BAD_REQUEST : Reason::UNAVAILABLE, url, message);
}

}  // namespace kimberlite::cli
