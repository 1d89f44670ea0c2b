#include "node/net/internal/peer_link.h"

#include <chrono>
#include <utility>

namespace kimberlite::net {
namespace {

TimeMs steady_clock_now() {
  const auto since_boot = std::chrono::steady_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(since_boot).count()};
}

}  // namespace

bool PeerLink::push(Priority priority, std::shared_ptr<const std::string> message) {
  const std::lock_guard lock(mutex_);
  if (!state_.connected) return false;
  queue_.push(priority, std::move(message));
  return !std::exchange(fetch_due_, true);
}

void PeerLink::fill(std::string& out, std::size_t bytes_max) {
  const std::lock_guard lock(mutex_);
  const std::size_t before = out.size();
  queue_.fill(out, bytes_max, steady_clock_now());
  state_.bytes_sent += out.size() - before;
  fetch_due_ = out.size() > before;
}

Result<void> PeerLink::on_flow(const FlowReport& report) {
  const std::lock_guard lock(mutex_);
  return queue_.on_flow(report, steady_clock_now());
}

void PeerLink::configure(const PeerAddress& peer) {
  const std::lock_guard lock(mutex_);
  state_.participant = peer.participant;
  state_.key = peer.key;
  state_.address = peer.address;
  state_.configured = true;
}

void PeerLink::unconfigure() {
  const std::lock_guard lock(mutex_);
  state_.configured = false;
}

void PeerLink::open(Protocol protocol) {
  const std::lock_guard lock(mutex_);
  queue_.reset(protocol);
  state_.connected = true;
  ++state_.connects;
  fetch_due_ = false;
}

void PeerLink::close(const std::string& why) {
  const std::lock_guard lock(mutex_);
  queue_.reset(Protocol::kWholeFrames);
  state_.connected = false;
  state_.last_error = why;
}

void PeerLink::note_error(const std::string& why) {
  const std::lock_guard lock(mutex_);
  state_.last_error = why;
}

void PeerLink::note_received(std::size_t bytes) {
  const std::lock_guard lock(mutex_);
  state_.bytes_received += bytes;
  ++state_.frames_received;
}

void PeerLink::note_punishment() {
  const std::lock_guard lock(mutex_);
  ++state_.punishments;
}

PeerState PeerLink::state() const {
  const std::lock_guard lock(mutex_);
  PeerState state = state_;
  for (std::size_t i = 0; i < kPriorities; ++i) {
    state.frames_dropped_by_priority[i] = queue_.dropped(static_cast<Priority>(i));
    state.frames_dropped += state.frames_dropped_by_priority[i];
  }
  return state;
}

std::size_t PeerLink::backlog(Priority priority) const {
  const std::lock_guard lock(mutex_);
  return queue_.bytes(priority);
}

}  // namespace kimberlite::net
