// Reads ledger records from proofs, which it verifies against the genesis document. Use it for every record that
// decides who can decrypt a price, because a dishonest node could otherwise substitute its own viewing key.
// Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "cli/home/home.h"
#include "cli/nodes/remote_state.h"
#include "proto/base/civil_time.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// The oldest proof that is accepted from a node, which could otherwise present a viewing key that was replaced after a
/// theft. The limit does not apply to the simulated time of a replay network.
inline constexpr std::int64_t kFetchedProofAgeMaxMs = 7 * kDayMs;

struct ProvenRecord {
  std::optional<std::string> value;  ///< nullopt if the record is proven absent
  std::string proof;                 ///< the content of a proof file
};

/// Verifies a proof that the node at `address` returned for `key`. Fails with the errors of verify_state_proof(), with
/// PROOF_INVALID for a proof of another key, or with UNAVAILABLE for an outdated proof.
Result<ProvenRecord> verify_fetched_proof(std::string bytes, const GenesisDocument& genesis, const std::string& key,
                                          const std::string& address);

/// Returns the record for `key` from the first node that responds. Fails with the errors of the nodes or of
/// verify_fetched_proof().
Result<ProvenRecord> fetch_proven_record(const ClientConfig& config, const GenesisDocument& genesis,
                                         std::int64_t timeout_ms, const std::string& key);

/// Like fetch_proven_record() for each key, with many requests in flight. Passes the records to `visit` in order, until
/// it returns false.
Result<void> fetch_proven_records(const ClientConfig& config, const GenesisDocument& genesis, std::int64_t timeout_ms,
                                  std::span<const std::string> keys,
                                  const std::function<bool(const std::string& key, ProvenRecord record)>& visit);

/// Returns the record as the genesis document defines it, or nullopt if it defines none.
std::optional<std::string> founding_record(const GenesisDocument& genesis, const std::string& key);

/// Like fetch_proven_record(). If all nodes that respond have no final block yet, it returns founding_record() with an
/// empty proof.
Result<ProvenRecord> fetch_proven_or_founding(const ClientConfig& config, const GenesisDocument& genesis,
                                              std::int64_t timeout_ms, const std::string& key);
/// Returns a source of the values from fetch_proven_or_founding(). REQUIRES: `config` and `genesis` outlive it.
RemoteState::Fetch proven_records(const ClientConfig& config, const GenesisDocument& genesis, std::int64_t timeout_ms);

}  // namespace kimberlite::cli
