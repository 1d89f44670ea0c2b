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

void JournalSpan::add(const consensus::JournalRecord& record) {
  const std::pair at(record.vote.epoch, record.vote.view);
  if (record.sequence == 1) first_ = at;
  newest_ = std::max(newest_, at);
}

bool JournalSpan::covers(Epoch epoch, View view) const {
  const std::pair at(epoch, view);
  return first_ <= at && at <= newest_;
}

}  // namespace kimberlite::runtime
