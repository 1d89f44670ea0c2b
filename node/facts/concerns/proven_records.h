// Assesses certificates offline, from the records in a proof or an evidence file. The results name the facts for which
// the file lacks records. Anybody can sign a file for a network of their own, so a record that the rules cannot have
// written counts as missing, and the work is limited in proportion to the number of records. Thread-safe: pure
// functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/facts/verdicts/printed_certificate.h"
#include "proto/state/state_proof.h"

namespace kimberlite::facts {

/// Assesses the certificate in a proof, as of the proof's block. `is_replay` is true if the network simulates its
/// clock. Returns nullopt unless the proof has a certificate that this release can read.
std::optional<CertificateAssessment> assess_proof(const ProvenState& proven, bool is_replay);

/// Returns the result of assess_in_chain() for each of `keys`. `proven` is the certificate of an evidence file, and
/// `chain` has the file's records, including that certificate.
std::vector<Concerns> assess_proven_chain(const ProvenState& proven, bool is_replay, const ProvenValues& chain,
                                          const std::vector<std::string>& keys);

}  // namespace kimberlite::facts
