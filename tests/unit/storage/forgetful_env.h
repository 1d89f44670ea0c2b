// A RocksDB environment that simulates power cuts. It tracks how much of each file has been synced, and at each file
// operation it reports the files that a power cut at that step would leave. For a torn tail, it can keep part of the
// unsynced data of the file being written.
#pragma once

#include <rocksdb/env.h>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace kimberlite::storage::testing {

struct PowerCut {
  /// Percentage of the current file's unsynced bytes that still reach the disk.
  std::uint64_t torn_percent{};
  /// Files keep their length, with zeros in place of the lost data.
  bool lengths_stay{};
};

/// The contents of a folder's files, by file name.
using FolderImage = std::map<std::string, std::string>;

/// Wraps the real environment. Thread-safe.
class ForgetfulEnv {
 public:
  ForgetfulEnv();
  ~ForgetfulEnv();
  ForgetfulEnv(const ForgetfulEnv&) = delete;
  ForgetfulEnv& operator=(const ForgetfulEnv&) = delete;

  [[nodiscard]] rocksdb::Env& env();
  /// From now on, at each file operation (append, sync, rename, ...), calls `report` with what each of the `cuts` would
  /// leave of `folder`. The calls come from any thread, one at a time. Replaces the previous arguments.
  void report_power_cuts(const std::filesystem::path& folder, std::vector<PowerCut> cuts,
                         std::function<void(FolderImage)> report);
  /// From now on, simulates a broken disk whose syncs do nothing, to show that the tests can fail.
  void ignore_syncs();

 private:
  struct State;
  std::shared_ptr<State> state_;
  std::unique_ptr<rocksdb::Env> env_;
};

}  // namespace kimberlite::storage::testing
