#include "node/office/requests.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <map>
#include <utility>

#include "node/office/applications.h"
#include "node/office/companies.h"
#include "node/office/corrected_parties.h"
#include "node/office/gaps.h"
#include "node/office/imported_names.h"
#include "node/office/invitations.h"
#include "node/office/remarks.h"
#include "node/office/request_fields.h"
#include "node/tables/query.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::office {
namespace {

namespace json = boost::json;
using Response = Result<json::object>;

void set_unless_empty(json::object& object, std::string_view key, const std::string& value) {
  if (!value.empty()) object[key] = value;
}

json::object to_json(const ForeignParty& party) {
  return {{"name", party.name}, {"address", party.address}};
}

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

Response to_json(const Application& application) {
  auto event = parse_object(application.content.event, "event");
  if (!event) return fail(Reason::STORE_CORRUPT, "event", event.error().message);
  json::object object{{"id", application.id},
                      {"revision", application.revision},
                      {"state", application.state},
                      {"trader", application.trader},
                      {"submitted", format_time(application.submitted)},
                      {"private_digest", application.private_digest},
                      {"event", *std::move(event)},
                      {"consignee", to_json(application.content.consignee)},
                      {"remark", application.content.remark}};
  set_unless_empty(object, "reason", application.reason);
  set_unless_empty(object, "number", application.number);
  return object;
}

json::object to_json(const Remark& remark) {
  json::object object{{"id", remark.id},     {"number", remark.number}, {"trader", remark.trader},
                      {"kind", remark.kind}, {"text", remark.text},     {"at", format_time(remark.at)}};
  set_unless_empty(object, "response", remark.response);
  return object;
}

json::object to_json(const Gap& gap) {
  json::object object{{"to", format_time(gap.to)}};
  if (gap.from) object["from"] = format_time(*gap.from);
  return object;
}

/// Returns a company or an invitation, with `mail_failing` if e-mail to the company is not getting through.
json::object with_mail_state(const Session& session, const std::string& trader, json::object record) {
  if (session.is_mail_failing && session.is_mail_failing(trader)) record["mail_failing"] = true;
  return record;
}

Response get_companies(Session& session, const RequestFields& /*fields*/) {
  TRY_ASSIGN(const auto names, visible_registered_names(session));
  std::map<std::string, json::array> names_by_trader;
  for (const RegisteredName& name : names)
    names_by_trader[name.trader].push_back(
        json::object{{"public_key", name.public_key}, {"name", name.name}, {"salt", name.salt}});
  TRY_ASSIGN(const auto companies, visible_companies(session));
  json::array list;
  for (const Company& company : companies)
    list.push_back(with_mail_state(session, company.trader,
                                   {{"trader", company.trader},
                                    {"name", company.name},
                                    {"address", company.address},
                                    {"email", company.email},
                                    {"phone", company.phone},
                                    {"wants_mail", company.wants_mail},
                                    {"registered_names", std::move(names_by_trader[company.trader])}}));
  json::object response{{"companies", std::move(list)}, {"sends_mail", false}};
  TRY_ASSIGN(const auto gaps, recent_gaps(session.store, session.now));
  json::array periods;
  for (const Gap& gap : gaps) periods.push_back(to_json(gap));
  if (!periods.empty()) response["gaps"] = std::move(periods);
  return response;
}

Response post_company(Session& session, const RequestFields& fields) {
  if (fields.has("fill")) return fill_companies(session, fields);
  TRY_ASSIGN(const auto company, fields.company());
  TRY_ASSIGN(const bool is_new, fields.flag("is_new"));
  TRY_ASSIGN(const auto cancelled, save_company(session, company, is_new));
  return cancelled == 0 ? json::object{} : json::object{{"cancelled_invitations", cancelled}};
}

Response get_foreign_parties(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto list, fields.string("numbers"));
  const std::vector<std::string> numbers = absl::StrSplit(list, ',', absl::SkipEmpty());
  if (numbers.size() > kForeignPartiesMax)
    return fail(Reason::BAD_REQUEST, "numbers",
                "one request may name at most " + std::to_string(kForeignPartiesMax) +
                    " certificates. Split it into several requests.");
  TRY_ASSIGN(const auto found, visible_foreign_parties(session, numbers));
  json::object parties;
  for (const auto& [number, party] : found) parties[number] = to_json(party);
  return json::object{{"parties", std::move(parties)}};
}

Response post_foreign_party(Session& session, const RequestFields& fields) {
  if (fields.has("fill")) return fill_foreign_parties(session, fields);
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto party, fields.foreign_party());
  TRY_ASSIGN(const auto correction, fields.string("correction"));
  TRY(correction.empty() ? save_foreign_party(session, number, party)
                         : save_corrected_party(session, number, correction, party));
  return json::object{};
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

bool is_application_state(std::string_view text) {
  return text == state::kSubmitted || text == state::kChangesNeeded || text == state::kApproved ||
         text == state::kRejected || text == state::kWithdrawn;
}

