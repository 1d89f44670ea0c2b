// Checks the encrypted values in events, and stores them in certificates. The rules check only a value's shape and its
// recipients; the two governments check the amounts when they open it. On a network with plaintext values, these
// functions succeed and change nothing. Thread-safe: no state.
#pragma once

#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"

namespace kimberlite::ledger {

/// How long the previous viewing key still counts, so that envelopes that were signed before a rotation stay valid.
inline constexpr int kPreviousViewingKeyDays = 7;
/// The most values in one receipt, including its supplements.
inline constexpr int kReceivedValuesMax = 16;

/// Returns the current viewing keys to which a new value of the certificate must be encrypted. Only the importer opens
/// the values of a recorded certificate. It reads only `exporter`, `importer` and `printed_number`.
Recipients recipients_of(const Context& context, const v1::CertificateRecord& certificate);

/// Checks the value of an event whose certificate number is `number`, and makes it the certificate's declared value.
/// The value needs one amount for each goods line of `certificate`. Fails with VALUE_NOT_ENCRYPTED (no value),
/// BAD_AMOUNT (another number, a wrong length or an invalid commitment) or VIEWING_KEY (a missing or superfluous box,
/// an outdated key, or a signer whose participant has no viewing key).
Result<void> declare_value(const Context& context, v1::CertificateRecord& certificate, std::string_view number,
                           const v1::ConfidentialValue& value);

/// Checks the value of a receipt, which is a copy of the declared value or a new value with one amount. Fails like
/// declare_value().
Result<void> check_received_value(const Context& context, const v1::CertificateRecord& certificate,
                                  const v1::ConfidentialValue& value);
/// Replaces the certificate's received values with `value`. REQUIRES: it passed check_received_value().
void set_received_value(v1::CertificateRecord& certificate, const v1::ConfidentialValue& value);
/// Checks a new value with one amount, and adds it to the received values. Fails like declare_value(), or with
/// RECORD_FULL.
Result<void> add_received_value(const Context& context, v1::CertificateRecord& certificate,
                                const v1::ConfidentialValue& value);
/// Moves the received values to the earlier ones.
void withdraw_received_values(v1::CertificateRecord& certificate);

/// Replaces one entry of `received_values`. Fails with BAD_AMOUNT if another has the same commitment.
/// REQUIRES: the entry exists, and the value has passed check_received_value().
Result<void> replace_received_value(v1::CertificateRecord& certificate, int position,
                                    const v1::ConfidentialValue& value);
/// Returns the figures of the supplement whose encrypted value has this commitment, or null.
const v1::Delivery* delivery_with_value(const v1::CertificateRecord& certificate, std::string_view commitment);

}  // namespace kimberlite::ledger
