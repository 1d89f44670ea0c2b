// The section [documents] of the node's configuration.
#pragma once

#include <cstdint>
#include <set>

#include "proto/crypto/digest.h"

namespace kimberlite::runtime::documents {

struct Settings {
  std::uint64_t bytes_per_second{};  ///< the limit for fetching from peers, and separately for sending to them
  std::uint64_t free_bytes_min{};    ///< documents leave this much free, if it exceeds the disk's reserve
  std::set<Digest> refused = {};     ///< files that this node neither keeps nor serves
};

}  // namespace kimberlite::runtime::documents
