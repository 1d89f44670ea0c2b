// An importer that has connected can adopt a receipt that the exporter recorded from paper, by confirming it. The goods
// then become a source. No figure or date changes, so the statistics and the encrypted totals stay as they are.
// Thread-safe: no state.
#pragma once

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if only the exporter vouches for the receipt, and it is recent enough for the importer to adopt it.
bool is_adoptable(const Context& context, const v1::CertificateRecord& certificate);

/// Returns true if the certificate's latest step is an adoption.
bool is_adopted(const v1::CertificateRecord& certificate);

/// Makes the receipt the importer's own, without storing the certificate. Fails with ALREADY_CONFIRMED if it is not
/// adoptable, or if the event has no cause or other figures, and with the errors of pass_bans().
/// REQUIRES: the exporter recorded the receipt, and the signer is an importing office of the importer.
Result<void> adopt_receipt(const Context& context, v1::CertificateRecord& certificate, const v1::ReceiptConfirm& event);

}  // namespace kimberlite::ledger
