// The size limit of a request to a node. Nodes reject a larger request without reading it, so clients check the size
// before they send. Thread-safe: a constant.
#pragma once

#include <cstddef>

#include "proto/messages/envelope.h"

namespace kimberlite {

/// The maximum size of a gRPC request, in bytes.
inline constexpr std::size_t kRequestBytesMax = 128 * 1024;
static_assert(kRequestBytesMax > 2 * kEnvelopeBytesMax,
              "a slightly oversized envelope must reach the node, so that it gets ENVELOPE_TOO_LARGE");

}  // namespace kimberlite
