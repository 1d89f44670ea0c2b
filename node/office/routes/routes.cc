#include "node/office/routes/routes.h"

#include <array>

namespace kimberlite::office {

const Route* find_route(std::string_view resource, bool is_post) {
  static const std::array subjects{activity_routes(), application_routes(), attachment_routes(), company_routes(),
                                   erasure_routes(),  invitation_routes(),  party_routes(),      people_routes(),
                                   print_routes(),    remark_routes()};
  for (const Routes& routes : subjects)
    for (const Route& route : routes)
      if (route.resource == resource && route.is_post == is_post) return &route;
  return nullptr;
}

void set_unless_empty(json::object& object, std::string_view key, const std::string& value) {
  if (!value.empty()) object[key] = value;
}

json::object party_to_json(const ForeignParty& party) {
  return {{"name", party.name}, {"address", party.address}};
}

json::object with_mail_state(const Session& session, const std::string& trader, json::object record) {
  if (session.is_mail_failing && session.is_mail_failing(trader)) record["mail_failing"] = true;
  return record;
}

}  // namespace kimberlite::office
