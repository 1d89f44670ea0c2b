#include "node/api/http/http_custody.h"

#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_tables.h"
#include "node/api/ledger_messages.h"
#include "node/custody/evidence.h"
#include "node/custody/evidence_format.h"
#include "node/facts/concerns/related_records.h"
#include "node/ledger/state_key.h"
#include "node/tables/custody/custody_tables.h"
#include "node/tables/custody/table_records.h"
#include "node/tables/query.h"
#include "proto/base/formats.h"
#include "proto/messages/strict.h"

namespace kimberlite::api {
namespace {

/// Returns the certificate's id, and its evidence without proofs. Only the tables know a record's re-exports.
Result<std::pair<std::string, v1::CustodyEvidence>> select_from_tables(const HttpBackend& backend,
                                                                       const storage::Snapshot& at,
                                                                       const std::string& number) {
  TRY_ASSIGN(const auto source, open_tables(backend, {access::AccessScope::kEverything}, {at.tip().height.value}));
  TRY_ASSIGN(const std::string id, tables::certificate_id_of(*source.database, number));
  if (!at.get(ledger::key_of<v1::CertificateRecord>(id)))
    return fail(Reason::UNAVAILABLE, "number", "the certificate was issued during this request", "Try again.");
  tables::TableRecords records(*source.database);
  const auto find = [&](const auto& names, std::size_t count_max) { return records.find_reexports(names, count_max); };
  TRY_ASSIGN(auto evidence, custody::select_evidence(at, find, id));
  return std::pair(id, std::move(evidence));
}

Result<ApiResponse> evidence_response(const HttpBackend& backend, const std::string& number, bool with_related) {
  const auto at = backend.snapshot();
  auto selected = select_from_tables(backend, *at, number);
  if (!selected) return std::unexpected(table_error(backend, selected.error()));
  auto& [id, evidence] = *selected;
  TRY_ASSIGN(*evidence.mutable_certificate(), backend.prove(*at, ledger::key_of<v1::CertificateRecord>(id)));
  evidence.set_genesis(backend.genesis());
  for (v1::ProvenRecord& record : *evidence.mutable_records()) *record.mutable_map() = map_proof(*at, record.key());
  if (with_related) {
    std::vector<std::string> keys{evidence.certificate().key()};
    for (const v1::ProvenRecord& record : evidence.records()) keys.push_back(record.key());
    add_related(*at, facts::related_to_chain(*at, at->tip().block_time_ms, keys), *evidence.mutable_certificate());
  }
  evidence.set_format(std::string(custody::required_format(evidence)));
  ApiResponse response{200, "application/octet-stream", kCacheRevalidate, false, serialize_canonical(evidence)};
  response.headers = {
      {"Content-Disposition", "attachment; filename=\"" + id + std::string(custody::kEvidenceExtension) + "\""}};
  return response;
}

}  // namespace

Result<bool> wants_related_records(const ApiRequest& request) {
  const tables::Query query = tables::parse_query(request.target).value_or(tables::Query());
  for (const tables::Condition& condition : query.conditions) {
    if (condition.column != "related") continue;
    if (condition.value == "0" || condition.value == "1") return condition.value == "1";
    return fail(Reason::BAD_REQUEST, "related", "expected 0 or 1",
                "Use related=1 to add the records that a verifier needs to find the concerns.");
  }
  return false;
}

Result<ApiResponse> handle_custody(const HttpBackend& backend, const ApiRequest& request, std::string_view number) {
  TRY(backend.authorize(request.caller, access::may_read_log));
  if (const TypedNumber typed = parse_typed_id(number); typed.number.empty() && typed.suggestion.empty())
    return fail(Reason::BAD_REQUEST, "number", "expected a certificate's number or id, as in /v1/custody/BW-0002601");
  TRY_ASSIGN(const auto with_related, wants_related_records(request));
  return evidence_response(backend, std::string(number), with_related);
}

}  // namespace kimberlite::api
