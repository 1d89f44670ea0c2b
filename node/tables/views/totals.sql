-- Dollar totals with their status, and the duties of a network with confidential values. The status is one of:
-- - 'proven': the rules have checked the total against the encrypted values. A column `unchecked_entries` counts those
--   that no second government could open. People must see that count wherever they see the total.
-- - 'reported': the participant has stated the figure without a proof.
-- - 'held_back': the participant has reported the certificates and carats without their dollars.
-- - 'partial': the total is proven, but lacks values that were not encrypted to the participant.

-- A single row that is true if the network has confidential values.
CREATE VIEW value_privacy AS SELECT EXISTS (SELECT 1 FROM confidentiality) AS is_confidential;

-- Each participant's exports and imports by quarter. The columns with dollars are:
-- - `cents`: the reported figure, or the proven one if it belongs to exactly this row's goods. The status is NULL until
--   there is a proof or a report.
-- - `proven_cents`: the total of the proven span from `from_quarter` to `to_quarter`. It appears only in the span's last
--   quarter, as do the counts of its entries, and the certificates and carats that it belongs to.
-- - `ledger_cents`: the sum of the certificates' values, or NULL if one of them is unknown. It can differ from a proven
--   total, which counts late entries and corrections in the quarter in which they were made.
CREATE VIEW totals AS
WITH lines(participant, flow, quarter, certificates, centicarats, cents, is_reported, reported_cents) AS (
  SELECT participant, flow, quarter, certificates, centicarats, cents, 0, NULL FROM flows
  UNION ALL
  SELECT participant, flow, period, 0, 0, 0, 0, NULL FROM encrypted_totals
  UNION ALL
  SELECT participant, flow, period, 0, 0, 0, 1, iif(flow = 'export', exported_value_cents, imported_value_cents)
  FROM statistics, (SELECT 'export' AS flow UNION ALL SELECT 'import') JOIN first_days USING (participant)
  WHERE version > 0 AND period LIKE '%Q%' AND period >= first_quarter
), quarters AS (
  SELECT participant, flow, quarter, participant || '-' || flow || '-' AS prefix, sum(certificates) AS certificates,
         sum(centicarats) AS centicarats, iif(count(cents) = count(*), sum(cents), NULL) AS ledger_cents,
         max(is_reported) AS is_reported, max(reported_cents) AS reported_cents
  FROM lines GROUP BY participant, flow, quarter
)
SELECT q.participant, q.flow, substr(quarter, 1, 4) AS year, quarter, q.certificates, q.centicarats,
       iif(span.key IS NULL, reported_cents, alone.proven_cents) AS cents,
       CASE WHEN span.omitted_entries > 0 THEN 'partial' WHEN span.key IS NOT NULL THEN 'proven' WHEN NOT is_reported THEN NULL
            WHEN is_confidential AND reported_cents IS NULL THEN 'held_back' ELSE 'reported' END AS status,
       span.from_period AS from_quarter, span.period AS to_quarter, ending.value_cents AS proven_cents,
       ending.recorded_entries, ending.omitted_entries, ledger_cents,
       (SELECT 'partial' FROM partial_quarters WHERE code = q.participant AND quarter BETWEEN first_partial AND last_partial) AS coverage,
       ending.certificates AS proven_certificates, ending.centicarats AS proven_centicarats, ending.unchecked_entries
FROM value_privacy, quarters q
LEFT JOIN checked_totals span ON span.key BETWEEN prefix || quarter AND prefix || '~' AND span.from_period <= quarter
LEFT JOIN proven_spans ending ON ending.key = prefix || quarter
LEFT JOIN proven_quarters alone ON alone.key = prefix || quarter AND is_current;

