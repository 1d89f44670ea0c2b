// Handles table queries over HTTP: GET /v1/TABLE?... (see node/tables/). Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

/// The prefix of the ledger API. It is followed by a table query or by another path of the routing table.
inline constexpr std::string_view kApiPrefix = "/v1/";

/// Rows per chunk of a streamed CSV download.
inline constexpr std::size_t kChunkRows = 1'000;
/// Time limit for a streamed download. While its read transaction is open, SQLite's write-ahead log keeps growing.
inline constexpr std::int64_t kTableDownloadTimeoutMs = 600'000;

/// Returns true if the request is a query with the parameter `wait_for`.
bool waits_for_height(const ApiRequest& request);

ApiResponse handle_table_query(const HttpBackend& backend, const ApiRequest& request);

/// Blocks until the tables that `reader` gets include block `height`. Fails with UNAVAILABLE after `wait_ms`.
Result<void> wait_for_table_height(const HttpBackend& backend, const access::Reader& reader, std::uint64_t height,
                                   std::int64_t wait_ms);

}  // namespace kimberlite::api
