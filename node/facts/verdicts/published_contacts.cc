#include "node/facts/verdicts/published_contacts.h"

#include <algorithm>

#include "node/ledger/lookups/participants.h"
#include "proto/messages/schema.h"

namespace kimberlite::facts {

std::optional<v1::Contact> find_contact(const ledger::Context& context, std::string_view participant,
                                        std::string_view office) {
  // Earlier rules versions have no contacts, and a read from a remote state costs a request.
  if (participant.empty() || context.rules_version < event_kind_of(*v1::ContactPublish::descriptor())->since)
    return std::nullopt;
  const auto record = context.transaction.find<v1::ContactsRecord>(ledger::acting_participant(context, participant));
  if (!record) return std::nullopt;
  for (const std::string_view wanted : {office, std::string_view()}) {
    const auto found = std::ranges::find(record->offices(), wanted, &v1::Contact::office);
    if (found != record->offices().end()) return *found;
  }
  return std::nullopt;
}

std::string describe_contact(const v1::Contact& contact) {
  std::string line = contact.name();
  for (const std::string& address : {contact.phone(), contact.email(), contact.website()})
    if (!address.empty()) line.append(", ").append(address);
  return line;
}

}  // namespace kimberlite::facts
