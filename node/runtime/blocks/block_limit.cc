#include "node/runtime/blocks/block_limit.h"

#include <algorithm>

#include "node/runtime/blocks/execution.h"

namespace kimberlite::runtime {
namespace {

// The view timeout without back-off, in multiples of the delay bound (rule 6 of consensus/README.md).
constexpr std::int64_t kViewTimeoutDeltas = 3;

}  // namespace

// Aims at views of half the timeout. A small block says little about a large one: it raises the limit to at most twice
// its size, and lowers it only if its view took too long.
void BlockLimit::on_block(std::size_t envelopes, TimeMs now) {
  const auto interval_ms = static_cast<std::size_t>(std::max<std::int64_t>(1, now.value - last_block_at_.value));
  const auto target_ms = static_cast<std::size_t>(kViewTimeoutDeltas * delta_ms_ / 2);
  const std::size_t in_time = std::min(envelopes * target_ms / interval_ms, 2 * envelopes);
  const std::size_t before = envelopes_max(now);
  limit_ =
      std::clamp(in_time, interval_ms > target_ms ? kBlockLimitMin : before, std::min(2 * before, kBlockEnvelopesMax));
  last_block_at_ = now;
}

std::size_t BlockLimit::envelopes_max(TimeMs now) const {
  return now.value - last_block_at_.value > kViewTimeoutDeltas * delta_ms_ ? kBlockLimitMin : limit_;
}

}  // namespace kimberlite::runtime
