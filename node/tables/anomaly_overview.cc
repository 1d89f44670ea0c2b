#include "node/tables/anomaly_overview.h"

#include <absl/strings/substitute.h>

#include <algorithm>

namespace kimberlite::tables {
namespace {

/// $0 selects the rows, and $1 is true if round trips are listed by partner and quarter. For all participants, these
/// would fill a page alone. With min(), SQLite takes `level` from the group's most severe row.
constexpr char kOverviewSql[] = R"(
WITH found AS MATERIALIZED (
  SELECT a.*, row_number() OVER () AS place, CASE level WHEN 'urgent' THEN 0 WHEN 'ask' THEN 1 ELSE 2 END AS rank,
         iif(quantity = 'banned_write_off_carats', 'banned_write_offs', group_name) AS item,
         iif($1 AND indicator = 'A20', (SELECT exporter FROM certificates WHERE key = last_number), NULL) AS partner
  FROM (SELECT * $0) a CROSS JOIN indicators USING (indicator)
), items AS MATERIALIZED (
  SELECT *, min(rank), count(*) AS cases, group_concat(DISTINCT indicator) AS members, total(value) AS carats
  FROM found GROUP BY coalesce(item, place), partner || subject || period
)
SELECT indicator, subject, period, quantity, value, detail, level, observed, baseline, sample_size, missing_carats,
       first_number, last_number
FROM (
  SELECT indicator, subject, period, quantity, value, detail, level, observed, baseline, sample_size, missing_carats,
         first_number, last_number, rank, place
  FROM items WHERE cases = 1
  UNION ALL
  SELECT members, subject || '/' || partner, iif(partner IS NULL, NULL, period), item || '_group', CAST(cases AS TEXT),
         cases || ' anomalies' || iif(partner IS NULL, '', printf(' with %.2f carats', carats)), level,
         iif(partner IS NULL, NULL, round(carats, 2)), NULL, NULL, NULL, NULL, NULL, rank, place
  FROM items WHERE cases > 1
)
ORDER BY rank, indicator, subject, period, place)";

}  // namespace

bool selects_overview(const Query& query, const Condition& condition) {
  return query.table == "anomalies" && condition.column == "overview" && condition.kind == Condition::Kind::kEquals;
}

Result<std::string> overview_statement(const Query& query, const std::string& from) {
  for (const Condition& condition : query.conditions)
    if (selects_overview(query, condition) && condition.value != "1")
      return fail(Reason::BAD_REQUEST, "overview", "must be 1", "To list the single anomalies, omit it.");
  if (query.sums || !query.order.empty() || !query.after.empty())
    return fail(Reason::BAD_REQUEST, "overview", "cannot be combined with order, sums or after",
                "Remove those, or omit overview to query the single anomalies.");
  const bool has_party = std::ranges::count(query.conditions, "party", &Condition::column) > 0;
  return absl::Substitute(kOverviewSql, from, has_party);
}

}  // namespace kimberlite::tables
