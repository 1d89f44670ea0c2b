#include "tests/simulation/replicas/pace.h"

#include <algorithm>
#include <string>

#include "tests/simulation/violation.h"

namespace kimberlite::simulation {

void PaceChecker::record_position(std::uint32_t node, Epoch epoch, View view, bool votes) {
  NodePosition& position = positions_[node];
  if (position.place.first != epoch) position.in_epoch_since_ms.reset();
  position.place = {epoch, view};
  if (votes) furthest_now_ = std::max(furthest_now_, position.place);
}

void PaceChecker::check(std::int64_t now_ms) {
  if (!first_) first_ = furthest_now_;
  if (furthest_.empty() || furthest_now_ > furthest_.back().place) furthest_.push_back({now_ms, furthest_now_});
  for (auto& [node, position] : positions_)
    if (!position.in_epoch_since_ms) position.in_epoch_since_ms = now_ms;
  // Find the newest entry that is at least `lag_max_ms_` old.
  while (furthest_.size() > 1 && furthest_[1].time_ms + lag_max_ms_ <= now_ms) furthest_.pop_front();
  const auto& [entered_ms, due] = furthest_.front();
  if (entered_ms + lag_max_ms_ > now_ms || due <= *first_) return;
  if (furthest_now_.first > due.first) return;
  for (const auto& [node, position] : positions_)
    if (position.place.first == due.first && position.in_epoch_since_ms < entered_ms && position.place < due)
      throw Violation("L1", "node " + std::to_string(node) + " is in view " +
                                std::to_string(position.place.second.value) + ", " + std::to_string(lag_max_ms_) +
                                " ms after another entered view " + std::to_string(due.second.value));
}

}  // namespace kimberlite::simulation
