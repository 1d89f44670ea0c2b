// A failed check of an audit: what was checked, where, the expected and actual values, and the likely cause.
// Thread-safe: plain values.
#pragma once

#include <string>

#include "proto/base/reason.h"

namespace kimberlite::cli {

struct Finding {
  Reason reason{};
  /// the failed check: "checkpoint", "genesis", "entry bundle", "hash tile", "envelope", "rule" or "block record"
  std::string link;
  std::string place;     ///< location, such as "leaf 17" or "tile/1/000 hash 3"
  std::string expected;  ///< the value that the rest of the log implies; may be empty
  std::string found;     ///< the value in this copy of the log
  std::string cause;     ///< one sentence on the likely cause and the responsible party
  bool is_fork{};        ///< whether the log contradicts one that an earlier audit saw
};

}  // namespace kimberlite::cli