Response get_applications(Session& session, const RequestFields& fields) {
  ApplicationFilter filter;
  TRY_ASSIGN(const auto id, fields.string("id"));
  if (fields.has("id") && (!absl::SimpleAtoi(id, &filter.id) || filter.id < 1))
    return fail(Reason::BAD_REQUEST, "id", "an application's id is a whole number from 1. Check the address.");
  if (fields.has("state")) {
    TRY_ASSIGN(filter.state, fields.code("state", is_application_state,
                                         "submitted, changes_needed, approved, rejected or withdrawn"));
  }
  TRY_ASSIGN(const auto applications, list_applications(session, filter));
  json::array list;
  for (const Application& application : applications) {
    TRY_ASSIGN(auto object, to_json(application));
    list.push_back(std::move(object));
  }
  return json::object{{"applications", std::move(list)}};
}

Result<Revision> read_revision(const RequestFields& fields) {
  Revision seen;
  TRY_ASSIGN(seen.id, fields.id("id"));
  TRY_ASSIGN(seen.revision, fields.id("revision"));
  return seen;
}

bool is_application_action(std::string_view text) {
  return text == "submit" || text == "withdraw" || text == "reject" || text == "request_changes" || text == "reserve";
}

Result<Application> change_application(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto action,
             fields.code("action", is_application_action, "submit, withdraw, reject, request_changes or reserve"));
  if (action == "submit") {
    TRY_ASSIGN(const auto content, fields.application(session.user.code));
    TRY_ASSIGN(const auto request_id,
               fields.has("request_id") ? fields.hex("request_id", kRequestIdBytes) : Result<std::string>());
    if (!fields.has("id")) return submit_application(session, content, std::nullopt, request_id);
    TRY_ASSIGN(const auto earlier, read_revision(fields));
    return submit_application(session, content, earlier, request_id);
  }
  TRY_ASSIGN(const auto seen, read_revision(fields));
  if (action == "withdraw") return withdraw_application(session, seen);
  if (action == "reserve") {
    TRY_ASSIGN(const auto number, fields.certificate_id());
    TRY_ASSIGN(const auto consignee, fields.consignee());
    return reserve_number(session, seen, number, consignee);
  }
  TRY_ASSIGN(const auto reason, fields.required_text("reason", kMessageRule));
  return decline_application(session, seen, action == "reject" ? state::kRejected : state::kChangesNeeded, reason);
}

Response post_application(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto application, change_application(session, fields));
  TRY_ASSIGN(auto object, to_json(application));
  return json::object{{"application", std::move(object)}};
}

Response get_remarks(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto number, fields.has("number") ? fields.certificate_id() : std::string());
  TRY_ASSIGN(const auto remarks, list_remarks(session, number));
  json::array list;
  for (const Remark& remark : remarks) list.push_back(to_json(remark));
  return json::object{{"remarks", std::move(list)}};
}

bool is_remark_kind(std::string_view text) {
  return text == kComment || text == kDiscrepancy;
}

Response post_remark(Session& session, const RequestFields& fields) {
  if (fields.has("close")) {
    TRY_ASSIGN(const auto id, fields.id("close"));
    TRY_ASSIGN(const auto response, fields.required_text("response", kMessageRule));
    TRY(close_remark(session, id, response));
    return json::object{};
  }
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto kind, fields.code("kind", is_remark_kind, "comment or discrepancy"));
  TRY_ASSIGN(const auto text, fields.required_text("text", kMessageRule));
  TRY(add_remark(session, number, kind, text));
  return json::object{};
}

struct Route {
  std::string_view resource;
  bool is_post{};
  Response (*handle)(Session&, const RequestFields&){};
};

constexpr std::array kOfficeRoutes{
    Route{"companies", false, get_companies},
    Route{"companies", true, post_company},
    Route{"foreign-parties", false, get_foreign_parties},
    Route{"foreign-parties", true, post_foreign_party},
    Route{"invitations", false, get_invitations},
    Route{"invitations", true, post_invitation},
    Route{kEnrolmentResource, true, post_enrolment},
    Route{"applications", false, get_applications},
    Route{"applications", true, post_application},
    Route{"remarks", false, get_remarks},
    Route{"remarks", true, post_remark},
};

const Route* find_route(std::string_view resource, bool is_post) {
  const auto found = std::ranges::find_if(
      kOfficeRoutes, [&](const Route& route) { return route.resource == resource && route.is_post == is_post; });
  return found == kOfficeRoutes.end() ? nullptr : &*found;
}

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
              "these records are private to the offices and traders of the participant that runs this node. Sign in "
              "with such a key, or connect to your own participant's node.");
}

Result<json::object> respond(Session& session, const Request& request, const SendNotice& send_notice) {
  TRY(check_signed_in(session.user, request.target));
  const Route* route = find_route(resource_of(request.target), request.is_post);
  if (route == nullptr)
    return fail(Reason::NOT_FOUND, "path",
                "this path does not exist for this method. See /v1/openapi for the paths under /v1/office/.");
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
