// Builds the amendment that restates a certificate as it is. Thread-safe: pure.
#pragma once

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {

/// Returns the amendment that changes nothing, for the caller to edit. It has no cause and no encrypted value.
v1::CorrectCertificate restatement_of(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
