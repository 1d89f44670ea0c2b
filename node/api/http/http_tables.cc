#include "node/api/http/http_tables.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/api/caller.h"
#include "node/api/certificate_workbook.h"
#include "node/api/http/atom_feed.h"
#include "node/api/http/check_rate_limiter.h"
#include "node/api/http/company_names.h"
#include "node/api/http/html_page.h"
#include "node/api/http/http_concerns.h"
#include "node/api/http/http_guidance.h"
#include "node/api/http/http_office.h"
#include "node/facts/corrected_fields.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/prepare/encryption.h"
#include "node/registers/export/typed_sheet.h"
#include "node/runtime/daemon/tables_state.h"
#include "node/tables/csv.h"
#include "node/tables/named_cells.h"
#include "node/tables/omitted_concerns.h"
#include "node/tables/row_filter.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"

namespace kimberlite::api {
namespace {

using runtime::TablesState;
using std::chrono::steady_clock;
using tables::Format;
using tables::Query;
using tables::QueryResult;

/// Content-Security-Policy of server-rendered pages: inline styles, and no scripts.
constexpr std::string_view kPagePolicy =
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// How often a waiting query checks the state of the tables.
constexpr std::chrono::milliseconds kHeightPollInterval{20};
constexpr const char* kTablesRemedy = "Try again in a minute, or use another node.";

bool is_csv(const Query& query) {
  return query.format == Format::kCsv || query.format == Format::kSheet;
}

/// The state of a streamed CSV download, kept until its last chunk is sent.
struct TableDownload {
  tables::ConnectionPool::Lease database;
  tables::Csv csv = {};
  std::optional<tables::Rows> rows = {};
  std::optional<CompanyColumns> companies = {};
  steady_clock::time_point deadline = steady_clock::now() + std::chrono::milliseconds(kTableDownloadTimeoutMs);
};

Result<std::string> next_csv_chunk(TableDownload& file) {
  if (steady_clock::now() > file.deadline)
    return fail(Reason::OVERLOADED, "tables", "the download exceeded its time limit",
                "Add conditions to request fewer rows.");
  TRY_ASSIGN(auto result, file.rows->next(kChunkRows));
  if (file.companies) TRY(file.companies->add_to(result));
  return file.csv.rows(result);
}

std::string network_name(const HttpBackend& backend) {
  v1::NetworkRecord network;
  if (const auto value = backend.snapshot()->get(ledger::key_of<v1::NetworkRecord>())) network.ParseFromString(*value);
  return network.network_name();
}

/// Returns a response without a body. Its headers give the result's block height and time and, where they apply, a
/// staleness warning, the goods that a filter omits and a link to the next page.
ApiResponse response_with_headers(const QueryResult& result, std::string_view content_type) {
  ApiResponse page{200, content_type, kCacheRevalidate, false, ""};
  page.headers = {{"Kimberlite-Height", std::to_string(result.height)}, {"Kimberlite-Time", result.time}};
  if (!result.stale_reason.empty()) page.headers.emplace_back(tables::kStaleHeader, result.stale_reason);
  if (!result.omits.empty()) page.headers.emplace_back("Kimberlite-Omits", result.omits);
  if (!result.next.empty()) page.headers.emplace_back("Link", "<" + result.next + ">; rel=\"next\"");
  return page;
}

/// Renders the result in the format that the query requests: CSV, JSON or HTML.
ApiResponse format_result(const HttpBackend& backend, const Query& query, const tables::Csv& csv,
                          const QueryResult& result) {
  ApiResponse page = response_with_headers(result, "application/json");
  if (is_csv(query)) {
    page.content_type = "text/csv; charset=utf-8";
    page.body = csv.header(result) + csv.rows(result);
  } else if (query.format == Format::kJson) {
    page.body = tables::to_json(result);
  } else {
    page.content_type = "text/html; charset=utf-8";
    page.policy = kPagePolicy;
    page.body = table_page(network_name(backend), query, result, prepare::has_confidential_values(*backend.snapshot()));
  }
  return page;
}

/// Returns an SQL expression that converts a date or a time to milliseconds since 1970. Times cannot be compared as
/// text, because whole seconds have no fraction.
std::string milliseconds_of(const std::string& column) {
  return "CAST(round((julianday(" + column + ") - 2440587.5) * 86400000) AS INTEGER)";
}

/// Returns the ledger's first moment, or its present time if the genesis time has not come yet.
Result<TimeMs> ledger_start(tables::Database& database) {
  TRY_ASSIGN(auto start, database.prepare("SELECT min(clock_ms, coalesce(" + milliseconds_of("began") + ", (SELECT " +
                                          milliseconds_of("at") +
                                          " FROM main.events ORDER BY log_index LIMIT 1), 0)) FROM tables, network"));
  TRY_ASSIGN(const bool found, start.step());
  return TimeMs{found ? start.number(0) : 0};
}

/// Converts rows of the view `today`, and gives each duty the time of its latest cause, or else `began`.
Result<std::vector<FeedDuty>> dated_duties(tables::Database& database, const QueryResult& result, TimeMs began) {
  TRY_ASSIGN(auto causes,
             database.prepare("SELECT coalesce(record, ''), about, max(ms) FROM tables, (SELECT *, " +
                              milliseconds_of("at") + " AS ms FROM duty_causes) WHERE ms <= clock_ms GROUP BY 1, 2"));
  std::map<std::pair<std::string, std::string>, std::int64_t> caused;
  auto more = causes.step();
  for (; more && *more; more = causes.step()) caused[{causes.text(0), causes.text(1)}] = causes.number(2);
  TRY(more);
  // `cert.record` names the printed number, and all later events name the id.
  TRY_ASSIGN(auto newest,
             database.prepare("SELECT max(" + milliseconds_of("at") + ") FROM events WHERE number IN (?, ?)"));
  std::vector<FeedDuty> duties;
  duties.reserve(result.rows.size());
  for (const auto& row : result.rows) {
    const auto cell = [&](std::string_view name) { return row.at(tables::column_index(result, name)).text; };
    FeedDuty& duty = duties.emplace_back(cell("participant"), cell("duty"), cell("about"), cell("due"), cell("partner"),
                                         cell("record"), cell("page"), cell("next"), began);
    duty.updated.value = std::max(began.value, caused[{duty.record, duty.about}]);
    if (!duty.record.empty()) continue;
    TRY(newest.bind(0, std::string_view(duty.about)).bind(1, printed_number_of(duty.about)).step());
    duty.updated.value = std::max(duty.updated.value, newest.number(0));
    newest.reset();
  }
  return duties;
}

/// Renders pending duties, the rows of the SQL view `today`, as an Atom feed.
Result<ApiResponse> feed_of(const HttpBackend& backend, tables::Database& database, const access::Reader& reader,
                            const Query& query, std::string stale_reason) {
  Query all = query;
  all.limit = tables::kAllRows;
  all.offset = 0;
  // The cursor keeps one snapshot open for all statements below.
  TRY_ASSIGN(auto rows, tables::open_rows_as(database, reader, all));
  TRY_ASSIGN(auto result, rows.next(kFeedDutiesMax));
  if (result.more)
    return fail(Reason::BAD_REQUEST, "participant",
                "a feed can have at most " + std::to_string(kFeedDutiesMax) + " duties",
                "Add a condition such as participant=BW.");
  TRY_ASSIGN(const TimeMs began, ledger_start(database));
  TRY_ASSIGN(auto duties, dated_duties(database, result, began));
  const auto snapshot = backend.snapshot();
  const facts::Audience audience = audience_of(backend, *snapshot, reader);
  facts::Assessor assessor(*snapshot, ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms), audience);
  FeedPage feed = atom_feed({network_name(backend), backend.chain_id, began}, query, std::move(duties),
                            [&](const std::string& id) { return assessor.of_id(id); });
  result.next = std::move(feed.next);
  result.stale_reason = std::move(stale_reason);
  ApiResponse page = response_with_headers(result, "application/atom+xml; charset=utf-8");
  page.body = std::move(feed.xml);
  if (audience.messages) page.cache_control = kCacheNoStore;
  return page;
}

/// Handles /v1/check: the verdict on a certificate, from the current state.
Result<ApiResponse> handle_check(const HttpBackend& backend, const access::Reader& reader, const Query& query) {
  TRY_ASSIGN(auto checked, check_certificate(backend, reader, query));
  const auto snapshot = backend.snapshot();
  checked.table.height = snapshot->tip().height.value;
  checked.table.time = format_time(ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms));
  ApiResponse response = format_result(backend, query, {}, checked.table);
  // An officer's response has the traders' messages, even if the log is public.
  if (reader.key) response.cache_control = kCacheNoStore;
  if (query.format != Format::kJson) return response;
  boost::json::value body = boost::json::parse(response.body);
  facts::add_to_json(checked.concerns, body.get_object());
  body.get_object()["changes"] = facts::changes_to_json(checked.changes.amended);
  body.get_object()["later_changes"] = facts::changes_to_json(checked.changes.later);
  response.body = boost::json::serialize(body);
  return response;
}

