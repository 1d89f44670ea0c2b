#include "node/facts/verdicts/import_receipt.h"

#include <algorithm>
#include <ranges>
#include <tuple>

#include <cstdint>
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/receipt.h"
#include "proto/base/civil_time.h"
#include "proto/crypto/digest.h"

namespace kimberlite::facts {
namespace {

/// Returns how often an office has set the received figures.
std::ptrdiff_t count_confirmations(const v1::CertificateRecord& certificate) {
  return std::ranges::count_if(certificate.history(), [](const v1::HistoryLine& line) {
    return line.event() == "receipt.confirm" || line.event() == "receipt.supplement" ||
           line.event() == "receipt.record";
  });
}

PrintedReceipt compare_receipts(const v1::CertificateRecord& printed, const v1::CertificateRecord& current) {
  const auto details = [](const v1::CertificateRecord& copy) {
    return std::tuple(copy.receipt_corrections(), copy.weight_centicarats(), copy.value_cents(), copy.parcels(),
                      copy.declared_value().commitment(), copy.exporter_trader(), copy.importer_trader());
  };
  const bool is_reassigned =
      printed.importer() != current.importer() ||
      (!printed.importer_trader().empty() && printed.importer_trader() != current.importer_trader());
  return {is_reassigned, is_reassigned || details(printed) != details(current), is_reassigned ? printed : current};
}

}  // namespace

std::string_view receipt_status(const v1::CertificateRecord& certificate) {
  if (!ledger::is_confirmed(certificate))
    return count_confirmations(certificate) > 0 || certificate.receipt_corrections() > 0 ? "withdrawn" : "none";
  return certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT ? "short" : "confirmed";
}

std::string_view dispute_status(const v1::CertificateRecord& certificate) {
  if (!certificate.has_dispute()) return "";
  return certificate.dispute().closed_ms() == 0 ? "open" : "closed";
}

bool is_receipt_revised(const v1::CertificateRecord& certificate) {
  return count_confirmations(certificate) > (ledger::is_adopted(certificate) ? 2 : 1) ||
         certificate.receipt_corrections() > 0;
}

std::string receipt_date(const v1::CertificateRecord& certificate) {
  if (!ledger::is_confirmed(certificate)) return "";
  return format_date(ledger::day_of_receipt(certificate));
}

std::string supplement_date(const v1::CertificateRecord& certificate) {
  if (!ledger::is_confirmed(certificate)) return "";
  std::int32_t latest = 0;
  for (const auto& [line, delivery] : ledger::standing_supplements(certificate))
    if (const TimeMs entered{certificate.history(line).at_ms()}; entered.value >= certificate.received_ms())
      latest = std::max(latest, delivery != nullptr ? delivery->receipt_day() : day_of(entered));
  return latest == 0 ? "" : format_date(latest);
}

std::string describe_receipt(const v1::CertificateRecord& certificate) {
  const std::string_view status = receipt_status(certificate);
  if (status == "withdrawn") return "RECEIPT WITHDRAWN: The confirmation of this import no longer stands.";
  if (status == "none") return "NO CONFIRMED IMPORT: The ledger has no receipt for this certificate.";
  std::string text = "IMPORT CONFIRMED: The goods were received on " + receipt_date(certificate) + ".";
  if (const std::string later = supplement_date(certificate); !later.empty())
    text += " Part of them came later, and the last delivery is dated " + later + ".";
  if (status == "short") text += " Less was received than declared.";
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
  std::string correction;
  for (const v1::HistoryLine& line : history)
    if (!line.correction().empty()) correction = line.envelope_id();
  const Digest digest = tagged_digest(
      "kimberlite/v1/receipt-token", history.begin()->envelope_id() + first_receipt->envelope_id() + correction +
                                         certificate.number() + ' ' + std::to_string(certificate.weight_centicarats()));
  return std::string(digest.view().substr(0, kReceiptTokenBytes));
}

std::optional<PrintedReceipt> find_printed_receipt(const Revisions& revisions, std::string_view token,
                                                   const std::vector<std::int64_t>& earlier_centicarats) {
  if (token.empty()) return std::nullopt;
  // Comparing digests keeps the time independent of how many leading bytes of the token are right.
  const auto fits = [&](const v1::CertificateRecord& copy) { return sha256(token) == sha256(receipt_token(copy)); };
  const v1::CertificateRecord& current = revisions.certificate();
  if (fits(current)) return compare_receipts(current, current);
  const auto& corrections = revisions.corrections();
  for (const v1::CorrectionRecord& correction : corrections)
    if (fits(correction.before().certificate())) return compare_receipts(correction.before().certificate(), current);
  v1::CertificateRecord oldest = corrections.empty() ? current : corrections.back().before().certificate();
  for (const std::int64_t weight : earlier_centicarats) {
    oldest.set_weight_centicarats(weight);
    if (fits(oldest)) return compare_receipts(oldest, current);
  }
  return std::nullopt;
}

std::string describe_receipt(const PrintedReceipt& printed) {
  if (printed.is_reassigned) return "RECEIPT WITHDRAWN: The certificate was corrected, and now names another importer.";
  std::string text = describe_receipt(printed.certificate);
  if (printed.is_outdated && ledger::is_confirmed(printed.certificate))
    text += " THIS PRINT IS OUT OF DATE, because its details were corrected. Ask for a new one.";
  return text;
}

}  // namespace kimberlite::facts
