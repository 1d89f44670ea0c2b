// Finds the usual price and weight for the rows of a file whose exporter has no history yet. Thread-safe: pure.
#pragma once

#include <optional>

#include "node/prepare/warnings/warnings.h"

namespace kimberlite::prepare {

/// Returns the ledger's figures. If the ledger knows no price, the medians of the file take the place of those that it
/// lacks. Returns nullopt if the ledger's figures could not be read.
inline std::optional<Usual> usual_or_in_file(std::optional<Usual> on_ledger, const Usual& in_file) {
  if (!on_ledger || on_ledger->carat_cents != 0) return on_ledger;
  return Usual{in_file.carat_cents,
               on_ledger->weight_centicarats != 0 ? on_ledger->weight_centicarats : in_file.weight_centicarats};
}

}  // namespace kimberlite::prepare
