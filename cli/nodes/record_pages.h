// Lists all state records with a key prefix, fetching each page from any reachable node. Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "node/prepare/warnings/trader_directory.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

struct ClientConfig;

/// Calls `visit` for every record under `prefix` in key order, until it returns false. Fails with the errors of the
/// nodes. `preview` may be empty. It sees all values of a page before `visit` sees the first, so that it can prefetch
/// what `visit` will need. `expected` is the number of records after which `visit` will probably stop, or 0.
Result<void> for_each_record(const ClientConfig& config, std::int64_t timeout_ms, const std::string& prefix,
                             const std::function<bool(const std::string& key, const std::string& value)>& visit,
                             const std::function<void(const std::string& value)>& preview = {},
                             std::uint64_t expected = 0);

/// Returns a function that calls for_each_record() with a copy of `config`.
prepare::RecordLister record_lister(const ClientConfig& config, std::int64_t timeout_ms);

/// Like for_each_record(), but passes each record that can be parsed to `visit`.
template <typename Record, typename Visit>
Result<void> for_each_parsed_record(const ClientConfig& config, std::int64_t timeout_ms, const std::string& prefix,
                                    Visit visit) {
  return for_each_record(config, timeout_ms, prefix, [&](const std::string&, const std::string& value) {
    Record record;
    if (record.ParseFromString(value)) visit(std::move(record));
    return true;
  });
}

}  // namespace kimberlite::cli
