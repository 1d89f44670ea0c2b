#include "node/runtime/sync/fetch_pacer.h"

#include <algorithm>

namespace kimberlite::runtime {
namespace {

using std::chrono::milliseconds;
constexpr milliseconds kTimeoutMin{kResponseTimeoutMinMs};

}  // namespace

FetchPacer::FetchPacer(std::size_t window_max)
    : window_max_(window_max), window_(std::min(kInitialWindow, window_max)) {}

bool FetchPacer::on_response(Time requested_at, Time now) {
  const auto latency = now - requested_at;
  const bool in_time = latency <= timeout_;
  // a late response suggests a saturated link, so do not grow
  if (in_time) window_ = std::min(window_ + 1, window_max_);
  last_response_at_ = now;
  latencies_[responses_++ % latencies_.size()] = latency;
  timeout_ = std::clamp(std::chrono::duration_cast<milliseconds>(2 * median()), kTimeoutMin,
                        milliseconds(kResponseTimeoutMaxMs));
  return in_time;
}

// Returns the median of the recent latencies. REQUIRES: at least one response was recorded.
std::chrono::nanoseconds FetchPacer::median() const {
  auto sorted = latencies_;
  const auto end = sorted.begin() + static_cast<std::ptrdiff_t>(std::min(responses_, sorted.size()));
  const auto middle = sorted.begin() + (end - sorted.begin()) / 2;
  std::nth_element(sorted.begin(), middle, end);
  return *middle;
}

void FetchPacer::on_timeout(Time requested_at) {
  const bool others_responded = got_response_since(requested_at);
  if (others_responded && timeout_ == kTimeoutMin) return;
  // Before the first response, an unresponsive peer looks like a slow link. Keep a window of two, so that another peer
  // is tried in parallel.
  window_ = std::max<std::size_t>(window_ / 2, responses_ == 0 ? std::min<std::size_t>(2, window_max_) : 1);
  if (!others_responded) timeout_ = std::max(timeout_, std::min(2 * timeout_, milliseconds(kBackoffTimeoutMaxMs)));
}

}  // namespace kimberlite::runtime
