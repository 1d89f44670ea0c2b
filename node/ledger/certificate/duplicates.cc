#include "node/ledger/certificate/duplicates.h"

#include <algorithm>
#include <utility>

#include "node/ledger/concat.h"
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

Result<void> require_unissued(const Context& context, const std::string& number) {
  for (const std::string& spelling : spellings_of(context, number))
    if (context.transaction.contains(key_of<v1::CertificateRecord>(spelling)))
      return fail(Reason::DUPLICATE_NUMBER, "number", concat({"the number ", spelling, " has already been used"}));
  return {};
}

}  // namespace kimberlite::ledger
