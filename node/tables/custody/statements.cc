#include "node/tables/custody/statements.h"

#include <absl/strings/str_replace.h>

#include "node/custody/step.h"

namespace kimberlite::tables {
namespace {

/// Defines `records` and `opening_lots`: the certificates and lots, each with its origins in the column `listed`.
constexpr const char* kRecordsWithOriginSets = R"(
records AS NOT MATERIALIZED (
  SELECT *, (SELECT group_concat(value, '; ') FROM certificates_origins o WHERE o.key = certificates.key) AS listed
    {absent_from_certificates}
  FROM certificates),
opening_lots AS NOT MATERIALIZED (
  SELECT *, (SELECT group_concat(value, '; ') FROM lots_origins o WHERE o.key = lots.key) AS listed {absent_from_lots}
  FROM lots))";

/// The same for a file that an older release wrote, such as an auditor's.
constexpr const char* kRecordsWithoutOriginSets = R"(
records AS NOT MATERIALIZED (
  SELECT *, NULL AS listed, 0 AS unknown_origin, NULL AS vouched_by, NULL AS receipt_vouched_by,
         0 AS presented_twice, NULL AS printed_number, NULL AS contest_at {absent_from_certificates}
  FROM certificates),
opening_lots AS NOT MATERIALIZED (SELECT *, NULL AS listed, 0 AS unknown_origin {absent_from_lots} FROM lots))";

/// Stand in for the columns of rules version 5, which a file of release 0.4.0 or earlier lacks.
constexpr const char* kAbsentFromCertificates = ", 0 AS allocated, 0 AS written_off_centicarats, NULL AS ban_exception";
constexpr const char* kAbsentFromLots = ", 0 AS written_off_centicarats, NULL AS added, NULL AS motion, NULL AS cause";
/// The same for rules version 6 and release 0.5.0.
constexpr const char* kAbsentMinedPart = "0, NULL";

constexpr const char* kStepJoins =
    "LEFT JOIN records c ON c.key = steps.number LEFT JOIN opening_lots l ON l.key = steps.number";

/// As in ledger::origins_of(), a record without an origin and without a list is of unknown origin.
constexpr const char* kStepOrigins = R"(
  iif(coalesce(c.key, l.key) IS NULL, NULL,
      coalesce(c.origin, l.origin,
               coalesce(c.listed, l.listed) || iif(coalesce(c.unknown_origin, l.unknown_origin), '; unknown', ''),
               'unknown')))";

constexpr const char* kStepVoucher = R"(
  CASE WHEN c.key IS NOT NULL THEN coalesce(c.vouched_by, 'exporter') WHEN l.key IS NOT NULL THEN 'opening_stock' END)";

constexpr const char* kStepReceiptVoucher = "iif(c.received IS NULL, NULL, coalesce(c.receipt_vouched_by, 'importer'))";

// UNION removes duplicates. With UNION ALL, the number of paths through mixed parcels would grow exponentially.
// Negative depths are sources, and positive depths are re-exports. The steps are sorted before their records are read,
// so that a page reads only its own. Without LIMIT, SQLite would ignore that ORDER BY. `crossed` is true
// if the path has an allocation.
constexpr const char* kTraceTemplate = R"(
WITH RECURSIVE {records},
same(number) AS (
  SELECT ?1
  UNION SELECT replaced_by FROM same CROSS JOIN certificates c ON c.key = same.number WHERE replaced_by IS NOT NULL
  LIMIT 1 + {replacements}),
came(depth, number, crossed) AS (
  SELECT 0, number, 0 FROM same
  UNION SELECT depth - 1, draws.source, crossed OR {allocated} FROM came CROSS JOIN draws ON draws.number = came.number
  WHERE depth - 1 > -{depth}),
went(depth, number, crossed) AS (
  SELECT 0, number, 0 FROM same
  UNION SELECT depth + 1, draws.number, crossed OR {allocated} FROM went CROSS JOIN draws ON draws.source = went.number
  WHERE depth + 1 < {depth}),
steps(depth, number, centicarats, crossed) AS (
  SELECT depth - 1, draws.source, draws.centicarats, max(crossed OR {allocated})
  FROM came CROSS JOIN draws ON draws.number = came.number GROUP BY 1, 2, 3
  UNION SELECT 0, number, NULL, 0 FROM same
  UNION SELECT depth + 1, draws.number, draws.centicarats, max(crossed OR {allocated})
  FROM went CROSS JOIN draws ON draws.source = went.number GROUP BY 1, 2, 3
  ORDER BY 1, 2, 3 LIMIT -1)
