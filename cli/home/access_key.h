// Selects the key that signs access tokens, which are needed on networks whose log only members may read. Thread-safe.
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

class AccessKey {
 public:
  /// The key in `file` is loaded on first use, because loading may prompt for a passphrase.
  AccessKey(std::string party, std::filesystem::path file, Digest chain_id)
      : party_(std::move(party)), file_(std::move(file)), chain_id_(chain_id) {}

  /// Returns the "authorization" header for a request to the node of participant `node`: a new signed access token. The
  /// token's expiry allows for the node's clock being `clock_ahead_ms` ahead of this machine's. Fails with the errors
  /// of load_key.
  [[nodiscard]] Result<std::string> authorization(std::string_view node, std::int64_t clock_ahead_ms = 0) const;

 private:
  const std::string party_;
  const std::filesystem::path file_;
  const Digest chain_id_;
  mutable std::once_flag opened_;
  mutable std::optional<Result<SecretKey>> key_;
};

/// Returns the key that --read-as names, and fails with BAD_REQUEST if it is missing. Without --read-as, picks a key
/// from the home folder, preferring one without a passphrase. Returns null if the log is public or there is no key.
Result<std::shared_ptr<const AccessKey>> load_access_key(const GlobalOptions& options, const GenesisDocument& genesis);

}  // namespace kimberlite::cli
