// Gives ids to the rows of an import file whose events the ledger would otherwise accept twice. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>

#include "node/registers/import_file.h"
#include "proto/crypto/digest.h"

namespace kimberlite::registers {

/// Returns a digest of the party and the event, which is independent of the file and line that the event came from.
Digest event_identity(const std::string& party, const v1::Event& event);
/// Returns the event without its plaintext prices.
v1::Event without_prices(const v1::Event& event);
/// Assigns a deterministic id to each event that has an optional id field and leaves it unset, such as
/// receipt.supplement. The ledger then accepts the event only once, however often the file is imported. Identical lines
/// in one file get different ids. Skips events whose id field is newer than `rules_version`. `default_actor` is the
/// party for lines without one. With `hides_prices`, the id does not depend on the price, which a reader of the log
/// could otherwise find by trying all amounts. A write-off gets the id of proto/messages/row_id.h, or fails if it has
/// no date. A cancelled or hidden write-off gets its id in SkippedRow::entry.
void assign_ids(ImportFile& file, const std::string& default_actor, std::uint32_t rules_version,
                bool hides_prices = false);
/// Returns whether the event's optional id was set by assign_ids.
bool has_assigned_id(const v1::Event& event);
/// Returns the event without an id that assign_ids has set.
v1::Event without_assigned_id(const v1::Event& event);

}  // namespace kimberlite::registers
