// Event handlers for an importing trader's dispute of a confirmed receipt. A dispute only puts the disagreement on
// record: it changes no figure, and re-exports can still draw on the goods.
#include <algorithm>
#include <cstdint>
#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "node/ledger/certificate/exceptional_events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/rules.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// `stated_ms` is when an office last set the receipt's figures.
Result<void> may_dispute_again(const Context& context, const v1::CertificateRecord& certificate,
                               std::int64_t stated_ms) {
  if (!context.has(RulesFeature::kCorrections) || stated_ms <= certificate.dispute().at_ms())
    return fail(Reason::EXISTS_ALREADY, "number", "a receipt can be disputed only once",
                "Take any further objection to the importing office.");
  if (certificate.dispute().closed_ms() == 0)
    return fail(Reason::EXISTS_ALREADY, "number", "the earlier dispute is still open",
                "Take any further objection to the importing office.");
  if (certificate.ByteSizeLong() > kRepeatedRecordBytesMax)
    return fail(Reason::RECORD_FULL, "number", "the certificate has no space for another dispute",
                "Take your objection to the importing office.");
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptDispute& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  TRY(require_importing_trader(context, certificate));
  TRY(require_state(context, certificate));
  if (certificate.unchecked())
    return fail(Reason::WRONG_STATE, "number", "no office has confirmed this receipt yet",
                "To correct your own figures, acknowledge the receipt again.");
  const std::int64_t stated_ms = std::max(certificate.received_ms(), certificate.receipt_changed_ms());
  if (certificate.has_dispute()) TRY(may_dispute_again(context, certificate, stated_ms));
  if (const TimeMs end{stated_ms + kDisputeDays * kDayMs}; context.now > end)
    return fail(Reason::TOO_LATE, "number", concat({"the deadline for disputing this receipt was ", format_time(end)}),
                "Take your objection to the importing office.");
  certificate.clear_dispute();
  certificate.mutable_dispute()->set_cause(event.cause());
  certificate.mutable_dispute()->set_at_ms(context.now.value);
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::ReceiptCloseDispute& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  if (!certificate.has_dispute() || certificate.dispute().closed_ms() != 0)
    return fail(Reason::WRONG_STATE, "number", "this certificate has no open dispute", "Check the number.");
  v1::Dispute& dispute = *certificate.mutable_dispute();
  dispute.set_closed_by(context.signer.holder());
  dispute.set_decision(event.cause());
  dispute.set_closed_ms(context.now.value);
  store_certificate(context, certificate, event.cause());
  return {};
}

}  // namespace kimberlite::ledger
