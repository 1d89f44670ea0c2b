// A pool of read connections to the tables file. Opening a connection makes SQLite parse the whole schema, which takes
// longer than most queries. Each connection is filtered for one reader, and is reused only for readers with the same
// access, and only while the files and their schema are unchanged. Thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>

#include "node/access/reader.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// The maximum number of idle connections, and the maximum age at which a connection is reused.
inline constexpr std::size_t kIdleConnectionsMax = 8;
inline constexpr std::chrono::minutes kConnectionAgeMax{10};

class ConnectionPool {
 public:
  /// A borrowed connection, which returns to the pool when destroyed. Destroy its statements and cursors first.
  using Lease = std::unique_ptr<Database, std::function<void(Database*)>>;

  ConnectionPool();
  /// Returns a connection to the tables in `file` that shows only what `reader` may see. For a reader that may see
  /// them, it also attaches the database `refusals`, which lists the events that this node refused.
  ///
  /// `opened` is the copy of the tables with decrypted values. If that file exists, it replaces `file` for a reader
  /// that passes access::may_open_values(), and a local trader gets its own prices from it. No other reader's
  /// connection opens it.
  ///
  /// Fails like Database::open() and apply_row_filter().
  Result<Lease> borrow(const std::filesystem::path& file, const std::filesystem::path& refusals,
                       const access::Reader& reader, const std::filesystem::path& opened = {});

 private:
  struct IdleConnections;
  std::shared_ptr<IdleConnections> idle_;  ///< Shared with the leases, which may outlive the pool.
};

}  // namespace kimberlite::tables
