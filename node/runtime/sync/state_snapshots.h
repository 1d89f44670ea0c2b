// StateSnapshots takes periodic state snapshots and serves them to joining nodes. Snapshots are written in the
// background while the node keeps running. Thread-safe.
#pragma once

#include <atomic>
#include <boost/asio/any_io_executor.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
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

/// The rate at which a snapshot reads the state and writes its files. It reads the state twice.
inline constexpr std::uint64_t kSnapshotBytesPerSecond = 8UL * 1024 * 1024;
/// The validators write their snapshots in this many groups, one after another, so that a quorum is never busy with
/// one.
inline constexpr std::size_t kSnapshotGroups = 4;
/// The time between the starts of two groups, for each entry in the log. An entry adds about 250 bytes to the state,
/// which take this long to read twice at the rate above.
inline constexpr std::chrono::microseconds kSnapshotTurnPerEntry{60};
/// The limit on the time between two groups. A waiting node keeps overwritten data on its disk.
inline constexpr std::chrono::minutes kSnapshotTurnMax{10};

class StateSnapshots {
 public:
  /// Blocks the writing thread for a time. Returns false if the snapshot must be abandoned.
  using Pause = std::function<bool(std::chrono::microseconds)>;
  /// `every_blocks` is the snapshot interval; 0 disables snapshots. `store` and `thread` must outlive this object. If
  /// `pause` is empty, snapshots are written immediately and at full speed.
  StateSnapshots(std::filesystem::path folder, std::uint64_t every_blocks, const storage::Store& store,
                 boost::asio::any_io_executor thread, Pause pause = {});

  /// Returns true if a snapshot is due at this height. Nodes with the same interval pick the same heights, so a joining
  /// node can download one snapshot from several peers. REQUIRES: the block has its own finalization certificate.
  [[nodiscard]] bool due(Height height) const { return every_blocks_ > 0 && height.value % every_blocks_ == 0; }
  /// Schedules a snapshot of `state` for the turn of the validator with this index. Does nothing if a snapshot is
  /// already waiting or in progress.
  void take(std::shared_ptr<const storage::Snapshot> state, std::string finalization, std::size_t validator = 0);
  [[nodiscard]] std::shared_ptr<const storage::StateSnapshot> newest() const;
  /// Returns a warning if the last snapshot lacked disk space, and still would. Otherwise returns an empty string. It
  /// may wait for the disk.
  [[nodiscard]] std::string warning() const;

  /// These three functions build the responses for a joining node, as serialised PeerMessages. They return an empty
  /// string if there is nothing to send.
  [[nodiscard]] std::string offer() const;
  [[nodiscard]] std::string chunk(Height height, std::uint32_t chunk) const;
  [[nodiscard]] std::string epoch_links(Epoch first) const;

 private:
  [[nodiscard]] std::shared_ptr<const storage::StateSnapshot> write(const storage::Snapshot& state,
                                                                    std::string finalization, std::size_t validator);

  std::filesystem::path folder_;
  std::uint64_t every_blocks_;
  const storage::Store& store_;
  boost::asio::any_io_executor thread_;
  Pause pause_;
  mutable std::mutex mutex_;
  std::shared_ptr<const storage::StateSnapshot> newest_;
  bool taking_{};
  std::atomic<std::uint64_t> lacking_bytes_{};  // what the last snapshot had read when it lacked space, or 0
};

}  // namespace kimberlite::runtime
