// Generates keys for the new participants that an import file admits to the network, when the file contains no keys for
// them. `network create` does the same for the founders. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "cli/home/wallet.h"
#include "cli/import/import_file.h"
#include "cli/import/import_options.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Adds keys to each admission event that has no root key, including admissions proposed in motions. Each new
/// participant gets a root key, a recovery key, and a key for each of its offices and traders. If the file names none,
/// it gets the office <CODE>-AUTHORITY and three traders. Its receipt policy is set so that an office confirms receipts
/// without the trader's acknowledgement. Each key signs its proof of possession.
///
/// Reuses existing keys, and writes new ones to the home folder only if `save` is set. Returns the number of
/// participants that got keys. Fails with STORE_IO.
Result<std::size_t> generate_admission_keys(ImportFile& file, const ImportOptions& options, Wallet& wallet, bool save);

/// Returns the code of the participant that the event admits or proposes to admit, or "".
std::string admitted_by(const v1::Event& event);

/// Removes the generated proofs of possession from an admission, or from a motion that proposes one, if
/// `rules_version` has no such proofs. Also removes them from an admission whose motion was opened under such a
/// version, because a motion authorizes only its exact event. Reads that motion from the node of `party`, and fails
/// with the errors of the nodes.
Result<void> drop_unneeded_proofs(v1::Event& event, std::uint32_t rules_version, LedgerBackend& backend,
                                  const std::string& party);

}  // namespace kimberlite::cli
