// The requests under /v1/office/ about the names on certificates.
#include <absl/strings/str_split.h>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>
#include "kimberlite/v1/state.pb.h"
#include "node/office/imported_names.h"
#include "node/office/parties/certificate_names.h"
#include "node/office/parties/corrected_parties.h"
#include "node/office/parties/known_parties.h"
#include "node/office/parties/name_changes.h"
#include "node/office/printing/letterhead.h"
#include "node/office/requests.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {

constexpr TextRule kNameChangeReasonRule{200, true};

/// Returns, by number, the exporter that the office knows from earlier imports with the same exporting trader.
/// A later import does not count, because its name would change a receipt that a bank already has.
Result<json::object> known_exporters(const Session& session,
                                     const std::map<std::string, WantedParties::value_type>& unnamed) {
  const auto traders = std::views::values(unnamed);
  TRY_ASSIGN(const auto known, known_parties(session, WantedParties(traders.begin(), traders.end())));
  json::object exporters;
  for (const auto& [number, trader] : unnamed)
    if (const auto found = known.find(trader); found != known.end())
      exporters[number] = party_to_json(found->second.party);
  return exporters;
}

/// Returns the letterhead of each of the offices that has a name.
Result<json::object> letterheads_of(Session& session, const std::set<std::string>& offices) {
  json::object letterheads;
  for (const std::string& office : offices) {
    TRY_ASSIGN(const auto letterhead, letterhead_of(session, office));
    if (!letterhead.name.empty()) letterheads[office] = party_to_json({letterhead.name, letterhead.address});
  }
  return letterheads;
}

Response get_foreign_parties(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto list, fields.string("numbers"));
  const std::vector<std::string> numbers = absl::StrSplit(list, ',', absl::SkipEmpty());
  if (numbers.size() > kForeignPartiesMax)
    return fail(Reason::BAD_REQUEST, "numbers",
                "one request may name at most " + std::to_string(kForeignPartiesMax) + " certificates",
                "Split it into several requests.");
  json::object parties;
  json::object companies;
  json::object changes;
  std::map<std::string, WantedParties::value_type> unnamed_exporters;
  std::set<std::string> receiving_offices;
  for (const std::string& number : numbers) {
    const auto certificate = find_certificate(session, number);
    if (!certificate || !is_own_certificate(session, number)) continue;
    TRY_ASSIGN(const auto party, foreign_party_on(session, *certificate));
    if (!is_blank(party)) parties[number] = party_to_json(party);
    TRY_ASSIGN(const auto company, own_company_on(session, *certificate));
    if (!is_blank(company))
      companies[number] = json::object{
          {"trader", own_trader(session, *certificate)}, {"name", company.name}, {"address", company.address}};
    TRY_ASSIGN(auto steps, name_changes(session, *certificate));
    if (!steps.empty()) changes[number] = std::move(steps);
    if (certificate->importer() != session.participant) continue;
    if (!certificate->receiving_body().empty()) receiving_offices.insert(certificate->receiving_body());
    TRY_ASSIGN(const bool is_withdrawn, is_foreign_party_withdrawn(session, *certificate));
    if (is_blank(party) && !is_withdrawn && !certificate->exporter_trader().empty())
      unnamed_exporters[number] = {foreign_trader_on(session, *certificate), certificate->issued_ms()};
  }
  TRY_ASSIGN(auto exporters, known_exporters(session, unnamed_exporters));
  TRY_ASSIGN(auto offices, letterheads_of(session, receiving_offices));
  return json::object{{"parties", std::move(parties)},
                      {"companies", std::move(companies)},
                      {"changes", std::move(changes)},
                      {"known_exporters", std::move(exporters)},
                      {"offices", std::move(offices)}};
}

Response post_foreign_party(Session& session, const RequestFields& fields) {
  if (fields.has("fill")) return fill_foreign_parties(session, fields);
  if (fields.has("compare")) return compare_consignees(session, fields);
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto party, fields.foreign_party());
  TRY_ASSIGN(const auto correction, fields.string("correction"));
  TRY_ASSIGN(const auto reason, fields.text("reason", kNameChangeReasonRule));
  const auto stated_reason = fields.has("reason") ? std::optional(reason) : std::nullopt;
  TRY(correction.empty() ? save_name(session, number, NamedCompany::kForeign, party, stated_reason)
                         : save_corrected_party(session, number, correction, party));
  return json::object{};
}

Response post_certificate_company(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY(fields.required_text("name", kNameRule));
  TRY_ASSIGN(const auto company, fields.foreign_party());
  TRY_ASSIGN(const auto reason, fields.text("reason", kNameChangeReasonRule));
  TRY(save_name(session, number, NamedCompany::kOwn, company, reason));
  return json::object{};
}

}  // namespace

Routes party_routes() {
  return {{"foreign-parties", false, get_foreign_parties},
          {"foreign-parties", true, post_foreign_party},
          {"certificate-companies", true, post_certificate_company}};
}

}  // namespace kimberlite::office
