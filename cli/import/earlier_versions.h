// Avoids importing an event twice from different versions of a file. Each version, such as a corrected copy, gets its
// own journal of submitted lines. The accepted events are therefore copied from the journals of earlier versions.
// Otherwise a repeatable event such as receipt.hold would take effect again. The events that move carats need none of
// this, because the ledger shows whether it has them (prepare::is_reconciled()). Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "cli/import/import_file.h"
#include "cli/import/imported_review_texts.h"
#include "cli/import/journal.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// Summary of the events that were carried over from earlier versions of a file. It omits the rows that have further
/// columns, because only the importer can tell whether those agree with the ledger.
struct CarriedOver {
  std::uint64_t events{};
  std::set<std::string> files;  ///< file names of those versions
  friend bool operator==(const CarriedOver&, const CarriedOver&) = default;
};

/// Marks a line as accepted in `journal` if the same party's event was accepted from an earlier version of the file. A
/// file counts as an earlier version if it has the same name, or if most of its accepted events are also in this file.
/// Each accepted event matches at most one line. Skips lines that `journal` already has and lines that expect a
/// refusal. On a network with confidential values, pass `reviews`. Events are then compared by the prices that the
/// journals' seeds open, and by the saved texts of reviews. The events that `find_discarded` names count as unsent.
///
/// Fails with BAD_REQUEST if a journal is corrupt, with STORE_IO, or like `find_discarded`. REQUIRES: complete_lines()
/// was called on the file, and assign_ids() was not.
Result<CarriedOver> carry_over_accepted(ImportJournal& journal, const ImportFile& file,
                                        const std::string& default_actor, const Digest& chain_id,
                                        std::uint32_t rules_version, const std::optional<ReviewTexts>& reviews = {},
                                        const FindDiscarded& find_discarded = {});

}  // namespace kimberlite::cli
