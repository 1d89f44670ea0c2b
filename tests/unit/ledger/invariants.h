// Checks the scheme's invariants on one step, which is the state before and after a single event. The checkers only
// read records and share no code with the rules. Each returns the violations that it finds.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// A copy of the state with its records parsed.
struct Snapshot {
  explicit Snapshot(const MemoryState& state);

  StateChanges records;
  std::map<std::string, v1::CertificateRecord> certificates;
  std::map<std::string, v1::LotRecord> lots;
  std::map<std::string, v1::MeasureRecord> measures;
  std::map<std::string, v1::ParticipantRecord> participants;
  std::map<std::string, v1::KeyRecord> keys;  ///< Indexed by public key.
};

struct Step {
  Snapshot before;
  Snapshot after;
  Signer signer;
  v1::Event event;
  bool accepted = false;
  TimeMs now;
};

using Violations = std::vector<std::string>;

/// An invariant and its checker. Tests refer to it by `number`.
struct Invariant {
  int number;
  std::string name;
  Violations (*check)(const Step& step);
};

/// Returns all invariants that can be checked on a single step.
const std::vector<Invariant>& invariants();

/// Returns the violations of all invariants in `step`.
Violations check_all(const Step& step);

/// The export statistics: totals over the certificates that were shipped and not replaced.
struct ExportTotals {
  int certificates = 0;
  std::int64_t weight_centicarats = 0;
  std::int64_t value_cents = 0;
  friend bool operator==(const ExportTotals&, const ExportTotals&) = default;
};
ExportTotals export_totals(const Snapshot& snapshot);

}  // namespace kimberlite::test
