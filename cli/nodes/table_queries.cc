#include "cli/nodes/table_queries.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <ostream>
#include <utility>
#include <vector>

#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "cli/nodes/client.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/stale_warning.h"
#include "node/tables/csv.h"
#include "node/tables/rows.h"
#include "proto/base/formats.h"
#include "proto/confidential/genesis_setting.h"

namespace kimberlite::cli {
namespace {

constexpr std::size_t kPagesMax = 100;
constexpr std::size_t kPieceRows = 1'000;
/// A node sends nothing until it has written the whole workbook, so the client waits this many times as long.
constexpr std::int64_t kWorkbookTimeoutFactor = 3;

/// The general remedy for a damaged database is meant for a node's operator, and would alarm the user of --tables.
template <typename Value>
Result<Value> explain_table_file(Result<Value> result, const std::string& file) {
  if (result || result.error().reason != Reason::STORE_CORRUPT) return result;
  return fail(Reason::STORE_CORRUPT, file, "this is not a readable SQLite database",
              "Give a file that `kimberlite audit --sqlite` wrote, and unpack it first if it is in an archive.");
}

Result<tables::QueryResult> query_table_file(const std::string& file, const tables::Query& query) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  return database ? tables::run_query(*database, query) : std::unexpected(database.error());
}

Result<void> write_csv_of_file(std::ostream& out, const tables::Query& query, const std::string& file) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  auto rows = database ? tables::Rows::open(*database, query) : std::unexpected(database.error());
  auto piece = rows ? rows->next(kPieceRows) : std::unexpected(rows.error());
  const tables::Csv csv;
  if (piece) out << csv.header(*piece);
  for (; piece && !piece->rows.empty(); piece = rows->next(kPieceRows)) out << csv.rows(*piece);
  return piece ? Result<void>() : std::unexpected(piece.error());
}

bool has_condition_on_dollars(const tables::Query& query) {
  return std::ranges::any_of(query.conditions, [](const tables::Condition& condition) {
    return condition.column.contains("cents") || condition.column.contains("usd");
  });
}

/// Returns true if the node belongs to the reader's government. A reader without keys trusts its default node.
bool is_own_node(const Context& context, const ClientConfig& config, const NodeAddress& node) {
  const std::string& read_as = context.options.read_as;
  const std::vector<std::string> parties = read_as.empty()
                                               ? Wallet(std::filesystem::path(context.options.home) / "keys").parties()
                                               : std::vector{read_as.substr(0, read_as.find('/'))};
  if (parties.empty()) return node.name == config.default_node;
  if (is_participant_code(node.name)) return std::ranges::count(parties, node.name) > 0;
  const auto status = call_unless_silent(node, {NodePort::kGrpc, context.timeout_ms()},
                                         [&] { return NodeClient(node, context.timeout_ms()).status(); });
  return status && std::ranges::count(parties, status->participant()) > 0;
}

/// Runs `request`, but fails with RELEASE_TOO_OLD if the node is too old. Without an access key, that check costs a
/// request. It is then made only if the node rejects `request`, as an old node does with a path that it lacks.
template <typename Response, typename Request>
Result<Response> request_if_supported(HttpGet& http, bool has_access_key, const Request& request) {
  if (has_access_key) TRY(http.check_release());
  Result<Response> result = request(http);
  if (!result && (result.error().reason == Reason::NOT_FOUND || result.error().reason == Reason::BAD_REQUEST))
    TRY(http.check_release());
  return result;
}

/// Returns the configured nodes that may receive the query, with the default node first. On a network with confidential
/// values, a query that has a typed price goes only to the reader's own node. Fails with BAD_REQUEST if there is none.
Result<std::vector<NodeAddress>> nodes_for_query(const Context& context, const tables::Query& query) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  std::vector<NodeAddress> nodes = config.default_first();
  std::erase_if(nodes, [](const NodeAddress& node) { return node.http.empty(); });
  if (nodes.empty())
    return fail(Reason::BAD_REQUEST, "--http", "no node has an HTTP address",
                "Give one with --http, or query an SQLite file with --tables.");
  std::erase_if(nodes, [&](const NodeAddress& node) {
    return node.genesis && has_confidential_values(*node.genesis) && has_condition_on_dollars(query) &&
           !is_own_node(context, config, node);
  });
  if (nodes.empty())
    return fail(
        Reason::BAD_REQUEST, "CONDITION",
        "a condition on dollars would reveal the amount to another government, and no node of your own is available",
        "Omit the condition, or query a file from `kimberlite audit --sqlite` with --tables.");
  return nodes;
}

/// The open connections of a series of requests, by the name of the node.
using TableConnections = std::map<std::string, HttpGet>;

