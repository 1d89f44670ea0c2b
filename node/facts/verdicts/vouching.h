// States who vouches for a certificate, a receipt, a lot or a step of a certificate's history. All English output takes
// its wording from here. The functions accept records of every rules version. Thread-safe: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::facts {

/// Marks sources that were chosen to balance the stock, and whatever is derived from them.
inline constexpr std::string_view kAllocatedMark = "allocated, not tracked";

/// Returns VOUCHER_EXPORTER or VOUCHER_IMPORTER_ONLY.
v1::Voucher certificate_voucher(const v1::CertificateRecord& certificate);
/// Returns VOUCHER_IMPORTER or VOUCHER_EXPORTER_ONLY, or VOUCHER_UNSPECIFIED if there is no receipt.
v1::Voucher receipt_voucher(const v1::CertificateRecord& certificate);

/// Returns a short label, such as "importer only", or "" for VOUCHER_UNSPECIFIED.
std::string_view voucher_label(v1::Voucher voucher);

/// Returns a sentence such as "The exporter, BW, issued the certificate on the ledger."
std::string describe_voucher(const v1::CertificateRecord& certificate);
/// Returns a sentence such as "The importer, IN, confirmed the receipt on the ledger.", or "" if there is no receipt.
std::string describe_receipt_voucher(const v1::CertificateRecord& certificate);
/// Returns a sentence such as "Only the holder, IN, vouches for the lot, which it declared as opening stock."
std::string describe_voucher(const v1::LotRecord& lot);
/// Returns a clause such as "declared stock, added by motion M-1 on 2027-01-04 (REASON)". `time` is in RFC 3339.
std::string describe_added_stock(std::string_view motion, std::string_view time, std::string_view cause);
/// Returns a sentence if the certificate's sources are allocated, and otherwise "". It is not for anonymous readers.
std::string describe_allocation(const v1::CertificateRecord& certificate);
/// Returns a clause such as "recorded by BW on behalf of AO", or "" if the signer reports its own act.
std::string describe_voucher(const v1::HistoryLine& line);

}  // namespace kimberlite::facts
