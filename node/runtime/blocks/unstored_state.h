// UnstoredState is a flat view of the state after finalized blocks that are executed but not stored yet, as during
// catch-up. A read costs one hash lookup instead of a walk through every block's overlay. Only the core thread may use
// it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "node/runtime/blocks/final_state.h"
#include "proto/crypto/digest.h"
#include "proto/state/state_reader.h"
#include "storage/state_overlay.h"

namespace kimberlite::runtime {

class UnstoredState final : public StateReader {
 public:
  /// Creates a view on top of the state in the store. The caller then calls add() for each unstored block, up to the
  /// block with the digest `newest`.
  UnstoredState(std::shared_ptr<const FinalState> stored, const Digest& newest);

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  /// Adds one block's changes to this view, so that get() returns the new value for each key in `changed`. The values
  /// are not copied: the view keeps pointers into the overlay `block`. REQUIRES: the overlay has those keys, and lives
  /// until drop_stored() removes them.
  void add(const storage::StateOverlay& block, const StateChanges& changed);
  /// Records that all changes of `block` have been added.
  void end_block(const Digest& block) { newest_ = block; }
  /// Removes the entries of a block that has been stored. Call rebase() with the new stored state afterwards.
  void drop_stored(const StateChanges& changes);
  void rebase(std::shared_ptr<const FinalState> stored);

  [[nodiscard]] const Digest& newest() const { return newest_; }
  /// Returns true if no unstored changes remain.
  [[nodiscard]] bool empty() const { return values_.empty(); }

 private:
  std::shared_ptr<const FinalState> stored_;
  Digest newest_;
  /// The newest unstored value of each key. Never iterated, because the order is not deterministic.
  std::unordered_map<std::string_view, const std::string*> values_;
};

}  // namespace kimberlite::runtime
