#include "node/guidance/verdicts/import_receipt.h"

#include <algorithm>

#include "node/ledger/certificate/receipt.h"
#include "proto/base/civil_time.h"
#include "proto/crypto/digest.h"

namespace kimberlite::guidance {
namespace {

/// Returns how often an office has set the received figures.
std::ptrdiff_t count_confirmations(const v1::CertificateRecord& certificate) {
  return std::ranges::count_if(certificate.history(), [](const v1::HistoryLine& line) {
    return line.event() == "receipt.confirm" || line.event() == "receipt.supplement" ||
           line.event() == "receipt.record";
  });
}

}  // namespace

std::string_view receipt_status(const v1::CertificateRecord& certificate) {
  if (!ledger::is_confirmed(certificate)) return count_confirmations(certificate) > 0 ? "withdrawn" : "none";
  return certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT ? "short" : "confirmed";
}

std::string_view dispute_status(const v1::CertificateRecord& certificate) {
  if (!certificate.has_dispute()) return "";
  return certificate.dispute().closed_ms() == 0 ? "open" : "closed";
}

bool is_receipt_revised(const v1::CertificateRecord& certificate) {
  return count_confirmations(certificate) > 1;
}

std::string receipt_date(const v1::CertificateRecord& certificate) {
  if (!ledger::is_confirmed(certificate)) return "";
  return format_date(certificate.receipt_day() != 0 ? certificate.receipt_day()
                                                    : day_of(TimeMs{certificate.received_ms()}));
}

std::string describe_receipt(const v1::CertificateRecord& certificate) {
  const std::string_view status = receipt_status(certificate);
  if (status == "withdrawn") return "RECEIPT WITHDRAWN: The confirmation of this import no longer stands.";
  if (status == "none") return "NO CONFIRMED IMPORT: The ledger has no receipt for this certificate.";
  std::string text = "IMPORT CONFIRMED: The goods were received on " + receipt_date(certificate) + ".";
  if (status == "short") text += " Part of the declared goods has not arrived.";
  if (certificate.unchecked()) text += " Only the importing trader has confirmed this; no office has checked it.";
  if (dispute_status(certificate) == "open") text += " The importing trader disputes the receipt.";
  if (is_receipt_revised(certificate)) text += " The receipt was revised, so an older print may show other figures.";
  return text;
}

std::string receipt_token(const v1::CertificateRecord& certificate) {
  const auto& history = certificate.history();
  const auto first_receipt =
      std::ranges::find_if(history, [](const v1::HistoryLine& line) { return line.event().starts_with("receipt."); });
  if (first_receipt == history.end()) return "";
  const Digest digest = tagged_digest(
      "kimberlite/v1/receipt-token", history.begin()->envelope_id() + first_receipt->envelope_id() +
                                         certificate.number() + ' ' + std::to_string(certificate.weight_centicarats()));
  return std::string(digest.view().substr(0, kReceiptTokenBytes));
}

bool is_receipt_token(const v1::CertificateRecord& certificate, std::string_view token) {
  // Comparing digests keeps the time independent of how many leading bytes of the token are right.
  return !token.empty() && sha256(token) == sha256(receipt_token(certificate));
}

}  // namespace kimberlite::guidance
