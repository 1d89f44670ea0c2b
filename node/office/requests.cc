#include "node/office/requests.h"

#include <utility>

#include "node/office/routes/routes.h"
#include "node/tables/query.h"
#include "proto/base/json_object.h"

namespace kimberlite::office {
namespace {

std::string_view resource_of(std::string_view target) {
  return target.substr(0, target.find('?'));
}

/// Returns the body of a POST, or the query parameters of a GET as an object of strings.
Result<json::object> fields_of_request(const Request& request) {
  if (request.is_post) return parse_object(request.body, "body");
  TRY_ASSIGN(const auto query, tables::parse_query(request.target));
  json::object fields;
  for (const tables::Condition& condition : query.conditions) fields[condition.column] = condition.value;
  return fields;
}

/// Sends the committed notices, and completes the response's fields about e-mail.
void send_notices(Session& session, const SendNotice& send_notice, json::object& response) {
  const std::vector<Notice> notices = std::exchange(session.notices, {});
  if (!send_notice) return;
  if (auto* sends_mail = response.if_contains("sends_mail")) *sends_mail = true;
  for (const Notice& notice : notices) {
    const bool is_sent = send_notice(notice);
    if (notice.kind == Notice::Kind::kInvitation) response["mailed"] = is_sent;
  }
}

}  // namespace

bool accepts_post(std::string_view resource) {
  return find_route(resource, true) != nullptr;
}

Result<void> check_signed_in(const User& user, std::string_view target) {
  if (user.role != User::Role::kAnonymous || resource_of(target) == kEnrolmentResource) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "office",
              "these records are private to the offices and traders of the participant that runs this node",
              "Sign in with such a key, or connect to your own participant's node.");
}

Result<json::object> respond(Session& session, const Request& request, const SendNotice& send_notice) {
  TRY(check_signed_in(session.user, request.target));
  const Route* route = find_route(resource_of(request.target), request.is_post);
  if (route == nullptr)
    return fail(Reason::NOT_FOUND, "path", "this path does not exist for this method",
                "See /v1/openapi for the paths under /v1/office/.");
  if (session.user.role == User::Role::kAdministrator && !route->admits_administrators)
    return fail(Reason::NOT_A_PARTICIPANT, "key", "an administrator manages people, and cannot use these records",
                "Sign in with an officer's key.");
  TRY_ASSIGN(const auto fields, fields_of_request(request));
  json::object response;
  const auto answer = [&]() -> Result<void> {
    session.notices.clear();
    TRY(follow_ledger(session));
    TRY_ASSIGN(response, route->handle(session, RequestFields(fields)));
    return {};
  };
  TRY(request.is_post ? session.store.transact(answer) : session.store.read(answer));
  send_notices(session, send_notice, response);
  return response;
}

}  // namespace kimberlite::office
