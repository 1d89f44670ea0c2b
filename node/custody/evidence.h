// Selects the records of an evidence file (v1::CustodyEvidence), and verifies such a file offline. README.md specifies
// both. Thread-safe, except for the arguments.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/custody.pb.h"
#include "node/custody/reexports.h"
#include "node/custody/state_records.h"
#include "proto/genesis/genesis.h"
#include "proto/state/state_proof.h"
#include "proto/state/state_reader.h"

namespace kimberlite::custody {

/// The most records in a file, apart from the certificate itself. Such a file has about 25 MB.
inline constexpr std::size_t kEvidenceRecordsMax = 20'000;
/// The most links between the records of a file.
inline constexpr std::size_t kEvidenceLinksMax = 200'000;
inline constexpr std::string_view kEvidenceExtension = ".kimberlite-evidence";

/// Returns the evidence for the certificate `id`, which must be in `state`, without the format, the genesis document
/// and any proofs. `find` may list certificates that are newer than `state`. If the sources fit into `records_max` and
/// kEvidenceLinksMax but the re-exports do not, the result omits the re-exports.
///
/// Fails with BAD_REQUEST if the sources do not fit, with UNAVAILABLE if `find` misses a re-export, or like `find`.
Result<v1::CustodyEvidence> select_evidence(const StateReader& state, const FindReexports& find, const std::string& id,
                                            std::size_t records_max = kEvidenceRecordsMax);

/// The facts that a valid evidence file establishes, for the network of its own genesis document.
struct VerifiedEvidence {
  GenesisDocument genesis;
  ProvenState certificate;
  ProvenValues records;  ///< Those of the chain, including the certificate and the proofs of absence.
  Ancestry ancestry = {};
  Reexports reexports = {};
  std::vector<Correction> corrections = {};
  bool omits_reexports{};

  [[nodiscard]] std::size_t record_count() const { return records.size() + certificate.related.size(); }
  /// Returns true if any certificate or incident report in the file has a plaintext value in dollars.
  [[nodiscard]] bool has_prices() const;
  /// Returns the state keys of the chain's certificates, lots, licences and notes that a correction affects, with the
  /// traced certificate first.
  [[nodiscard]] std::vector<std::string> assessed_keys() const;
};

/// Returns true if the bytes begin like an evidence file of any format.
bool is_evidence_file(std::string_view file);

/// Verifies every byte of an evidence file, and recomputes its chain. The caller must still compare the chain id with
/// one that it trusts. Fails like verify_state_proof() and parse_genesis(), or with PROOF_INVALID, whose field is the
/// key of the record that is altered, missing or superfluous.
Result<VerifiedEvidence> verify_evidence(std::string_view file);

}  // namespace kimberlite::custody
