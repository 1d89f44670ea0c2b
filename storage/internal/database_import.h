// Opens a store import (storage/store_import.h) on a custom RocksDB environment. Private to storage/ and tests. Not
// thread-safe.
#pragma once

#include <rocksdb/env.h>

#include <memory>

#include "storage/store_import.h"

namespace kimberlite::storage {

/// Like StoreImport::open, but on the given environment, so that tests can inject disk failures and lost writes. `env`
/// must outlive the import.
Result<std::unique_ptr<StoreImport>> open_import(const StoreOptions& options, rocksdb::Env& env);

}  // namespace kimberlite::storage
