// The limits of `cert.correct`, which all rules versions share. Thread-safe: no state.
#pragma once

#include <cstdint>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the weight to which the percentage limit on corrections applies. That is the weight first declared or, under
/// old rules versions, the latest weight.
std::int64_t correction_base_weight(const Context& context, const v1::CertificateRecord& certificate);
/// Fails with WRONG_STATE, CORRECTION_NOT_ALLOWED (a re-export or a recorded certificate), CORRECTION_TOO_LARGE,
/// BAD_AMOUNT, HS_NOT_ROUGH or HS_SUM_MISMATCH.
Result<void> check_correction(const Context& context, const v1::CertificateRecord& certificate,
                              const v1::CertificateCorrect& event);

}  // namespace kimberlite::ledger
