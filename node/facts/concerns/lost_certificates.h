// Walks back from a replacement through the lost certificates before it. Not thread-safe, like the transaction.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/ledger/transaction.h"

namespace kimberlite::facts {

/// The most lost certificates that are read for one replacement.
inline constexpr int kLostCertificatesMax = 10;

/// Calls `visit` with each lost certificate, the latest first, for as long as it returns true. Throws RecordUnavailable
/// if one is missing, and at the limit.
template <typename Visit>
void visit_lost_certificates(const ledger::Transaction& records, const v1::CertificateRecord& replacement,
                             const Visit& visit) {
  std::string number = replacement.replaces();
  for (int passed = 0; !number.empty(); ++passed) {
    const auto lost = records.find<v1::CertificateRecord>(number);
    if (!lost || passed == kLostCertificatesMax) throw RecordUnavailable{};
    if (!visit(*lost)) return;
    number = lost->replaces();
  }
}

}  // namespace kimberlite::facts
