#include "node/ledger/contacts/contacts.h"

#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/contacts/addresses.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {
namespace {

/// Checks that the signer may change the contact of `office`, which is empty for the participant as a whole.
Result<void> check_contact_signer(const Context& context, const std::string& participant, const std::string& office) {
  const v1::KeyRecord& signer = context.signer;
  if (is_unconnected(context, participant)) {
    TRY(require_chair(context));
    if (office.empty()) return {};
    return fail(Reason::NOT_CONNECTED, "holder",
                concat({participant, " is not connected, so it has no offices on this ledger"}), "Omit the office.");
  }
  if (!acts_for(context, signer.party(), participant))
    return refuse_signer(signer, concat({"the root key or an office of ", participant}));
  if (is_root_key(signer) || (signer.kind() == v1::KEY_KIND_BODY && signer.holder() == office)) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "holder",
              concat({describe_signer(signer), " can change only the contact details of its own office"}),
              "Name that office, or sign with the participant's root key.");
}

Result<void> check_contact_addresses(const v1::ContactPublish& event) {
  if (event.phone().empty() && event.email().empty() && event.website().empty())
    return fail(Reason::MISSING_FIELD, "phone", "a contact needs a telephone number, an e-mail address or a website",
                "Give at least one of them.");
  if (!event.phone().empty() && !is_international_phone_number(event.phone()))
    return fail(Reason::FIELD_OUT_OF_RANGE, "phone",
                "the telephone number must start with + and the country code, and have 7 to 15 digits",
                "Write it like +267 555 0100, without brackets or an extension.");
  if (!event.email().empty() && !is_plain_email_address(event.email()))
    return fail(Reason::FIELD_OUT_OF_RANGE, "email", "the e-mail address must be a single address in Latin letters",
                "Write it like kp@example.org.");
  if (!event.website().empty() && !is_https_address(event.website()))
    return fail(Reason::FIELD_OUT_OF_RANGE, "website",
                "the website must start with https:// and a domain name in Latin letters, and have no spaces, port or "
                "user name",
                "Write it like https://example.org/kp.");
  return {};
}

v1::ContactsRecord load_contacts(const Context& context, const std::string& participant) {
  return context.transaction.find<v1::ContactsRecord>(participant).value_or(v1::ContactsRecord());
}

/// Removes the office's contact, and returns true if there was one.
bool erase_contact(v1::ContactsRecord& record, const std::string& office) {
  auto& contacts = *record.mutable_offices();
  const auto found = std::ranges::find(contacts, office, &v1::Contact::office);
  if (found == contacts.end()) return false;
  contacts.erase(found);
  return true;
}

}  // namespace

Result<void> apply(Context& context, const v1::ContactPublish& event) {
  TRY(check_contact_signer(context, event.participant(), event.holder()));
  if (!is_member(context, event.participant()))
    return fail(Reason::NOT_A_PARTICIPANT, "participant",
                concat({event.participant(), " is not currently a participant"}), "Name a current participant.");
  TRY(check_contact_addresses(event));

  v1::ContactsRecord record = load_contacts(context, event.participant());
  erase_contact(record, event.holder());
  v1::Contact& contact = *record.add_offices();
  contact.set_participant(event.participant());
  contact.set_office(event.holder());
  contact.set_name(event.name());
  contact.set_phone(event.phone());
  contact.set_email(event.email());
  contact.set_website(event.website());
  contact.set_published_by(context.signer.party());
  contact.set_published_ms(context.now.value);
  auto& contacts = *record.mutable_offices();
  if (std::ranges::count_if(contacts, [](const v1::Contact& one) { return !one.office().empty(); }) >
      kOfficeContactsMax)
    return fail(Reason::RECORD_FULL, "holder",
                concat({"a participant can publish the contact details of at most ", std::to_string(kOfficeContactsMax),
                        " offices"}),
                "Withdraw those of another office first.");
  std::sort(contacts.begin(), contacts.end(),
            [](const v1::Contact& one, const v1::Contact& other) { return one.office() < other.office(); });
  context.transaction.store(key_of<v1::ContactsRecord>(event.participant()), record);
  return {};
}

Result<void> apply(Context& context, const v1::ContactWithdraw& event) {
  TRY(check_contact_signer(context, event.participant(), event.holder()));
  v1::ContactsRecord record = load_contacts(context, event.participant());
  if (!erase_contact(record, event.holder()))
    return fail(
        Reason::NOT_FOUND, "holder",
        concat({event.holder().empty() ? event.participant() : event.holder(), " has no published contact details"}),
        "Check the participant and the office.");
  context.transaction.store(key_of<v1::ContactsRecord>(event.participant()), record);
  return {};
}

const Subject kContacts = handlers_of<v1::ContactPublish, v1::ContactWithdraw>;

}  // namespace kimberlite::ledger