/// Returns the names of all participants and observers, for the spreadsheet format.
Result<tables::PartyNames> party_names(tables::Database& database) {
  tables::PartyNames names;
  for (const char* table : {"participants", "observers"}) {
    auto rows = tables::Rows::open(database, {.table = table, .limit = tables::kAllRows});
    TRY_ASSIGN(const auto all, rows ? rows->next(tables::kRowsMax) : std::unexpected(rows.error()));
    const auto place = [&](std::string_view name) { return tables::column_index(all, name); };
    for (const auto& row : all.rows) names[row.at(place("key")).text] = row.at(place("name")).text;
  }
  return names;
}

/// Returns true if the tables lack what the request waits for, and may have it soon.
bool is_worth_waiting(const TablesState& state, const TableWait& wait) {
  using enum TablesState::Phase;
  if (state.phase == kBuilding) return state.warning.empty();
  const bool lacks_block = state.height && state.height->value < wait.height;
  return lacks_block && (state.phase == kCurrent || (state.phase == kBehind && wait.is_required));
}

/// The parameter `wait_for` is a condition, so the query fails if it is not met. The header kWaitHeader is only a
/// preference.
TableWait requested_wait(const HttpBackend& backend, const Query& query, std::chrono::milliseconds preferred) {
  if (query.wait_for != 0 || preferred.count() == 0) return {query.wait_for};
  return {backend.snapshot()->tip().height.value, false, steady_clock::now() + preferred};
}

