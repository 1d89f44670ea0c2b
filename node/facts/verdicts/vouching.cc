#include "node/facts/verdicts/vouching.h"

#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"

namespace kimberlite::facts {

v1::Voucher certificate_voucher(const v1::CertificateRecord& certificate) {
  return certificate.vouched_by() == v1::VOUCHER_UNSPECIFIED ? v1::VOUCHER_EXPORTER : certificate.vouched_by();
}

v1::Voucher receipt_voucher(const v1::CertificateRecord& certificate) {
  if (certificate.received_ms() == 0) return v1::VOUCHER_UNSPECIFIED;
  return certificate.receipt_vouched_by() == v1::VOUCHER_UNSPECIFIED ? v1::VOUCHER_IMPORTER
                                                                     : certificate.receipt_vouched_by();
}

std::string_view voucher_label(v1::Voucher voucher) {
  switch (voucher) {
    case v1::VOUCHER_EXPORTER:
      return "exporter";
    case v1::VOUCHER_IMPORTER:
      return "importer";
    case v1::VOUCHER_IMPORTER_ONLY:
      return "importer only";
    case v1::VOUCHER_EXPORTER_ONLY:
      return "exporter only";
    case v1::VOUCHER_OPENING_STOCK:
      return "opening stock";
    default:
      return "";
  }
}

std::string describe_voucher(const v1::CertificateRecord& certificate) {
  const std::string& exporter = certificate.exporter();
  const std::string& importer = certificate.importer();
  if (certificate.printed_number().empty())
    return ledger::concat({"The exporter, ", exporter, ", issued the certificate on the ledger."});
  if (certificate.state() == v1::CERTIFICATE_STATE_VOIDED)
    return ledger::concat({"The importer, ", importer, ", voided its record, and no longer vouches for it."});
  if (certificate_voucher(certificate) == v1::VOUCHER_EXPORTER)
    return ledger::concat(
        {"The exporter, ", exporter, ", attested the certificate, which ", importer, " recorded from paper."});
  return ledger::concat({"Only the importer, ", importer, ", vouches for the certificate, which it recorded from ",
                         "paper. The exporter, ", exporter,
                         certificate.has_contest() ? ", contests it." : ", has not attested it."});
}

std::string describe_receipt_voucher(const v1::CertificateRecord& certificate) {
  switch (receipt_voucher(certificate)) {
    case v1::VOUCHER_IMPORTER:
      return ledger::concat({"The importer, ", certificate.importer(), ", confirmed the receipt on the ledger."});
    case v1::VOUCHER_EXPORTER_ONLY:
      return ledger::concat({"Only the exporter, ", certificate.exporter(),
                             ", vouches for the receipt, which it recorded from a printed import confirmation."});
    default:
      return {};
  }
}

std::string describe_voucher(const v1::LotRecord& lot) {
  if (lot.added_ms() != 0)
    return ledger::concat({"Only the holder, ", lot.holder(), ", vouches for the lot. It is ",
                           describe_added_stock(lot.motion(), format_time(TimeMs{lot.added_ms()}), lot.cause()), "."});
  return ledger::concat(
      {"Only the holder, ", lot.holder(), ", vouches for the lot, which it declared as opening stock."});
}

std::string describe_added_stock(std::string_view motion, std::string_view time, std::string_view cause) {
  return ledger::concat(
      {"declared stock, added by motion ", motion, " on ", time.substr(0, time.find('T')), " (", cause, ")"});
}

std::string describe_allocation(const v1::CertificateRecord& certificate) {
  if (!certificate.allocated() || certificate.sources().empty()) return {};
  return ledger::concat({"Its sources are ", kAllocatedMark, ", so its origins rest on the exporter's declaration."});
}

std::string describe_voucher(const v1::HistoryLine& line) {
  if (line.on_behalf_of().empty()) return {};
  return ledger::concat({"recorded by ", line.by(), " on behalf of ", line.on_behalf_of()});
}

}  // namespace kimberlite::facts
