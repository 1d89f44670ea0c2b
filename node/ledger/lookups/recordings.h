// Looks up the recorded certificates that have a printed number. proto/kimberlite/v1/recording.proto describes their
// ids. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"

namespace kimberlite::ledger {

/// The most records of one number by one importer, voided ones included. An id ends with at most one digit.
inline constexpr int kRecordingsPerImporterMax = 9;

/// Returns all records of the printed number, oldest first. The list is empty if there are none.
v1::RecordingsRecord recordings_of(const Transaction& transaction, std::string_view number);

/// Returns the id of the importer's newest record in the list that is not voided, or nullopt if there is none.
std::optional<std::string> own_recording(const v1::RecordingsRecord& recordings, std::string_view importer);

/// Returns the id that the importer's next record of `number` will get, or nullopt after kRecordingsPerImporterMax.
std::optional<std::string> next_recording_id(const v1::RecordingsRecord& recordings, std::string_view number,
                                             std::string_view importer);

}  // namespace kimberlite::ledger
