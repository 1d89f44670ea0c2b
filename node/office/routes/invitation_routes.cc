// The invitation requests under /v1/office/.
#include <utility>
#include "node/office/invitations.h"
#include "node/office/requests.h"
#include "node/office/routes/routes.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::office {
namespace {

json::object to_json(const Invitation& invitation, const std::string& participant) {
  json::object object{{"id", invitation.id},
                      {"state", invitation.state},
                      {"participant", participant},
                      {"office", invitation.office},
                      {"trader", invitation.trader},
                      {"name", invitation.name},
                      {"created", format_time(invitation.created)},
                      {"expires", format_time(invitation.expires)},
                      {"private_digest", invitation.name.empty() ? "" : name_digest(invitation)}};
  set_unless_empty(object, "replaces", invitation.replaces);
  set_unless_empty(object, "public_key", invitation.public_key);
  set_unless_empty(object, "proof", invitation.proof);
  return object;
}

Response get_invitations(Session& session, const RequestFields& /*fields*/) {
  TRY_ASSIGN(const auto invitations, list_invitations(session));
  json::array list;
  for (const Invitation& invitation : invitations)
    list.push_back(with_mail_state(session, invitation.trader, to_json(invitation, session.participant)));
  return json::object{{"invitations", std::move(list)}};
}

Response post_invitation(Session& session, const RequestFields& fields) {
  if (fields.has("cancel")) {
    TRY_ASSIGN(const auto id, fields.id("cancel"));
    TRY(cancel_invitation(session, id));
    return json::object{};
  }
  TRY_ASSIGN(const auto trader, fields.trader());
  TRY_ASSIGN(const auto replaces, fields.has("replaces") ? fields.hex("replaces", PublicKey::kSize) : std::string());
  TRY_ASSIGN(const auto created, invite(session, trader, replaces));
  return json::object{
      {"invitation", to_json(created.invitation, session.participant)}, {"token", created.token}, {"mailed", false}};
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
  return json::object{{"invitation", to_json(invitation, session.participant)}};
}

}  // namespace

Routes invitation_routes() {
  return {{"invitations", false, get_invitations},
          {"invitations", true, post_invitation},
          {kEnrolmentResource, true, post_enrolment}};
}

}  // namespace kimberlite::office
