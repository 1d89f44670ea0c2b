#include "node/tables/refusals.h"

#include <string>
#include <system_error>

#include <absl/strings/str_replace.h>

#include "kimberlite/v1/envelope.pb.h"
#include "node/tables/sql_shorthands.h"
#include "proto/base/civil_time.h"
#include "proto/base/reason.h"
#include "proto/messages/event.h"

namespace kimberlite::tables {
namespace {

constexpr const char* kOwnTable =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"
    "CREATE TABLE IF NOT EXISTS refusals (place INTEGER PRIMARY KEY, at TEXT, party TEXT, public_key TEXT, action "
    "TEXT, "
    "number TEXT, reason TEXT, envelope_id TEXT UNIQUE)";

/// The temporary views over this node's refusals. Anomaly indicator A11 counts attempts to reuse a certificate number,
/// and A12 counts attempts to confirm a receipt twice. A24 detects bursts of refusals, with the same SQL that the view
/// `a24` applies to incidents.
constexpr const char* kOwnViews =
    "CREATE TEMP VIEW refusals AS SELECT at, party, public_key, action, number, reason, envelope_id FROM seen.refusals;"
    "CREATE TEMP VIEW refusals_odd AS "
    "WITH dated AS (SELECT *, quarter_of(at) AS quarter FROM seen.refusals) "
    "SELECT 'A11' AS indicator, substr(number, 1, instr(number, '-') - 1) AS subject, quarter AS period,"
    "       'numbers_used_again' AS quantity, CAST(count(*) AS TEXT) AS value, group_concat(DISTINCT number) AS detail "
    "FROM dated WHERE reason = 'DUPLICATE_NUMBER' GROUP BY 2, 3 "
    "UNION ALL "
    "SELECT 'A12', party, quarter, 'receipts_confirmed_again', CAST(count(*) AS TEXT), group_concat(DISTINCT number) "
    "FROM dated WHERE reason = 'ALREADY_CONFIRMED' GROUP BY party, quarter "
    "UNION ALL SELECT indicator, subject, period, 'refusals_by_chance', value, replace(detail, 'incidents', "
    "'refusals') "
    "FROM refusals_a24";

}  // namespace

Result<Refusals> Refusals::open(const std::filesystem::path& file) {
  TRY_ASSIGN(auto database, Database::open(file, Database::Mode::kWrite));
  TRY(database.run(kOwnTable));
  return Refusals(std::move(database));
}

Result<void> Refusals::add(const std::vector<RefusedEvent>& refused) {
  TRY_ASSIGN(auto insert, database_.prepare("INSERT OR IGNORE INTO refusals (at, party, public_key, action, number, "
                                            "reason, envelope_id) VALUES (?, ?, ?, ?, "
                                            "?, "
                                            "?, ?)"));
  Result<void> done = database_.run("BEGIN");
  for (const RefusedEvent& one : refused) {
    const v1::Envelope& envelope = one.envelope->envelope();
    const v1::Event& event = envelope.events(static_cast<int>(one.position) % envelope.events_size());
    insert.bind(0, format_time(one.at)).bind(1, envelope.participant()).bind(2, one.envelope->key().hex());
    insert.bind(3, event_name(event)).bind(4, event_certificate_number(event)).bind(5, reason_name(one.reason));
    insert.bind(6, one.envelope->id().hex());
    if (done) done = insert.run();
  }
  if (done)
    done = database_.run("DELETE FROM refusals WHERE place <= (SELECT max(place) FROM refusals) - " +
                         std::to_string(kRefusalsKept) + "; COMMIT");
  if (!done) (void)database_.run("ROLLBACK");
  return done;
}

Result<bool> add_refusals(Database& ledger, const std::filesystem::path& file) {
  std::error_code none;
  if (!std::filesystem::exists(file, none)) return false;
  TRY(ledger.attach(file, "seen"));
  // The view `a24` or the table `refusals` may be missing, if the writer has not created it yet or an older release
  // wrote the file.
  TRY_ASSIGN(auto a24, ledger.prepare("SELECT sql FROM main.sqlite_schema WHERE name = 'a24' AND EXISTS (SELECT 1 FROM "
                                      "seen.sqlite_schema WHERE name = "
                                      "'refusals')"));
  TRY_ASSIGN(const auto found, a24.step());
  if (!found) return false;
  constexpr std::string_view kCreate = "CREATE VIEW a24";
  // Make a copy of `a24` that reads the refusals, by replacing the table name in its SQL text. Shadowing
  // `incidents_reports` with a temporary view instead would hide that table from all other queries.
  const std::string bursts =
      "CREATE TEMP VIEW refusals_a24" +
      absl::StrReplaceAll(a24.text(0).substr(kCreate.size()),
                          {{"incidents_reports", "(SELECT party AS reporter, at FROM seen.refusals)"}});
  TRY(ledger.run(bursts + ";" + expand_shorthands(kOwnViews)));
  return true;
}

}  // namespace kimberlite::tables
