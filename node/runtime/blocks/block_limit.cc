#include "node/runtime/blocks/block_limit.h"

#include <algorithm>

#include "node/runtime/blocks/execution.h"

namespace kimberlite::runtime {
namespace {

// The view timeout without back-off, in multiples of the delay bound (rule 6 of consensus/README.md).
constexpr std::int64_t kViewTimeoutDeltas = 3;

}  // namespace

// Aims at views of half the timeout. The limit at most doubles, because a small block says little about a large one.
void BlockLimit::on_block(std::size_t envelopes, TimeMs now) {
  const auto interval_ms = static_cast<std::size_t>(std::max<std::int64_t>(1, now.value - last_block_at_.value));
  const std::size_t in_time = envelopes * static_cast<std::size_t>(kViewTimeoutDeltas * delta_ms_ / 2) / interval_ms;
  limit_ = std::clamp(in_time, kBlockLimitMin, std::min(2 * envelopes_max(now), kBlockEnvelopesMax));
  last_block_at_ = now;
}

std::size_t BlockLimit::envelopes_max(TimeMs now) const {
  return now.value - last_block_at_.value > kViewTimeoutDeltas * delta_ms_ ? kBlockLimitMin : limit_;
}

}  // namespace kimberlite::runtime
