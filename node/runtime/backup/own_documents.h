// Tells `backup` and `doctor` which of its participant's documents a node should have. Not thread-safe.
#pragma once

#include <set>
#include <string>

#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

/// The names of documents' files, which are their digests in hex.
using DocumentNames = std::set<std::string>;

/// Returns the participant's documents on the ledger, except withdrawn and refused ones. Fails with STORE_CORRUPT.
/// REQUIRES: the same as query_stored_state().
Result<DocumentNames> list_own_documents(const Configuration& configuration);
/// Reads the files, and returns the names that have no intact one.
DocumentNames find_lost_documents(const Configuration& configuration, DocumentNames listed);
/// Returns the operator's warning, or an empty explanation if no document is lost.
Explanation documents_problem(const Configuration& configuration, const DocumentNames& lost);

}  // namespace kimberlite::runtime::backup
