// Measures the queries of `kimberlite trace` for a certificate with many ancestors, on a small and on a large ledger.
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/tables/connection_pool.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/row_filter.h"
#include "proto/base/assert.h"
#include "tests/bench/studies.h"
#include "tests/unit/tables/handmade_facts.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::bench {
namespace {

constexpr int kTraceRepeats = 11;
constexpr double kTraceTargetMs = 100;
constexpr std::size_t kTracedLevels = 10;
constexpr std::size_t kTracedPerLevel = 100;
/// The traced certificate draws 3.00 ct from each certificate of the last level.
constexpr std::int64_t kTracedCenticarats = 300 * kTracedPerLevel;

/// The ancestors are spread evenly over the ledger, so that few of them share a page. Those of the first level are
/// production, half of them with an export note, and each of the others draws on three of the level before. Among the
/// remaining certificates, every second one is a re-export, and every tenth has an export note.
constexpr const char* kTraceLedgerSql = R"(
CREATE TEMP TABLE plan AS
WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < {size})
SELECT i, printf('%s-%07d', code, i) AS number, code, ancestor, ancestor / {width} AS level,
       iif(ancestor IS NULL, i % 2 = 0 OR i % {step} = 1, ancestor < {width}) AS is_mined
FROM (SELECT i, char(65 + i * 45 / {size} / 9, 65 + i * 45 / {size} % 9) AS code,
             iif(i % {step} = 0 AND i / {step} <= {ancestors}, i / {step} * 383 % ({ancestors} + 1), NULL) AS ancestor
      FROM n);
CREATE TEMP TABLE traced AS SELECT * FROM plan WHERE ancestor IS NOT NULL;
INSERT INTO certificates (key, number, state, exporter, importer, issuing_body, receiving_body, exporter_trader,
  importer_trader, basis, origin, unknown_origin, vouched_by, presented_twice, private_digest, issue_date, expiry_date,
  issued, shipped, arrived, received, parcels, weight_centicarats, value_cents, received_centicarats,
  received_value_cents, drawn_centicarats)
SELECT number, number, 'confirmed', code, char(65 + i % 5, 65 + i % 9), code || '-OFFICE', 'OFFICE', 'T' || (i % 97),
  'T' || (i % 89), iif(is_mined, 'production', 'reexport'), iif(is_mined, code, NULL), 0, 'exporter', 0,
  printf('%064d', i), '2007-01-01', '2007-03-01', at, at, at, at, 1, weight, 9000000, weight, 9000000, 0
FROM (SELECT *, strftime('%Y-%m-%dT%H:%M:%SZ', 1167609600 + i * 30, 'unixepoch') AS at,
             iif(ancestor = {ancestors}, {weight}, 900) AS weight FROM plan);
INSERT INTO certificates_origins SELECT number, 0, code FROM plan WHERE is_mined OR ancestor IS NULL;
INSERT INTO certificates_sources
SELECT number, 0, printf('%s-%07d', char(65 + (i - 1) * 45 / {size} / 9, 65 + (i - 1) * 45 / {size} % 9), i - 1), 900
FROM plan WHERE ancestor IS NULL AND NOT is_mined;
INSERT INTO certificates_sources
SELECT number, entry, source, iif(is_traced, 300, CASE shift WHEN 0 THEN 200 WHEN 1 THEN 300 ELSE 400 END) FROM (
  SELECT c.number, s.ancestor AS entry, s.number AS source, c.ancestor = {ancestors} AS is_traced,
         (s.ancestor + {width} - c.ancestor % {width}) % {width} AS shift
  FROM traced c JOIN traced s ON s.level = c.level - 1)
WHERE is_traced OR shift IN (0, 1, 37);
INSERT INTO certificates_origins
SELECT number, row_number() OVER (PARTITION BY number ORDER BY origin) - 1, origin FROM (
  WITH RECURSIVE sets(number, origin) AS (
    SELECT number, code FROM traced WHERE is_mined
    UNION SELECT key, origin FROM sets JOIN (SELECT s.key, s.number AS source FROM traced t
      CROSS JOIN certificates_sources s ON s.key = t.number LIMIT -1) ON source = sets.number)
  SELECT * FROM sets WHERE number NOT IN (SELECT number FROM traced WHERE is_mined));
CREATE TEMP TABLE noted AS
SELECT number, code FROM plan WHERE is_mined AND iif(ancestor IS NULL, i % 10 = 2, ancestor % 2 = 0);
INSERT INTO licences (key, kind, holder, area) SELECT DISTINCT code || '-L', 'mine', 'M', code || '-ZONE' FROM noted;
INSERT INTO export_notes_sources SELECT number, 0, 'B' || number, 900 FROM noted;
INSERT INTO trade_notes_sources SELECT 'B' || number, 0, 'P' || number, 900 FROM noted;
INSERT INTO trade_notes (key, kind, licence, holder, weight_centicarats)
SELECT 'B' || number, 'purchase', code || '-L', 'M', 900 FROM noted
UNION ALL SELECT 'P' || number, 'production', code || '-L', 'M', 900 FROM noted;
)";

void must_run(tables::Database& database, const std::string& sql) {
  const Result<void> done = database.run(sql);
  KIMBERLITE_ASSERT(done, done ? "" : done.error().to_string());
}

