// Counts an office's private records, so that an operator can see whether a file has what it should. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/office/store.h"

namespace kimberlite::office {

/// The number of records of each sort, such as {"companies", 12}.
using RecordCounts = std::vector<std::pair<std::string, std::int64_t>>;

/// Returns false if the file is of an earlier release that lacked the table. Fails as the store does.
Result<bool> has_table(Store& store, std::string_view table);
/// Fails as the store does. Not thread-safe, like the store.
Result<RecordCounts> count_records(Store& store);
/// Changes no record. Fails as Store::open() does.
Result<RecordCounts> count_records(const std::filesystem::path& file, StoreKind kind);

}  // namespace kimberlite::office
