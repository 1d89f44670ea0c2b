// Tells the holder of a printed import receipt, such as a bank, whether the receipt stands. Unlike the verdict on a
// printed certificate, this never concerns the release of goods. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/verdicts/revisions.h"

namespace kimberlite::facts {

inline constexpr std::size_t kReceiptTokenBytes = 16;

/// Returns "confirmed", "short" (part of the goods is missing) or "withdrawn". Returns "none" if the certificate has no
/// receipt, and none was ever confirmed by an office or undone.
std::string_view receipt_status(const v1::CertificateRecord& certificate);

/// Returns "open" or "closed", or an empty string if the importing trader has not disputed the receipt.
std::string_view dispute_status(const v1::CertificateRecord& certificate);

/// Returns true if offices have corrected or set the received figures again, so that an older print may show others.
bool is_receipt_revised(const v1::CertificateRecord& certificate);

/// Returns the date of receipt as YYYY-MM-DD, or an empty string if the certificate has no receipt.
std::string receipt_date(const v1::CertificateRecord& certificate);

/// Returns the date of the receipt's latest supplement as YYYY-MM-DD, or an empty string if it has none.
std::string supplement_date(const v1::CertificateRecord& certificate);

/// Returns whole sentences that state whether the receipt stands.
std::string describe_receipt(const v1::CertificateRecord& certificate);

/// Returns the secret in a receipt's QR code, which entitles its holder to the importing trader and the weights of this
/// one certificate. It is derived from the ids of the envelopes of the certificate's first event and first receipt
/// event, and from the declared weight. Another certificate may share both envelopes, but its trader would still have
/// to guess the weight. After a correction it also covers that envelope, so that it tells the prints apart.
/// Returns an empty string if there is no receipt event. The web console computes the same in
/// trader/receipt_code.ts.
std::string receipt_token(const v1::CertificateRecord& certificate);

/// A printed receipt, as its token identifies it.
struct PrintedReceipt {
  /// True if the certificate now names another importer or importing trader. The print then counts as withdrawn, and
  /// its holder must learn nothing about the new importer's receipt.
  bool is_reassigned{};
  bool is_outdated{};  ///< True if a correction has changed the printed details.
  /// The record whose trader and weights the holder may learn: the printed one if `is_reassigned`, or else the current.
  v1::CertificateRecord certificate;
};

/// Returns the print whose receipt_token() is `token`, or nullopt if the corrections that were read have none.
/// `earlier_centicarats` is the result of weight_history(). The time taken reveals nothing about the right tokens.
std::optional<PrintedReceipt> find_printed_receipt(const Revisions& revisions, std::string_view token,
                                                   const std::vector<std::int64_t>& earlier_centicarats = {});

/// Returns whole sentences that state whether this print stands.
std::string describe_receipt(const PrintedReceipt& printed);

}  // namespace kimberlite::facts
