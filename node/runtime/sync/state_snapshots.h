// StateSnapshots takes periodic state snapshots and serves them to joining nodes. Snapshots are written on a worker
// while the node keeps running. Thread-safe.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "proto/base/types.h"
#include "storage/state_snapshot.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Size limit for a response with epoch links, in bytes. The last link may cross the limit. Sending this much takes 2 s
/// at 1 Mbit/s.
inline constexpr std::size_t kEpochLinksBytesMax = 256 * 1024;

class StateSnapshots {
 public:
  /// `every_blocks` is the snapshot interval; 0 disables snapshots. `store` and the workers must outlive this object.
  StateSnapshots(std::filesystem::path folder, std::uint64_t every_blocks, const storage::Store& store,
                 boost::asio::any_io_executor workers);

  /// Returns true if a snapshot is due at this height. Nodes with the same interval pick the same heights, so a joining
  /// node can download one snapshot from several peers. REQUIRES: the block has its own finalization certificate.
  [[nodiscard]] bool due(Height height) const { return every_blocks_ > 0 && height.value % every_blocks_ == 0; }
  /// Starts taking a snapshot on a worker. Does nothing if one is already in progress.
  void take(std::shared_ptr<const storage::Snapshot> state, std::string finalization);
  [[nodiscard]] std::shared_ptr<const storage::StateSnapshot> newest() const;

  /// These three functions build the responses for a joining node, as serialised PeerMessages. They return an empty
  /// string if there is nothing to send.
  [[nodiscard]] std::string offer() const;
  [[nodiscard]] std::string chunk(Height height, std::uint32_t chunk) const;
  [[nodiscard]] std::string epoch_links(Epoch first) const;

 private:
  std::filesystem::path folder_;
  std::uint64_t every_blocks_;
  const storage::Store& store_;
  boost::asio::any_io_executor workers_;
  mutable std::mutex mutex_;
  std::shared_ptr<const storage::StateSnapshot> newest_;
  bool taking_{};
};

}  // namespace kimberlite::runtime
