#include "node/api/http/http_completion.h"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "node/access/refusal.h"
#include "node/api/http/http_concerns.h"
#include "node/api/http/http_tables.h"
#include "node/api/http/http_values.h"
#include "node/prepare/request/completion_request.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "node/tables/row_filter.h"
#include "node/tables/rows.h"

namespace kimberlite::api {
namespace {

/// Returns a lookup of the rows that the reader may see. It refers to `backend`.
prepare::TableLookup tables_for(const HttpBackend& backend, const access::Reader& reader, TableWait wait) {
  return [&backend, reader, wait](const std::string& target) mutable -> std::optional<prepare::TableResponse> {
    const auto query = tables::parse_query(target);
    if (!query) return std::nullopt;
    wait.height = query->wait_for;
    const auto source = open_tables(backend, reader, wait);
    auto rows = source ? tables::open_rows_as(*source->database, reader, *query) : std::unexpected(source.error());
    auto result = rows ? rows->page() : std::unexpected(rows.error());
    if (!result) {
      table_error(backend, result.error());
      return std::nullopt;
    }
    result->stale_reason = source->stale_reason;
    return prepare::TableResponse{tables::to_json(*result), !result->stale_reason.empty()};
  };
}

/// Returns the context that limits a completion to what the reader may learn. It refers to all its arguments.
prepare::CompletionContext completion_context(const HttpBackend& backend, const storage::Snapshot& snapshot,
                                              const v1::GetStatusResponse& status, const access::Reader& reader) {
  prepare::CompletionContext context{.state = snapshot, .status = status, .genesis_time = backend.genesis_time};
  context.lookups = lookups_for(backend, snapshot, reader);
  context.host_party = status.participant();
  context.messages = audience_of(backend, snapshot, reader).messages;
  // With a redaction, the assessment cannot tell an absent record from a hidden one, and searches less.
  if (reader.scope != access::AccessScope::kEverything)
    context.redact_record = [&](std::string_view key, std::optional<std::string> value) {
      return access::redacted_record(reader, key, std::move(value), &snapshot).value_or(std::nullopt);
    };
  context.redact_refusal = [&](const StateReader& state, const OpenedEnvelope& envelope, ledger::Refusal refusal) {
    return access::redacted_refusal(state, snapshot.tip().block_time_ms, envelope, std::move(refusal));
  };
  if (access::may_open_values(reader) || reader.is_local_trader) context.open = node_opener(backend);
  if (!access::may_open_values(reader))
    context.may_open = [&](const v1::CertificateRecord& record) { return access::may_open_values(reader, record); };
  return context;
}

}  // namespace

Result<ApiResponse> handle_completion(const HttpBackend& backend, const ApiRequest& request) {
  const auto parsed = prepare::parse_completion_request(request.body);
  const std::string key = parsed ? parsed->key : "";
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, [&](const access::Reader& caller_identity) {
    return access::may_dry_run(caller_identity, key);
  }));
  TRY(parsed);
  TRY_ASSIGN(const auto status, backend.status());
  const auto snapshot = backend.snapshot();
  TRY_ASSIGN(const auto result,
             prepare::complete_events(completion_context(backend, *snapshot, status, reader), *parsed));
  return json_response(result);
}

prepare::Lookups lookups_for(const HttpBackend& backend, const storage::Snapshot& snapshot,
                             const access::Reader& reader) {
  const TableWait wait;  // All queries of one request share its deadline.
  const prepare::TableLookup tables = tables_for(backend, reader, wait);
  prepare::Lookups lookups{{}, tables, tables, record_lister(snapshot, reader), snapshot.tip().height.value};
  // Prices require full read access. A confidential one is 0 unless the reader may open all of the node's values.
  if (reader.scope == access::AccessScope::kEverything)
    lookups.usual = prepare::usual_in_tables(
        tables_for(backend, {.scope = reader.scope, .is_local = access::may_open_values(reader)}, wait));
  return lookups;
}

prepare::RecordLister record_lister(const storage::Snapshot& snapshot, const access::Reader& reader) {
  return [&](const std::string& prefix, const prepare::RecordVisitor& visit) -> Result<void> {
    constexpr std::size_t kPageRecords = 1'000;
    TRY(access::may_list_records(reader, prefix));
    for (auto page = snapshot.list(prefix, "", kPageRecords); !page.empty();
         page = snapshot.list(prefix, page.back().key, kPageRecords))
      for (storage::StateItem& item : page) {
        TRY_ASSIGN(const auto value, access::redacted_record(reader, item.key, std::move(item.value)));
        if (value && !visit(*value)) return {};
      }
    return {};
  };
}

}  // namespace kimberlite::api
