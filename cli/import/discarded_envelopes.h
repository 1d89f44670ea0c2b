// Finds the envelopes that an import journal records as accepted, but that a disaster recovery has discarded since. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "cli/home/home.h"
#include "cli/nodes/submitter.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class DiscardedEnvelopes {
 public:
  /// REQUIRES: `config` and `genesis` outlive this object.
  DiscardedEnvelopes(const ClientConfig& config, const GenesisDocument& genesis, std::int64_t timeout_ms)
      : config_(config), genesis_(genesis), timeout_ms_(timeout_ms) {}

  /// Returns the ids of those accepted envelopes that the ledger lacks. It asks a node about an envelope only if a
  /// recovery could have discarded its block. Fails with the errors of the nodes, and with UNAVAILABLE if none is
  /// ready.
  Result<std::set<Digest>> among(const std::vector<Verdict>& accepted);

 private:
  /// Returns the height of the network's first recovery, or the greatest height if it has had none.
  Result<std::uint64_t> first_recovery();

  const ClientConfig& config_;
  const GenesisDocument& genesis_;
  std::int64_t timeout_ms_;
  std::optional<std::uint64_t> first_recovery_;
};

}  // namespace kimberlite::cli
