// The handlers of the requests under /v1/office/, by subject, and the JSON that they share. Thread-safe, except that a
// session is not.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/request_fields.h"
#include "node/office/session.h"

namespace kimberlite::office {

namespace json = boost::json;
using Response = Result<json::object>;

struct Route {
  std::string_view resource;
  bool is_post{};
  /// Runs in a transaction, after follow_ledger().
  Response (*handle)(Session&, const RequestFields&){};
  /// Administrators manage people and not trade, so most resources refuse them.
  bool admits_administrators = false;
};
using Routes = std::vector<Route>;

Routes activity_routes();
Routes application_routes();
Routes attachment_routes();
Routes company_routes();
Routes erasure_routes();
Routes invitation_routes();
Routes party_routes();
Routes people_routes();
Routes print_routes();
Routes remark_routes();

/// Returns null if there is no such route.
const Route* find_route(std::string_view resource, bool is_post);

void set_unless_empty(json::object& object, std::string_view key, const std::string& value);
json::object party_to_json(const ForeignParty& party);
/// Returns a company or an invitation, with `mail_failing` if e-mail to the company is not getting through.
json::object with_mail_state(const Session& session, const std::string& trader, json::object record);

}  // namespace kimberlite::office