-- The public dollars of each participant, flow and year on a network with confidential values. This view must never
-- read the value of a certificate. A proven total counts in the year in which its span ends, and replaces that year's
-- reports for the span. A year that has both proven and reported quarters has the status 'reported'.
--
-- A proof becomes public before its report, so it waits for that report if the year already has others.
--
-- The column `cents` is the year's own trade. It is NULL if the status is 'held_back' or 'partial', or if the proofs
-- include goods of other periods. The sum of the public figures is then in `part_cents`. The other columns describe
-- either sum: the quarters and spans in it, and the certificates and carats that it belongs to.
--
-- Each NOT IN compares joined texts, because SQLite scans the whole list for a row value that is absent.
CREATE VIEW public_dollars AS
WITH reports AS MATERIALIZED (
  SELECT r.* FROM value_privacy CROSS JOIN public_reports r WHERE is_confidential AND exported_certificates IS NOT NULL
), public_proofs AS MATERIALIZED (
  SELECT p.key, participant, flow, from_period, substr(period, 1, 4) AS year
  FROM value_privacy CROSS JOIN proven_totals p, tables, rule_constants
  WHERE is_confidential
    AND date(end_of_quarter(period), (3 * proven_total_delay_quarters) || ' months') <= clock
    AND ((participant, period) IN (SELECT participant, period FROM reports)
         OR participant || substr(period, 1, 4) NOT IN (SELECT participant || substr(period, 1, 4) FROM reports))
), covered AS MATERIALIZED (  -- The year in which each proven quarter counts.
  SELECT p.participant, p.flow, year, t.period AS quarter, t.entries
  FROM public_proofs p CROSS JOIN encrypted_totals t ON t.key BETWEEN p.participant || '-' || p.flow || '-' || from_period AND p.key
), late AS MATERIALIZED (  -- The years in which each late value is added and subtracted, and whether it is the first one's own.
  SELECT l.participant, l.flow, b.year AS added, r.year AS subtracted,
         g.year IS b.year AND substr(goods, 1, 4) = b.year AS is_own
  FROM late_goods l
  LEFT JOIN covered b ON b.participant = l.participant AND b.flow = l.flow AND b.quarter = booked
  LEFT JOIN covered r ON r.participant = l.participant AND r.flow = l.flow AND r.quarter = reversed
  LEFT JOIN covered g ON g.participant = l.participant AND g.flow = l.flow AND g.quarter = goods
), with_other_goods AS (
  SELECT participant || flow || year FROM covered WHERE entries > 0 AND quarter < year
  UNION
  SELECT participant || flow || iif(is_added, added, subtracted) FROM late, (SELECT 1 AS is_added UNION ALL SELECT 0)
  WHERE iif(is_added, added <> coalesce(subtracted, '') AND NOT is_own, subtracted <> coalesce(added, ''))
), parts(participant, flow, period, span, certificates, centicarats, cents, is_proven, recorded_entries, omitted_entries,
         unchecked_entries) AS (
  SELECT participant, flow, period, iif(from_period = period, period, from_period || '-' || period), certificates,
         centicarats, value_cents, 1, recorded_entries, omitted_entries, unchecked_entries
  FROM value_privacy CROSS JOIN proven_spans WHERE is_confidential AND key IN (SELECT key FROM public_proofs)
  UNION ALL
  SELECT participant, flow, period, period, iif(flow = 'export', exported_certificates, imported_certificates),
         min(iif(flow = 'export', exported_centicarats, imported_centicarats), 1000000000000000),
         min(iif(flow = 'export', exported_cents, imported_cents), 1000000000000000), 0, NULL, 0, NULL
  FROM reports, (SELECT 'export' AS flow UNION ALL SELECT 'import')
  WHERE participant || flow || period NOT IN (SELECT participant || flow || quarter FROM covered WHERE quarter > year)
  ORDER BY 1, 2, 3
), years AS (
  SELECT substr(period, 1, 4) AS year, participant, flow, sum(cents) AS cents,
         sum(certificates) FILTER (WHERE cents IS NOT NULL) AS certificates,
         iif(max(omitted_entries) > 0, NULL, sum(centicarats) FILTER (WHERE cents IS NOT NULL)) AS centicarats,
         CASE WHEN count(cents) < count(*) THEN 'held_back' WHEN max(omitted_entries) > 0 THEN 'partial'
              WHEN min(is_proven) THEN 'proven' ELSE 'reported' END AS status,
         group_concat(span, ' ') FILTER (WHERE cents IS NOT NULL) AS periods, sum(recorded_entries) AS recorded_entries,
         sum(unchecked_entries) AS unchecked_entries
  FROM parts GROUP BY participant, flow, substr(period, 1, 4)
)
SELECT year, participant, flow, status, iif(is_whole, cents, NULL) AS cents, iif(is_whole, NULL, cents) AS part_cents,
       periods, certificates, centicarats, recorded_entries, unchecked_entries
