// The company requests under /v1/office/.
#include <map>
#include <utility>
#include "node/office/companies.h"
#include "node/office/gaps.h"
#include "node/office/imported_names.h"
#include "node/office/invitations.h"
#include "node/office/people/recipients.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {

json::object to_json(const Gap& gap) {
  json::object object{{"to", format_time(gap.to)}};
  if (gap.from) object["from"] = format_time(*gap.from);
  return object;
}

Response get_companies(Session& session, const RequestFields& /*fields*/) {
  TRY_ASSIGN(const auto names, visible_registered_names(session));
  std::map<std::string, json::array> names_by_trader;
  for (const RegisteredName& name : names)
    names_by_trader[name.trader].push_back(
        json::object{{"public_key", name.public_key}, {"name", name.name}, {"salt", name.salt}});
  TRY_ASSIGN(const auto companies, visible_companies(session));
  json::array list;
  for (const Company& company : companies) {
    list.push_back(with_mail_state(session, company.trader,
                                   {{"trader", company.trader},
                                    {"name", company.name},
                                    {"address", company.address},
                                    {"email", company.email},
                                    {"phone", company.phone},
                                    {"wants_mail", company.wants_mail},
                                    {"registered_names", std::move(names_by_trader[company.trader])}}));
    TRY_ASSIGN(const bool is_stopped,
               is_mail_stopped(session.store, key_statuses(session), company.trader, company.email));
    if (is_stopped) list.back().as_object()["mail_stopped"] = true;
  }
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

}  // namespace

Routes company_routes() {
  return {{"companies", false, get_companies}, {"companies", true, post_company}};
}

}  // namespace kimberlite::office
