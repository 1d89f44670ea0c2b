// Sends HTTP/1.1 requests to one server with libcurl, and reuses the connections. It never follows a redirect, and
// passes on a body as it was encoded. The functions are thread-safe, but an HttpClient is not.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/http/web_proxy.h"
#include "proto/base/error.h"
#include "proto/base/http_url.h"

namespace kimberlite::cli {

inline constexpr std::uint64_t kHttpBodyBytesMax = 64UL * 1024 * 1024;
/// Maximum size of a response's status line and headers.
inline constexpr std::size_t kHttpHeadBytesMax = 16UL * 1024;
/// Maximum number of interim (1xx) responses before the final response.
inline constexpr int kHttpInterimResponsesMax = 16;
/// A request that moves fewer bytes within one timeout counts as stalled, so that a server cannot hold a client for
/// ever with a byte now and then.
inline constexpr std::uint64_t kHttpProgressBytesMin = 1024;

/// Names and values, in the order in which they are sent.
using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

struct HttpResponse {
  std::optional<Error> failure;  ///< why the response is absent or incomplete; UNAVAILABLE unless `next_piece` failed
  bool was_sent{};               ///< false if no connection was established, so the server has not seen the request
  bool timed_out{};
  std::int64_t duration_ms{};  ///< the time from sending the request to the end of the response
  unsigned status{};           ///< 0 until all headers have arrived
  HttpHeaders headers;
  std::string body;

  /// Returns the value of the first header with this name in any letter case, or "" if there is none.
  [[nodiscard]] std::string header(std::string_view name) const;
};

struct HttpRequest {
  std::string method = "GET";
  std::string target = {};  ///< the path and the query, which are sent unchanged
  HttpHeaders headers = {};
  std::string body = {};  ///< ignored for GET and HEAD
  /// If set, supplies a body of `upload_bytes` in non-empty pieces. It is first called after the server has accepted
  /// the headers, or has been silent for half a timeout. From then on the timeout is longer, because a proxy may still
  /// be passing on what it has buffered.
  std::function<Result<std::string>()> next_piece = {};
  std::uint64_t upload_bytes{};
  /// If set, is called after each of the client's timeouts in which the upload has not moved. Returning true ends the
  /// request, unless it has moved during the call.
  std::function<bool()> is_server_silent = {};

  /// If set, is called when the headers of the final response have arrived. Returning false cancels the request.
  std::function<bool(const HttpResponse& response)> on_head = {};
  /// If set, receives each piece of the body, which is otherwise appended to `response.body`. Returning false cancels
  /// the request.
  std::function<bool(HttpResponse& response, std::string_view piece)> on_piece = {};
  std::uint64_t response_bytes_max = kHttpBodyBytesMax;

  /// If set, these replace the client's timeout while it waits for the headers and for the body.
  std::optional<std::int64_t> head_timeout_ms = {};
  std::optional<std::int64_t> body_timeout_ms = {};
  bool may_trickle{};  ///< exempts the response from kHttpProgressBytesMin, as an event stream needs
};

/// Returns the UNAVAILABLE error for a response that exceeds `bytes_max`.
Error response_too_large(std::string url, std::uint64_t bytes_max);

class HttpClient {
 public:
  using Completion = std::function<void(HttpResponse response)>;

  /// Connects on first use, through a web proxy if proxy_for() names one. `host_port` is, for example, "127.0.0.1:7301"
  /// or "[::1]:7301"; the port defaults to 80, or 443 with TLS. `tls` has the meaning of NodeAddress::tls. `timeout_ms`
  /// limits the time without progress. Running requests share the link, so the progress of one counts for all.
  HttpClient(std::string host_port, std::string tls, std::int64_t timeout_ms);
  /// Cancels the running requests without calling their completions.
  ~HttpClient();
  HttpClient(const HttpClient&) = delete;
  HttpClient& operator=(const HttpClient&) = delete;

  /// Sends the request, and waits for the response.
  HttpResponse send(HttpRequest request);
  /// Adds a request, which runs during the calls of send(), advance() and wait(). One of them calls `completion`, which
  /// may start further requests.
  void start(HttpRequest request, Completion completion);
  /// Does the work that is possible without waiting. Returns whether a request has ended.
  bool advance();
  /// Waits until a request ends, if any is running. A timeout ends all of them.
  void wait();
  /// From now on, closes an idle connection whenever a request ends while more than `count` are open.
  void keep_connections(std::size_t count);

  /// Returns the URL of `target`, for use in messages.
  [[nodiscard]] std::string url_of(std::string_view target) const;

 private:
  class Transfer;
  friend Result<void> probe_connection(const HttpAuthority&, const std::optional<WebProxy>&, std::int64_t);

  std::string authority_;
  std::string tls_;
  std::int64_t timeout_ms_;
  std::optional<HttpAuthority> server_;  ///< always has a port; nullopt if authority_ is not a valid address
  std::optional<WebProxy> proxy_;
  std::uint64_t progress_bytes_{};  ///< grows while any request makes progress
  std::unique_ptr<void, void (*)(void*)> multi_;
  std::list<std::unique_ptr<Transfer>> transfers_;
};

/// Opens a TCP connection, directly or as a tunnel through `proxy`, and closes it. Fails with UNAVAILABLE. REQUIRES:
/// `server` has a port.
Result<void> probe_connection(const HttpAuthority& server, const std::optional<WebProxy>& proxy,
                              std::int64_t timeout_ms);

}  // namespace kimberlite::cli
