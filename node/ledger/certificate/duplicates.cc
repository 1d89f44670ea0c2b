#include "node/ledger/certificate/duplicates.h"

#include "node/ledger/lookups/recordings.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

/// Changes the flag without a history entry, so that other parties cannot fill the record.
void set_presented_twice(Context& context, const std::string& id, bool value) {
  v1::CertificateRecord certificate = context.transaction.find<v1::CertificateRecord>(id).value();
  certificate.set_presented_twice(value);
  context.transaction.store(key_of<v1::CertificateRecord>(id), certificate);
}

std::vector<std::string> recordings_in_use(const Context& context, const std::string& number) {
  std::vector<std::string> ids;
  const v1::RecordingsRecord recordings = recordings_of(context.transaction, number);
  for (const v1::Recording& entry : recordings.entries())
    if (!entry.voided()) ids.push_back(entry.id());
  return ids;
}

}  // namespace

std::vector<std::string> certificates_in_use(const Context& context, const std::string& number) {
  std::vector<std::string> ids = recordings_in_use(context, number);
  const auto issued = context.transaction.find<v1::CertificateRecord>(number);
  if (issued && issued->state() != v1::CERTIFICATE_STATE_VOIDED && issued->state() != v1::CERTIFICATE_STATE_EXPIRED)
    ids.push_back(number);
  return ids;
}

void flag_duplicates(Context& context, v1::CertificateRecord& certificate, const std::vector<std::string>& others) {
  certificate.set_presented_twice(!others.empty());
  // Two or more others have been flagged already.
  if (others.size() == 1) set_presented_twice(context, others.front(), true);
}

void flag_if_recorded(Context& context, v1::CertificateRecord& certificate) {
  if (context.has(RulesFeature::kUnconnectedParticipants))
    flag_duplicates(context, certificate, recordings_in_use(context, certificate.number()));
}

void unflag_last_duplicate(Context& context, const std::string& number) {
  const std::vector<std::string> remaining = certificates_in_use(context, number);
  if (remaining.size() == 1) set_presented_twice(context, remaining.front(), false);
}

}  // namespace kimberlite::ledger
