// Lets cooperating offices bring the ledger into line with the truth. They are not told what the mistake was. They take
// back entries, and sign statements that are built from the model's facts alone. Not thread-safe.
#pragma once

#include <map>
#include <string>

#include "tests/unit/hostile_actor/random_source.h"
#include "tests/unit/repairability/offices.h"
#include "tests/unit/repairability/parcels.h"

namespace kimberlite::repairability {

/// Repairs every record that the rules in force allow, and enters the trade that is missing. `random` chooses between
/// equivalent remedies. Returns the log of the failed attempts for each record that is still wrong.
std::map<std::string, std::string> repair(Offices& offices, const Parcels& truth, test::RandomSource& random);

}  // namespace kimberlite::repairability
