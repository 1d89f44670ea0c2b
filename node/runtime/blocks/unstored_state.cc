#include "node/runtime/blocks/unstored_state.h"

#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::runtime {

UnstoredState::UnstoredState(std::shared_ptr<const FinalState> stored, const Digest& newest)
    : stored_(std::move(stored)), newest_(newest) {}

std::optional<std::string> UnstoredState::get(std::string_view key) const {
  const auto found = values_.find(key);
  return found == values_.end() ? stored_->get(key) : std::optional(*found->second);
}

void UnstoredState::add(const storage::StateOverlay& block, const StateChanges& changed) {
  for (const auto& [key, value] : changed) {
    const auto kept = block.changes().find(key);
    KIMBERLITE_ASSERT(kept != block.changes().end(), "a block's overlay contains every key that its envelopes changed");
    // Replace the key too: the old key is a view into an earlier block's overlay, which is freed first.
    values_.erase(key);
    values_.emplace(kept->first, &kept->second);
  }
}

void UnstoredState::drop_stored(const StateChanges& changes) {
  for (const auto& [key, value] : changes)
    if (const auto found = values_.find(key); found != values_.end() && found->second == &value) values_.erase(found);
}

void UnstoredState::rebase(std::shared_ptr<const FinalState> stored) {
  stored_ = std::move(stored);
}

}  // namespace kimberlite::runtime
