// A RocksDB environment that simulates a power cut. It tracks how much of each file has been synced. At the chosen step
// it discards all unsynced data and ends the process with _exit. For a torn tail, it can keep part of the unsynced data
// of the file being written.
#pragma once

#include <rocksdb/env.h>

#include <cstdint>
#include <memory>

namespace kimberlite::storage::testing {

struct PowerCut {
  /// Index, from 0, of the file operation (append, sync, rename, ...) at which the power is cut.
  std::uint64_t at_step{UINT64_MAX};
  /// Percentage of the current file's unsynced bytes that still reach the disk.
  std::uint64_t torn_percent{};
  /// Files keep their length, with zeros in place of the lost data.
  bool lengths_stay{};
  /// Simulates a broken disk whose syncs do nothing, to show that the tests can fail.
  bool ignores_syncs{};
};

inline constexpr int kPowerCutExitCode = 77;

/// Wraps the real environment. Steps are not counted until arm() is called.
class ForgetfulEnv {
 public:
  ForgetfulEnv();
  ~ForgetfulEnv();
  ForgetfulEnv(const ForgetfulEnv&) = delete;
  ForgetfulEnv& operator=(const ForgetfulEnv&) = delete;

  [[nodiscard]] rocksdb::Env& env();
  /// Starts counting steps, and cuts the power at the step given in `cut`.
  void arm(const PowerCut& cut);

 private:
  struct State;
  std::shared_ptr<State> state_;
  std::unique_ptr<rocksdb::Env> env_;
};

}  // namespace kimberlite::storage::testing
