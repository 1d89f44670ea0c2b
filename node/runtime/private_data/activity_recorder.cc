#include "node/runtime/private_data/activity_recorder.h"

#include <pthread.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include <cstdlib>
#include "node/runtime/platform/log.h"
#include "proto/log/block.h"

namespace kimberlite::runtime::private_data {
namespace {

constexpr std::uint64_t kLeavesPerFlush = 10'000;
constexpr std::size_t kLeafPageBytes = 1 << 20;

struct SignedSteps {
  std::vector<office::OutsideStep> steps;
  std::uint64_t end{};  ///< the leaf after the last block that was read
};

// A block's record follows its envelopes and has their time, so only whole blocks count.
Result<SignedSteps> read_signed_steps(const storage::Snapshot& state, const std::string& participant,
                                      std::uint64_t first) {
  SignedSteps found{{}, first};
  std::size_t dated = 0;
  for (std::uint64_t next = first; next < state.tip().log_size.value && found.end < first + kLeavesPerFlush;) {
    TRY_ASSIGN(const auto leaves, state.leaves(LogIndex{next}, kLeavesPerFlush, kLeafPageBytes));
    for (const std::string& leaf : leaves) {
      std::ranges::move(office::signatures_in_leaf(participant, next++, leaf), std::back_inserter(found.steps));
      const auto block = decode_block_leaf(leaf);
      if (!block) continue;
      for (; dated < found.steps.size(); ++dated) found.steps[dated].at = block->time_ms;
      found.end = next;
    }
  }
  found.steps.resize(dated);
  return found;
}

void report_unlogged(const office::OutsideStep& step) {
  log_event(Level::kWarn, "activity_not_logged",
            {{"at", format_time(step.at)},
             {"key", step.public_key},
             {"action", step.activity.action},
             {"subject", step.activity.subject}});
}

}  // namespace

ActivityRecorder::ActivityRecorder(Parts parts) : parts_(std::move(parts)), thread_([this] { run(); }) {}

ActivityRecorder::~ActivityRecorder() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  changed_.notify_all();
  thread_.join();
  std::ranges::for_each(waiting_, report_unlogged);
}

// Forgetting the visitors only logs their sign-ins again.
ActivityRecorder::Visitor& ActivityRecorder::visitor_of(const std::string& key) {
  if (visitors_.size() >= kVisitorsMax) visitors_.clear();
  return visitors_[key];
}

void ActivityRecorder::record_request(const std::string& key, TimeMs now) {
  std::unique_lock lock(mutex_);
  const TimeMs previous = std::exchange(visitor_of(key).last_request, now);
  lock.unlock();
  // A key that is in constant use still appears on each day.
  if (now.value - previous.value >= kSignInPauseMs || now.value / kDayMs != previous.value / kDayMs)
    record_sign_in(key, now);
}

void ActivityRecorder::record_sign_in(const std::string& key, TimeMs now) {
  std::unique_lock lock(mutex_);
  TimeMs& last = visitor_of(key).last_sign_in;
  if (std::abs(now.value - last.value) < kSameSignInMs) return;
  last = now;
  lock.unlock();
  record({key, now, {.action = "user.sign_in"}});
}

void ActivityRecorder::record_download(const std::string& key, TimeMs now, const std::string& what) {
  std::unique_lock lock(mutex_);
  Visitor& visitor = visitor_of(key);
  const std::int64_t today = now.value / kDayMs;
  if (std::exchange(visitor.day, today) != today) visitor.downloads = 0;
  const std::int64_t earlier = visitor.downloads++;
  lock.unlock();
  if (earlier < kDownloadsPerDayMax) record({key, now, {.action = "user.download", .subject = what}});
  if (earlier == kDownloadsPerDayMax)
    record({key, now, {.action = "user.download_limit", .subject = std::to_string(earlier)}});
}

void ActivityRecorder::record(office::OutsideStep step) {
  const std::lock_guard lock(mutex_);
  if (waiting_.size() >= kWaitingStepsMax) return report_unlogged(step);
  waiting_.push_back(std::move(step));
  changed_.notify_all();
}

Result<void> ActivityRecorder::in_transaction(const Work& work) const {
  return parts_.use_office([&](office::Session& session) {
    return session.store.read([&]() -> Result<void> {
      TRY(office::follow_ledger(session));
      return work(session);
    });
  });
}

Result<bool> ActivityRecorder::flush() {
  const std::lock_guard flush_lock(flush_mutex_);
  std::uint64_t first = next_leaf_.value_or(0);
  const auto find_first = [&](office::Session& session) -> Result<void> {
    TRY_ASSIGN(first, office::first_unlogged_leaf(session.store));
    return {};
  };
  // After a failure, another copy of the file may take its place, so the position is read again.
  if (!std::exchange(next_leaf_, std::nullopt)) TRY(in_transaction(find_first));
  const auto state = parts_.snapshot();
  TRY_ASSIGN(const auto signatures, read_signed_steps(*state, parts_.participant, first));
  std::unique_lock lock(mutex_);
  const std::vector<office::OutsideStep> steps = waiting_;
  lock.unlock();
  const auto write = [&](office::Session& session) -> Result<void> {
    for (const office::OutsideStep& step : steps) TRY(office::log_outside_step(session, step));
    return office::log_signatures(session, signatures.steps, signatures.end);
  };
  if (!steps.empty() || signatures.end != first) TRY(in_transaction(write));
  next_leaf_ = signatures.end;
  lock.lock();
  waiting_.erase(waiting_.begin(), waiting_.begin() + std::ssize(steps));
  return signatures.end >= state->tip().log_size.value;
}

void ActivityRecorder::run() {
  pthread_setname_np(pthread_self(), "kimberlite-acts");
  Result<bool> is_current = true;
  for (bool is_last = false; !is_last; is_current = flush()) {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, kRecordingInterval,
                      [&] { return is_stopping_ || (is_current && (!*is_current || !waiting_.empty())); });
    is_last = is_stopping_;
    if (is_last && (waiting_.empty() || !is_current)) return;
  }
}

}  // namespace kimberlite::runtime::private_data
