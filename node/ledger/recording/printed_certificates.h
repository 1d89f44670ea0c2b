// Records a printed certificate, and has the parts of that which its corrections share. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Whether the time limits for recording a certificate apply. A correction with a second key waives them.
enum class Deadline : std::uint8_t { kEnforced, kWaived };

/// Stores and returns the record of a printed certificate. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED,
/// INTRA_PARTICIPANT, ALREADY_CONNECTED, an error of check_printed_fields(), DUPLICATE_NUMBER or RECORD_FULL.
Result<v1::CertificateRecord> record_printed(Context& context, const v1::CertificateRecordPrinted& event,
                                             Deadline deadline);

/// Derives the date and time of the shipment from the record's issue date.
void set_printed_shipment(v1::CertificateRecord& record);

/// Copies what the printed certificate states from `cert.record` or `cert.amend_record`.
template <typename Event>
void copy_printed_fields(const Event& event, v1::CertificateRecord& record) {
  record.set_weight_centicarats(event.weight_centicarats());
  record.set_value_cents(event.value_cents());
  record.set_parcels(event.parcels());
  *record.mutable_hs_lines() = event.hs_lines();
  OriginSet origins = listed_origins(event);
  if (origins.empty()) origins.has_unknown = true;
  set_origins(record, origins);
  record.set_issue_day(event.issue_day());
  record.set_expiry_day(event.expiry_day());
  *record.mutable_seals() = event.seals();
  record.set_importer_trader(event.importer_trader());
  record.set_scan_digest(event.scan_digest());
  set_printed_shipment(record);
  record.set_vouched_by(v1::VOUCHER_IMPORTER_ONLY);
}

/// Checks the typed dates against the day on which the certificate was recorded. Fails with BAD_DATES,
/// VALIDITY_TOO_LONG or ALREADY_CONNECTED (issued after the exporter connected).
Result<void> check_printed_dates(const Context& context, const v1::CertificateRecord& record, Deadline deadline);
/// Applies those checks of `cert.issue` that the printed certificate allows, for its issue date. Fails with BAD_AMOUNT,
/// HS_NOT_ROUGH, HS_SUM_MISMATCH, an error of check_printed_dates(), PREFIX_MISMATCH, an error of require_may_trade()
/// or UNKNOWN_TRADER.
Result<void> check_printed_fields(const Context& context, const v1::CertificateRecord& record, Deadline deadline);

/// Sets the state to ARRIVED or HELD, and stores the record with `cause` and the cause of a hold in its history.
void store_as_arrived(Context& context, v1::CertificateRecord& record, std::string_view cause,
                      std::string_view on_behalf_of);
/// Notes in the list of the printed number's records whether this one is voided.
void mark_recording(Context& context, const v1::CertificateRecord& record);
/// Voids the record, without storing it. REQUIRES: nothing is drawn from it.
void void_recording(Context& context, v1::CertificateRecord& record);

}  // namespace kimberlite::ledger
