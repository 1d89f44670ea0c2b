// Proposes a mapping from a register's columns to event fields, based on headings and cell contents. An ambiguous
// column is never guessed: it becomes a question for the user. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// A list for this event is expected to mention cancellations.
inline constexpr std::string_view kVoidEvent = "cert.void";

/// Sets `reading.map`, and adds questions about ambiguous columns and missing fields. Columns that supply no field get
/// an empty key. Fails with BAD_REQUEST if no column holds certificate numbers.
///
/// `known` has the user's earlier answers. Unless they or the options name the event, it is inferred from the columns.
/// If the register lists certificates of another participant than `options.party`, its rows are then read as receipts
/// (receipt.confirm) instead of newly issued certificates.
Result<void> propose_register_map(const Table& table, const RegisterMap& known, const ReadingOptions& options,
                                  SheetReading& reading);

/// Returns the event that the table needs instead of `known.event`, or "". An office may list both its own certificates
/// and its arrivals under the same headings.
std::string opposite_event(const Table& table, const RegisterMap& known, const ReadingOptions& options);

/// Returns the question about a column whose heading names another unit than the field `key` has.
Question other_unit_question(const std::string& label, const std::string& unit, const std::string& key);

/// Returns the question about one of several columns that could hold the field `key`.
Question two_columns_question(const std::string& label, const std::string& key, std::vector<std::string> choices);

/// Returns an empty register as CSV, which an office fills in with one row per certificate.
std::string template_text();

}  // namespace kimberlite::registers
