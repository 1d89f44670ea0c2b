// Prepares a list of anomalies for display, by removing the columns that only programs need. Thread-safe.
#pragma once

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Returns `result` without columns such as `observed` and `baseline`, which repeat the figures in the English text of
/// the column `detail`. A result that lacks `indicator` or `detail`, such as a sum or another table, stays unchanged.
QueryResult without_anomaly_figures(QueryResult result);

}  // namespace kimberlite::tables
