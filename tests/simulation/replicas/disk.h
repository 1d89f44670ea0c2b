// The state of a simulated node that survives a crash: the synced vote journal (a ring buffer), the bodies of undecided
// blocks, and the final log. Not thread-safe.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "consensus/actions.h"
#include "tests/simulation/replicas/blocks.h"

namespace kimberlite::simulation {

struct Disk {
  std::deque<consensus::JournalRecord> journal;
  std::set<Digest> bodies;
  std::vector<Digest> log;  ///< final blocks, height 1 first
  std::optional<consensus::QuorumCertificate> finalization;
  std::vector<consensus::QuorumCertificate> kept;          ///< certificates saved by Actions::keep
  std::map<Epoch, consensus::QuorumCertificate> closings;  ///< finalizations of the blocks that closed epochs

  /// Appends a record, keeping only the latest `capacity` records.
  void append(const consensus::JournalRecord& record, std::size_t capacity) {
    journal.push_back(record);
    if (journal.size() > capacity) journal.pop_front();
  }
};

}  // namespace kimberlite::simulation
