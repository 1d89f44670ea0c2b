#include "node/facts/source_origins.h"

#include "node/facts/stock_lot.h"

namespace kimberlite::facts {

std::optional<ledger::OriginSet> origins_of_sources(const StateReader& state, const ledger::Sources& sources) {
  if (sources.empty()) return std::nullopt;
  ledger::OriginSet origins;
  for (const v1::Source& source : sources) {
    const auto lot = find_stock_lot(state, source.number());
    if (!lot) return std::nullopt;
    origins.add(lot->origins);
  }
  return origins;
}

}  // namespace kimberlite::facts
