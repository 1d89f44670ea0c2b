#include "tests/simulation/replicas/pace.h"

#include <algorithm>
#include <string>

#include "tests/simulation/violation.h"

namespace kimberlite::simulation {

void Pace::stands(std::uint32_t node, Epoch epoch, View view, bool votes) {
  Standing& standing = standing_[node];
  if (standing.place.first != epoch) standing.in_epoch_since_ms.reset();
  standing.place = {epoch, view};
  if (votes) furthest_now_ = std::max(furthest_now_, standing.place);
}

void Pace::check(std::int64_t now_ms) {
  if (!first_) first_ = furthest_now_;
  if (furthest_.empty() || furthest_now_ > furthest_.back().place) furthest_.push_back({now_ms, furthest_now_});
  for (auto& [node, standing] : standing_)
    if (!standing.in_epoch_since_ms) standing.in_epoch_since_ms = now_ms;
  // Find the newest entry that is at least Δ old.
  while (furthest_.size() > 1 && furthest_[1].time_ms + delta_ms_ <= now_ms) furthest_.pop_front();
  const auto& [entered_ms, due] = furthest_.front();
  if (entered_ms + delta_ms_ > now_ms || due <= *first_) return;
  if (furthest_now_.first > due.first) return;
  for (const auto& [node, standing] : standing_)
    if (standing.place.first == due.first && standing.in_epoch_since_ms < entered_ms && standing.place < due)
      throw Violation("L1", "node " + std::to_string(node) + " is in view " +
                                std::to_string(standing.place.second.value) +
                                ", one delta after another entered view " + std::to_string(due.second.value));
}

}  // namespace kimberlite::simulation