FROM (SELECT *, status IN ('proven', 'reported') AND participant || flow || year NOT IN with_other_goods AS is_whole
      FROM years);

-- A participant needs a viewing key to issue or receive certificates, and should replace it every year.
CREATE VIEW duty_register_viewing_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, iif(v.key IS NULL, 'viewing_key_to_register', 'viewing_key_to_renew'), p.key, NULL, NULL, 'viewing-key',
       'registered on ' || substr(v."from", 1, 10)
FROM value_privacy, tables, connected_participants p LEFT JOIN viewing_keys v ON v.key = p.key
WHERE is_confidential AND (v.key IS NULL OR date(v."from", '1 year') <= clock);

-- A participant is reminded of the span that ends with its latest closed quarter. A span starts after the last proven
-- quarter, and a quarter with reported dollars is a span of its own. Only the draft (node/guidance/totals/) decides
-- whether a span is held back, so a report without dollars that follows the closing ends the duty too. A span with too
-- few certificates for any draft causes no duty.
CREATE VIEW duty_prove_total(participant, duty_id, about, due, partner, record, remarks) AS
WITH unproven AS (
  SELECT participant, flow, period, max(period) OVER side AS last, max(closes) OVER side AS last_closes
  FROM closing_totals t, tables
  WHERE NOT proven AND entries > 0 AND participant IN connected_participants AND closes <= clock
    AND NOT EXISTS (SELECT 1 FROM partial_coverage WHERE code = participant AND period < quarter_of(connected))
    AND NOT EXISTS (SELECT 1 FROM proven_totals p WHERE p.key BETWEEN t.key AND t.participant || '-' || t.flow || '-~')
  WINDOW side AS (PARTITION BY participant, flow)
), spans AS (
  SELECT participant, flow, min(period) AS first, last FROM unproven u
  WHERE (period = last OR NOT EXISTS (
    SELECT 1 FROM statistics s WHERE s.key BETWEEN u.participant || '-' || u.period AND u.participant || '-' || last
      AND s.period LIKE '%Q%' AND iif(flow = 'export', exported_value_cents, imported_value_cents) <> 0))
    AND NOT EXISTS (
      SELECT 1 FROM statistics s WHERE s.key BETWEEN u.participant || '-' || last AND u.participant || '-~'
        AND s.period LIKE '%Q%' AND version > 0 AND reported >= last_closes
        AND coalesce(iif(flow = 'export', exported_value_cents, imported_value_cents), 0) = 0)
  GROUP BY participant, flow
), by_partner AS (
  SELECT spans.*, sum(certificates) AS certificates
  FROM spans CROSS JOIN sums s ON what = flow AND s.participant = spans.participant AND period BETWEEN first AND last
  GROUP BY spans.participant, flow, partner
)
SELECT participant, flow || 's_to_prove', participant || '-' || flow || '-' || last, NULL, NULL, 'encrypted-total',
       iif(first = last, last, first || ' to ' || last)
FROM by_partner GROUP BY participant, flow
HAVING sum(certificates) - max(certificates) >= (SELECT total_certificates_min FROM rule_constants);
