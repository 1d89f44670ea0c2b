// Records the events that this node refused, in a database next to the ledger's tables. The records are not part of the
// ledger: other nodes see other attempts, and nothing proves that the list is complete. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <utility>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"

namespace kimberlite::tables {

/// The maximum number of stored refusals. The oldest are deleted first.
inline constexpr std::int64_t kRefusalsKept = 100'000;

struct RefusedEvent {
  EnvelopePtr envelope;
  std::uint32_t position{};  ///< The index of the refused event in the envelope.
  Reason reason{};
  TimeMs at;  ///< The ledger time of the refusal.
};

class Refusals {
 public:
  /// Opens the database, and creates it if the file is missing. Fails with STORE_CORRUPT or STORE_IO.
  static Result<Refusals> open(const std::filesystem::path& file);
  /// Stores refusals in one transaction. An envelope that is already stored is ignored.
  Result<void> add(const std::vector<RefusedEvent>& refused);

 private:
  explicit Refusals(Database database) : database_(std::move(database)) {}
  Database database_;
};

/// Attaches the refusals database to `ledger`, and creates the temporary views `refusals` and `refusals_odd`. Returns
/// false, and creates no views, if that database or its table does not exist yet. Call it once for each connection.
Result<bool> add_refusals(Database& ledger, const std::filesystem::path& file);

}  // namespace kimberlite::tables
