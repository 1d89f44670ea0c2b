// Reads from a node or a web server with GET and HEAD, and posts JSON. It attaches access tokens, decompresses gzip
// responses and turns error responses into errors. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

class AccessKey;
class HttpClient;
class HttpPrefetcher;
struct HttpRequest;
struct HttpResponse;

/// Parses a node's JSON error response. Returns nullopt for any other body.
std::optional<Error> parse_error_body(const std::string& body);
/// Applies check_node_release() to the body of /v1/status from the node at `address`. Accepts any other body, such as a
/// proxy's page, because it says nothing about the node.
Result<void> check_release_in_status(const std::string& body, const std::string& address);

class HttpGet {
 public:
  /// `access_key` signs access tokens and may be null. The other arguments are those of HttpClient.
  HttpGet(const std::string& host_port, std::int64_t timeout_ms, std::shared_ptr<const AccessKey> access_key = {},
          std::string tls = {});
  ~HttpGet();
  HttpGet(const HttpGet&) = delete;
  HttpGet& operator=(const HttpGet&) = delete;

  /// Lets later table queries wait until the tables include the node's newest final block, so that their results show
  /// an event that the user has just submitted.
  void wait_for_tables() { waits_for_tables_ = true; }
  /// Returns the body of a 200 response. If the response is a node's JSON error, fails with that error. Otherwise fails
  /// with NOT_FOUND for 404 and 410, BAD_REQUEST for other 4xx, and UNAVAILABLE for everything else, including an
  /// invalid `host_port`. These errors have the URL as their `field`, and may quote the start of the response.
  Result<std::string> get(const std::string& target);
  /// Returns the node's reason why its last response may be stale, or "" if it gave none.
  [[nodiscard]] const std::string& stale_reason() const { return stale_reason_; }
  /// A callback that receives a response body in pieces. read() passes it the body of a 200 response as it arrives,
  /// and fails with UNAVAILABLE if it exceeds `bytes_max`. Otherwise read() fails as get() does, possibly after part of
  /// the body was delivered.
  using ChunkHandler = std::function<void(std::string_view piece)>;
  Result<void> read(const std::string& target, const ChunkHandler& on_chunk,
                    std::uint64_t bytes_max = std::numeric_limits<std::uint64_t>::max());
  struct Head {
    unsigned status{};
    std::string value;  ///< the value of the requested header; empty if the response has none
  };
  /// Sends a HEAD request, and returns the status and one header. Fails with UNAVAILABLE if no response arrives.
  Result<Head> head(const std::string& target, std::string_view header);
  /// Announces a later call of get() or read() for `target`, so that many requests can be in flight (http_prefetch.h).
  /// That call returns a response that is as old as the announcement.
  void prefetch(const std::string& target);
  /// Like prefetch(), for a later call of head().
  void prefetch_head(const std::string& target);
  /// Lowers the maximum number of prefetching requests in flight. REQUIRES: `requests` is at least 1.
  void limit_prefetching(std::size_t requests);
  /// Returns the Authorization header for this node, or "" if there is no access key or the node does not state its
  /// participant. Fails if the key cannot sign, or if the node does not respond.
  Result<std::string> authorization();
  /// Fails with RELEASE_TOO_OLD if the node's status shows that, or with UNAVAILABLE if the node does not respond. The
  /// status is read only once, and a client with an access key needs it anyway.
  Result<void> check_release();
  /// Returns the participant that the node's status names, or "". Fails with UNAVAILABLE if the node does not respond.
  Result<std::string> participant();
  /// Posts a JSON text. Returns and fails as get() does.
  Result<std::string> post(const std::string& target, std::string body);

 private:
  Result<HttpRequest> make_request(const std::string& method, const std::string& target);
  void expect(const std::string& method, const std::string& target);
  /// Returns the prefetched response, or else sends the request.
  Result<HttpResponse> fetch(const std::string& method, const std::string& target);
  /// Returns the decompressed body, or the error that get() describes.
  Result<std::string> body_of(HttpResponse response, const std::string& target);
  Result<void> fetch_status();

  std::string authority_;
  std::int64_t timeout_ms_;
  std::shared_ptr<const AccessKey> access_key_;
  std::unique_ptr<HttpClient> client_;
  std::unique_ptr<HttpPrefetcher> prefetcher_;
  std::optional<std::string> node_;  ///< the participant code that the node reports; empty if unknown
  std::int64_t node_clock_ahead_ms_{};
  Result<void> release_check_;
  std::optional<Error>
      unreported_failure_;  ///< why prefetch() could not get the status, for the next request to return
  std::string stale_reason_;
  bool waits_for_tables_{};
};

}  // namespace kimberlite::cli
