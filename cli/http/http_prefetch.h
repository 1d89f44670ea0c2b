// Fetches responses before they are needed, with many requests in flight, so that a long series of small requests costs
// few round trips. The number of parallel requests (the window) grows while responses are quick, shrinks when they
// queue on a thin link, and is halved when the server refuses one. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <string_view>

#include "cli/http/http_client.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The largest window. Each request has its own connection, and this is an eighth of those that a node accepts.
inline constexpr std::size_t kPrefetchWindowMax = 32;
/// Maximum number of responses that are expected and not yet taken.
inline constexpr std::size_t kPrefetchedResponsesMax = 512;
/// Limit on the size of their bodies. Only the response for which the caller is waiting may exceed it.
inline constexpr std::size_t kPrefetchedBytesMax = 32UL * 1024 * 1024;

class HttpPrefetcher {
 public:
  /// Builds a request just before it is sent, so that its access token is fresh. After a failure, nothing more is
  /// prefetched.
  using MakeRequest = std::function<Result<HttpRequest>(const std::string& method, const std::string& target)>;
  /// Returns whether a complete response means that the server is too busy.
  using IsOverload = std::function<bool(const HttpResponse& response)>;

  /// REQUIRES: `client` is not used after this object is destroyed.
  HttpPrefetcher(HttpClient& client, MakeRequest make_request, IsOverload is_overload);
  HttpPrefetcher(const HttpPrefetcher&) = delete;
  HttpPrefetcher& operator=(const HttpPrefetcher&) = delete;

  /// Lowers the largest window to `requests`. REQUIRES: `requests` is at least 1.
  void limit_window(std::size_t requests);
  /// Announces a request, unless it is already expected or kPrefetchedResponsesMax is reached. Requests start in this
  /// order. REQUIRES: the request may be repeated.
  void expect(const std::string& method, const std::string& target);
  /// Waits for the response to an announced request, and forgets the request. Returns nullopt if the caller must send
  /// it. Returns a failure only after a timeout, or after the request has also failed as the only one in flight.
  std::optional<HttpResponse> take(const std::string& method, const std::string& target);

 private:
  struct Expected {
    std::string method;
    std::string target;
    bool is_running{};
    bool is_awaited{};    ///< take() is waiting for it
    bool is_postponed{};  ///< it did not fit into kPrefetchedBytesMax, and starts again when it is awaited
    bool has_failed{};
    std::size_t bytes{};  ///< its share of bytes_
    std::size_t window_at_start{};
    std::uint64_t halvings_at_start{};
    std::optional<HttpResponse> response = {};
  };

  std::list<Expected>::iterator find(const std::string& method, const std::string& target);
  void start_requests();
  void start(Expected& expected);
  bool add_piece(Expected& expected, HttpResponse& response, std::string_view piece);
  void on_response(Expected& expected, HttpResponse response);
  void adapt_to_duration(std::int64_t duration_ms);

  HttpClient& client_;
  MakeRequest make_request_;
  IsOverload is_overload_;
  std::list<Expected> expected_;
  bool is_disabled_{};
  std::size_t running_{};
  std::size_t bytes_{};
  std::size_t typical_bytes_{};  ///< the size of the larger recent responses

  std::size_t window_;
  std::size_t window_max_ = kPrefetchWindowMax;
  std::size_t accepted_window_ = kPrefetchWindowMax;  ///< the largest window that the server is assumed to accept
  std::size_t successes_{};                           ///< quick responses since accepted_window_ changed
  std::uint64_t halvings_{};
  std::optional<std::int64_t> fastest_ms_;
};

}  // namespace kimberlite::cli
