// The state of one file of query tables. Only its TableWriter decides it, and all waiting, errors and warnings about
// the tables follow from it. Thread-safe: a plain value.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The default value stands for a file that the node does not need. The texts are public, so they contain no paths.
struct TablesState {
  /// Current tables may lack the blocks of the last few seconds. Failed tables stay so until a retry succeeds.
  enum class Phase : std::uint8_t { kBuilding, kCurrent, kBehind, kFailed };

  std::filesystem::path file;
  Phase phase = Phase::kCurrent;
  /// The newest block in the file. Without a height, do not read the file: it may have another release's columns.
  std::optional<Height> height = {};
  std::string why = {};      ///< Describes the phase for readers. Empty if the tables are current.
  std::string warning = {};  ///< Set for the operator after a failure, or a minute of building or being behind.
};

/// Returns the cause of a failed read or write for the public, such as "the disk is full". The error's own text may
/// contain paths or ledger data, and belongs in the log.
std::string public_cause(const Error& error);

}  // namespace kimberlite::runtime
