// The model ledger of a simulated run. A block is a list of event numbers, and its digest is a hash of its content. All
// nodes share one table of blocks, so a node that receives a digest looks up the content instead of receiving it. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::simulation {

using EventId = std::uint64_t;

/// Flag bit of an event that changes the validator set, which makes its block the last of the epoch.
inline constexpr EventId kChangesValidators = EventId{1} << 62U;

struct ModelBlock {
  consensus::BlockRef ref;
  Epoch epoch;    ///< the epoch in which the block is voted on
  bool closes{};  ///< the block changes the validator set, even if hide_closing() hides that
  std::vector<EventId> events;
  bool valid{true};  ///< false if the block breaks a rule that every honest replica checks
};

/// Returns the epoch in which a child of this block is voted on.
Epoch epoch_after(const ModelBlock& block);

class Blocks {
 public:
  explicit Blocks(const Digest& genesis);

  [[nodiscard]] const ModelBlock& genesis() const { return blocks_.at(genesis_); }
  /// Returns the block on `parent` with these events. `salt` distinguishes otherwise identical blocks.
  const ModelBlock& make(const consensus::BlockRef& parent, View view, std::vector<EventId> events, std::uint64_t salt,
                         bool valid = true);
  /// Simulates a broken runtime that does not set BlockRef::closes_epoch.
  void hide_closing() { hides_closing_ = true; }
  [[nodiscard]] const ModelBlock& at(const Digest& digest) const { return blocks_.at(digest); }

 private:
  Digest genesis_;
  bool hides_closing_{};
  std::map<Digest, ModelBlock> blocks_;
};

}  // namespace kimberlite::simulation
