#include "node/api/watch_reactor.h"

#include <boost/asio/post.hpp>
#include <utility>

#include "node/api/grpc_status.h"
#include "node/runtime/platform/thread_priority.h"

namespace kimberlite::api {

WatchReactor::WatchReactor(grpc::CallbackServerContext& context, runtime::Node& node, boost::asio::thread_pool& thread,
                           SlotPool& streams, SlotPool::Id slot, StreamAuthorizer authorizer, LogIndex from)
    : context_(context),
      node_(node),
      thread_(thread),
      streams_(streams),
      slot_(slot),
      self_(this),
      next_(from.value),
      authorizer_(std::move(authorizer)) {
  listener_ = node_.add_listener([weak = std::weak_ptr<WatchReactor>(self_)] {
    if (auto self = weak.lock()) self->wake(self);
  });
  wake(self_);
}

// Schedules advance() on the store thread, so that the caller's thread never reads the store. Takes `self` as a
// parameter, because a listener may call this while OnDone() resets `self_`.
void WatchReactor::wake(std::shared_ptr<WatchReactor> self) {
  boost::asio::post(thread_, [self = std::move(self)] { self->advance(); });
}

void WatchReactor::advance() {
  runtime::lower_thread_priority();
  const std::lock_guard lock(mutex_);
  if (writing_ || finished_) return;
  if (page_.empty()) {
    const auto snapshot = node_.snapshot();
    if (next_ >= snapshot->tip().log_size.value) return;
    // Check access after taking the snapshot, so that a client never receives the block that revoked its access.
    if (const Result<void> may = authorizer_.may_read(); !may) return end(may.error());
    auto leaves = snapshot->leaves(LogIndex{next_}, kWatchPageLeaves, kWatchPageBytes);
    if (!leaves) return end(leaves.error());
    for (auto& leaf : *leaves) page_.push_back(std::move(leaf));
  }
  current_.set_index(next_++);
  current_.set_leaf(std::move(page_.front()));
  page_.pop_front();
  writing_ = true;
  StartWrite(&current_);
}

void WatchReactor::end(const Error& why) {
  finished_ = true;
  Finish(to_status(why, context_));
}

void WatchReactor::OnWriteDone(bool ok) {
  if (ok) streams_.record_progress(slot_);
  {
    const std::lock_guard lock(mutex_);
    writing_ = false;
    if (!ok && !finished_) {
      finished_ = true;
      Finish(grpc::Status::CANCELLED);
    }
  }
  wake(self_);
}

void WatchReactor::OnCancel() {
  const std::lock_guard lock(mutex_);
  if (finished_) return;
  finished_ = true;
  Finish(grpc::Status::CANCELLED);
}

void WatchReactor::OnDone() {
  node_.remove_listener(listener_);
  streams_.release(slot_);
  self_.reset();
}

}  // namespace kimberlite::api