SELECT CASE WHEN depth < 0 THEN 'came from' WHEN depth > 0 THEN 'went to' WHEN steps.number = ?1 THEN 'this one'
            ELSE 'replaced by' END AS way,
  depth, steps.number, steps.centicarats AS drawn_centicarats, c.state, c.exporter, c.importer, c.origin,
  c.weight_centicarats, c.received_centicarats,
  iif(l.written_off_centicarats, l.drawn_centicarats, c.drawn_centicarats) AS drawn_since_centicarats,
  c.printed_number, {origins} AS origins, {voucher} AS vouched_by,
  {receipt_voucher} AS receipt_vouched_by,
  iif(c.key IS NULL, NULL, c.contest_at IS NOT NULL) AS contested, c.presented_twice, c.replaces,
  CASE depth WHEN -{depth} THEN EXISTS (SELECT 1 FROM draws WHERE draws.number = steps.number)
             WHEN {depth} THEN EXISTS (SELECT 1 FROM draws WHERE draws.source = steps.number) ELSE 0 END AS continues,
  nullif(crossed, 0) AS allocated, iif(c.allocated AND c.replaced_by IS NULL, 1, NULL) AS sources_allocated,
  nullif({written_off}, 0) AS written_off_centicarats,
  {stocked} - coalesce(c.drawn_centicarats, l.drawn_centicarats) - nullif({written_off}, 0) AS left_centicarats,
  l.added, l.motion, l.cause, c.ban_exception
FROM steps {joins})";

constexpr const char* kGoodsTemplate = R"(
WITH {records},
steps(number) AS (SELECT value FROM json_each(?1))
SELECT steps.number, iif(?2 OR c.allocated OR c.basis IS NOT 'reexport', {origins}, NULL), {voucher},
  coalesce(c.weight_centicarats, l.weight_centicarats), coalesce(c.drawn_centicarats, l.drawn_centicarats),
  c.basis, c.zone, c.replaces, c.replaced_by,
  (SELECT group_concat(s.number || ' ' || s.weight_centicarats, ' ') FROM certificates_sources s
   WHERE s.key = steps.number),
  l.holder, c.state, c.exporter, c.importer, c.issue_date, c.printed_number, {receipt_voucher},
  c.contest_at IS NOT NULL, c.presented_twice, c.allocated AND c.replaced_by IS NULL, {written_off}, {stocked},
  l.added, l.motion, l.cause, c.ban_exception, {mined_part}
FROM steps {joins})";

std::string fill_template(Database& database, const char* sql) {
  const bool has_origin_sets = database.prepare("SELECT 1 FROM certificates_origins").has_value();
  const bool has_allocations = database.prepare("SELECT allocated FROM certificates").has_value();
  const bool has_added_lots = database.prepare("SELECT added FROM lots").has_value();
  const bool has_mined_parts = database.prepare("SELECT mined_origin FROM certificates").has_value();
  const std::string records =
      absl::StrReplaceAll(has_origin_sets ? kRecordsWithOriginSets : kRecordsWithoutOriginSets,
                          {{"{absent_from_certificates}", has_allocations ? "" : kAbsentFromCertificates},
                           {"{absent_from_lots}", has_added_lots ? "" : kAbsentFromLots}});
  return absl::StrReplaceAll(
      sql, {{"{records}", records},
            {"{allocated}", has_allocations ? "draws.allocated" : "0"},
            {"{mined_part}", has_mined_parts ? "c.mined_centicarats, c.mined_origin" : kAbsentMinedPart},
            {"{written_off}", "coalesce(c.written_off_centicarats, l.written_off_centicarats)"},
            {"{stocked}", "coalesce(c.received_centicarats, l.weight_centicarats)"},
            {"{origins}", kStepOrigins},
            {"{voucher}", kStepVoucher},
            {"{receipt_voucher}", kStepReceiptVoucher},
            {"{joins}", kStepJoins},
            {"{depth}", std::to_string(kTraceDepthMax)},
            {"{replacements}", std::to_string(custody::kReplacementsMax)}});
}

}  // namespace

std::string trace_sql(Database& database) {
  return fill_template(database, kTraceTemplate);
}

std::string goods_sql(Database& database) {
  return fill_template(database, kGoodsTemplate);
}

}  // namespace kimberlite::tables
