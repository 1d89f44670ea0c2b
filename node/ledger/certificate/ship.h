// Enters the shipment of a certificate. Thread-safe: no state.
#pragma once

#include <cstdint>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the certificate under which the goods first left, which differs only for a replacement. Fails with
/// TOO_COSTLY.
Result<v1::CertificateRecord> first_certificate_of(const Context& context, v1::CertificateRecord certificate);

struct ShipDays {
  std::int32_t first{};
  std::int32_t last{};
};
/// Returns the days on which the goods can have left. A replacement never extends them, because no expert approves it.
/// Fails with TOO_COSTLY.
Result<ShipDays> possible_ship_days(const Context& context, const v1::CertificateRecord& certificate);

/// Sets `overdue_entry` for production whose date of issue or shipment was more than `late_entry_days` old when the
/// certificate was entered. Only a correction with a second key can then ship or redate it. The mark stays, so that one
/// key cannot remove it by moving the dates. Fails with TOO_COSTLY.
Result<void> mark_if_overdue(const Context& context, v1::CertificateRecord& certificate);

/// Checks a shipment and writes it to `certificate`, without a history line. If it `is_correction`, it can state any
/// earlier date, and the caller must check today's measures. Fails like `cert.ship`. REQUIRES: the current event's name
/// is "cert.ship".
Result<void> enter_shipment(const Context& context, v1::CertificateRecord& certificate,
                            const v1::CertificateShip& event, bool is_correction);

/// Returns the stated date of shipment, or else the day of its entry, or 0 if the goods have not left.
std::int32_t day_of_shipment(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
