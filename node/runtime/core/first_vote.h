// The two checks behind VotingEligibility: whether a node has caught up enough to cast its key's first vote, and which
// views its vote journal covers. Not thread-safe.
#pragma once

#include <cstddef>
#include <set>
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

/// The number of views that JournaledViews remembers. Older views count as covered.
inline constexpr std::size_t kJournaledViewsMax = 4096;

/// The views in which the vote journal shows that a key may have proposed a block.
class JournaledViews {
 public:
  /// Adds the journal's next record.
  void add(const consensus::JournalRecord& record);
  /// Returns true if the journal has a notarize vote in the view, or if the view is too old to tell. A leader journals
  /// its own notarize vote before it sends a proposal, so this holds for every block that it proposed with this
  /// journal.
  ///
  /// A vote in a later view proves nothing, because a restored node may cast one before it has caught up.
  [[nodiscard]] bool covers(Epoch epoch, View view) const;
  /// Returns true if the journal may have overwritten the view's votes, or if they exceeded kJournaledViewsMax.
  [[nodiscard]] bool is_too_old(Epoch epoch, View view) const { return std::pair(epoch, view) <= forgotten_; }
  /// Returns the highest view with a vote of any kind.
  [[nodiscard]] const std::pair<Epoch, View>& newest() const { return newest_; }

 private:
  std::set<std::pair<Epoch, View>> notarized_;
  std::pair<Epoch, View> forgotten_;  // the highest view that is too old
  std::pair<Epoch, View> newest_;
  bool knows_start_{};  // true once the records show where the journal, a ring buffer, begins
};

}  // namespace kimberlite::runtime
