// Builds the response to a peer's request for a range of the final log. Thread-safe.
#pragma once

#include <cstddef>
#include <string>

#include "node/runtime/peers/peer_inbox.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum bytes and number of leaves in one response. A full response takes 4 s at 1 Mbit/s, so several can be in
/// flight before the requester times out (fetch_pacer.h).
inline constexpr std::size_t kRangeBytesMax = 512 * 1024;
inline constexpr std::size_t kRangeLeavesMax = 16'384;

/// Returns a serialised PeerMessage with the requested leaves and their proof (range_fetch.h). Returns an empty string
/// if the range is empty or the local log is shorter than the target.
std::string build_range_response(const storage::Snapshot& state, const LogRangeRequestFrame& request);

}  // namespace kimberlite::runtime
