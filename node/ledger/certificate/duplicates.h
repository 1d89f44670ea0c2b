// Flags certificates that have the same printed number. A number can have one record that its exporter issued, and
// several that importers entered from paper. None of them blocks another, because any of them could be the genuine one.
// Thread-safe: no state.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Returns false if the certificate was voided or expired unshipped.
bool is_in_use(const v1::CertificateRecord& certificate);
/// Returns all certificates with the printed number that are in use.
std::vector<v1::CertificateRecord> certificates_in_use(const Context& context, const std::string& number);

/// Updates `presented_twice` on the certificates in use with the printed number. The flag is set while there are
/// several, except on one for which the exporter vouches and whose rivals it has all contested. Call it after storing a
/// certificate that is new, has ended, or was attested, contested or amended.
void update_duplicate_flags(Context& context, const std::string& number);

/// Fails with DUPLICATE_NUMBER if a certificate was issued with this number, whatever its leading zeros.
Result<void> require_unissued(const Context& context, const std::string& number);

// A participant that returns to paper can leave a certificate unfinished on the ledger, whose importer must then record
// the paper. The two are twins, and cover the same goods.

/// Returns the twins of a certificate or a record that are in use.
std::vector<v1::CertificateRecord> twins_of(const Context& context, const v1::CertificateRecord& certificate);
/// Fails with ORIGIN_NOT_PROVEN if a record from paper lacks an origin of its twin.
Result<void> require_origins_of_twin(const Context& context, const v1::CertificateRecord& record);
/// Fails with ALREADY_CONFIRMED if the signer's participant has received the certificate's twin.
Result<void> require_no_receipt_of_twin(const Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
