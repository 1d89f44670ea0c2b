// Measures query times on the SQL tables at several sizes.
#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "node/tables/ledger_tables.h"
#include "node/tables/rows.h"
#include "proto/base/assert.h"
#include "tests/bench/studies.h"
#include "tests/unit/tables/handmade_facts.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::bench {
namespace {

constexpr int kRepeats = 5;

/// Typical queries of users and of the web console, as {report label, query}.
constexpr const char* kTableQueries[][2] = {
    {"a participant's pending tasks", "today?participant=AH&order=due"},
    {"its imports since yesterday", "certificates?importer=AH&received.from=2007-12-26&limit=1000"},
    {"a page of its certificates", "certificates?exporter=AH&issued.from=2007-03-01&order=-issued"},
    {"a certificate by its number", "certificates?number=AH-0000007"},
    {"the trace of a certificate", "trace?number=AH-0000007"},
    {"its newest number", "certificates?exporter=AH&order=-number&limit=1"},
    {"its receipts available for re-export", "certificates?importer=AH&state=confirmed&order=-received&limit=300"},
    {"parcels in transit to a trader", "certificates?importer=AH&importer_trader=T1&order=-issued&limit=500"},
    {"a participant's year of trade", "flows?participant=AH&year=2007"},
    {"all exports by quarter", "flows?flow=export&limit=1000&order=quarter"},
    {"a participant's yearbook", "yearbook?participant=AH&year=2007"},
    {"the summary of all participants", "summary?year=2007"},
    {"all anomalies", "anomalies?limit=1000"},
    {"anomalies between two participants", "anomalies?subject=AH/AE"},
};

/// Drops the triggers before a bulk load. The aggregates that they maintain are recomputed afterwards.
void drop_triggers(tables::Database& database) {
  auto names = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'trigger'");
  std::string statements;
  for (auto more = names->step(); more && *more; more = names->step())
    statements += "DROP TRIGGER IF EXISTS " + names->text(0) + ";";
  names->reset();
  KIMBERLITE_ASSERT(database.run(statements), "triggers can be dropped");
}

/// Inserts a year of certificates of 45 participants. One in a hundred is in transit, and every second one re-exports
/// from an earlier certificate.
void fill(tables::Database& database, std::size_t certificates) {
  const std::string numbers = "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < " +
                              std::to_string(certificates) + ") ";
  const auto party = [](const std::string& i) { return "char(65 + " + i + " % 45 / 9, 65 + " + i + " % 9)"; };
  const auto number = [&](const std::string& i) { return party(i) + " || printf('-%07d', " + i + " / 45)"; };
  const std::string day = "datetime('2007-01-01', (i / 45 % 360) || ' days'";
  const Result<void> filled = database.run(
      "PRAGMA synchronous = OFF; BEGIN; UPDATE tables SET clock = '2008-01-31T00:00:00Z', clock_ms = 1201737600000, "
      "height = 1;"
      "INSERT INTO network(key, parameters_confirmation_clock_days) VALUES ('network', 30);"
      "INSERT INTO participants(key, code, name) WITH RECURSIVE p(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM p "
      "WHERE i < 44) SELECT " +
      party("i") + ", " + party("i") +
      ", 'Country ' || i FROM p;"
      "INSERT INTO certificates(key, number, state, exporter, importer, importer_trader, basis, issued, shipped, "
      "received, "
      "weight_centicarats, "
      "value_cents, received_centicarats, received_value_cents, drawn_centicarats) " +
      numbers + "SELECT " + number("i") + ", " + number("i") + ", iif(i % 101 = 0, 'shipped', 'confirmed'), " +
      party("i") + ", " + party("(i * 7)") + ", 'T' || (i % 9), 'production', " + day + "), " + day +
      ", '1 day'), iif(i % 101 = 0, NULL, " + day +
      ", '9 days')), 100000 + i % 977, 9000000, 100000 + i % 977, 9000000, 0 FROM n;"
      "INSERT INTO certificates_hs(key, entry, hs, weight_centicarats, value_cents) " +
      numbers + "SELECT " + number("i") +
      ", 0, '710231', 100000 + i % 977, 9000000 FROM n;"
      "INSERT INTO certificates_sources(key, entry, number, weight_centicarats) " +
      numbers + "SELECT " + number("i") + ", 0, " + number("(i - 45)") +
      ", 100000 FROM n WHERE i >= 45 AND i % 2 = 1; COMMIT;"
      "PRAGMA optimize");
  KIMBERLITE_ASSERT(filled, filled ? "" : filled.error().to_string());
}

/// Returns the median time to open the database and run the query, in milliseconds.
double median_query_ms(const std::filesystem::path& file, const std::string& target) {
  std::vector<double> times;
  for (int i = 0; i < kRepeats; ++i) {
    const auto begin = std::chrono::steady_clock::now();
    auto database = tables::Database::open(file, tables::Database::Mode::kRead);
    const auto result = tables::run_query(*database, *tables::parse_query(target));
    times.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count());
    KIMBERLITE_ASSERT(result && !result->rows.empty(), target);
  }
  std::ranges::sort(times);
  return times[kRepeats / 2];
}

}  // namespace

bool study_tables(const TablesStudy& study, ReportText& text) {
  test::TemporaryFolder folder;
  std::vector<std::filesystem::path> files;
  std::string header = "\n| response time in ms |";
  std::string rule = "|---|";
  for (const std::size_t certificates : study.certificates) {
    files.push_back(folder.path() / std::to_string(certificates));
    auto made = tables::LedgerTables::open(files.back(), Digest());
    KIMBERLITE_ASSERT(made && made->close(), "empty tables can be created");
    {
      auto database = tables::Database::open(files.back(), tables::Database::Mode::kWrite);
      drop_triggers(*database);
      const tables::HandmadeFacts facts(*database);
      fill(*database, certificates);
    }
    auto counted = tables::LedgerTables::open_and_migrate(files.back(), Digest(), [] { return false; });
    KIMBERLITE_ASSERT(counted && counted->close(), "the totals that triggers maintain can be recomputed");
    header += " " + std::to_string(certificates) + " certificates |";
    rule += "---:|";
  }
  text.line("%s", header.c_str());
  text.line("%s", rule.c_str());
  for (const auto& [name, target] : kTableQueries) {
    std::string row = "| " + std::string(name) + " |";
    for (const auto& file : files) {
      char cell[32];
      std::snprintf(cell, sizeof cell, " %.1f |", median_query_ms(file, target));
      row += cell;
    }
    text.line("%s", row.c_str());
  }
  return true;
}

}  // namespace kimberlite::bench
