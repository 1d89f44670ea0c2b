// Enforces one RouteLimit. Work beyond the limit waits in order of arrival, and takes no thread while it waits.
// Thread-safe.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <mutex>

#include "node/api/http/route_limits.h"

namespace kimberlite::api {

class RequestQueue {
 public:
  using Callback = std::move_only_function<void()>;

  /// The queue must outlive the execution context of all strands that it is given.
  explicit RequestQueue(RouteLimit limit, std::chrono::milliseconds wait_max = std::chrono::milliseconds(kHttpWaitMs))
      : limit_(limit), wait_max_(wait_max) {}

  /// Calls `work` on `strand` when its turn comes, which may be during this call. Calls `refuse` instead if the queue
  /// is full or `wait_max` has passed. Without `refuse`, the work always gets its turn, so the caller must bound the
  /// number of such calls. REQUIRES: the caller runs on `strand`.
  void run(const boost::asio::any_io_executor& strand, Callback work, Callback refuse = nullptr);

 private:
  struct Waiter;
  /// A waiter is owned by its timer's pending operation, so that it is destroyed with the execution context.
  using Waiters = std::list<std::weak_ptr<Waiter>>;

  /// Returns true if the waiter has got its turn. Otherwise removes it from the queue.
  bool end_wait(const Waiter& waiter);
  void run_and_pass_turn(Callback& work);

  const RouteLimit limit_;
  const std::chrono::milliseconds wait_max_;
  std::mutex mutex_;
  std::size_t running_{};
  Waiters waiters_;
};

}  // namespace kimberlite::api
