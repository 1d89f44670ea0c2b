#include "node/tables/anomaly_figures.h"

#include <algorithm>

namespace kimberlite::tables {

QueryResult without_anomaly_figures(QueryResult anomalies) {
  const auto level = std::ranges::find(anomalies.columns, "level");
  if (level == anomalies.columns.end()) return anomalies;
  anomalies.columns.erase(level + 1, anomalies.columns.end());
  for (auto& row : anomalies.rows) row.resize(anomalies.columns.size());
  return anomalies;
}

}  // namespace kimberlite::tables
