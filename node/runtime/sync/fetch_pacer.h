// FetchPacer adapts the number of concurrent requests (the window) and the request timeout to the observed responses.
// On a slow link, responses are late because they share the bandwidth, and repeating the requests would make that
// worse.
//
// As in TCP congestion control (RFC 5681), the window grows with each timely response and halves on a timeout. It does
// not halve if other peers respond promptly meanwhile, because then one peer is slow rather than the link.
//
// The timeout is twice the median of recent latencies. The median is used because up to a third of the peers may be
// slow on purpose. The timeout doubles while no response arrives.
//
// The caller chooses the peers, and should prefer the least recently used. Not thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace kimberlite::runtime {

/// Minimum request timeout.
inline constexpr std::int64_t kResponseTimeoutMinMs = 2'000;
/// Limit up to which the timeout doubles while no response arrives.
inline constexpr std::int64_t kBackoffTimeoutMaxMs = 8'000;
/// Maximum request timeout, reached only when responses do arrive but are slow.
inline constexpr std::int64_t kResponseTimeoutMaxMs = 32'000;
/// Initial number of concurrent requests.
inline constexpr std::size_t kInitialWindow = 4;
/// Number of recent responses from which the median latency is computed.
inline constexpr std::size_t kLatencySamples = 9;

class FetchPacer {
 public:
  using Time = std::chrono::steady_clock::time_point;

  /// `window_max` is the upper limit for the number of concurrent requests.
  explicit FetchPacer(std::size_t window_max);

  /// Returns how many requests may be outstanding at once. The result is at least 1.
  [[nodiscard]] std::size_t window() const { return window_; }
  [[nodiscard]] std::chrono::milliseconds timeout() const { return timeout_; }
  /// Returns true if any peer has responded since `requested_at`, which shows that the local link works.
  [[nodiscard]] bool got_response_since(Time requested_at) const {
    return responses_ > 0 && last_response_at_ > requested_at;
  }
  /// Records a response to a request sent at `requested_at`. Returns true if it arrived within the timeout.
  bool on_response(Time requested_at, Time now);
  /// Records that one or more requests timed out together. `requested_at` is the send time of the oldest.
  void on_timeout(Time requested_at);

 private:
  [[nodiscard]] std::chrono::nanoseconds median() const;

  std::size_t window_max_;
  std::size_t window_;
  std::chrono::milliseconds timeout_{kResponseTimeoutMinMs};
  Time last_response_at_;
  std::array<std::chrono::nanoseconds, kLatencySamples> latencies_{};  // a ring buffer
  std::size_t responses_{};
};

}  // namespace kimberlite::runtime
