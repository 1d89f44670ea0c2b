#include "node/ledger/lookups/recordings.h"

#include <algorithm>

#include "node/ledger/concat.h"

namespace kimberlite::ledger {

v1::RecordingsRecord recordings_of(const Transaction& transaction, std::string_view number) {
  return transaction.find<v1::RecordingsRecord>(number).value_or(v1::RecordingsRecord());
}

std::optional<std::string> own_recording(const v1::RecordingsRecord& recordings, std::string_view importer) {
  std::optional<std::string> newest;
  for (const v1::Recording& entry : recordings.entries())
    if (entry.importer() == importer && !entry.voided()) newest = entry.id();
  return newest;
}

std::optional<std::string> next_recording_id(const v1::RecordingsRecord& recordings, std::string_view number,
                                             std::string_view importer) {
  const auto earlier = std::ranges::count(recordings.entries(), importer, &v1::Recording::importer);
  if (earlier >= kRecordingsPerImporterMax) return std::nullopt;
  return concat({number, "-", importer, earlier == 0 ? "" : std::to_string(earlier + 1)});
}

}  // namespace kimberlite::ledger
