// Compares the computed tables of the chain of custody with the model of carats. The functions throw if a query fails.
// Not thread-safe.
#pragma once

#include <set>
#include <string>

#include "node/tables/sqlite.h"
#include "tests/unit/oracle/carat_model.h"
#include "tests/unit/oracle/report.h"

namespace kimberlite::oracle {

/// Compares the mined part and the shares by origin of those among `ids` that have goods from mixed production.
void compare_mixed_chains(tables::Database& database, const CaratModel& model, const std::set<std::string>& ids,
                          Report& report);

void compare_origin_flows(tables::Database& database, const CaratModel& model, Report& report);

}  // namespace kimberlite::oracle
