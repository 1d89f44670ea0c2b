// Decides what happens to the columns that supply no field. Each must be dismissed by the user, unless it adds nothing
// to the rows or no other answer fits it. A column adds nothing if it is empty, repeats a harmless word, follows from
// other columns, or only numbers the rows. Thread-safe: pure.
#pragma once

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

/// Examines each column that has an empty key in `reading.map`, unless the user dismissed it in `known`. Either records
/// in `reading.map.ignored` why the column needs no question, or sets its key to kUndecidedKey and adds a question.
/// A column that `known` ignores for some reason is asked about as soon as that reason no longer holds. The alarming
/// cells of the columns that are ignored without a reason go into `reading.alarming_remarks`.
void review_unread_columns(const Table& table, const RegisterMap& known, const ParticipantNames& participants,
                           SheetReading& reading);

}  // namespace kimberlite::registers
