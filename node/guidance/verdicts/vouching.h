// States who vouches for a certificate, a receipt, a lot or a step of a certificate's history. All English output takes
// its wording from here. The functions accept records of every rules version. Thread-safe: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::guidance {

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
/// Returns a clause such as "recorded by BW on behalf of AO", or "" if the signer reports its own act.
std::string describe_voucher(const v1::HistoryLine& line);

}  // namespace kimberlite::guidance
