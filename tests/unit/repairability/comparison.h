// Reads the ledger's records in the terms of the model, and compares the two. Not thread-safe.
#pragma once

#include <string>
#include <vector>

#include "tests/unit/repairability/parcels.h"
#include "tests/world/ledger.h"

namespace kimberlite::repairability {

/// A lot and a write-off cannot be amended, so a repair adds a record whose id has this suffix. A lot is read together
/// with that addition, and without what was never there. A write-off that was undone is read as its new entry.
inline constexpr const char* kSecondEntry = "-B";

/// Returns true if the lot was declared again with other origins, so that nothing may draw on its first entry.
bool is_superseded(const test::World& world, const std::string& lot);

/// Returns what the ledger states about a record, with its values decrypted. Its state is empty if there is none.
Item read_item(const test::World& world, const std::string& id);

/// Returns the ids of the model's items, oldest first, and then those of the records that only the ledger has.
std::vector<std::string> all_ids(const test::World& world, const Parcels& truth);

/// Returns one line for each detail or stock in which the ledger differs from the model.
std::string differences(const test::World& world, const Parcels& truth);

}  // namespace kimberlite::repairability
