// A proof or an evidence file that is valid by itself. Retired keys can sign such a file too, so only log_comparison.h
// shows that it is genuine. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/witness/signed_log.h"
#include "node/custody/evidence.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {

/// The starts of state keys.
inline constexpr std::string_view kProvenCertificate = "certificate/";
inline constexpr std::string_view kProvenRecordings = "recordings/";

struct VerifiedFile {
  GenesisDocument genesis;
  ProvenState proven;  ///< the record of a proof, or the certificate of an evidence file
  SignedLog log;       ///< has no tiles
  LogSize state_size;  ///< the log's size after the file's block, which may be older than its checkpoint
  std::optional<custody::VerifiedEvidence> evidence = {};

  /// Returns all records in the file, including the related ones.
  [[nodiscard]] ProvenValues values() const;
};

/// Fails like verify_state_proof().
Result<VerifiedFile> verify_proof_file(const std::string& bytes, const GenesisDocument& genesis);
/// Fails like custody::verify_evidence(). The caller must still compare the chain id with one that it trusts.
Result<VerifiedFile> verify_evidence_file(const std::string& bytes);

/// If the proof shows that a record is absent, but a genuine certificate with its number could exist on paper, returns
/// sentences that state this. Otherwise returns "".
std::string limits_of_absence(const ProvenState& proven, const GenesisDocument& genesis);

/// Returns the name of the certificate's state, such as "shipped", or "" if the proof has no certificate.
std::string state_of_proven_certificate(const ProvenState& proven);

/// Returns the verdict on the certificate in the proof, as of the proof's block. Returns nullopt if the proof is about
/// another kind of record, or is inconclusive.
std::optional<facts::CertificateAssessment> assess_proven_certificate(const ProvenState& proven,
                                                                      const GenesisDocument& genesis);

}  // namespace kimberlite::cli
