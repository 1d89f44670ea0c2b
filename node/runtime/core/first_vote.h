// The two checks behind VotingEligibility: whether a node has caught up enough to cast its key's first vote, and which
// views its vote journal covers. Not thread-safe.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "consensus/actions.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

/// Returns true if a node at final height `tip` has caught up with at least one honest validator. `validators` is the
/// size of the set, including this node. `reported` holds the final heights that the other validators reported.
///
/// Two conditions must hold: a quorum (including this node) has reported, and f + 1 of the reported heights are at most
/// `tip`. Once all honest validators have reported, f Byzantine ones cannot keep the result false by inflating their
/// heights.
[[nodiscard]] bool has_caught_up(std::size_t validators, Height tip, std::vector<Height> reported);

/// The range of (epoch, view) pairs in which the vote journal shows that a key has voted.
class JournalSpan {
 public:
  /// Extends the range with the journal's next record.
  void add(const consensus::JournalRecord& record);
  /// Returns true if the view lies within the range. A leader journals each proposal before sending it, so the range
  /// includes every view in which the node proposed a block while it used this journal.
  [[nodiscard]] bool covers(Epoch epoch, View view) const;
  [[nodiscard]] const std::pair<Epoch, View>& newest() const { return newest_; }

 private:
  std::pair<Epoch, View> first_;  // zero if the journal, a ring buffer, has overwritten its first record
  std::pair<Epoch, View> newest_;
};

}  // namespace kimberlite::runtime
