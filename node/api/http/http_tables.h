// Handles table queries over HTTP: GET /v1/TABLE?... (see node/tables/). Thread-safe if the backend is.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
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

Result<ApiResponse> handle_table_query(const HttpBackend& backend, const ApiRequest& request);

/// What a request waits for, besides the end of a short build.
struct TableWait {
  std::uint64_t height = 0;  ///< A block that the tables should include.
  bool is_required = true;   ///< If false, tables without that block will do.
  std::chrono::steady_clock::time_point deadline =
      std::chrono::steady_clock::now() + std::chrono::milliseconds(kHttpWaitMs);
};

struct ReaderTables {
  tables::ConnectionPool::Lease database;
  std::string stale_reason;  ///< Empty if the tables are current, and have all values that the reader may see.
};

/// Waits for the tables that `reader` gets, and connects to them like tables::ConnectionPool::borrow(). Also fails with
/// UNAVAILABLE if they lack a required block, or else with STORE_IO if they have not been built.
Result<ReaderTables> open_tables(const HttpBackend& backend, const access::Reader& reader, const TableWait& wait,
                                 const std::filesystem::path& refusals = {});

/// Reports a storage error from opening or reading the tables to the node, and returns it as the public may see it.
/// Returns other errors unchanged.
Error table_error(const HttpBackend& backend, const Error& why);

}  // namespace kimberlite::api
