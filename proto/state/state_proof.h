// Verifies proof files (v1::StateProof), which connect a state value to the validators' signatures on a checkpoint.
// Thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {

namespace v1 {
class MapProof;
class ProvenRecord;
}  // namespace v1

/// The most related records in a proof. The assessment reports the facts in any further records as not checked.
inline constexpr std::size_t kRelatedRecordsMax = 20'000;

/// State values by key. A key that is proven absent has no value.
using ProvenValues = std::map<std::string, std::optional<std::string>, std::less<>>;

/// The facts that a valid proof file establishes.
struct ProvenState {
  std::string key;
  std::optional<std::string> value;  ///< nullopt if the key is proven absent
  Height height;
  TimeMs block_time_ms;
  Digest state_root;
  VerifiedCheckpoint checkpoint;
  Epoch epoch;                       ///< the epoch in which the checkpoint was signed
  ValidatorSet validators;           ///< validators of that epoch; the checkpoint's signers index into this set
  std::vector<Recovery> recoveries;  ///< the disaster recoveries between genesis and that epoch
  ProvenValues related = {};         ///< further records of the same state; anybody can remove them from a file
};

/// Parses a proof file strictly and verifies every step. The epoch links must lead from the genesis validators to the
/// validators of the checkpoint's epoch. At least f + 1 of those validators must have signed the checkpoint. It must
/// have no other signatures and no duplicates, so that every byte of the file is checked.
///
/// Fails with PROOF_TRUNCATED, PROOF_INVALID, NOTE_MALFORMED, NOT_ENOUGH_SIGNATURES, WRONG_NETWORK, MALFORMED,
/// UNKNOWN_FIELD or an error of verify_epoch_chain. The error's field names the step ("epochs", "checkpoint",
/// "inclusion", "record", "map" or "related"), and its message gives both mismatching values.
Result<ProvenState> verify_state_proof(std::string_view file, const GenesisDocument& genesis);

/// Verifies that `key` has `value` in the state with this root. An empty value means that the key is absent. Fails with
/// PROOF_TRUNCATED or PROOF_INVALID.
Result<void> verify_map_proof(const Digest& state_root, std::string_view key, std::string_view value,
                              const v1::MapProof& proof);

/// Verifies `record` against the state root of `proven`, and appends it to `values`. Fails with PROOF_INVALID, whose
/// field is the record's key, if its proof fails, if `proven` has the key already, or unless it sorts after `values`.
Result<void> append_proven_record(const ProvenState& proven, const v1::ProvenRecord& record, ProvenValues& values);

}  // namespace kimberlite
