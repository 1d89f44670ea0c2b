// UndecidedBodies persists the bodies of blocks above the final one, and tracks which are on disk or being written. If
// nothing becomes final for a long time, Execution evicts old blocks from memory, and this class reloads them on
// demand. Only the core thread may use it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "consensus/types.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/platform/disk_writer.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Returns the block's body as the store keeps it: a serialised v1::BlockBody.
std::string encode_body(const ExecutedBlock& block);

class UndecidedBodies {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const Digest& chain_id;
    const storage::Store& store;
    StoreWriter& writer;
    Execution& execution;
    Pool& pool;
  };
  explicit UndecidedBodies(Parts parts) : parts_(parts) {}

  /// Re-executes the bodies that were on disk when the process last stopped.
  void recover();
  /// Returns true if the block is executed, reloading it and its ancestors from disk if they were evicted.
  bool ensure_executed(const Digest& block);
  /// Writes the block's body and calls `done` once it is durable. Calls `done` immediately if it is already on disk.
  void persist(const ExecutedPtr& block, std::function<void()> done);
  /// If the block's body is being written, returns true and calls `done` once it is durable. Otherwise returns false
  /// and never calls `done`.
  bool await_write(const Digest& block, std::function<void()> done);
  /// Returns the blocks that are both durable and executed, sorted by height.
  [[nodiscard]] std::vector<consensus::BlockRef> blocks() const;
  /// Returns the block's height, or nullopt if its body is not on disk.
  [[nodiscard]] std::optional<Height> height_of(const Digest& block) const;
  /// Returns the total size of the undecided bodies on disk.
  [[nodiscard]] std::uint64_t bytes() const;
  /// Stops tracking the bodies at or below the final height.
  void forget_decided();

 private:
  struct Stored {
    Height height;
    std::size_t bytes{};
  };
  bool execute_stored(const std::string& bytes);
  void on_durable(const Digest& block, const Stored& body);

  Parts parts_;
  std::map<Digest, Stored> stored_;  // the durable bodies above the final block, whether executed or not
  std::map<Digest, std::vector<std::function<void()>>> in_flight_;
};

}  // namespace kimberlite::runtime
