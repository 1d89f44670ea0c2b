// Warns about reports that state less than their signer may intend. Thread-safe if the state reader is.
//
// - "no_production": a production report has no carats.
// - "replaces_report": a new version of an annual report, or of a production report whose value it omits.
// - "empty_report": an annual report has no document, section or infringement.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/guidance/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

/// Appends the warnings about an event that `party` signs.
void add_report_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                         std::vector<EventWarning>& warnings);

}  // namespace kimberlite::guidance
