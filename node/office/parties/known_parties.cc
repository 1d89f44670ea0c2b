#include "node/office/parties/known_parties.h"

#include <boost/json.hpp>
#include <limits>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

constexpr std::int64_t kAnyTime = std::numeric_limits<std::int64_t>::max();

struct ComparedName {
  ForeignTrader trader;
  std::string number;
  std::string name;
};

/// The texts are only compared, so none is refused. The form or the register reports what is wrong with them.
Result<ComparedName> compared_name_in(const RequestFields& entry) {
  ComparedName compared;
  TRY_ASSIGN(compared.trader.participant, entry.string("importer"));
  TRY_ASSIGN(compared.trader.trader, entry.string("importer_trader"));
  TRY_ASSIGN(compared.number, entry.string("number"));
  TRY_ASSIGN(compared.name, entry.string("name"));
  return compared;
}

KnownParty known_party_of_row(const tables::Statement& row) {
  return {row.text(0), {row.text(1), row.text(2)}};
}

}  // namespace

ForeignTrader foreign_trader_on(const Session& session, const v1::CertificateRecord& certificate) {
  if (certificate.exporter() == session.participant) return {certificate.importer(), certificate.importer_trader()};
  return {certificate.exporter(), certificate.exporter_trader()};
}

Result<std::map<WantedParties::value_type, KnownParty>> known_parties(const Session& session,
                                                                      const WantedParties& wanted) {
  std::map<WantedParties::value_type, KnownParty> found;
  if (wanted.empty()) return found;
  TRY_ASSIGN(const auto newest_first,
             session.store.rows(known_party_of_row,
                                "SELECT number, name, address FROM foreign_parties WHERE name <> '' "
                                "ORDER BY rowid DESC LIMIT ?",
                                {kSearchedPartiesMax}));
  for (const KnownParty& known : newest_first) {
    if (found.size() == wanted.size()) break;
    const auto certificate = find_certificate(session, known.number);
    if (!certificate || certificate->state() == v1::CERTIFICATE_STATE_VOIDED) continue;
    const ForeignTrader trader = foreign_trader_on(session, *certificate);
    auto later = wanted.lower_bound({trader, certificate->issued_ms()});
    if (later == wanted.end() || later->first != trader || !is_own_certificate(session, known.number)) continue;
    for (; later != wanted.end() && later->first == trader; ++later) found.try_emplace(*later, known);
  }
  return found;
}

Result<boost::json::object> compare_consignees(const Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto entries, fields.objects("compare", kComparedNamesMax));
  std::vector<ComparedName> names;
  WantedParties traders;
  for (const RequestFields& entry : entries) {
    TRY_ASSIGN(const ComparedName compared, compared_name_in(entry));
    if (!compared.trader.trader.empty() && !compared.name.empty()) traders.emplace(compared.trader, kAnyTime);
    names.push_back(compared);
  }
  TRY_ASSIGN(auto known, known_parties(session, traders));
  boost::json::array comparisons;
  for (const auto& [trader, number, name] : names) {
    boost::json::object& result = comparisons.emplace_back(boost::json::object()).get_object();
    if (trader.trader.empty() || name.empty()) continue;
    const KnownParty& earlier = known.try_emplace({trader, kAnyTime}, KnownParty{number, {name, ""}}).first->second;
    if (search_key(earlier.party.name) != search_key(name))
      result = {{"number", earlier.number}, {"name", earlier.party.name}};
  }
  return boost::json::object{{"comparisons", std::move(comparisons)}};
}

}  // namespace kimberlite::office
