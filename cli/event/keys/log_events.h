// Reads the envelopes of a log with their ledger times, and verifies that none is missing or altered. Unlike an audit,
// it relies on the validators' signatures, and does not apply the rules. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <ostream>
#include <string>

#include "cli/nodes/tile_source.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::cli {

struct LoggedEnvelope {
  std::uint64_t log_index{};
  TimeMs time{};            ///< the ledger's time when it was accepted
  std::string signer = {};  ///< the public key
  v1::Envelope envelope = {};
};

/// A position in the log. Copy it to be able to return there.
class LogCursor {
 public:
  /// The cursor may skip envelopes from before `since`.
  LogCursor(const GenesisDocument& genesis, TimeMs since);

  /// Passes the envelopes up to a verified checkpoint to `visit`, in order, and draws a progress bar on `err` if that
  /// takes long. Fails with the source's errors, or with PROOF_INVALID. The envelopes are verified only at the end, so
  /// discard the cursor and all that `visit` has received after a failure.
  Result<void> read_to(const Checkpoint& checkpoint, TileSource& source, std::ostream& err,
                       const std::function<void(const LoggedEnvelope&)>& visit);

  /// Returns the number of entries that were read or skipped.
  [[nodiscard]] LogSize size() const { return range_.size(); }
  /// These return the height of the last block that was read, and the ledger's time there.
  [[nodiscard]] Height height() const { return height_; }
  [[nodiscard]] TimeMs time() const { return time_; }

 private:
  Result<void> skip_early_bundles(LogSize size, TileSource& source);

  bool has_replay_clock_;
  TimeMs since_;
  TimeMs time_;
  Height height_{};
  CompactRange range_;
};

}  // namespace kimberlite::cli
