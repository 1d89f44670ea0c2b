// Checks and updates that are shared by all events about the receipt of goods. Weights are in hundredths of a carat and
// values in US cents. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include <string>
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The weight, value and parcel count that were measured at import.
struct ReceivedFigures {
  std::int64_t weight_centicarats{};
  std::int64_t value_cents{};
  std::uint32_t parcels{};
  std::int32_t day{};  ///< The local date of the receipt, in days since 1970-01-01, or 0 if none is stated.
  /// The value on a network with confidential values. If it is null, the receipt takes the declared value.
  const v1::ConfidentialValue* encrypted_value{};
};

/// Returns true if receipt of the goods is confirmed, whether the shipment was complete or not.
bool is_confirmed(const v1::CertificateRecord& certificate);
/// Returns the stated date of receipt, or else the day of its entry, or 0 if there is no receipt.
std::int32_t day_of_receipt(const v1::CertificateRecord& certificate);
/// Fails with NOT_SHIPPED before shipment, and with WRONG_STATE if the receipt is confirmed or the certificate's
/// state does not allow the current event.
Result<void> require_receivable(const Context& context, const v1::CertificateRecord& certificate);
/// Fails with NOT_THE_IMPORTER unless the trader that the certificate names as its importer signs.
Result<void> require_importing_trader(const Context& context, const v1::CertificateRecord& certificate);
/// Fails with BAD_AMOUNT unless all figures are positive and within their limits. Old rules versions allow a value or a
/// parcel count of zero.
Result<void> require_valid_figures(const Context& context, const ReceivedFigures& figures);

/// Returns true if the weight `received` exceeds the declared weight by more than the network's tolerance.
bool exceeds_declared(const Context& context, const v1::CertificateRecord& certificate, std::int64_t received);
/// Returns true if the weight `received` is below the declared weight by more than the network's tolerance.
bool short_of_declared(const Context& context, const v1::CertificateRecord& certificate, std::int64_t received);
/// Returns true if the received weight is short by more than the tolerance, or if parcels are missing.
bool is_incomplete(const Context& context, const v1::CertificateRecord& certificate, const ReceivedFigures& figures);
/// Fails with EXCESS_OVER_TOLERANCE if the weight `received` exceeds the declared weight by more than the tolerance.
Result<void> require_no_excess(const Context& context, const v1::CertificateRecord& certificate, std::int64_t received);

/// Stores the received figures, and sets the state to CONFIRMED, or to CONFIRMED_SHORT if goods are missing. `office`
/// is the confirming office, or empty if the importing trader confirms alone. REQUIRES: the weight does not exceed the
/// declared weight by more than the tolerance.
void confirm_with(const Context& context, v1::CertificateRecord& certificate, const ReceivedFigures& figures,
                  std::string_view office);

/// Removes the received figures from the certificate.
void clear_receipt(v1::CertificateRecord& certificate);
/// Like clear_receipt(), but also removes the confirming office and the ids of the supplements.
void undo_receipt(v1::CertificateRecord& certificate);

/// Undoes a receipt that only the importing trader confirmed, and puts the goods on hold. REQUIRES:
/// can_hold_unchecked().
void hold_unchecked(v1::CertificateRecord& certificate);
/// Returns true if only the importing trader has confirmed the receipt and none of it has left the stock.
bool can_hold_unchecked(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
