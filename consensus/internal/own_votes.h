// The in-memory record of the votes that this replica's key has signed, which determines the votes it may still cast. A
// vote is binding as soon as its journal record is created, and counts as cast once that record is durable. After a
// restart the votes are read back from the journal. The journal is a ring buffer, so views whose records may have been
// overwritten are closed to further votes. Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "consensus/actions.h"
#include "consensus/types.h"

namespace kimberlite::consensus {

class OwnVotes {
 public:
  OwnVotes() = default;
  /// Restores this epoch's votes from `journal` (oldest record first). If the body of a block is missing, our notarize
  /// vote for that block was never sent, and it stays unsent until release_withheld() is called. REQUIRES: ascending
  /// sequence numbers.
  OwnVotes(const std::vector<JournalRecord>& journal, Epoch epoch, const std::function<bool(const Digest&)>& has_body);
  /// Starts a new epoch without votes. Journal sequences continue after `last_sequence`.
  explicit OwnVotes(std::uint64_t last_sequence) : last_sequence_(last_sequence) {}

  /// Returns whether we may vote to notarize: the view is above closed(), and we have not voted in it.
  [[nodiscard]] bool may_notarize(View view) const;
  /// Returns whether we may vote to nullify: the view is above closed(), and we have not yet voted to nullify or
  /// finalize it.
  [[nodiscard]] bool may_nullify(View view) const;
  /// Returns whether we may vote to finalize `block`: the view is above closed(), we have not yet voted to nullify or
  /// finalize it, and we have not voted to notarize a different block.
  [[nodiscard]] bool may_finalize(View view, const Digest& block) const;
  /// Returns whether a vote with this kind, view and block was recorded.
  [[nodiscard]] bool contains(const Vote& vote) const;
  [[nodiscard]] bool nullified(View view) const;
  /// Returns whether any vote was recorded in this view.
  [[nodiscard]] bool voted_in(View view) const { return by_view_.contains(view); }

  /// Records a new vote and returns its journal record. REQUIRES: the matching may_*() function allows the vote.
  JournalRecord record(const Vote& vote, std::optional<QuorumCertificate> justification);
  /// Marks the records up to `sequence` as durable and returns their votes in order.
  std::vector<Vote> mark_durable(std::uint64_t sequence);
  /// Call when the body of `block` becomes available. Returns the restored notarize votes that were held back for lack
  /// of that body and may now be sent. A vote is dropped instead if we have since voted to nullify its view.
  std::vector<Vote> release_withheld(const Digest& block);
  /// Durable votes of a view, in the order in which they were cast.
  [[nodiscard]] std::vector<Vote> cast_in(View view) const;
  /// Durable finalize votes of views above `view`, newest first, at most `limit`.
  [[nodiscard]] std::vector<Vote> finalizes_above(View view, std::size_t limit) const;
  /// Forbids further votes in all views up to and including `view`, and drops their recorded votes.
  void close(View view);
  /// The highest closed view. No further votes are allowed in views up to this one.
  [[nodiscard]] View closed() const { return closed_; }
  /// Returns the number of recorded votes in the views above closed().
  [[nodiscard]] std::uint64_t record_count() const;
  /// Sequence of the newest record, created or restored; 0 if there is none.
  [[nodiscard]] std::uint64_t last_sequence() const { return last_sequence_; }

 private:
  struct ViewVotes {
    std::optional<Digest> notarized;
    bool nullified{};
    std::optional<Digest> finalized;
    std::vector<Vote> cast;  ///< the durable votes, at most three
  };
  void remember(const Vote& vote);

  View closed_;
  std::map<View, ViewVotes> by_view_;
  std::deque<std::pair<std::uint64_t, Vote>> pending_;  ///< sequence and vote of each record that is not yet durable
  std::vector<Vote> withheld_;
  std::uint64_t last_sequence_ = 0;
};

}  // namespace kimberlite::consensus
