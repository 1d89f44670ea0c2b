// Asio timers driven by NodeClock, so that they also work in simulated time. Only the core thread may use a timer.
#pragma once

#include <boost/asio/basic_waitable_timer.hpp>

#include "node/runtime/platform/clock.h"

namespace kimberlite::runtime {

/// Asio wait traits for NodeClock. In simulated time, the event loop reports its next deadline to the simulation
/// instead of sleeping.
struct TimerWait {
  static NodeClock::duration to_wait_duration(NodeClock::duration wait) {
    if (simulated_time == nullptr) return wait;
    simulated_time->sleeps(wait);
    return NodeClock::duration::zero();
  }
  static NodeClock::duration to_wait_duration(NodeClock::time_point until) {
    return to_wait_duration(until - NodeClock::now());
  }
};

/// A drop-in replacement for boost::asio::steady_timer.
using Timer = boost::asio::basic_waitable_timer<NodeClock, TimerWait>;

}  // namespace kimberlite::runtime
