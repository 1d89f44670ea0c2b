// Tells the holder of a printed import receipt, such as a bank, whether the receipt stands. Unlike the verdict on a
// printed certificate, this never concerns the release of goods. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::guidance {

inline constexpr std::size_t kReceiptTokenBytes = 16;

/// Returns "confirmed", "short" (part of the goods is missing) or "withdrawn". Returns "none" if the certificate has no
/// receipt, and no office ever confirmed one.
std::string_view receipt_status(const v1::CertificateRecord& certificate);

/// Returns "open" or "closed", or an empty string if the importing trader has not disputed the receipt.
std::string_view dispute_status(const v1::CertificateRecord& certificate);

/// Returns true if offices have set the received figures more than once, so that an older print may show others.
bool is_receipt_revised(const v1::CertificateRecord& certificate);

/// Returns the date of receipt as YYYY-MM-DD, or an empty string if the certificate has no receipt.
std::string receipt_date(const v1::CertificateRecord& certificate);

/// Returns whole sentences that state whether the receipt stands.
std::string describe_receipt(const v1::CertificateRecord& certificate);

/// Returns the secret in a receipt's QR code, which entitles its holder to the importing trader and the weights of this
/// one certificate. It is derived from the ids of the envelopes of the certificate's first event and first receipt
/// event, and from the declared weight. Another certificate may share both envelopes, but its trader would still have
/// to guess the weight. Returns an empty string if there is no receipt event. The web console computes the same in
/// trader/receipt_code.ts.
std::string receipt_token(const v1::CertificateRecord& certificate);

/// Returns true if `token` is the certificate's receipt_token(). The time taken reveals nothing about that token.
bool is_receipt_token(const v1::CertificateRecord& certificate, std::string_view token);

}  // namespace kimberlite::guidance
