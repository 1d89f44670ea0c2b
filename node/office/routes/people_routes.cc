// The people requests under /v1/office/.
#include <utility>

#include "node/facts/rules_view.h"
#include "node/office/people/people_json.h"
#include "node/office/people/person_changes.h"
#include "node/office/people/recipients.h"
#include "node/office/routes/routes.h"
#include "proto/base/encoding.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::office {
namespace {

std::string_view key_status_name(KeyStatus status) {
  switch (status) {
    case KeyStatus::kActive:
      return "active";
    case KeyStatus::kNotYetValid:
      return "not_yet_valid";
    case KeyStatus::kNeedsSecondApproval:
      return state::kNeedsSecondApproval;
    case KeyStatus::kRemoved:
      return "removed";
    case KeyStatus::kExpired:
      return "expired";
    case KeyStatus::kDeclined:
      return "declined";
    case KeyStatus::kUnregistered:
      return state::kCancelled;
  }
  std::unreachable();
}

std::string_view person_status_name(const RosterEntry& entry) {
  if (entry.invitation && !is_live(entry.status())) {
    const std::string& invited = entry.invitation->state;
    if (invited == state::kOpen) return "invited";
    if (invited == state::kSubmitted) return state::kSubmitted;
    if (invited == state::kExpired && entry.keys.empty()) return "link_expired";
  }
  return key_status_name(entry.status());
}

json::object held_key_to_json(const HeldKey& key) {
  const v1::KeyRecord& record = key.record;
  json::object object{{"public_key", key.public_key},
                      {"status", key_status_name(key.status)},
                      {"exporting", record.exporting()},
                      {"importing", record.importing()}};
  if (record.registered_ms() != 0) object["registered"] = format_time(TimeMs{record.registered_ms()});
  set_unless_empty(object, "registered_by", to_hex(record.registered_by()));
  set_unless_empty(object, "approved_by", to_hex(record.approved_by()));
  const std::int64_t ended_ms = key.status == KeyStatus::kExpired ? record.to_ms() : record.revoked_ms();
  if (ended_ms != 0) object["ended"] = format_time(TimeMs{ended_ms});
  return object;
}

Response roster_entry_to_json(Session& session, const RosterEntry& entry) {
  const Person& person = entry.person;
  json::array keys;
  for (const HeldKey& key : entry.keys) keys.push_back(held_key_to_json(key));
  json::array changeable;
  if (may_change(session.user, entry, PersonField::kName)) changeable.emplace_back("name");
  if (may_change(session.user, entry, PersonField::kEmail)) changeable.emplace_back("email");
  json::object object{{"kind", person.kind},
                      {"holder", person.holder},
                      {"name", person.name},
                      {"email", person.email},
                      {"status", person_status_name(entry)},
                      {"keys", std::move(keys)},
                      {"can_change", std::move(changeable)}};
  if (person.id != 0) object["id"] = person.id;
  if (entry.invitation && manages(session.user, person)) {
    TRY_ASSIGN(auto invitation, invitation_to_json(session, *entry.invitation));
    object["invitation"] = with_mail_state(session, person.trader(), std::move(invitation));
  }
  if (entry.status() == KeyStatus::kActive) return object;
  TRY_ASSIGN(const bool is_stopped,
             is_mail_stopped(session.store, key_statuses(session), person.trader(), person.email));
  if (is_stopped) object["mail_stopped"] = true;
  return object;
}

Response get_people(Session& session, const RequestFields& fields) {
  const std::string own_company = session.user.is_trader() ? session.user.code : "";
  TRY_ASSIGN(const auto trader, fields.has("trader") ? fields.trader() : own_company);
  TRY_ASSIGN(auto roster, read_roster(session, trader));
  add_noted_names(session, roster);
  json::array list;
  for (const RosterEntry& entry : roster.entries) {
    TRY_ASSIGN(auto person, roster_entry_to_json(session, entry));
    list.push_back(std::move(person));
  }
  return json::object{{"people", std::move(list)},
                      {"approval", roster.has_two_administrators ? "administrators" : "root"},
                      {"has_administrator_rules", facts::is_in_force(session.ledger, RulesFeature::kAdministrators)},
                      {"sends_mail", false}};
}

Response post_person(Session& session, const RequestFields& fields) {
  if (fields.has("id") == fields.has("public_key"))
    return fail(Reason::BAD_REQUEST, "id", "give either the id of a person, or the public_key of a key that has none",
                Remedy::none());
  TRY_ASSIGN(auto details, read_person_details(fields));
  if (fields.has("id")) {
    TRY_ASSIGN(details.id, fields.id("id"));
    TRY(change_person(session, details));
  } else {
    TRY_ASSIGN(const auto public_key, fields.hex("public_key", PublicKey::kSize));
    TRY(name_key(session, public_key, details));
  }
  return json::object{};
}

}  // namespace

Routes people_routes() {
  return {{"people", false, get_people, /*admits_administrators=*/true},
          {"people", true, post_person, /*admits_administrators=*/true}};
}

}  // namespace kimberlite::office
