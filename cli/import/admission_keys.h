// Generates keys for the participants that an import file admits, because such files contain no keys. `network new`
// does the same for the founders. Not thread-safe.
#pragma once

#include <cstddef>

#include "cli/home/wallet.h"
#include "cli/import/import_file.h"
#include "cli/import/importer.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Adds keys to each admission that has no root key, including admissions inside motions. Each new participant gets a
/// root key, a recovery key, and keys for the offices and traders that the file names, by default <CODE>-AUTHORITY and
/// three traders. Its receipt policy is set to authority only.
///
/// Reuses existing keys, and writes new ones to the home folder only if `save` is set. Returns the number of
/// participants that got keys. Fails with STORE_IO.
Result<std::size_t> generate_admission_keys(ImportFile& file, const ImportOptions& options, Wallet& wallet, bool save);

}  // namespace kimberlite::cli
