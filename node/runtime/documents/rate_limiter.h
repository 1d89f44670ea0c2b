// A token bucket that holds a tenth of a second's tokens. One large amount may overdraw it. Not thread-safe.
#pragma once

#include <algorithm>
#include <cstdint>

#include "proto/base/types.h"

namespace kimberlite::runtime::documents {

class RateLimiter {
 public:
  explicit RateLimiter(std::uint64_t per_second) : per_second_(static_cast<std::int64_t>(per_second)) {}

  /// Takes `amount` tokens and returns true, unless the bucket is overdrawn at the steady clock's time `now`.
  bool take(std::uint64_t amount, TimeMs now) {
    constexpr std::int64_t kBurstMs = 100;
    constexpr std::int64_t kRefillMsMax = 60'000;  // keeps the product below from overflowing
    const std::int64_t elapsed_ms = std::clamp<std::int64_t>(now.value - refilled_.value, 0, kRefillMsMax);
    thousandths_ = std::min(thousandths_ + per_second_ * elapsed_ms, per_second_ * kBurstMs);
    refilled_ = now;
    if (thousandths_ < 0) return false;
    thousandths_ -= static_cast<std::int64_t>(amount) * 1'000;
    return true;
  }

 private:
  std::int64_t per_second_;
  std::int64_t thousandths_{};
  TimeMs refilled_;
};

}  // namespace kimberlite::runtime::documents
