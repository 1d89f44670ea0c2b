// The HTTP server: C2SP tlog-tiles (/checkpoint, /tile/...), /log-keys, /log-policy, /genesis, /epochs, /metrics,
// /livez, /readyz, and the ledger API (/v1/). The server owns its threads, and route_limits.h divides them among the
// routes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "node/api/http/http_backend.h"
#include "node/api/server_certificate.h"
#include "proto/base/error.h"

namespace kimberlite::api {

/// Maximum number of open connections. Beyond it, a new connection evicts another or is closed (see slot_pool.h).
inline constexpr std::size_t kHttpConnectionsMax = 256;
inline constexpr std::size_t kHttpRequestBytesMax = 16 * 1024;
/// Maximum size of a POST body, except for spreadsheet uploads to /v1/register. It exceeds the envelope size limit, so
/// that a slightly oversized envelope gets a specific error instead of a generic HTTP 413.
inline constexpr std::size_t kHttpPostBytesMax = 128 * 1024;
inline constexpr std::int64_t kHttpIdleTimeoutMs = 30'000;
/// Time limit for uploading a spreadsheet to /v1/register. It is needed because each upload occupies one of only
/// `registers::kReadersMax` parser slots.
inline constexpr std::int64_t kHttpRegisterTimeoutMs = 120'000;
/// Maximum total size of the responses being sent. Beyond it, either another connection is closed or the new response
/// is replaced by a 503 (see slot_pool.h).
inline constexpr std::size_t kHttpResponseBytesMax = 128 * 1024 * 1024;

/// Maximum number of documents that are being sent to clients. Each takes an open file and one piece of memory.
inline constexpr int kDocumentDownloadsMax = 32;

inline constexpr int kDocumentUploadsMax = 4;
/// Maximum number of streamed downloads of all rows of a query.
inline constexpr int kTableDownloadsMax = 3;

class HttpServer {
 public:
  /// Starts a server on the address `listen` (host:port), with TLS if `certificate` is not null. Fails with
  /// BAD_CONFIGURATION if the address cannot be bound.
  static Result<std::unique_ptr<HttpServer>> start(const std::string& listen, HttpBackend backend,
                                                   std::shared_ptr<ServerCertificate> certificate = nullptr);
  virtual ~HttpServer() = default;
  [[nodiscard]] virtual std::uint16_t port() const = 0;
};

}  // namespace kimberlite::api
