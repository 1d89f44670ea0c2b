// Completes certificate numbers that lack their prefix, as offices often write their own. Thread-safe: pure.
#pragma once

#include <string>

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

/// Rewrites cells such as "2601" in the column of certificate numbers to "BW-0002601". The prefix comes from the row's
/// exporting country, or from `answers`. If neither gives one, adds a question to `reading`.
void add_number_prefixes(Table& table, const RegisterMap& answers, const ParticipantNames& participants,
                         SheetReading& reading);

}  // namespace kimberlite::registers
