// The party requests under /v1/office/.
#include <absl/strings/str_split.h>
#include <utility>
#include "node/office/companies.h"
#include "node/office/corrected_parties.h"
#include "node/office/imported_names.h"
#include "node/office/requests.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {

Response get_foreign_parties(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto list, fields.string("numbers"));
  const std::vector<std::string> numbers = absl::StrSplit(list, ',', absl::SkipEmpty());
  if (numbers.size() > kForeignPartiesMax)
    return fail(Reason::BAD_REQUEST, "numbers",
                "one request may name at most " + std::to_string(kForeignPartiesMax) +
                    " certificates. Split it into several requests.");
  TRY_ASSIGN(const auto found, visible_foreign_parties(session, numbers));
  json::object parties;
  for (const auto& [number, party] : found) parties[number] = party_to_json(party);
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

}  // namespace

Routes party_routes() {
  return {{"foreign-parties", false, get_foreign_parties}, {"foreign-parties", true, post_foreign_party}};
}

}  // namespace kimberlite::office
