#include "node/office/imported_names.h"

#include <boost/json.hpp>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/traders.h"
#include "node/office/companies.h"
#include "node/office/parties/certificate_names.h"
#include "node/office/parties/name_changes.h"
#include "proto/base/text_normalization.h"
#include "proto/text/error_json.h"

namespace kimberlite::office {
namespace {

using FillResult = Result<boost::json::object>;

/// Calls `save` if `stated` adds something to `kept` and does not contradict it.
FillResult fill_gaps(const ForeignParty& kept, const ForeignParty& stated,
                     const std::function<Result<void>(const ForeignParty&)>& save) {
  const auto differ = [](const std::string& one, const std::string& other) {
    return !one.empty() && !other.empty() && search_key(one) != search_key(other);
  };
  if (differ(kept.name, stated.name) || differ(kept.address, stated.address))
    return boost::json::object{{"outcome", "differs"}, {"kept", {{"name", kept.name}, {"address", kept.address}}}};
  const ForeignParty filled{kept.name.empty() ? stated.name : kept.name,
                            kept.address.empty() ? stated.address : kept.address};
  if (filled.name == kept.name && filled.address == kept.address) return boost::json::object{{"outcome", "unchanged"}};
  TRY(save(filled));
  return boost::json::object{{"outcome", "stored"}};
}

FillResult fill_company(Session& session, const RequestFields& entry) {
  TRY_ASSIGN(const auto trader, entry.trader());
  TRY_ASSIGN(const auto stated, entry.foreign_party());
  TRY_ASSIGN(const auto saved, find_company(session.store, trader));
  if (!saved) {
    TRY(entry.required_text("name", kNameRule));
    // A mistyped pseudonym would otherwise pass this name on to the company that later gets it.
    if (!ledger::is_registered_trader(facts::RulesView(session.ledger, session.now).context(), session.participant,
                                      trader))
      return fail(Reason::UNKNOWN_TRADER, "trader", session.participant + " has not registered the trader " + trader,
                  "Correct the pseudonym, or enrol the company.");
  }
  Company company = saved.value_or(Company{trader, {}});
  return fill_gaps({company.name, company.address}, stated, [&](const ForeignParty& filled) -> Result<void> {
    company.name = filled.name;
    company.address = filled.address;
    TRY(save_company(session, company, false));
    return {};
  });
}

FillResult fill_foreign_party(Session& session, const RequestFields& entry) {
  TRY_ASSIGN(const auto number, entry.certificate_id());
  TRY_ASSIGN(const auto stated, entry.foreign_party());
  const std::vector<std::string> ids = facts::resolve_number(session.ledger, number, session.participant);
  if (ids.size() > 1) return fail(Reason::BAD_REQUEST, "number", facts::ambiguous_number_message(number, ids));
  TRY_ASSIGN(const auto certificate, certificate_to_name(session, ids.front()));
  TRY_ASSIGN(const auto saved, foreign_party_on(session, certificate));
  return fill_gaps(saved, stated, [&](const ForeignParty& filled) -> Result<void> {
    TRY_ASSIGN(const bool is_withdrawn, is_foreign_party_withdrawn(session, certificate));
    if (is_withdrawn)
      return fail(Reason::WRONG_STATE, "name", "your office has erased or removed this certificate's foreign company",
                  "If the name is needed again, enter it on the certificate's page.");
    return save_name(session, ids.front(), NamedCompany::kForeign, filled, "");
  });
}

FillResult fill_each(Session& session, const RequestFields& fields,
                     FillResult (*fill)(Session&, const RequestFields&)) {
  TRY(require_officer(session, "store the names of a register"));
  TRY_ASSIGN(const auto entries, fields.objects("fill", kFillEntriesMax));
  boost::json::array results;
  for (const RequestFields& entry : entries) {
    FillResult result = fill(session, entry);
    if (result) {
      results.emplace_back(*std::move(result));
      continue;
    }
    const Error& error = result.error();
    if (error.reason == Reason::STORE_IO || error.reason == Reason::STORE_CORRUPT) return result;
    results.emplace_back(boost::json::object{{"outcome", "refused"}, {"refusal", error_to_json(error)}});
  }
  return boost::json::object{{"results", std::move(results)}};
}

}  // namespace

Result<boost::json::object> fill_companies(Session& session, const RequestFields& fields) {
  return fill_each(session, fields, fill_company);
}

Result<boost::json::object> fill_foreign_parties(Session& session, const RequestFields& fields) {
  return fill_each(session, fields, fill_foreign_party);
}

}  // namespace kimberlite::office
