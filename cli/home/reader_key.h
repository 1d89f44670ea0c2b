// Whose key this machine shows to nodes whose log is for members. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/digest.h"
#include "proto/ed25519.h"
#include "proto/genesis.h"

namespace kimberlite::cli {

/// Returns how far a node's clock is ahead of this machine's, limited to one day in either direction. `node_time` is
/// the ledger time of a status that has just arrived. REQUIRES: a wall-clock network; a replay network's time is
/// simulated.
std::int64_t node_clock_ahead_ms(TimeMs node_time);

class ReaderKey {
 public:
  /// `file`: the key. It is opened when a question needs it, since it may have a passphrase.
  ReaderKey(std::string party, std::filesystem::path file, Digest chain_id)
      : party_(std::move(party)), file_(std::move(file)), chain_id_(chain_id) {}

  /// Returns the "authorization" header for a request to the node of this participant: a new access token, signed by
  /// the key. The token is dated by a clock that is `clock_ahead_ms` ahead of this machine's. Errors: those of
  /// load_key.
  [[nodiscard]] Result<std::string> authorization(std::string_view node, std::int64_t clock_ahead_ms = 0) const;

 private:
  const std::string party_;
  const std::filesystem::path file_;
  const Digest chain_id_;
  mutable std::once_flag opened_;
  mutable std::optional<Result<SecretKey>> key_;
};

/// The key that --read-as names. Without it, and where the log is for members: the first that the home has, one without
/// a passphrase if possible. Null if there is none, or where everybody reads. BAD_REQUEST for a missing key.
Result<std::shared_ptr<const ReaderKey>> load_reader(const GlobalOptions& options, const GenesisDocument& genesis);

}  // namespace kimberlite::cli
