#include "node/runtime/core/first_vote.h"

#include <algorithm>
#include <functional>

#include "proto/validators/validator_set.h"

namespace kimberlite::runtime {

bool has_caught_up(std::size_t validators, Height tip, std::vector<Height> reported) {
  if (reported.size() + 1 < quorum(validators)) return false;
  if (reported.empty()) return true;  // this node is the only validator
  std::ranges::sort(reported, std::greater());
  // Ignore the f highest reports, but keep at least f + 1. A quorum of 2f + 1 guarantees that there are enough.
  const std::size_t ignored = std::min(max_faulty(validators), reported.size() - weak_quorum(validators));
  return tip >= reported[ignored];
}

void JournaledViews::add(const consensus::JournalRecord& record) {
  const std::pair at(record.vote.epoch, record.vote.view);
  newest_ = std::max(newest_, at);
  if (!knows_start_) {
    if (record.sequence > 1) forgotten_ = newest_;
    // Notarize and nullify votes are cast in view order, so no overwritten vote is later than the oldest of them.
    knows_start_ = record.sequence == 1 || record.vote.kind != consensus::VoteKind::kFinalize;
  }
  if (record.vote.kind != consensus::VoteKind::kNotarize) return;
  notarized_.insert(at);
  if (notarized_.size() > kJournaledViewsMax)
    forgotten_ = std::max(forgotten_, notarized_.extract(notarized_.begin()).value());
}

bool JournaledViews::covers(Epoch epoch, View view) const {
  return is_too_old(epoch, view) || notarized_.contains({epoch, view});
}

}  // namespace kimberlite::runtime
