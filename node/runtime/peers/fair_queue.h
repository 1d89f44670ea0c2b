// FairQueue schedules work from many sources on one executor, round-robin. Each source has its own FIFO queue (a lane),
// and at most one task per lane is posted at a time. A flooding source therefore delays only itself: the others wait
// for at most one of its tasks. Thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <mutex>
#include <utility>

namespace kimberlite::runtime {

template <typename Item>
class FairQueue {
 public:
  /// Posts a task to the executor.
  using Post = std::function<void(std::function<void()>)>;
  /// Processes all or part of an item. Returns false if work remains, which continues after the other sources' turns.
  using Work = std::function<bool(std::size_t source, Item& item)>;
  /// `lane_max` limits the number of items per source, including the one in progress. Set it if nothing else limits how
  /// many items a source can add.
  FairQueue(Post post, Work work, std::size_t lane_max = std::numeric_limits<std::size_t>::max())
      : post_(std::move(post)), work_(std::move(work)), lane_max_(lane_max) {}
  FairQueue(const FairQueue&) = delete;
  FairQueue& operator=(const FairQueue&) = delete;

  /// Appends an item to its source's lane. Returns false and drops the item if the lane is full. REQUIRES: this queue
  /// outlives the posted tasks.
  bool add(std::size_t source, Item item) {
    {
      const std::lock_guard lock(mutex_);
      auto& lane = lanes_[source];
      if (lane.size() >= lane_max_) return false;
      lane.push_back(std::move(item));
      if (lane.size() > 1) return true;
    }
    post_([this, source] { run(source); });
    return true;
  }

  /// Returns true if an item of this source is queued or in progress.
  bool has_pending(std::size_t source) const {
    const std::lock_guard lock(mutex_);
    return lanes_.contains(source);
  }

  /// Returns true if no item is queued or in progress.
  bool empty() const {
    const std::lock_guard lock(mutex_);
    return lanes_.empty();
  }

 private:
  // Processes the lane's first item. Only one run() per lane is active at a time, so it can use the item without the
  // lock.
  void run(std::size_t source) {
    Item* item = nullptr;
    {
      const std::lock_guard lock(mutex_);
      item = &lanes_.at(source).front();
    }
    const bool done = work_(source, *item);
    if (done) {
      const std::lock_guard lock(mutex_);
      auto& lane = lanes_.at(source);
      lane.pop_front();
      if (lane.empty()) {
        lanes_.erase(source);
        return;
      }
    }
    post_([this, source] { run(source); });
  }

  Post post_;
  Work work_;
  std::size_t lane_max_;
  mutable std::mutex mutex_;
  std::map<std::size_t, std::deque<Item>> lanes_;
};

}  // namespace kimberlite::runtime