/// Renders the certificates that the query selects as a workbook.
Result<ApiResponse> workbook_response(TableDownload& file, WorkbookRequest request, std::string stale_reason) {
  // An error of the office's records must not be reported as damage to the tables.
  std::optional<Error> office_error;
  request.add_companies = [&](QueryResult& rows) {
    Result<void> named = file.companies ? file.companies->add_to(rows) : Result<void>();
    if (!named) office_error = named.error();
    return named;
  };
  auto workbook = certificate_workbook(*file.database, request);
  if (office_error) return error_response(office::error_for_user(*office_error));
  TRY(workbook);
  workbook->as_of.stale_reason = std::move(stale_reason);
  ApiResponse page = response_with_headers(workbook->as_of, registers::kXlsxMediaType);
  page.cache_control = kCacheNoStore;
  page.headers.emplace_back("Content-Disposition", "attachment; filename=\"certificates.xlsx\"");
  page.body = std::move(workbook->bytes);
  return page;
}

Result<ApiResponse> run_table_query(const HttpBackend& backend, const access::Reader& reader, const Query& query,
                                    const TableWait& wait) {
  TRY_ASSIGN(ReaderTables source, open_tables(backend, reader, wait, backend.refusals()));
  const Readiness readiness = backend.readiness();
  const std::string stale_reason = printable(readiness.ready ? source.stale_reason : readiness.why);
  if (query.format == Format::kAtom) return feed_of(backend, *source.database, reader, query, stale_reason);
  const auto file = std::make_shared<TableDownload>(std::move(source.database));
  if (query.format == Format::kSheet) {
    TRY_ASSIGN(auto names, party_names(*file->database));
    file->csv = tables::Csv(std::move(names));
  }
  // If the office's records are unreadable, the query still works without their names, and the node warns its operator.
  const tables::NameMatches matches = match_company_names(backend, reader, query).value_or(tables::NameMatches{});
  file->companies = CompanyColumns::open(backend, reader, query).value_or(std::nullopt);
  if (query.format == Format::kXlsx) {
    // The folder of the tables already holds the decrypted prices, and is writable in the service's sandbox.
    const std::filesystem::path folder = backend.tables().file.parent_path();
    return workbook_response(*file, {.reader = reader, .query = query, .matches = matches, .scratch_folder = folder},
                             stale_reason);
  }
  TRY_ASSIGN(file->rows, tables::open_rows_as(*file->database, reader, query, matches));
  const bool whole = query.limit == tables::kAllRows;
  TRY_ASSIGN(QueryResult result, whole ? file->rows->next(kChunkRows) : file->rows->page());
  result.stale_reason = stale_reason;
  if (const auto named = file->companies ? file->companies->add_to(result) : Result<void>(); !named)
    return error_response(office::error_for_user(named.error()));
  ApiResponse page = format_result(backend, query, file->csv, result);
  if (file->companies || !matches.participant.empty()) page.cache_control = kCacheNoStore;
  if (whole && result.more) page.next_chunk = [file] { return next_csv_chunk(*file); };
  return page;
}

}  // namespace

