#include "node/api/http/internal/request_queue.h"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <utility>

namespace kimberlite::api {

struct RequestQueue::Waiter {
  explicit Waiter(const boost::asio::any_io_executor& strand) : timer(strand) {}

  boost::asio::steady_timer timer;  ///< cancelled to wake the waiter
  Waiters::iterator place;          ///< valid until `has_turn` is set
  bool has_turn = false;
};

void RequestQueue::run(const boost::asio::any_io_executor& strand, Callback work, Callback refuse) {
  std::unique_lock lock(mutex_);
  if (running_ < limit_.running_max) {
    ++running_;
    lock.unlock();
    return run_and_pass_turn(work);
  }
  if (refuse && waiters_.size() >= limit_.waiting_max) {
    lock.unlock();
    return refuse();
  }
  const auto waiter = std::make_shared<Waiter>(strand);
  waiter->place = waiters_.insert(waiters_.end(), waiter);
  lock.unlock();
  // The wake-up runs on the caller's strand, so it cannot come before the wait has started.
  using Time = std::chrono::steady_clock::time_point;
  waiter->timer.expires_at(refuse ? std::chrono::steady_clock::now() + wait_max_ : Time::max());
  waiter->timer.async_wait(
      [this, waiter, work = std::move(work), refuse = std::move(refuse)](const boost::system::error_code&) mutable {
        end_wait(*waiter) ? run_and_pass_turn(work) : refuse();
      });
}

bool RequestQueue::end_wait(const Waiter& waiter) {
  const std::lock_guard lock(mutex_);
  if (!waiter.has_turn) waiters_.erase(waiter.place);
  return waiter.has_turn;
}

void RequestQueue::run_and_pass_turn(Callback& work) {
  work();
  const std::lock_guard lock(mutex_);
  if (waiters_.empty()) {
    --running_;
    return;
  }
  const std::shared_ptr<Waiter> next(waiters_.front());
  waiters_.pop_front();
  next->has_turn = true;
  boost::asio::post(next->timer.get_executor(), [next] { next->timer.cancel(); });
}

}  // namespace kimberlite::api
