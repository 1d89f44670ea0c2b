// The application requests under /v1/office/.
#include <absl/strings/numbers.h>
#include <utility>
#include "node/office/applications.h"
#include "node/office/routes/application_details.h"
#include "node/office/routes/routes.h"
#include "proto/base/json_object.h"

namespace kimberlite::office {
namespace {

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
                      {"consignee", party_to_json(application.content.consignee)},
                      {"remark", application.content.remark}};
  set_unless_empty(object, "reason", application.reason);
  set_unless_empty(object, "number", application.number);
  return object;
}

Response to_detailed_json(Session& session, const Application& application) {
  TRY_ASSIGN(auto object, to_json(application));
  return with_application_details(session, application, std::move(object));
}

bool is_application_state(std::string_view text) {
  return text == state::kSubmitted || text == state::kChangesNeeded || text == state::kApproved ||
         text == state::kRejected || text == state::kWithdrawn;
}

Response get_applications(Session& session, const RequestFields& fields) {
  ApplicationFilter filter;
  TRY_ASSIGN(const auto id, fields.string("id"));
  if (fields.has("id") && (!absl::SimpleAtoi(id, &filter.id) || filter.id < 1))
    return fail(Reason::BAD_REQUEST, "id", "an application's id is a whole number from 1", "Check the address.");
  if (fields.has("state")) {
    TRY_ASSIGN(filter.state, fields.code("state", is_application_state,
                                         "submitted, changes_needed, approved, rejected or withdrawn"));
  }
  TRY_ASSIGN(const auto applications, list_applications(session, filter));
  json::array list;
  for (const Application& application : applications) {
    TRY_ASSIGN(auto object, filter.id == 0 ? to_json(application) : to_detailed_json(session, application));
    list.push_back(std::move(object));
  }
  return json::object{{"applications", std::move(list)}};
}

Response get_approved_application(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto application, find_approved_application(session, number));
  if (!application) return json::object{};
  TRY_ASSIGN(auto object, to_detailed_json(session, *application));
  return json::object{{"application", std::move(object)}};
}

Response get_references(Session& session, const RequestFields& /*fields*/) {
  TRY_ASSIGN(const auto found, references_by_certificate(session));
  json::object by_number;
  for (const auto& [number, references] : found) by_number[number] = references_to_json(references);
  return json::object{{"references", std::move(by_number)}};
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

Result<Application> decide_application(Session& session, const RequestFields& fields, std::string_view action,
                                       Revision seen) {
  if (action == "reserve") {
    TRY_ASSIGN(const auto number, fields.certificate_id());
    TRY_ASSIGN(const auto consignee, fields.consignee());
    return reserve_number(session, seen, number, consignee);
  }
  TRY_ASSIGN(const auto reason, fields.required_text("reason", kMessageRule));
  return decline_application(session, seen, action == "reject" ? state::kRejected : state::kChangesNeeded, reason);
}

Result<Application> change_application(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto action,
             fields.code("action", is_application_action, "submit, withdraw, reject, request_changes or reserve"));
  if (action == "submit") {
    TRY_ASSIGN(const auto content, fields.application(session.user.code));
    TRY_ASSIGN(const auto request_id,
               fields.has("request_id") ? fields.hex("request_id", kRequestIdBytes) : Result<std::string>());
    TRY_ASSIGN(const auto enclosed, read_enclosures(session, fields));
    if (!fields.has("id")) return submit_application(session, content, enclosed, std::nullopt, request_id);
    TRY_ASSIGN(const auto earlier, read_revision(fields));
    return submit_application(session, content, enclosed, earlier, request_id);
  }
  TRY_ASSIGN(const auto seen, read_revision(fields));
  if (action == "withdraw") return withdraw_application(session, seen);
  TRY_ASSIGN(auto decided, decide_application(session, fields, action, seen));
  if (!fields.has("inspection")) return decided;
  TRY_ASSIGN(const auto inspection, read_inspection(fields));
  TRY(record_inspection(session, decided, inspection));
  return decided;
}

Response post_application(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto application, change_application(session, fields));
  TRY_ASSIGN(auto object, to_detailed_json(session, application));
  return json::object{{"application", std::move(object)}};
}

}  // namespace

Routes application_routes() {
  return {{"applications", false, get_applications},
          {"applications", true, post_application},
          {"approved-application", false, get_approved_application},
          {"references", false, get_references}};
}

}  // namespace kimberlite::office
