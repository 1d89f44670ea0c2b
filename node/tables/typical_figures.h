// Reads an exporter's typical price and weight from the view `usual`. They are used to warn about outliers before a
// certificate is signed. Thread-safe: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// The medians of an exporter's latest certificates. A field is 0 if it is unknown.
struct UsualFigures {
  std::int64_t carat_cents{};
  std::int64_t weight_centicarats{};
};

/// Returns the query for one exporter's medians.
Query usual_query(const std::string& exporter);
/// Extracts the medians from the result of usual_query().
UsualFigures usual_figures(const QueryResult& result);

}  // namespace kimberlite::tables
