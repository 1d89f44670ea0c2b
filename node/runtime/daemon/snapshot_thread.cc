#include "node/runtime/daemon/snapshot_thread.h"

#include <pthread.h>

#include <boost/asio/post.hpp>

#include "node/runtime/platform/thread_priority.h"

namespace kimberlite::runtime {

SnapshotThread::SnapshotThread() {
  boost::asio::post(thread_, [] {
    pthread_setname_np(pthread_self(), "kimberlite-snap");
    lower_thread_priority(kLowestPriorityNice);
  });
}

bool SnapshotThread::pause(std::chrono::microseconds time) {
  std::unique_lock lock(mutex_);
  return !stopped_.wait_for(lock, time, [this] { return stopping_; });
}

void SnapshotThread::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  stopped_.notify_all();
  thread_.join();
}

}  // namespace kimberlite::runtime
