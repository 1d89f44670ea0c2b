// The complete list of mistakes that cannot be repaired. The manual's limits page has the same list. Thread-safe: pure.
//
// The stories never contain:
// 1. a wrong basis or a wrong number on an issued certificate;
// 2. a mistaken replacement, decision of an expert, or report of a duplicate;
// 3. a repair that a measure, a ban or a closed area forbids;
// 4. an export note on a certificate that should have none;
// 5. a purchase that the mistake kept out until its licence had expired.
//
// The stories do contain these, and the functions below recognize them:
// 6. a receipt on paper that is missing when its importer connects;
// 7. a mistake on a returned shipment whose carats have left again;
// 8. the quarter of a corrected supplement from before rules version 5, which has no date.
//
// The model does not compare what a hold measured once a receipt has superseded it.
#pragma once

#include <string>

#include "tests/unit/repairability/story.h"

namespace kimberlite::repairability {

/// Returns true if exclusion 6 or 7 explains why the record is still wrong. `attempts` is the log of its repair.
bool is_excluded(const Story& story, const std::string& id, const std::string& attempts);

/// Returns true if exclusion 8 applies to the statistics of a repaired story.
bool has_supplement_in_doubtful_quarter(const Story& story);

}  // namespace kimberlite::repairability
