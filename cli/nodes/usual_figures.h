// Fetches an exporter's typical certificate weight and price from the default node's tables, for warnings about unusual
// values. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "cli/home/home.h"
#include "node/tables/typical_figures.h"

namespace kimberlite::cli {

/// Timeout of the query. It is short, because the figures are only advisory.
inline constexpr std::int64_t kUsualFiguresTimeoutMs = 2'000;

/// Returns an exporter's typical figures, or nullopt if they are unavailable. After a failure the node is not queried
/// again.
using UsualFiguresLookup = std::function<std::optional<tables::UsualFigures>(const std::string& exporter)>;
UsualFiguresLookup make_usual_figures_lookup(const ClientConfig& config);

}  // namespace kimberlite::cli
