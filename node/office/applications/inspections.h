// What an officer found when inspecting the goods of an application. It belongs to the reserved number and the reviewed
// revision, and cannot be changed once the certificate is issued. Every function fails with the store's errors. Not
// thread-safe, like the session.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

/// A figure that the officer did not state is 0.
struct Inspection {
  Centicarats weight = {};
  Cents value = {};
  std::int64_t parcels = 0;
  std::string finding = {};

  friend bool operator==(const Inspection&, const Inspection&) = default;
};

struct RecordedInspection {
  Inspection found;
  TimeMs at;
  std::string officer_key;   ///< in hex
  std::string officer_name;  ///< empty if the office has no name for the key
};

/// Stores the user's inspection in place of that user's earlier one. Fails with MISSING_FIELD if it lacks the weight or
/// the parcels, and has no finding. REQUIRES: reserve_number() has returned `reserved` in this transaction.
Result<void> record_inspection(Session& session, const Application& reserved, const Inspection& inspection);

/// Returns the inspections for the application's number and revision, oldest first. There is one for each officer who
/// began to sign. A trader gets none.
Result<std::vector<RecordedInspection>> list_inspections(Session& session, const Application& application);

}  // namespace kimberlite::office