/// Writes the tables of a ledger with `size` certificates, and returns the number of the certificate to trace.
std::string fill_trace_tables(const std::filesystem::path& file, std::size_t size) {
  constexpr std::size_t kAncestors = kTracedLevels * kTracedPerLevel;
  auto made = tables::LedgerTables::open(file, Digest());
  KIMBERLITE_ASSERT(made && made->close(), "empty tables can be created");
  auto database = tables::Database::open(file, tables::Database::Mode::kWrite).value();
  must_run(database, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -262144; BEGIN");
  for (const tables::SchemaObject& object : tables::expected_schema())
    if (object.kind == "trigger" || object.kind == "index")
      must_run(database, "DROP " + object.kind + " " + object.name);
  {
    const tables::HandmadeFacts facts(database);
    must_run(database, absl::StrReplaceAll(kTraceLedgerSql, {{"{size}", std::to_string(size)},
                                                             {"{step}", std::to_string(size / (kAncestors + 1))},
                                                             {"{ancestors}", std::to_string(kAncestors)},
                                                             {"{width}", std::to_string(kTracedPerLevel)},
                                                             {"{weight}", std::to_string(kTracedCenticarats)}}));
  }
  KIMBERLITE_ASSERT(tables::apply_schema(database, tables::expected_schema()), "the indexes can be built");
  must_run(database, "COMMIT; PRAGMA journal_mode = WAL");
  auto last = database.prepare("SELECT number FROM traced ORDER BY ancestor DESC LIMIT 1").value();
  KIMBERLITE_ASSERT(last.step().value(), "the ledger has a certificate to trace");
  return last.text(0);
}

/// Runs one request like the node's HTTP handler, from parsing the URL to writing the JSON.
tables::QueryResult request_table(tables::ConnectionPool& pool, const std::filesystem::path& file,
                                  const access::Reader& reader, const std::string& target) {
  const auto database = pool.borrow(file, {}, reader).value();
  auto rows = tables::open_rows_as(*database, reader, tables::parse_query(target).value());
  auto page = rows ? rows->page() : std::unexpected(rows.error());
  KIMBERLITE_ASSERT(page && !page->rows.empty() && !tables::to_json(*page).empty(),
                    page ? target : page.error().to_string());
  return *std::move(page);
}

/// Returns true if each kind of share adds up to the weight, and the exporters vouch for all of it.
bool shares_are_complete(const tables::QueryResult& shares) {
  const auto column = [&](const char* name) {
    return std::ranges::find(shares.columns, name) - shares.columns.begin();
  };
  std::map<std::string, std::int64_t> totals;
  for (const auto& row : shares.rows) {
    const std::string& kind = row[column("kind")].text;
    totals[kind == "voucher" ? row[column("name")].text : kind] += std::stoll(row[column("centicarats")].text);
  }
  return totals == std::map<std::string, std::int64_t>{
                       {"origin", kTracedCenticarats}, {"exporter", kTracedCenticarats}, {"zone", kTracedCenticarats}};
}

struct TraceCase {
  const char* label;
  std::vector<std::string> tables;
  access::Reader reader{access::AccessScope::kEverything};
  bool opens_connection = false;
};

double time_trace_ms(const TraceCase& each, tables::ConnectionPool& pool, const std::filesystem::path& file,
                     const std::string& number) {
  if (each.opens_connection) pool = tables::ConnectionPool();
  const std::string condition = "?number=" + number;
  const auto begin = std::chrono::steady_clock::now();
  for (const std::string& table : each.tables) request_table(pool, file, each.reader, table + condition);
  return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace

bool study_trace(const TraceStudy& study, ReportText& text) {
  const test::TemporaryFolder folder;
  const std::filesystem::path files[] = {folder.path() / "small", folder.path() / "large"};
  const auto begin = std::chrono::steady_clock::now();
  const std::string numbers[] = {fill_trace_tables(files[0], kTraceLedgerMin),
                                 fill_trace_tables(files[1], study.certificates)};
  text.line("\nThe traced certificate has %zu ancestors in %zu levels. Most of them draw on three sources.",
            kTracedLevels * kTracedPerLevel, kTracedLevels);
  text.line("SQL filled the tables in %.0f s (%ju MB), with all indexes, but without a log, events or totals.",
            std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count(),
            std::filesystem::file_size(files[1]) / 1'000'000);
  text.line(
      "Each time is the median of %d runs, from URL to JSON, without the socket. The files are in the page cache.",
      kTraceRepeats);
  text.line("`trace` returns its first %zu rows. The target for all three tables is %.0f ms.", tables::kRowsMax,
            kTraceTargetMs);
  text.line("\n| response time in ms | %zu certificates | %zu certificates | ratio |", kTraceLedgerMin,
            study.certificates);
  text.line("|---|---:|---:|---:|");
  const std::vector<std::string> all{"trace", "shares", "mining_trace"};
  const TraceCase cases[] = {
      {"`trace`", {"trace"}},
      {"`shares`", {"shares"}},
      {"`mining_trace`", {"mining_trace"}},
      {"all three, as `kimberlite trace` requests them", all},
      {.label = "all three, on a new database connection", .tables = all, .opens_connection = true},
      {"all three, for an observer", all, {access::AccessScope::kWithoutDollars, "WDC"}},
  };
  tables::ConnectionPool pools[2];
  for (const TraceCase& each : cases) {
    std::vector<double> times[2];
    // The sizes take turns, so that other load on the machine affects both alike.
    for (int run = 0; run < kTraceRepeats; ++run)
      for (const std::size_t size : {0U, 1U})
        times[size].push_back(time_trace_ms(each, pools[size], files[size], numbers[size]));
    for (std::vector<double>& of_size : times) std::ranges::sort(of_size);
    const double small = times[0][kTraceRepeats / 2];
    const double large = times[1][kTraceRepeats / 2];
    text.line("| %s | %.1f | %.1f | %.2f |", each.label, small, large, large / small);
  }
  return shares_are_complete(request_table(pools[1], files[1], cases[0].reader, "shares?number=" + numbers[1]));
}

}  // namespace kimberlite::bench
