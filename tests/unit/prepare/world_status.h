// The status of a healthy node, for tests that do not link gRPC.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "proto/base/types.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// Stands in for v1::GetStatusResponse.
struct WorldStatus {
  TimeMs now;
  [[nodiscard]] std::int64_t ledger_time_ms() const { return now.value; }
  [[nodiscard]] std::int64_t block_time_ms() const { return now.value; }
  [[nodiscard]] static std::uint64_t epoch() { return 1; }
  [[nodiscard]] static std::string chain_id() { return std::string(world_chain_id().view()); }
  [[nodiscard]] static bool progressing() { return true; }
  [[nodiscard]] static std::string why() { return {}; }
  [[nodiscard]] static std::span<const std::string> away() { return {}; }
};

}  // namespace kimberlite::test
