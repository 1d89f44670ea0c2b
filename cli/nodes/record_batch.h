// Reads several records from one node, in portions that a thin link delivers within a timeout. Thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/nodes/client.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The most records that are requested at once.
inline constexpr std::size_t kRecordBatchMax = 32;

/// Values by state key. A value is nullopt if the ledger has no such record.
using RecordBatch = std::map<std::string, std::optional<std::string>, std::less<>>;

/// Returns a certificate number or lot id, and then those that its reader will probably need next, in order. Returns
/// none for an id about which it knows nothing.
using UpcomingIds = std::function<std::vector<std::string>(const std::string& id)>;

/// Requests all keys concurrently. Fails if the first key cannot be read, and omits other keys that cannot.
/// REQUIRES: `keys` has between 1 and kRecordBatchMax entries.
Result<RecordBatch> read_record_batch(NodeClient& node, std::span<const std::string> keys);

}  // namespace kimberlite::cli
