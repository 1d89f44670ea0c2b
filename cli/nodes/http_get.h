// An HTTP client for GET and HEAD, with one keep-alive connection and a timeout. It decompresses gzip responses. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/http_url.h"

namespace kimberlite::cli {

inline constexpr std::uint64_t kHttpBodyBytesMax = 64UL * 1024 * 1024;
/// Maximum number of interim (1xx) responses before the final response.
inline constexpr int kHttpInterimResponsesMax = 16;

class NodeConnection;
class AccessKey;

/// Parses a node's JSON error response. Returns nullopt for any other body.
std::optional<Error> parse_error_body(const std::string& body);
/// Applies check_node_release() to the body of /v1/status from the node at `address`. Accepts any other body, such as a
/// proxy's page, because it says nothing about the node.
Result<void> check_release_in_status(const std::string& body, const std::string& address);

class HttpGet {
 public:
  /// Connects on first use. `host_port` is, for example, "127.0.0.1:7301" or "[::1]:7301"; the port defaults to 80, or
  /// 443 with TLS. `access_key` signs access tokens and may be null. `tls` has the meaning of NodeAddress::tls.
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
  /// Returns the Authorization header for this node, or "" if there is no access key or the node does not state its
  /// participant. Fails if the key cannot sign.
  Result<std::string> authorization();
  /// Fails with RELEASE_TOO_OLD if the node's status shows that. The status is requested at most once, and a client
  /// with an access key needs it anyway.
  Result<void> check_release();

 private:
  /// Closes the connection, and returns an UNAVAILABLE error that names the URL.
  std::unexpected<Error> unavailable(const std::string& target, const std::string& what);
  [[nodiscard]] std::string url_of(const std::string& target) const;
  /// Sends a GET or HEAD request, and connects first if necessary.
  Result<void> send(const std::string& target, bool is_head, bool accepts_gzip);
  /// Makes one request without retrying. Passes the body to `on_chunk` if that is set, and returns it otherwise.
  Result<std::string> get_once(const std::string& target, const ChunkHandler& on_chunk, std::uint64_t bytes_max);
  void fetch_node_identity();
  void fetch_status();

  std::string authority_;
  std::optional<HttpAuthority> server_;  ///< nullopt if authority_ is not a valid address
  std::int64_t timeout_ms_;
  std::shared_ptr<const AccessKey> access_key_;
  std::string tls_;
  std::optional<std::string> node_;  ///< the participant code that the node reports; empty if unknown
  std::int64_t node_clock_ahead_ms_{};
  Result<void> release_check_;
  std::unique_ptr<NodeConnection> connection_;
  std::string stale_reason_;
  bool waits_for_tables_{};
};

}  // namespace kimberlite::cli
