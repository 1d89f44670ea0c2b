// Completes certificate numbers that lack their prefix or their leading zeros. Thread-safe: pure.
#pragma once

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

/// Rewrites cells such as "2601" in the column of certificate numbers to "BW-0002601". The prefix comes from the row's
/// exporting country, or from `answers`. If neither gives one, adds a question to `reading`.
void add_number_prefixes(Table& table, const RegisterMap& answers, const ParticipantNames& participants,
                         SheetReading& reading);

/// Rewrites numbers such as "AO 38001" to "AO-0038001". The number of a connected participant is padded only if the
/// rules ignore leading zeros, and all numbers with its prefix are short. A single one must also be the signer's new
/// certificate. It is otherwise a typing error.
void pad_short_numbers(Table& table, const RegisterMap& answers, const ReadingOptions& options);

}  // namespace kimberlite::registers
