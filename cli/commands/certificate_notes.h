// Builds the notes that `kimberlite show` prints above a certificate. Thread-safe: pure.
#pragma once

#include <string>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite {
namespace v1 {
class CertificateRecord;
class CorrectionRecord;
class Parameters;
class ParticipantRecord;
}  // namespace v1

namespace cli {

/// Returns short notes on what is no concern: who has to confirm the receipt, and disputes and contests that were
/// answered. `parameters` are those in force at `now`, and `corrections` are the applied ones.
std::vector<std::string> certificate_notes(const v1::CertificateRecord& certificate, TimeMs now,
                                           const v1::Parameters& parameters, const v1::ParticipantRecord& importer,
                                           const std::vector<v1::CorrectionRecord>& corrections);

}  // namespace cli
}  // namespace kimberlite
