// Recognizes the same event across versions of a file, across machines, and on the ledger. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "cli/import/import_file.h"
#include "proto/digest.h"

namespace kimberlite::cli {

/// Returns a digest of the party and the event, which is independent of the file and line that the event came from.
Digest event_identity(const std::string& party, const v1::Event& event);
/// Returns a copy of the event in which `replace` has been applied to each reference to an existing certificate or lot,
/// including the sources of a re-export.
v1::Event with_references(const v1::Event& event, const std::function<std::string(const std::string&)>& replace);
/// Returns the event without what an import can fill in: fields with a default, assigned ids, the origin of a
/// re-export, and the endings that turn printed numbers into ids.
v1::Event without_defaults(const v1::Event& event);
/// Returns the event without its plaintext prices.
v1::Event without_prices(const v1::Event& event);
/// Returns whether the event `accepted` equals the event `line` from an import file, ignoring the fields that the
/// import filled in.
bool matches_line(const v1::Event& accepted, const v1::Event& line);
/// Assigns a deterministic id to each event that has an optional id field and leaves it unset, such as
/// receipt.supplement. The ledger then accepts the event only once, however often the file is imported. Identical lines
/// in one file get different ids. Skips events whose id field is newer than `rules_version`. `default_actor` is the
/// party for lines without one. With `hides_prices`, the id does not depend on the price, which a reader of the log
/// could otherwise find by trying all amounts.
void assign_ids(ImportFile& file, const std::string& default_actor, std::uint32_t rules_version,
                bool hides_prices = false);
/// Returns whether the event's id was set by assign_ids.
bool has_assigned_id(const v1::Event& event);

}  // namespace kimberlite::cli
