#include "consensus/internal/own_votes.h"

#include <algorithm>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::consensus {

namespace {

/// Returns the highest view for which the journal's ring buffer may have overwritten a record. Notarize and nullify
/// votes are cast in view order, and a finalize vote is never for a higher view than those. An overwritten record is
/// therefore for a view at or below the oldest remaining notarize or nullify vote. Epochs are also in order: if a
/// record of another epoch comes first, no record of this epoch was overwritten.
View highest_view_dropped(const std::vector<JournalRecord>& journal, Epoch epoch) {
  if (journal.empty() || journal.front().sequence == 1 || journal.front().vote.epoch != epoch) return View{};
  View highest;
  for (const JournalRecord& record : journal) {
    highest = std::max(highest, record.vote.view);
    if (record.vote.kind != VoteKind::kFinalize) break;
  }
  return highest;
}

}  // namespace

OwnVotes::OwnVotes(const std::vector<JournalRecord>& journal, Epoch epoch,
                   const std::function<bool(const Digest&)>& has_body) {
  for (const JournalRecord& record : journal) {
    KIMBERLITE_ASSERT(record.sequence > last_sequence_, "journal records have ascending sequence numbers");
    last_sequence_ = record.sequence;
    if (record.vote.epoch != epoch) continue;
    remember(record.vote);
    const bool held = record.vote.kind == VoteKind::kNotarize && !has_body(record.vote.block);
    (held ? withheld_ : by_view_[record.vote.view].cast).push_back(record.vote);
  }
  // In a view that we voted to nullify, resend only the nullify vote. No peer needs our notarize vote: a peer can
  // either nullify the view too, or it has voted to finalize and so already holds the notarization.
  for (auto& [view, recorded] : by_view_)
    if (recorded.nullified)
      std::erase_if(recorded.cast, [](const Vote& vote) { return vote.kind == VoteKind::kNotarize; });
  closed_ = highest_view_dropped(journal, epoch);
}

void OwnVotes::remember(const Vote& vote) {
  ViewVotes& recorded = by_view_[vote.view];
  switch (vote.kind) {
    case VoteKind::kNotarize:
      recorded.notarized = vote.block;
      return;
    case VoteKind::kNullify:
      recorded.nullified = true;
      return;
    case VoteKind::kFinalize:
      recorded.finalized = vote.block;
      return;
  }
}

bool OwnVotes::may_notarize(View view) const {
  if (view <= closed_) return false;
  const auto found = by_view_.find(view);
  return found == by_view_.end() || (!found->second.notarized && !found->second.nullified && !found->second.finalized);
}

bool OwnVotes::may_nullify(View view) const {
  if (view <= closed_) return false;
  const auto found = by_view_.find(view);
  return found == by_view_.end() || (!found->second.nullified && !found->second.finalized);
}

bool OwnVotes::may_finalize(View view, const Digest& block) const {
  if (view <= closed_) return false;
  const auto found = by_view_.find(view);
  if (found == by_view_.end()) return true;
  const ViewVotes& recorded = found->second;
  return !recorded.nullified && !recorded.finalized && (!recorded.notarized || *recorded.notarized == block);
}

bool OwnVotes::contains(const Vote& vote) const {
  const auto found = by_view_.find(vote.view);
  if (found == by_view_.end()) return false;
  switch (vote.kind) {
    case VoteKind::kNotarize:
      return found->second.notarized == vote.block;
    case VoteKind::kNullify:
      return found->second.nullified;
    case VoteKind::kFinalize:
      return found->second.finalized == vote.block;
  }
  return false;
}

bool OwnVotes::nullified(View view) const {
  const auto found = by_view_.find(view);
  return found != by_view_.end() && found->second.nullified;
}

JournalRecord OwnVotes::record(const Vote& vote, std::optional<QuorumCertificate> justification) {
  KIMBERLITE_ASSERT(vote.kind == VoteKind::kNotarize  ? may_notarize(vote.view)
                    : vote.kind == VoteKind::kNullify ? may_nullify(vote.view)
                                                      : may_finalize(vote.view, vote.block),
                    "a new vote does not conflict with an earlier vote");
  remember(vote);
  pending_.emplace_back(++last_sequence_, vote);
  return JournalRecord{last_sequence_, vote, std::move(justification)};
}

std::vector<Vote> OwnVotes::mark_durable(std::uint64_t sequence) {
  std::vector<Vote> votes;
  for (; !pending_.empty() && pending_.front().first <= sequence; pending_.pop_front()) {
    const Vote& vote = votes.emplace_back(pending_.front().second);
    if (const auto found = by_view_.find(vote.view); found != by_view_.end()) found->second.cast.push_back(vote);
  }
  return votes;
}

std::vector<Vote> OwnVotes::release_withheld(const Digest& block) {
  std::vector<Vote> released;
  for (const Vote& vote : withheld_) {
    const auto found = by_view_.find(vote.view);
    if (vote.block != block || found == by_view_.end() || found->second.nullified) continue;
    found->second.cast.push_back(vote);
    released.push_back(vote);
  }
  std::erase_if(withheld_, [&](const Vote& vote) { return vote.block == block; });
  return released;
}

std::vector<Vote> OwnVotes::cast_in(View view) const {
  const auto found = by_view_.find(view);
  return found == by_view_.end() ? std::vector<Vote>{} : found->second.cast;
}

std::vector<Vote> OwnVotes::finalizes_above(View view, std::size_t limit) const {
  std::vector<Vote> votes;
  for (auto recorded = by_view_.rbegin(); recorded != by_view_.rend() && recorded->first > view && votes.size() < limit;
       ++recorded)
    for (const Vote& vote : recorded->second.cast)
      if (vote.kind == VoteKind::kFinalize) votes.push_back(vote);
  return votes;
}

void OwnVotes::close(View view) {
  closed_ = std::max(closed_, view);
  by_view_.erase(by_view_.begin(), by_view_.upper_bound(view));
}

std::uint64_t OwnVotes::record_count() const {
  std::uint64_t count = 0;
  for (const auto& [view, recorded] : by_view_)
    count += (recorded.notarized ? 1U : 0U) + (recorded.nullified ? 1U : 0U) + (recorded.finalized ? 1U : 0U);
  return count;
}

}  // namespace kimberlite::consensus
