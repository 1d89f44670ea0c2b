// Checks view synchronisation on a timely network: once a voting replica has entered a view, every honest replica must
// enter it within a limit (consensus/README.md, "How long it takes"). Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>

#include "proto/base/types.h"

namespace kimberlite::simulation {

class PaceChecker {
 public:
  explicit PaceChecker(std::int64_t lag_max_ms) : lag_max_ms_(lag_max_ms) {}

  /// Records an honest replica's epoch and view. Call for each replica before every check(). A replica that does not
  /// vote announces no views, so the others need not keep up with it.
  void record_position(std::uint32_t node, Epoch epoch, View view, bool votes);
  /// Throws Violation "L1" if a replica has not reached a view that another entered `lag_max_ms` ago. These cases are
  /// exempt:
  /// - A replica that joined the epoch after the view was entered, because it learns the view only with the next retry.
  /// - Views of an epoch that some replica has left, because that replica then only reports how the epoch ended (rule
  ///   21).
  /// - Views entered before the first check, whose certificates the network may have lost.
  void check(std::int64_t now_ms);

 private:
  using EpochView = std::pair<Epoch, View>;
  struct NodePosition {
    EpochView place;
    std::optional<std::int64_t> in_epoch_since_ms;  ///< empty until the next check
  };
  struct Furthest {
    std::int64_t time_ms;  ///< time of the check that first saw a replica at `place`
    EpochView place;
  };
  std::int64_t lag_max_ms_;
  std::map<std::uint32_t, NodePosition> positions_;
  EpochView furthest_now_;
  std::deque<Furthest> furthest_;  ///< the newest entry that is at least `lag_max_ms_` old, and all later entries
  std::optional<EpochView> first_;
};

}  // namespace kimberlite::simulation
