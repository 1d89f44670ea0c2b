#include "node/access/refusal.h"

#include <string>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/access/read_access.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/messages/event.h"

namespace kimberlite::access {
namespace {

/// Returns whether the signer may read the record that its event concerns.
bool may_read_subject(const Reader& signer, const StateReader& state, const v1::Event& event) {
  const std::string number = event_certificate_number(event);
  const std::string key = ledger::key_of<v1::CertificateRecord>(number);
  if (const auto certificate = number.empty() ? std::nullopt : state.get(key))
    return may_read_record(signer, key, certificate).has_value();
  const auto content = open_event(event);
  if (!content) return false;
  if (signer.scope == AccessScope::kOwnParcels) return content->kind->option->signed_by() == v1::EventOption::TRADER;
  const std::string subject = required_record_key(*content);
  return subject.empty() || may_read_record(signer, subject, state.get(subject)).has_value();
}

}  // namespace

ledger::Refusal redacted_refusal(const StateReader& state, TimeMs block_time, const OpenedEnvelope& envelope,
                                 ledger::Refusal refusal) {
  const v1::Envelope& content = envelope.envelope();
  const auto network = ledger::Transaction(state).find<v1::NetworkRecord>();
  if (!network || network->log_readers() == v1::LOG_READERS_PUBLIC) return refusal;
  const auto signer = holder_of_key(envelope.key(), content.participant(), state, block_time);
  // A member's delegate or recovery key has no access scope of its own, but it acts for that member.
  if (!signer && is_member(content.participant(), state, block_time)) return refusal;
  const Reader reader = signer.value_or(Reader{});
  if (reader.scope == AccessScope::kEverything || reader.scope == AccessScope::kWithoutDollars) return refusal;
  // The rules refuse a leaver's event before they read its subject, unless that is the leaver itself.
  if (reader.is_leaver) return refusal;
  const bool about_event = refusal.field.starts_with("events[");
  // The remedy is replaced too, because even the corrections that it suggests reveal the record's state.
  if (about_event && !may_read_subject(reader, state, content.events(static_cast<int>(refusal.event_index))))
    refusal.message = "the details are hidden because the signing key may not read the record that this event concerns";
  return refusal;
}

}  // namespace kimberlite::access
