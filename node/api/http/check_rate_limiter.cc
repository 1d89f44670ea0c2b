#include "node/api/http/check_rate_limiter.h"

#include <algorithm>
#include <utility>

#include "node/net/source.h"

namespace kimberlite::api {

bool CheckRateLimiter::try_acquire(const boost::asio::ip::address& address) {
  const std::lock_guard lock(mutex_);
  const Time now = now_();
  if (refilled_at_.size() >= kTrackedAddressesMax) {
    std::erase_if(refilled_at_, [now](const auto& entry) { return entry.second <= now; });
    if (refilled_at_.size() >= kTrackedAddressesMax) refilled_at_.clear();
  }
  Time& refilled_at = refilled_at_.try_emplace(net::source_of(address), now).first->second;
  const Time after = std::max(refilled_at, now) + kCheckRefillInterval;
  if (after - now > kCheckBurstMax * kCheckRefillInterval) return false;
  refilled_at = after;
  return true;
}

}  // namespace kimberlite::api
