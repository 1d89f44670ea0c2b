// Ends certificates that were never shipped. events.h declares the handlers. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Voids the certificate that a leaver issued to the signer's participant and never shipped, once its goods are
/// received as `record`. It would otherwise stay open, and read as a second certificate with that number.
void void_unshipped_twin(Context& context, const v1::CertificateRecord& record);

}  // namespace kimberlite::ledger
