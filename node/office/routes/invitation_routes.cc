// The invitation requests under /v1/office/.
#include <utility>
#include "node/office/invitations.h"
#include "node/office/people/people_json.h"
#include "node/office/requests.h"
#include "node/office/routes/routes.h"
#include "proto/base/formats.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::office {
namespace {

Response get_invitations(Session& session, const RequestFields& /*fields*/) {
  TRY_ASSIGN(const auto invitations, list_invitations(session));
  json::array list;
  for (const Invitation& invitation : invitations) {
    TRY_ASSIGN(auto object, invitation_to_json(session, invitation));
    list.push_back(with_mail_state(session, invitation.trader, std::move(object)));
  }
  return json::object{{"invitations", std::move(list)}};
}

Result<Person> read_invitee(const RequestFields& fields) {
  TRY_ASSIGN(const auto person, fields.nested("person"));
  if (!person.has("id")) return read_person_details(person);
  TRY_ASSIGN(const auto id, person.id("id"));
  return Person{.id = id};
}

Result<NewInvitation> invite_as_requested(Session& session, const RequestFields& fields) {
  Invitation wanted;
  TRY_ASSIGN(const auto kind, fields.string("kind"));
  if (kind == person_kind::kOfficer) {
    TRY_ASSIGN(wanted.office, fields.code("office", is_holder_code, "an office's code, such as BW-AUTHORITY"));
    TRY_ASSIGN(wanted.exporting, fields.flag("exporting"));
    TRY_ASSIGN(wanted.importing, fields.flag("importing"));
  } else if (kind.empty() || kind == person_kind::kTrader) {
    TRY_ASSIGN(wanted.trader, fields.trader());
  } else {
    return fail(Reason::BAD_REQUEST, "kind", "the kind must be officer or trader",
                "Register other keys with the participant's root key.");
  }
  TRY_ASSIGN(wanted.replaces, fields.has("replaces") ? fields.hex("replaces", PublicKey::kSize) : std::string());
  if (!wanted.is_for_officer() && !fields.has("person")) return invite(session, wanted, std::nullopt);
  TRY_ASSIGN(const auto invitee, read_invitee(fields));
  return invite(session, wanted, invitee);
}

Response post_invitation(Session& session, const RequestFields& fields) {
  if (fields.has("cancel")) {
    TRY_ASSIGN(const auto id, fields.id("cancel"));
    TRY(cancel_invitation(session, id));
    return json::object{};
  }
  if (fields.has("corrects")) {
    TRY_ASSIGN(const auto id, fields.id("corrects"));
    if (const auto cancelled = cancel_invitation(session, id); !cancelled) {
      Error error = cancelled.error();
      if (error.field == "cancel") error.field = "corrects";
      return std::unexpected(error);
    }
  }
  TRY_ASSIGN(const auto created, invite_as_requested(session, fields));
  TRY_ASSIGN(auto invitation, invitation_to_json(session, created.invitation));
  return json::object{{"invitation", std::move(invitation)}, {"token", created.token}, {"mailed", false}};
}

Result<Invitation> enrol(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto token, fields.string("token"));
  if (!fields.has("public_key") && !fields.has("proof")) return open_invitation(session, token);
  TRY_ASSIGN(const auto public_key, fields.hex("public_key", PublicKey::kSize));
  TRY_ASSIGN(const auto proof, fields.hex("proof", Signature::kSize));
  return submit_key(session, token, public_key, proof);
}

Response post_enrolment(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto invitation, enrol(session, fields));
  TRY_ASSIGN(auto object, invitation_to_json(session, invitation));
  return json::object{{"invitation", std::move(object)}};
}

}  // namespace

Routes invitation_routes() {
  return {{"invitations", false, get_invitations},
          {"invitations", true, post_invitation, /*admits_administrators=*/true},
          {kEnrolmentResource, true, post_enrolment}};
}

}  // namespace kimberlite::office
