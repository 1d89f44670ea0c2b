#include "node/office/people/people_json.h"

#include <utility>

#include "node/office/routes/routes.h"

namespace kimberlite::office {

Result<Person> read_person_details(const RequestFields& fields) {
  Person person;
  TRY_ASSIGN(person.name, fields.required_text("name", kNameRule));
  TRY_ASSIGN(person.email, fields.email());
  return person;
}

Result<json::object> invitation_to_json(Session& session, const Invitation& invitation) {
  json::object object{{"id", invitation.id},
                      {"state", invitation.state},
                      {"participant", session.participant},
                      {"office", invitation.office},
                      {"trader", invitation.trader},
                      {"name", invitation.name},
                      {"created", format_time(invitation.created)},
                      {"expires", format_time(invitation.expires)},
                      {"private_digest", invitation.name.empty() ? "" : name_digest(invitation)}};
  set_unless_empty(object, "replaces", invitation.replaces);
  set_unless_empty(object, "public_key", invitation.public_key);
  set_unless_empty(object, "proof", invitation.proof);
  set_unless_empty(object, "invited_by", invitation.invited_by);
  if (invitation.is_for_officer()) {
    object["kind"] = person_kind::kOfficer;
    object["exporting"] = invitation.exporting;
    object["importing"] = invitation.importing;
  }
  TRY_ASSIGN(const auto person, find_person(session.store, invitation.person));
  if (!person || invitation.name.empty()) return object;
  json::object invited{{"id", person->id}, {"name", person->name}};
  if (session.user.role != User::Role::kAnonymous) invited["email"] = person->email;
  object["person"] = std::move(invited);
  return object;
}

}  // namespace kimberlite::office
