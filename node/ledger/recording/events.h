// Event handlers for trade with participants that are not connected. Each handler lists its errors in the order in
// which it checks them. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `cert.attest`. Fails with an error of load_as_exporter(), WRONG_STATE (not recorded, voided, or amended
/// since), EXISTS_ALREADY or BAD_AMOUNT (the weights differ).
Result<void> apply(Context& context, const v1::CertificateAttest& event);
/// Handles `cert.contest`. Fails with an error of load_as_exporter(), WRONG_STATE (not recorded, or voided),
/// EXISTS_ALREADY or RECORD_FULL.
Result<void> apply(Context& context, const v1::CertificateContest& event);
/// Handles `cert.answer_contest`. Fails with an error of load_as_importer(), or WRONG_STATE (no contest awaits a
/// response).
Result<void> apply(Context& context, const v1::CertificateAnswerContest& event);

/// Handles `receipt.record`. Fails with an error of load_as_exporter(), ALREADY_CONNECTED, WRONG_STATE, BAD_DATES,
/// BAD_AMOUNT or EXCESS_OVER_TOLERANCE.
Result<void> apply(Context& context, const v1::ReceiptRecordPrinted& event);

/// Returns true if printed certificates of `exporter` can be recorded now. Those that it issued before it connected
/// stay valid for `validity_days`.
bool has_recordable_certificates(const Context& context, const v1::ParticipantRecord& exporter);

/// Returns the stored sentence for why recorded goods must wait for an officer's decision, or "" if nothing requires
/// that. The recorder typed the issue date, so today's measures count too.
std::string cause_of_hold(const Context& context, const v1::CertificateRecord& record);

/// Fails with WRONG_STATE unless an importer recorded the certificate from paper and has not voided it.
Result<void> require_recorded(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
