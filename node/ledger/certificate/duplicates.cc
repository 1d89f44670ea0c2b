#include "node/ledger/certificate/duplicates.h"

#include <algorithm>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

bool is_in_use(const v1::CertificateRecord& certificate) {
  return certificate.state() != v1::CERTIFICATE_STATE_VOIDED && certificate.state() != v1::CERTIFICATE_STATE_EXPIRED;
}

std::vector<v1::CertificateRecord> certificates_in_use(const Context& context, const std::string& number) {
  std::vector<v1::CertificateRecord> in_use;
  for (const std::string& spelling : spellings_of(context, number)) {
    const v1::RecordingsRecord recordings = recordings_of(context.transaction, spelling);
    for (const v1::Recording& entry : recordings.entries())
      if (!entry.voided()) in_use.push_back(context.transaction.find<v1::CertificateRecord>(entry.id()).value());
    auto issued = context.transaction.find<v1::CertificateRecord>(spelling);
    if (issued && is_in_use(*issued)) in_use.push_back(*std::move(issued));
  }
  return in_use;
}

void update_duplicate_flags(Context& context, const std::string& number) {
  const auto is_recorded = [&](const std::string& spelling) {
    return context.transaction.contains(key_of<v1::RecordingsRecord>(spelling));
  };
  if (!context.has(RulesFeature::kUnconnectedParticipants) ||
      std::ranges::none_of(spellings_of(context, number), is_recorded))
    return;
  std::vector<v1::CertificateRecord> in_use = certificates_in_use(context, number);
  const auto uncontested = std::ranges::count(in_use, false, &v1::CertificateRecord::has_contest);
  for (v1::CertificateRecord& certificate : in_use) {
    const bool is_settled = certificate.vouched_by() != v1::VOUCHER_IMPORTER_ONLY && uncontested == 1;
    const bool flag = in_use.size() > 1 && !is_settled;
    if (flag == certificate.presented_twice()) continue;
    // The flag changes without a history entry, so that other parties cannot fill the record.
    certificate.set_presented_twice(flag);
    context.transaction.store(key_of<v1::CertificateRecord>(certificate.number()), certificate);
  }
}

std::vector<v1::CertificateRecord> twins_of(const Context& context, const v1::CertificateRecord& certificate) {
  if (!has_returned_to_paper_before(context, certificate.exporter())) return {};
  const bool is_recorded = !certificate.printed_number().empty();
  std::vector<v1::CertificateRecord> twins =
      certificates_in_use(context, is_recorded ? certificate.printed_number() : certificate.number());
  std::erase_if(twins,
                [&](const v1::CertificateRecord& other) { return other.printed_number().empty() != is_recorded; });
  return twins;
}

Result<void> require_origins_of_twin(const Context& context, const v1::CertificateRecord& record) {
  if (!has_returned_to_paper_before(context, record.exporter())) return {};
  for (const std::string& spelling : spellings_of(context, record.printed_number())) {
    const auto issued = context.transaction.find<v1::CertificateRecord>(spelling);
    // An importer that ends the certificate on the ledger must not lose its origins that way.
    if (!issued || (!is_in_use(*issued) && issued->history().rbegin()->by() == issued->exporter())) continue;
    if (const OriginSet lacking = origins_of(*issued).without(origins_of(record)); !lacking.empty())
      return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
                  concat({record.exporter(), " also issued ", spelling,
                          " on the ledger, with origins that this record lacks: ", lacking.to_string()}),
                  "Add them to the origins. If the paper describes other goods, do not release them, and report an "
                  "incident.");
  }
  return {};
}

Result<void> require_no_receipt_of_twin(const Context& context, const v1::CertificateRecord& certificate) {
  for (const v1::CertificateRecord& twin : twins_of(context, certificate))
    if (twin.received_ms() != 0 && acts_for(context, context.signer.party(), twin.importer()))
      return fail(Reason::ALREADY_CONFIRMED, "number",
                  concat({"these goods were already received as ", twin.number(), ", which has the same number"}),
                  "If that receipt is a mistake, undo it first" + by_correction("correct.undo") +
                      ". If these are other goods, do not release them, and report an incident.");
  return {};
}

Result<void> require_unissued(const Context& context, const std::string& number) {
  for (const std::string& spelling : spellings_of(context, number))
    if (context.transaction.contains(key_of<v1::CertificateRecord>(spelling)))
      return fail(Reason::DUPLICATE_NUMBER, "number", concat({"the number ", spelling, " has already been used"}));
  return {};
}

}  // namespace kimberlite::ledger
