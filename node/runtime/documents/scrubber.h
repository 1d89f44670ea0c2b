// Rereads all stored files slowly and checks their digests. It finds a damaged file while the peers still have good
// copies, even if nobody reads the document. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "node/runtime/documents/file_store.h"
#include "node/runtime/documents/rate_limiter.h"
#include "proto/base/civil_time.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

inline constexpr std::uint64_t kScrubBytesPerSecond = 4'000'000;
/// The first pass begins at startup, and each later one this long after the end of the previous one.
inline constexpr std::int64_t kScrubPauseMs = 7 * kDayMs;

class Scrubber {
 public:
  /// `damaged` is called for each file that fails its check. `files` must outlive the scrubber.
  Scrubber(const FileStore& files, std::function<void(const DocumentId&, const FileReader&)> damaged)
      : files_(files), damaged_(std::move(damaged)) {}

  /// Checks as many pieces as the rate limit allows. `now` is the steady clock's time.
  void tick(const storage::Snapshot& state, TimeMs now);
  [[nodiscard]] bool is_busy(TimeMs now) const { return now >= paused_until_; }

 private:
  const FileStore& files_;
  std::function<void(const DocumentId&, const FileReader&)> damaged_;
  RateLimiter rate_{kScrubBytesPerSecond};
  TimeMs paused_until_;
  std::optional<DocumentId> current_;  // nullopt before the first document of a pass
  std::unique_ptr<FileReader> file_;
  std::uint64_t offset_{};
};

}  // namespace kimberlite::runtime::documents
