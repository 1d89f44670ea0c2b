// Limits how often anonymous clients may check a certificate by its number. The limit applies on networks where only
// members may read the log. Without it, a client could enumerate certificate numbers and learn what each participant
// issues, and when. Thread-safe.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>

namespace kimberlite::api {

/// Number of checks that one address (for IPv6, one /64) may make in a burst. A whole customs office may share an
/// address.
inline constexpr std::size_t kCheckBurstMax = 1'000;
/// An address's allowance grows by one certificate check per interval, or 17,280 a day. For comparison, about 160
/// certificates are issued worldwide per day.
inline constexpr std::chrono::seconds kCheckRefillInterval{5};
/// Maximum number of addresses that the rate limiter tracks. At the limit, it forgets the addresses whose allowance has
/// fully refilled. If there are none, it forgets all addresses.
inline constexpr std::size_t kTrackedAddressesMax = 65'536;

class CheckRateLimiter {
 public:
  using Time = std::chrono::steady_clock::time_point;
  explicit CheckRateLimiter(std::function<Time()> now = std::chrono::steady_clock::now) : now_(std::move(now)) {}

  /// Counts one check by `address` and returns true, or returns false if the address has used up its allowance.
  bool try_acquire(const boost::asio::ip::address& address);

 private:
  const std::function<Time()> now_;
  std::mutex mutex_;
  std::map<boost::asio::ip::address, Time> refilled_at_;  ///< when each address has its full allowance again
};

}  // namespace kimberlite::api
