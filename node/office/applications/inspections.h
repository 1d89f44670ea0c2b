// What officers found when inspecting the goods of an application, and the changes that they asked for. An inspection
// belongs to the reviewed revision and any reserved number, and cannot be changed once the certificate is issued. Every
// function fails with the store's errors. Not thread-safe, like the session.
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
  bool is_earlier{};         ///< true if it belongs to another revision or number than the application has now
};

struct RequestedChange {
  TimeMs at;
  std::string reason;
};

/// Stores the user's inspection in place of that user's one for the same revision and number. If a number is reserved,
/// fails with MISSING_FIELD if the inspection lacks the weight or the parcels, and has no finding.
/// REQUIRES: reserve_number() or decline_application() has returned `decided` in this transaction.
Result<void> record_inspection(Session& session, const Application& decided, const Inspection& inspection);

/// Returns the inspections of all revisions, oldest first. A trader gets none.
Result<std::vector<RecordedInspection>> list_inspections(Session& session, const Application& application);

/// Returns the office's requests for changes that precede the application's present state, oldest first. A trader gets
/// none.
Result<std::vector<RequestedChange>> list_earlier_requests(Session& session, const Application& application);

}  // namespace kimberlite::office
