#include "node/api/http/http_trade_draft.h"

#include <string>
#include <vector>

#include "node/api/http/http_tables.h"
#include "node/api/http/http_values.h"
#include "node/guidance/totals/trade_draft.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/tables/dollars/quarter_trade.h"
#include "node/tables/rows.h"

namespace kimberlite::api {
namespace {

/// The number of certificates that are read from the store at a time.
constexpr std::size_t kDraftPageCertificates = 1'000;

Result<void> parse_draft_parameters(const std::string& target, guidance::TradeDraftRequest& draft) {
  TRY_ASSIGN(const tables::Query query, tables::parse_query(target));
  for (const tables::Condition& condition : query.conditions)
    if (condition.column == "period")
      draft.period = condition.value;
    else if (condition.column == "disclose" && (condition.value == "true" || condition.value == "false"))
      draft.discloses_thin_totals = condition.value == "true";
    else
      return fail(Reason::BAD_REQUEST, condition.column, "unknown parameter or value",
                  "Use only period and disclose, as in /v1/trade-draft?period=2007Q1&disclose=true.");
  return {};
}

Result<guidance::TradeDraft> draft_at_node(const HttpBackend& backend, const std::string& target) {
  const auto snapshot = backend.snapshot();
  guidance::TradeDraftRequest draft{*snapshot, ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms),
                                    backend.participant, ""};
  TRY(parse_draft_parameters(target, draft));
  // Tables that lag behind would understate the carats in a report that the office then signs.
  {
    TRY_ASSIGN(const auto source,
               open_tables(backend, {access::AccessScope::kEverything}, {snapshot->tip().height.value}));
    TRY_ASSIGN(const auto trade,
               tables::run_query(*source.database, tables::quarter_trade_query(draft.participant, draft.period)));
    draft.exports = tables::quarter_figures(trade, "export");
    draft.imports = tables::quarter_figures(trade, "import");
    TRY_ASSIGN(const auto filed,
               tables::run_query(*source.database, tables::filed_report_query(draft.participant, draft.period)));
    draft.outdated_flows = tables::outdated_flows(filed);
  }
  draft.open = [open = node_opener(backend)](const auto& /*certificate*/, const auto& value) { return open(value); };
  draft.for_each_certificate = [&](const auto& visit) -> Result<void> {
    v1::CertificateRecord certificate;
    for (std::string after;;) {
      const auto page = snapshot->list(ledger::key_of<v1::CertificateRecord>(), after, kDraftPageCertificates);
      if (page.empty()) return {};
      for (const auto& item : page)
        if (certificate.ParseFromString(item.value)) visit(certificate);
      after = page.back().key;
    }
  };
  return guidance::draft_trade_report(draft);
}

}  // namespace

Result<ApiResponse> handle_trade_draft(const HttpBackend& backend, const ApiRequest& request) {
  TRY(backend.authorize(request.caller, [](const access::Reader& caller) -> Result<void> {
    if (access::may_open_values(caller)) return {};
    return access::values_denied("period");
  }));
  const auto draft = draft_at_node(backend, request.target);
  if (!draft) return error_response(table_error(backend, draft.error()));
  return ApiResponse{200, "application/json", kCacheNoStore, false,
                     boost::json::serialize(guidance::trade_draft_to_json(*draft)) + "\n"};
}

}  // namespace kimberlite::api
