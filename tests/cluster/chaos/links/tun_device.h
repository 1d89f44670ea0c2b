// Creates a TUN device in the calling thread's network namespace. Reading its file descriptor yields the namespace's
// outgoing packets, and writing injects packets into the namespace. Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"

namespace kimberlite::chaos {

/// Creates the device with `address` in a /24 network, and brings it and the loopback device up. Returns a non-blocking
/// file descriptor. Fails with BAD_CONFIGURATION, naming the step that the machine does not permit.
Result<int> open_tun_device(const std::string& address);

}  // namespace kimberlite::chaos
