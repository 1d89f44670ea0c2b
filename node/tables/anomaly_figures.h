// Prepares a result of the view `anomalies` for display, by removing the columns that only programs need. Thread-safe.
#pragma once

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Returns `anomalies` without the columns after `level`. Those columns are for programs, and repeat the figures that
/// people read in `detail`. A result without the column `level` is returned unchanged.
QueryResult without_anomaly_figures(QueryResult anomalies);

}  // namespace kimberlite::tables
