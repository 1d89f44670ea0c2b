#include "node/api/http/http_concerns.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/api/http/company_names.h"
#include "node/api/http/http_office.h"
#include "node/facts/concerns/related_records.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/office/remarks.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"

namespace kimberlite::api {
namespace {

/// Licences and notes are named by their state keys, because their ids can equal that of a lot.
bool is_key_of_mine_record(std::string_view id) {
  return id.starts_with(ledger::key_of<v1::LicenceRecord>()) || id.starts_with(ledger::key_of<v1::TradeNoteRecord>());
}

Result<std::vector<office::Remark>> load_open_discrepancies(const HttpBackend& backend) {
  TRY_ASSIGN(auto store, open_office_unless_locked(backend));
  return office::open_discrepancies(store);
}

Result<std::vector<std::string>> parse_assessed_ids(const std::string& target) {
  TRY_ASSIGN(const tables::Query query, tables::parse_query(target));
  std::vector<std::string> ids;
  for (const tables::Condition& condition : query.conditions) {
    if (condition.column != "number")
      return fail(Reason::BAD_REQUEST, condition.column, "unknown parameter",
                  "Use only number, as in /v1/concerns?number=BW-0000001,BW-0000002.");
    for (const auto id : absl::StrSplit(condition.value, ',')) ids.emplace_back(id);
  }
  if (ids.empty() || ids.size() > kAssessedRecordsMax)
    return fail(Reason::BAD_REQUEST, "number", "expected 1 to " + std::to_string(kAssessedRecordsMax) + " ids",
                "Separate them with commas, as in /v1/concerns?number=BW-0000001,BW-0000002.");
  for (const std::string& id : ids)
    if (is_key_of_mine_record(id) ? !is_record_id(id.substr(id.find('/') + 1)) : !is_holder_code(id))
      return fail(Reason::BAD_REQUEST, "number", quoted_excerpt(id) + " is not the id of a certificate or a lot",
                  "Use an id such as BW-0000001.");
  return ids;
}

/// Returns the state key of the record with this id, or the key that a certificate with this number would have.
std::string key_of_assessed(const StateReader& state, const std::string& id) {
  if (is_key_of_mine_record(id)) return id;
  return is_certificate_id(id) && !state.get(ledger::key_of<v1::LotRecord>(id))
             ? ledger::key_of<v1::CertificateRecord>(id)
             : ledger::key_of<v1::LotRecord>(id);
}

/// Also accepts a printed number, or other leading zeros. If `id` names no single record, the result never reads as a
/// clearance.
facts::Concerns assess_requested(facts::Assessor& assessor, const StateReader& state, const facts::Audience& audience,
                                 const std::string& id) {
  if (state.get(key_of_assessed(state, id)))
    return is_key_of_mine_record(id) ? facts::assess_in_chain(assessor, state, id) : assessor.of_id(id);
  const std::vector<std::string> meant = facts::resolve_number(state, id, "");
  const std::string key = ledger::key_of<v1::CertificateRecord>(meant.front());
  const bool has_record = state.get(key).has_value();
  if (has_record && meant.size() == 1 && (!audience.may_read || audience.may_read(key)))
    return assessor.of_id(meant.front());
  facts::Concerns concerns = assessor.of_id(id);
  // The reports of a forged number are all that there is to know about it.
  if (!has_record && concerns.level() > facts::ConcernLevel::kNote) return concerns;
  using enum facts::Facts;
  concerns.missing.insert({kIncidents, kRestrictions, kTraderReports, kSources, kCorrections});
  return concerns;
}

}  // namespace

facts::Audience audience_of(const HttpBackend& backend, const StateReader& state, const access::Reader& reader) {
  facts::Audience audience;
  if (reader.scope != access::AccessScope::kEverything)
    audience.may_read = [&](const std::string& key) {
      return access::redacted_record(reader, key, state.get(key), &state).has_value();
    };
  if (!backend.office || !office_user(backend, reader).is_officer()) return audience;
  const auto remarks = std::make_shared<std::optional<Result<std::vector<office::Remark>>>>();
  audience.messages = [&backend,
                       remarks](const v1::CertificateRecord& certificate) -> Result<std::vector<facts::TraderMessage>> {
    if (!*remarks) *remarks = load_open_discrepancies(backend);
    TRY(**remarks);
    std::vector<facts::TraderMessage> messages;
    for (const office::Remark& remark : ***remarks)
      if (remark.number == certificate.number()) messages.push_back({remark.trader, remark.text, remark.at});
    return messages;
  };
  return audience;
}

Result<ApiResponse> handle_concerns(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto ids, parse_assessed_ids(request.target));
  const auto snapshot = backend.snapshot();
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, [&](const access::Reader& identity) -> Result<void> {
    if (identity.scope == access::AccessScope::kEverything) return {};
    for (const std::string& id : ids) {
      const std::string key = key_of_assessed(*snapshot, id);
      TRY(access::redacted_record(identity, key, snapshot->get(key)));
    }
    return {};
  }));

  const TimeMs now = ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms);
  const facts::Audience audience = audience_of(backend, *snapshot, reader);
  facts::Assessor assessor(*snapshot, now, audience);
  boost::json::array records;
  for (const std::string& id : ids) {
    boost::json::object record{{"number", id}};
    facts::add_to_json(assess_requested(assessor, *snapshot, audience, id), record);
    records.emplace_back(std::move(record));
  }
  ApiResponse response = json_response(
      {{"height", snapshot->tip().height.value}, {"time", format_time(now)}, {"records", std::move(records)}});
  // An officer's response has the traders' messages, even if the log is public.
  response.cache_control = kCacheNoStore;
  if (const Readiness readiness = backend.readiness(); !readiness.ready)
    response.headers.emplace_back(tables::kStaleHeader, printable(readiness.why));
  return response;
}

}  // namespace kimberlite::api
