#include "cli/http/http_prefetch.h"

#include <algorithm>
#include <utility>

namespace kimberlite::cli {
namespace {

constexpr std::size_t kPrefetchWindowInitial = 16;
/// Slow responses do not shrink the window below this, which keeps a thin link busy.
constexpr std::size_t kPrefetchWindowMin = 4;
/// A response that takes this much longer than the fastest has waited in a queue, which also delays the link's other
/// users.
constexpr std::int64_t kQueueingDelayMaxMs = 1'000;
/// After a refusal, the window grows by only one request for this many quick responses.
constexpr std::size_t kSuccessesPerIncrease = 32;
/// Each response lowers the estimate of the typical size by this fraction, unless it is larger.
constexpr std::size_t kTypicalBytesDecay = 8;

}  // namespace

HttpPrefetcher::HttpPrefetcher(HttpClient& client, MakeRequest make_request, IsOverload is_overload)
    : client_(client),
      make_request_(std::move(make_request)),
      is_overload_(std::move(is_overload)),
      window_(kPrefetchWindowInitial) {}

void HttpPrefetcher::limit_window(std::size_t requests) {
  window_max_ = std::min(window_max_, requests);
  accepted_window_ = std::min(accepted_window_, requests);
  window_ = std::min(window_, requests);
}

std::list<HttpPrefetcher::Expected>::iterator HttpPrefetcher::find(const std::string& method,
                                                                   const std::string& target) {
  return std::ranges::find_if(expected_,
                              [&](const Expected& one) { return one.target == target && one.method == method; });
}

void HttpPrefetcher::expect(const std::string& method, const std::string& target) {
  if (is_disabled_ || expected_.size() >= kPrefetchedResponsesMax || find(method, target) != expected_.end()) return;
  expected_.push_back({.method = method, .target = target});
  start_requests();
}

std::optional<HttpResponse> HttpPrefetcher::take(const std::string& method, const std::string& target) {
  const auto awaited = find(method, target);
  if (awaited == expected_.end()) return std::nullopt;
  awaited->is_awaited = true;
  awaited->is_postponed = false;
  expected_.splice(expected_.begin(), expected_, awaited);  // It gets the next free place in the window.
  start_requests();
  while (!awaited->response && (awaited->is_running || !is_disabled_)) client_.wait();
  std::optional<HttpResponse> response = std::move(awaited->response);
  bytes_ -= awaited->bytes;
  expected_.erase(awaited);
  // Send the next requests now, so that they travel while the caller works.
  start_requests();
  while (client_.advance()) {
  }
  return response;
}

void HttpPrefetcher::start_requests() {
  for (Expected& expected : expected_) {
    if (is_disabled_ || running_ >= window_) break;
    if (expected.is_running || expected.response || expected.is_postponed) continue;
    if (!expected.is_awaited && bytes_ + (running_ + 1) * typical_bytes_ > kPrefetchedBytesMax) break;
    start(expected);
  }
  const bool has_started_all =
      std::ranges::all_of(expected_, [](const Expected& one) { return one.is_running || one.response; });
  // Some spare connections stay open, because the window often shrinks and grows again. A server that has refused a
  // request gets them back as soon as they have no work.
  client_.keep_connections(halvings_ > 0 && has_started_all ? 1 : std::min(2 * window_, accepted_window_));
}

void HttpPrefetcher::start(Expected& expected) {
  auto request = make_request_(expected.method, expected.target);
  if (!request) {
    is_disabled_ = true;
    return;
  }
  request->on_piece = [this, &expected](HttpResponse& response, std::string_view piece) {
    return add_piece(expected, response, piece);
  };
  expected.is_running = true;
  expected.window_at_start = window_;
  expected.halvings_at_start = halvings_;
  ++running_;
  client_.start(*std::move(request),
                [this, &expected](HttpResponse response) { on_response(expected, std::move(response)); });
}

bool HttpPrefetcher::add_piece(Expected& expected, HttpResponse& response, std::string_view piece) {
  expected.is_postponed = !expected.is_awaited && bytes_ + piece.size() > kPrefetchedBytesMax;
  if (expected.is_postponed) return false;
  response.body += piece;
  expected.bytes += piece.size();
  bytes_ += piece.size();
  return true;
}

void HttpPrefetcher::on_response(Expected& expected, HttpResponse response) {
  expected.is_running = false;
  --running_;
  typical_bytes_ = std::max(expected.bytes, typical_bytes_ - typical_bytes_ / kTypicalBytesDecay);
  const bool is_refused = !expected.is_postponed && (response.failure || is_overload_(response));
  // The requests of one window fail together, and halve it only once.
  if (is_refused && expected.halvings_at_start == halvings_) {
    ++halvings_;
    accepted_window_ = window_ = std::max<std::size_t>(window_ / 2, 1);
    successes_ = 0;
  }
  const bool is_hopeless = response.timed_out || (expected.has_failed && expected.window_at_start == 1);
  if (expected.is_postponed || (is_refused && !is_hopeless)) {
    expected.has_failed = expected.has_failed || is_refused;
    bytes_ -= std::exchange(expected.bytes, 0);
  } else {
    if (!is_refused) adapt_to_duration(response.duration_ms);
    expected.response = std::move(response);
  }
  start_requests();
}

void HttpPrefetcher::adapt_to_duration(std::int64_t duration_ms) {
  fastest_ms_ = std::min(fastest_ms_.value_or(duration_ms), duration_ms);
  if (duration_ms > *fastest_ms_ + kQueueingDelayMaxMs) {
    if (window_ > kPrefetchWindowMin) --window_;
    return;
  }
  if (++successes_ >= kSuccessesPerIncrease) {
    accepted_window_ = std::min(accepted_window_ + 1, window_max_);
    successes_ = 0;
  }
  window_ = std::min(window_ + 1, accepted_window_);
}

}  // namespace kimberlite::cli
