// The checks of a new certificate that its amendments must pass too. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Checks that the signer's participant may export to `importer` now. Fails with INTRA_PARTICIPANT,
/// IMPORTER_NOT_PARTICIPANT or IMPORTER_EMBARGOED.
Result<void> check_importer(const Context& context, const std::string& importer);
/// Fails with UNKNOWN_TRADER unless `trader` is empty or registered, or the importer is not connected.
Result<void> check_importing_trader(const Context& context, const std::string& importer, const std::string& trader);
/// Returns the measure under which an expert must approve the exporter's production now, if there is one.
std::optional<v1::MeasureRecord> measure_needing_approval(const Context& context, const std::string& exporter);

/// Returns the results of measure_needing_approval() at the start and at the end of `day`, because a date states no
/// time.
std::vector<v1::MeasureRecord> measures_needing_approval_on(const Context& context, const std::string& exporter,
                                                            std::int32_t day);

}  // namespace kimberlite::ledger
