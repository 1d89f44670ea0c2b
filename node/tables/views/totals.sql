-- Dollar totals with their status, and the duties of a network with confidential values. The status is one of:
-- - 'proven': the rules have checked the total against the encrypted values.
-- - 'reported': the participant has stated the figure without a proof.
-- - 'held_back': the participant has reported the certificates and carats without their dollars.
-- - 'partial': the total is proven, but lacks values that were not encrypted to the participant.

-- A single row that is true if the network has confidential values.
CREATE VIEW value_privacy AS SELECT EXISTS (SELECT 1 FROM confidentiality) AS is_confidential;

-- The proven totals that are the whole trade of one quarter. Their spans have no entries in any other quarter.
CREATE VIEW proven_quarters AS
SELECT p.key, p.participant, p.flow, p.period, p.value_cents AS proven_cents
FROM proven_totals p JOIN encrypted_totals t ON t.key = p.key WHERE t.entries = p.entries AND p.omitted_entries = 0;

-- Each participant's exports and imports by quarter. The columns with dollars are:
-- - `cents`: the proven or reported figure for this quarter alone. The status is NULL until there is a proof or a report.
-- - `proven_cents`: the total of the proven span from `from_quarter` to `to_quarter`. It appears only in the span's last
--   quarter, as do the counts of recorded and omitted entries.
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
SELECT q.participant, q.flow, substr(quarter, 1, 4) AS year, quarter, certificates, centicarats,
       iif(span.key IS NULL, reported_cents, alone.proven_cents) AS cents,
       CASE WHEN span.omitted_entries > 0 THEN 'partial' WHEN span.key IS NOT NULL THEN 'proven' WHEN NOT is_reported THEN NULL
            WHEN is_confidential AND reported_cents IS NULL THEN 'held_back' ELSE 'reported' END AS status,
       span.from_period AS from_quarter, span.period AS to_quarter, ending.value_cents AS proven_cents,
       ending.recorded_entries, ending.omitted_entries, ledger_cents,
       (SELECT 'partial' FROM partial_coverage WHERE code = q.participant AND quarter <= last_quarter) AS coverage
FROM value_privacy, quarters q
LEFT JOIN proven_totals span ON span.key BETWEEN prefix || quarter AND prefix || '~' AND span.from_period <= quarter
LEFT JOIN proven_totals ending ON ending.key = prefix || quarter
LEFT JOIN proven_quarters alone ON alone.key = prefix || quarter;

-- The public dollars of each participant, flow and year on a network with confidential values. This view must never
-- read the value of a certificate. A proven total counts in the year in which its span ends, and replaces that year's
-- reports for the span. A year that has both proven and reported quarters has the status 'reported'.
--
-- If the status is 'held_back' or 'partial', `cents` is NULL, and `part_cents` is the sum of the public figures. The
-- column `periods` lists the quarters and spans in either sum.
CREATE VIEW public_dollars AS
WITH proven AS (
  SELECT p.* FROM proven_totals p, tables, rule_constants
  WHERE date(substr(period, 1, 4) || '-01-01', (3 * (substr(period, 6) + proven_total_delay_quarters)) || ' months') <= clock
), parts(participant, flow, period, span, cents, is_proven, recorded_entries, omitted_entries) AS (
  SELECT participant, flow, period, iif(from_period = period, period, from_period || '-' || period), value_cents, 1,
         recorded_entries, omitted_entries
  FROM proven
  UNION ALL
  SELECT participant, flow, period, period, min(iif(flow = 'export', exported_cents, imported_cents), 1000000000000000), 0, NULL, 0
  FROM value_privacy, public_reports r, (SELECT 'export' AS flow UNION ALL SELECT 'import') f
  WHERE is_confidential AND exported_certificates IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM proven p WHERE p.participant = r.participant AND p.flow = f.flow
                      AND r.period BETWEEN p.from_period AND p.period AND substr(p.period, 1, 4) = substr(r.period, 1, 4))
  ORDER BY 1, 2, 3
), years AS (
  SELECT substr(period, 1, 4) AS year, participant, flow, sum(cents) AS cents,
         CASE WHEN count(cents) < count(*) THEN 'held_back' WHEN max(omitted_entries) > 0 THEN 'partial'
              WHEN min(is_proven) THEN 'proven' ELSE 'reported' END AS status,
         group_concat(span, ' ') FILTER (WHERE cents IS NOT NULL) AS periods, sum(recorded_entries) AS recorded_entries
  FROM parts GROUP BY participant, flow, substr(period, 1, 4)
)
SELECT year, participant, flow, status, iif(status IN ('proven', 'reported'), cents, NULL) AS cents,
       iif(status IN ('proven', 'reported'), NULL, cents) AS part_cents, periods, recorded_entries
FROM years;

-- A participant needs a viewing key to issue or receive certificates, and should replace it every year.
CREATE VIEW duty_register_viewing_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, iif(v.key IS NULL, 'viewing_key_to_register', 'viewing_key_to_renew'), p.key, NULL, NULL, 'viewing-key',
       'registered on ' || substr(v."from", 1, 10)
FROM value_privacy, tables, connected_participants p LEFT JOIN viewing_keys v ON v.key = p.key
WHERE is_confidential AND (v.key IS NULL OR date(v."from", '1 year') <= clock);

-- A participant is reminded of the span that ends with its latest closed quarter, once that span has three certificates
-- besides those with the largest partner. As in node/guidance/trade_draft.h, a span starts after the last proven
-- quarter, and a quarter with reported dollars is a span of its own.
CREATE VIEW duty_prove_total(participant, duty_id, about, due, partner, record, remarks) AS
WITH unproven AS (
  SELECT participant, flow, period, max(period) OVER (PARTITION BY participant, flow) AS last
  FROM encrypted_totals t, tables, parameters_now, rule_constants
  WHERE NOT proven AND entries > 0 AND participant IN connected_participants
    AND date(substr(period, 1, 4) || '-01-01', (3 * substr(period, 6)) || ' months',
             coalesce(late_entry_days, default_late_entry_days) || ' days') <= clock
    AND NOT EXISTS (SELECT 1 FROM proven_totals p WHERE p.key BETWEEN t.key AND t.participant || '-' || t.flow || '-~')
), spans AS (
  SELECT participant, flow, min(period) AS first, last FROM unproven u
  WHERE period = last OR NOT EXISTS (
    SELECT 1 FROM statistics s WHERE s.key BETWEEN u.participant || '-' || u.period AND u.participant || '-' || last
      AND s.period LIKE '%Q%' AND iif(flow = 'export', exported_value_cents, imported_value_cents) <> 0)
  GROUP BY participant, flow
), by_partner AS (
  SELECT spans.*, sum(certificates) AS certificates
  FROM spans CROSS JOIN sums s ON what = flow AND s.participant = spans.participant AND period BETWEEN first AND last
  GROUP BY spans.participant, flow, partner
)
SELECT participant, flow || 's_to_prove', participant || '-' || flow || '-' || last, NULL, NULL, 'encrypted-total',
       iif(first = last, last, first || ' to ' || last)
FROM by_partner GROUP BY participant, flow HAVING sum(certificates) - max(certificates) >= 3;
