// Flags certificates that have the same printed number. A number can have one record that its exporter issued, and
// several that importers entered from paper. None of them blocks another, because any of them could be the genuine one.
// Thread-safe: no state.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Returns the ids of all certificates with the printed number that were not voided and did not expire unshipped.
std::vector<std::string> certificates_in_use(const Context& context, const std::string& number);

/// Sets `presented_twice` on a new certificate if `others`, the result of certificates_in_use(), is not empty. Flags
/// the other certificate too. The caller stores the new one.
void flag_duplicates(Context& context, v1::CertificateRecord& certificate, const std::vector<std::string>& others);
/// Runs flag_duplicates() for a certificate that its exporter issues.
void flag_if_recorded(Context& context, v1::CertificateRecord& certificate);

/// Clears the flag if only one certificate with the printed number is still in use. Call it after storing one that has
/// ended.
void unflag_last_duplicate(Context& context, const std::string& number);

}  // namespace kimberlite::ledger
