#include "node/runtime/blocks/final_state.h"

#include <utility>

namespace kimberlite::runtime {

FinalState::FinalState(std::shared_ptr<const storage::Snapshot> snapshot) : snapshot_(std::move(snapshot)) {}

FinalState::FinalState(std::shared_ptr<const storage::Snapshot> snapshot, const FinalState& older,
                       const std::vector<Step>& steps)
    : snapshot_(std::move(snapshot)),
      values_(std::exchange(older.values_, {})),
      not_final_(std::exchange(older.not_final_, {})) {
  for (const Step& step : steps) {
    for (const auto& [key, value] : step.changes)
      if (const auto it = values_.find(key); it != values_.end()) it->second = value;
    for (const Digest& id : step.ids) not_final_.erase(id);
  }
}

std::optional<storage::EnvelopeLocation> FinalState::find_envelope(const Digest& id) const {
  if (not_final_.contains(id)) return std::nullopt;
  const auto location = snapshot_->find_envelope(id);
  if (location) return location;
  if (not_final_.size() >= kCachedPendingIdsMax) not_final_.clear();
  not_final_.insert(id);
  return std::nullopt;
}

std::optional<std::string> FinalState::get(std::string_view key) const {
  if (const auto it = values_.find(key); it != values_.end()) return it->second;
  auto value = snapshot_->get(key);
  if (values_.size() >= kCachedValuesMax) values_.clear();
  values_.emplace(key, value);
  return value;
}

}  // namespace kimberlite::runtime
