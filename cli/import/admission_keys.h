// Generates keys for the new participants that an import file admits to the network, when the file contains no keys for
// them. `network new` does the same for the founders. Not thread-safe.
#pragma once

#include <cstddef>

#include "cli/home/wallet.h"
#include "cli/import/import_file.h"
#include "cli/import/importer.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Adds keys to each admission event that has no root key, including admissions proposed in motions. Each new
/// participant gets a root key, a recovery key, and a key for each of its offices and traders. If the file names none,
/// it gets the office <CODE>-AUTHORITY and three traders. Its receipt policy is set so that an office confirms receipts
/// without the trader's acknowledgement.
///
/// Reuses existing keys, and writes new ones to the home folder only if `save` is set. Returns the number of
/// participants that got keys. Fails with STORE_IO.
Result<std::size_t> generate_admission_keys(ImportFile& file, const ImportOptions& options, Wallet& wallet, bool save);

}  // namespace kimberlite::cli
