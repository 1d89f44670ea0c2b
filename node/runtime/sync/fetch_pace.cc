#include "node/runtime/sync/fetch_pace.h"

#include <algorithm>

namespace kimberlite::runtime {
namespace {

using std::chrono::milliseconds;
constexpr milliseconds kShortest{kAnswerWaitMinMs};

}  // namespace

FetchPace::FetchPace(std::size_t asked_max) : asked_max_(asked_max), asked_(std::min(kAskedAtFirst, asked_max)) {}

bool FetchPace::answered(Time asked_at, Time now) {
  const auto took = now - asked_at;
  const bool in_time = took <= wait_;
  if (in_time) asked_ = std::min(asked_ + 1, asked_max_);  // a late response suggests a saturated link
  answered_at_ = now;
  took_[answers_++ % took_.size()] = took;
  wait_ = std::clamp(std::chrono::duration_cast<milliseconds>(2 * median()), kShortest, milliseconds(kAnswerWaitMaxMs));
  return in_time;
}

// Returns the median of the recent latencies. REQUIRES: at least one response was recorded.
std::chrono::nanoseconds FetchPace::median() const {
  auto sorted = took_;
  const auto end = sorted.begin() + static_cast<std::ptrdiff_t>(std::min(answers_, sorted.size()));
  const auto middle = sorted.begin() + (end - sorted.begin()) / 2;
  std::nth_element(sorted.begin(), middle, end);
  return *middle;
}

void FetchPace::passed_over(Time asked_at) {
  const bool others_answered = answered_since(asked_at);
  if (others_answered && wait_ == kShortest) return;
  // Before the first response, an unresponsive peer looks like a slow link. Keep a window of two, so that another peer
  // is tried in parallel.
  asked_ = std::max<std::size_t>(asked_ / 2, answers_ == 0 ? std::min<std::size_t>(2, asked_max_) : 1);
  if (!others_answered) wait_ = std::max(wait_, std::min(2 * wait_, milliseconds(kFirstAnswerWaitMaxMs)));
}

}  // namespace kimberlite::runtime
