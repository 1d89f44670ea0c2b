// Removes the typed figures from a result of the view `anomalies`. Thread-safe.
#pragma once

#include "node/tables/answer.h"

namespace kimberlite::tables {

/// Returns `anomalies` without the columns after `level`. Those columns are for programs, and repeat the figures that
/// people read in `detail`. A result without the column `level` is returned unchanged.
Answer without_anomaly_figures(Answer anomalies);

}  // namespace kimberlite::tables