Result<ReaderTables> open_tables(const HttpBackend& backend, const access::Reader& reader, const TableWait& wait,
                                 const std::filesystem::path& refusals) {
  TablesState ordinary;
  TablesState opened;
  for (;; std::this_thread::sleep_for(kHeightPollInterval)) {
    ordinary = backend.tables();
    if (access::may_open_values(reader) || reader.is_local_trader) opened = backend.opened_tables();
    const bool waits = is_worth_waiting(ordinary, wait) || is_worth_waiting(opened, wait);
    if (!waits || steady_clock::now() > wait.deadline) break;
  }
  // A query does not fail for want of decrypted values.
  if (!opened.height && !std::exchange(opened.file, {}).empty()) opened.why += ", so values are shown as confidential";
  const std::string& why = ordinary.why.empty() ? opened.why : ordinary.why;
  const Height height = (opened.height ? std::min(ordinary.height, opened.height) : ordinary.height).value_or(Height{});
  if (wait.is_required && height.value < wait.height)
    return fail(Reason::UNAVAILABLE, "wait_for",
                absl::StrCat("the query tables are at block ", height.value, " and have not yet reached block ",
                             wait.height, why.empty() ? "" : ": ", why));
  if (!ordinary.height) return fail(Reason::STORE_IO, "tables", why, kTablesRemedy);
  TRY_ASSIGN(auto database, backend.table_connections->borrow(ordinary.file, refusals, reader, opened.file));
  return ReaderTables{std::move(database), why};
}

Error table_error(const HttpBackend& backend, const Error& why) {
  const bool is_unreadable = why.reason == Reason::STORE_IO && why.field != "tables";
  if (!is_unreadable && why.reason != Reason::STORE_CORRUPT) return why;
  backend.report_table_error(why);
  return {why.reason, "tables", "the node cannot read its query tables, because " + runtime::public_cause(why),
          kTablesRemedy};
}

bool waits_for_height(const ApiRequest& request) {
  const auto query = tables::parse_query(request.target);
  return query && query->wait_for != 0;
}

Result<ApiResponse> handle_table_query(const HttpBackend& backend, const ApiRequest& request) {
  static CheckRateLimiter rate_limiter;
  TRY_ASSIGN(const auto query, tables::parse_query(std::string_view(request.target).substr(kApiPrefix.size())));
  if (query.format == Format::kAtom && query.table != "today")
    return fail(Reason::BAD_REQUEST, "format", "only the table \"today\" is available as an Atom feed",
                "Request /v1/today?format=atom, or choose another format.");
  if (query.format == Format::kAtom && query.sums)
    return fail(Reason::BAD_REQUEST, "sums", "a feed lists duties, not totals",
                "Remove sums, or choose another format.");
  const auto check_access = [&](const access::Reader& reader) { return tables::may_query(reader, query); };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  const bool is_outsider = reader.scope == access::AccessScope::kOpenRecords ||
                           reader.scope == access::AccessScope::kOwnApplication ||
                           reader.scope == access::AccessScope::kOwnKeys;
  if (is_outsider && query.table == tables::kCheck &&
      !rate_limiter.try_acquire(client_address(request.caller.address, request.forwarded_for)))
    return fail(Reason::OVERLOADED, "number", "your address has exceeded the rate limit for certificate checks",
                "Wait a few seconds, or sign in with a key.");
  if (query.table == tables::kCheck && query.format != Format::kXlsx) return handle_check(backend, reader, query);
  const TableWait wait = requested_wait(backend, query, std::chrono::milliseconds(request.table_wait_ms));
  auto response = run_table_query(backend, reader, query, wait);
  if (!response) return error_response(table_error(backend, response.error()));
  if (response->status == 200 && query.format != Format::kAtom && tables::omits_concerns(query.table))
    response->headers.emplace_back("Kimberlite-Concerns", "omitted");
  // The conditions are not logged, because they can hold a price or a name.
  if (response->status == 200 && (is_csv(query) || query.format == Format::kXlsx))
    log_download(backend, reader, query.table + (is_csv(query) ? ".csv" : ".xlsx"));
  return response;
}

}  // namespace kimberlite::api