/// Runs `request` on the default node, with failover to the others. A response for which `is_stale` returns true is
/// used only if no node has a current one.
template <typename Response, typename Request>
Result<Response> request_from_nodes(const Context& context, const tables::Query& query, TableConnections& connections,
                                    const Request& request, const std::function<bool(const Response&)>& is_stale = {}) {
  TRY_ASSIGN(const auto nodes, nodes_for_query(context, query));
  const auto call = [&](const NodeAddress& node) {
    HttpGet& http =
        connections.try_emplace(node.name, node.http, context.timeout_ms(), node.access_key, node.tls).first->second;
    http.wait_for_tables();
    return request_if_supported<Response>(http, node.access_key != nullptr, request);
  };
  bool has_stale = false;
  const auto rank = [&](const Result<Response>& result) {
    if (!result) return has_stale || should_try_another_node(result.error().reason) ? 2 : kDefinite;
    if (!is_stale || !is_stale(*result)) return kDefinite;
    has_stale = true;
    return 1;
  };
  return try_nodes<Response>(nodes, {{NodePort::kHttp, context.timeout_ms()}, call, rank});
}

Result<tables::QueryResult> query_page(const Context& context, const tables::Query& query, const std::string& file,
                                       TableConnections& connections) {
  if (!file.empty()) return explain_table_file(query_table_file(file, query), file);
  // Accept a stale `refusals` table. It lists only the events that this node rejected, so another node's table is no
  // substitute.
  const auto is_stale = [&](const tables::QueryResult& result) {
    return !result.stale_reason.empty() && !query.table.starts_with("refusals");
  };
  const auto request = [&](HttpGet& http) {
    const auto body = http.get("/v1/" + tables::to_target(query));
    auto result = body ? tables::query_result_from_json(*body) : std::unexpected(body.error());
    if (result) result->stale_reason = http.stale_reason();
    return result;
  };
  return request_from_nodes<tables::QueryResult>(context, query, connections, request, is_stale);
}

}  // namespace

Result<tables::QueryResult> query_tables(const Context& context, const tables::Query& query, const std::string& file) {
  TableConnections connections;
  return query_page(context, query, file, connections);
}

Result<void> write_csv(const Context& context, tables::Query query, const std::string& file) {
  query.format = tables::Format::kCsv;
  query.limit = tables::kAllRows;
  if (!file.empty()) return explain_table_file(write_csv_of_file(context.out, query, file), file);
  // Fail over only before the first chunk, because another node cannot continue a partial output. Later errors are
  // returned in the inner Result, which does not trigger a failover.
  const auto request = [&](HttpGet& http) -> Result<Result<void>> {
    bool begun = false;
    const Result<void> read = http.read("/v1/" + tables::to_target(query), [&](std::string_view piece) {
      begun = true;
      context.out << piece;
    });
    if (!read && !begun) return std::unexpected(read.error());
    warn_if_stale(context, http.stale_reason());
    return read;
  };
  TableConnections connections;
  const auto written = request_from_nodes<Result<void>>(context, query, connections, request);
  return written ? *written : std::unexpected(written.error());
}

Result<DownloadedWorkbook> download_workbook(const Context& context, tables::Query query) {
  query.format = tables::Format::kXlsx;
  query.limit = tables::kAllRows;
  const auto request = [&](HttpGet& http) -> Result<DownloadedWorkbook> {
    TRY_ASSIGN(auto bytes, http.get("/v1/" + tables::to_target(query)));
    return DownloadedWorkbook{std::move(bytes), http.stale_reason()};
  };
  TableConnections connections;
  Context slower = context;
  slower.options.timeout_s *= kWorkbookTimeoutFactor;
  return request_from_nodes<DownloadedWorkbook>(slower, query, connections, request);
}

Result<tables::QueryResult> query_all_rows(const Context& context, tables::Query query, const std::string& file) {
  query.limit = tables::kRowsMax;
  TableConnections connections;
  auto all = query_page(context, query, file, connections);
  for (std::size_t page = 1; all && all->more && page < kPagesMax; ++page) {
    TRY_ASSIGN(query, tables::parse_query(all->next));
    auto next = query_page(context, query, file, connections);
    if (!next) return next;
    all->more = next->more;
    all->next = std::move(next->next);
    std::ranges::move(next->rows, std::back_inserter(all->rows));
  }
  return all;
}

Result<std::string> download_from_nodes(const Context& context, const std::string& target) {
  TableConnections connections;
  return request_from_nodes<std::string>(context, {}, connections, [&](HttpGet& http) { return http.get(target); });
}

Result<void> check_party(const Context& context, const std::string& code, const std::string& file) {
  for (const char* table : {"participants", "observers"}) {
    TRY_ASSIGN(const auto found,
               query_tables(context, {.table = table, .conditions = {{"key", code}}, .limit = 1}, file));
    if (!found.rows.empty()) return {};
  }
  return fail(Reason::NOT_FOUND, "PARTICIPANT", code + " is not a known participant or observer",
              "Run `kimberlite query participants` for a list.");
}

bool tables_are_building(const Error& refusal) {
  return refusal.reason == Reason::STORE_IO || refusal.reason == Reason::STORE_CORRUPT;
}

}  // namespace kimberlite::cli
