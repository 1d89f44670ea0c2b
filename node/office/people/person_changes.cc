#include "node/office/people/person_changes.h"

#include <algorithm>
#include <boost/json.hpp>

#include "node/office/activity/activity.h"
#include "node/office/companies.h"
#include "node/office/people/recipients.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

bool holds_key(const RosterEntry& entry, const std::string& public_key) {
  return std::ranges::count(entry.keys, public_key, &HeldKey::public_key) > 0;
}

bool is_being_enrolled(const RosterEntry& entry) {
  return (entry.invitation && entry.invitation->is_pending()) ||
         std::ranges::count(entry.keys, KeyStatus::kNeedsSecondApproval, &HeldKey::status) > 0;
}

std::string manager_of(const Person& person) {
  if (person.kind == person_kind::kTrader) return "an officer";
  return person.kind == person_kind::kOfficer ? "an administrator or the holder of the root key"
                                              : "the holder of the root key";
}

boost::json::object logged_person(const Person& person, bool is_name_shared = false) {
  boost::json::object values{{"name", person.name}, {"email", person.email}};
  if (is_name_shared) values["shared_name"] = true;
  return values;
}

Result<void> count_person_change(Session& session) {
  return count_daily_use(session, "changes", kPersonChangesPerDayMax);
}

Result<void> retire_person_address(Session& session, const RosterEntry& entry, const std::string& new_address) {
  const Person& person = entry.person;
  if (person.email.empty() || person.email == new_address) return {};
  TRY_ASSIGN(const auto company, find_company(session.store, person.trader()));
  if (company && company->email == person.email) return {};
  session.notices.push_back({.kind = Notice::Kind::kAddressRetired,
                             .company = {.trader = person.trader(), .name = {}, .email = person.email},
                             .new_address = is_live(entry.status()) ? new_address : ""});
  return {};
}

}  // namespace

bool manages(const User& user, const Person& person) {
  if (person.kind == person_kind::kTrader) return user.is_officer();
  return person.kind == person_kind::kOfficer ? user.administers() : user.is_root;
}

Result<void> may_change(const User& user, const RosterEntry& entry, PersonField field) {
  const Person& person = entry.person;
  const bool is_name = field == PersonField::kName;
  const char* const field_name = is_name ? "name" : "email";
  const bool is_own = holds_key(entry, user.public_key);
  if (person.id == 0 && (is_own || manages(user, person) || (user.administers() && person.trader().empty()))) return {};
  if (!manages(user, person) && (is_name || !is_own))
    return fail(Reason::NOT_A_PARTICIPANT, field_name, "your key cannot change this",
                "Ask " + manager_of(person) + ".");
  if (person.is_erased())
    return fail(Reason::WRONG_STATE, field_name, "this person's details have been erased",
                "Invite them as a new person.");
  if (is_being_enrolled(entry))
    return fail(Reason::WRONG_STATE, field_name,
                "a person's details cannot change while an invitation or approval is waiting",
                "Cancel or decline it, and invite the person again.");
  const bool has_left = entry.status() == KeyStatus::kRemoved || entry.status() == KeyStatus::kExpired;
  if (is_name && has_left && !user.is_root)
    return fail(Reason::WRONG_STATE, field_name, "this person has left, and what they signed keeps their name",
                "To correct it, ask the holder of the root key.");
  return {};
}

Result<bool> check_namesakes(Session& session, const Person& person, const std::string& field) {
  if (!person.trader().empty()) return false;
  TRY_ASSIGN(const auto roster, read_roster(session, ""));
  const std::string name = search_key(person.name);
  bool is_shared = false;
  for (const RosterEntry& entry : roster.entries) {
    const Person& other = entry.person;
    if (other.id == 0 || other.id == person.id || search_key(other.name) != name) continue;
    if (!is_live(entry.status()) && !is_being_enrolled(entry)) continue;
    // The ledger counts all keys with one administrator's code as one person.
    if (person.kind == person_kind::kAdministrator && other.has_post_of(person)) continue;
    if (other.kind == person.kind)
      return fail(Reason::EXISTS_ALREADY, field, "another " + person.kind + " already has this name",
                  "If these are two people, add a middle name or a job title. Otherwise, use the entry that is already "
                  "in the list of people.");
    is_shared = true;
  }
  return is_shared;
}

