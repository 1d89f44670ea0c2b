// FinalState is a bounded read cache over the store's newest snapshot. The rules read the same few records (network,
// membership, keys, measures) for every envelope, and each store lookup costs microseconds.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum number of cached values. A full cache is cleared entirely. At 1 KiB per value, it holds 16 MiB.
inline constexpr std::size_t kCachedValuesMax = 16'384;

/// Maximum number of envelope ids that are cached as not final. A full cache is cleared entirely.
inline constexpr std::size_t kCachedPendingIdsMax = 16'384;

/// The state at one final height. Only the core thread may use it.
class FinalState final : public storage::StateSource {
 public:
  explicit FinalState(std::shared_ptr<const storage::Snapshot> snapshot);
  using Ids = std::unordered_set<Digest, DigestHash>;
  /// What one block changed, and the ids of its envelopes.
  struct Step {
    const StateChanges& changes;
    const Ids& ids;
  };
  /// Creates the state at a newer snapshot, and takes over the cache of the previous state `older`. That object stays
  /// usable and reads from its own snapshot. REQUIRES: `steps` lists all blocks between the two snapshots, in order.
  FinalState(std::shared_ptr<const storage::Snapshot> snapshot, const FinalState& older,
             const std::vector<Step>& steps);

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  /// Returns the position of a final envelope, or nullopt. A node asks when an envelope arrives, and again for its
  /// block.
  [[nodiscard]] std::optional<storage::EnvelopeLocation> find_envelope(const Digest& id) const;
  [[nodiscard]] storage::MapPagePtr page(const storage::MapPageId& id) const override { return snapshot_->page(id); }
  [[nodiscard]] Digest state_root() const override { return snapshot_->state_root(); }
  [[nodiscard]] const storage::Snapshot& snapshot() const { return *snapshot_; }

 private:
  struct Hash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const { return std::hash<std::string_view>()(text); }
  };
  using Values = std::unordered_map<std::string, std::optional<std::string>, Hash, std::equal_to<>>;

  std::shared_ptr<const storage::Snapshot> snapshot_;
  mutable Values values_;
  mutable Ids not_final_;
};

}  // namespace kimberlite::runtime
