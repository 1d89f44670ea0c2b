// Reads the ledger's records in the terms of the model, and compares the two. Not thread-safe.
#pragma once

#include <string>
#include <vector>

#include "tests/unit/repairability/parcels.h"
#include "tests/world/ledger.h"

namespace kimberlite::repairability {

/// Returns what the ledger states about a record, with its values decrypted. Its state is empty if there is none.
Item read_item(const test::World& world, const std::string& id);

/// Returns the ids of the model's items, oldest first, and then those of the records that only the ledger has.
std::vector<std::string> all_ids(const test::World& world, const Parcels& truth);

/// Returns one line for each detail or stock in which the ledger differs from the model.
std::string differences(const test::World& world, const Parcels& truth);

}  // namespace kimberlite::repairability
