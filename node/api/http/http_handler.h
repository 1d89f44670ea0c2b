// Routes HTTP requests to their handlers, independently of sockets. Thread-safe if the backend is.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/api/http/http_server.h"
#include "node/api/http/route_limits.h"

namespace kimberlite::api {

/// Cache-Control value for content that may change.
inline constexpr std::string_view kCacheRevalidate = "no-cache";
/// Cache-Control value for restricted content, which must not remain in a browser after the user signs out.
inline constexpr std::string_view kCacheNoStore = "no-store";
/// Cache-Control value for content that never changes at its URL.
inline constexpr std::string_view kCacheImmutable = "public, max-age=31536000, immutable";

/// An HTTP response, ready to be sent.
struct ApiResponse {
  unsigned status{};
  std::string_view content_type;
  std::string_view cache_control;
  bool cross_origin{};  ///< true for public static data that any web page may read (CORS)
  std::string body;
  std::string_view vary = {};      ///< the Vary header; empty to omit it
  std::string_view encoding = {};  ///< the Content-Encoding header; empty if the body is not compressed
  std::string_view policy = {};    ///< the Content-Security-Policy header; empty to omit it
  std::vector<std::pair<std::string_view, std::string>> headers = {};  ///< additional headers
  /// For streamed responses, returns the next chunk after `body`, or an empty string at the end. Null if `body` is the
  /// whole response. An error resets the connection, so that the client can detect the truncation.
  std::function<Result<std::string>()> next_chunk = {};
  /// The total size of a streamed document. The size of other streamed responses is not known in advance.
  std::optional<std::uint64_t> streamed_bytes = {};
};

/// The parts of an HTTP request that the handlers use.
struct ApiRequest {
  std::string target;           ///< begins with "/"
  std::string user_agent = {};  ///< empty if the header is absent
  bool accepts_gzip = false;
  access::Caller caller = {};
  std::string forwarded_for = {};  ///< the X-Forwarded-For header
  std::string last_event_id = {};  ///< the Last-Event-ID header of a resumed event stream, or empty
  std::int64_t table_wait_ms = 0;  ///< the header tables::kWaitHeader, limited to kHttpWaitMs
  bool is_post = false;
  std::string body = {};  ///< the body of a POST
  bool is_head = false;
  bool is_put = false;     ///< true only for the upload of a document, whose body the session streams
  std::string range = {};  ///< the Range header
};

/// Returns the response to `request`. The query string is ignored outside /v1/. Error statuses:
/// - 400: malformed tile path or query.
/// - 401: invalid access token.
/// - 403: the caller may not read the resource.
/// - 404: the resource does not exist (yet).
/// - 500: the store cannot be read.
/// - 503: the node is not ready (/readyz), the tables are being rebuilt, or the request timed out.
ApiResponse handle_request(const HttpBackend& backend, const ApiRequest& request);

/// Returns the limit within which the caller of handle_request() must run `request`.
const RouteLimit& limit_of(const ApiRequest& request);
/// Returns every limit that limit_of() can return.
std::set<const RouteLimit*> all_route_limits();
/// Returns true if `path` accepts POST requests.
bool accepts_post(std::string_view path);

/// Returns true if the network's log is members-only, and false if it is public.
bool is_for_members(const storage::Snapshot& snapshot);

/// Returns a plain-text response of one sentence that caches must revalidate.
ApiResponse text_response(unsigned status, std::string sentence);
/// Returns `object` as a successful JSON response that caches must revalidate.
ApiResponse json_response(const boost::json::object& object);
/// Returns `error` as a JSON response with the keys of error_to_json(). The same keys are repeated in a nested
/// "refusal" object, so that clients find them in the same place in every kind of rejection.
ApiResponse error_response(const Error& error);

}  // namespace kimberlite::api