Result<void> change_person(Session& session, const Person& details) {
  TRY_ASSIGN(const auto stored, find_person(session.store, details.id));
  if (!stored) return fail(Reason::NOT_FOUND, "id", "no person has this id", "Reload the list of people.");
  TRY_ASSIGN(const auto roster, read_roster(session, stored->trader()));
  const RosterEntry& entry =
      *std::ranges::find_if(roster.entries, [&](const RosterEntry& one) { return one.person.id == details.id; });
  if (stored->name == details.name && stored->email == details.email) return {};
  if (stored->name != details.name) TRY(may_change(session.user, entry, PersonField::kName));
  if (stored->email != details.email) TRY(may_change(session.user, entry, PersonField::kEmail));
  Person renamed = *stored;
  renamed.name = details.name;
  TRY_ASSIGN(const bool is_name_shared,
             stored->name == details.name ? Result<bool>(false) : check_namesakes(session, renamed, "name"));
  TRY(count_person_change(session));
  // The entry comes first, so that it has the names from before the change.
  TRY(log_change(session, {.action = "person.change",
                           .subject = stored->holder,
                           .trader = stored->trader(),
                           .person = details.id,
                           .before = logged_person(*stored),
                           .after = logged_person(details, is_name_shared)}));
  TRY(session.store.execute("UPDATE people SET name = ?, email = ? WHERE id = ?",
                            {details.name, details.email, details.id}));
  TRY(retire_person_address(session, entry, details.email));
  if (!stored->trader().empty() || holds_key(entry, session.user.public_key)) return {};
  // This follows the retirement of the old address, which would otherwise redirect it to the new one.
  if (stored->email != details.email && !stored->email.empty() && is_live(entry.status()))
    session.notices.push_back({.kind = Notice::Kind::kStaffChanged,
                               .company = {.trader = {}, .name = {}, .email = stored->email},
                               .is_personal = true});
  return notify_administrators(session, Notice::Kind::kStaffChanged);
}

Result<void> name_key(Session& session, const std::string& public_key, const Person& details) {
  const auto key = find_key(session, public_key);
  auto person = key ? unnamed_holder(session, *key) : std::nullopt;
  if (!person)
    return fail(Reason::UNKNOWN_KEY, "public_key",
                "this is not the key of an office, an administrator or a trader of " + session.participant,
                "Choose a key from the list of people.");
  person->name = details.name;
  person->email = details.email;
  TRY_ASSIGN(const auto roster, read_roster(session, person->trader()));
  const RosterEntry& entry =
      *std::ranges::find_if(roster.entries, [&](const RosterEntry& one) { return holds_key(one, public_key); });
  TRY_ASSIGN(const auto same, find_same_person(session.store, *person));
  if (same != 0 && same == entry.person.id) return {};
  if (entry.person.id != 0)
    return fail(Reason::EXISTS_ALREADY, "public_key", "this key already has a person", "Reload the list of people.");
  TRY(may_change(session.user, entry, PersonField::kName));
  // Officers and employees share a code, so one could otherwise take over a colleague's record.
  if (same != 0 && person->kind != person_kind::kAdministrator && !manages(session.user, *person))
    return fail(Reason::EXISTS_ALREADY, "name", "a person with this name and address is already listed",
                "Ask " + manager_of(*person) + " to add this key.");
  person->id = same;
  TRY_ASSIGN(const bool is_name_shared, check_namesakes(session, *person, "name"));
  if (is_name_shared) TRY(notify_administrators(session, Notice::Kind::kStaffChanged));
  TRY(count_person_change(session));
  TRY_ASSIGN(const auto id, find_or_add_person(session.store, *person));
  TRY(link_key(session.store, public_key, id));
  return log_change(session, {.action = "person.name",
                              .subject = public_key,
                              .trader = person->trader(),
                              .person = id,
                              .after = logged_person(*person, is_name_shared)});
}

}  // namespace kimberlite::office
