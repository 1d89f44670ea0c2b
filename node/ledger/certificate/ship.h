// Enters the shipment of a certificate. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Checks a shipment and writes it to `certificate`, without a history line. The shipment of a certificate that
/// `is_corrected` can state any earlier date. Fails like `cert.ship`. REQUIRES: the current event's name is
/// "cert.ship".
Result<void> enter_shipment(const Context& context, v1::CertificateRecord& certificate,
                            const v1::CertificateShip& event, bool is_corrected);

}  // namespace kimberlite::ledger
