// Remembers the records that one request reads. The sources of a re-export share their measures, bans and areas, and
// reading the store takes most of a check's time. Not thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "proto/state/state_reader.h"

namespace kimberlite::facts {

class CachedState final : public StateReader {
 public:
  /// REQUIRES: `state` outlives this object and does not change.
  explicit CachedState(const StateReader& state) : state_(state) {}

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    if (const auto known = records_.find(key); known != records_.end()) return known->second;
    if (records_.size() == kRecordsMax) records_.clear();
    return records_.emplace(key, state_.get(key)).first->second;
  }
  [[nodiscard]] const StateLister* lister() const override { return state_.lister(); }

 private:
  /// All records are forgotten at this limit.
  static constexpr std::size_t kRecordsMax = 1'000;

  const StateReader& state_;
  mutable std::map<std::string, std::optional<std::string>, std::less<>> records_;
};

}  // namespace kimberlite::facts
