-- Every version of each statistical report. A version was current from `since` to `until`. A report of production may
-- omit its value, which the event stores as 0 and this view as unknown.
CREATE VIEW report_versions AS
SELECT participant, period, row_number() OVER versions AS version, at AS since,
       lead(at, 1, '9999-01-01') OVER versions AS until, exported_certificates, exported_centicarats, exported_cents,
       imported_certificates, imported_centicarats, imported_cents, produced_centicarats, produced_cents, cause, log_index
FROM (
  SELECT e.party AS participant, t.period, e.at, t.exports_certs AS exported_certificates,
         t.exports_weight_centicarats AS exported_centicarats, t.exports_value_cents AS exported_cents,
         t.imports_certs AS imported_certificates, t.imports_weight_centicarats AS imported_centicarats,
         t.imports_value_cents AS imported_cents, NULL AS produced_centicarats, NULL AS produced_cents, t.cause, log_index,
         position
  FROM event_stats_trade t CROSS JOIN events e USING (log_index, position)
  UNION ALL
  SELECT e.party, p.period, e.at, NULL, NULL, NULL, NULL, NULL, NULL, p.weight_centicarats,
         iif(p.weight_centicarats > 0, nullif(p.value_cents, 0), p.value_cents), p.cause, log_index, position
  FROM event_stats_production p CROSS JOIN events e USING (log_index, position)
) r
WINDOW versions AS (PARTITION BY participant, period ORDER BY log_index, position);

-- The same, with the status of each dollar figure: 'proven' if it equals the quarter's proven total, 'held_back' if the
-- report leaves it out, and otherwise 'reported'.
CREATE VIEW vintages AS
SELECT r.*,
       CASE WHEN exported_certificates IS NULL THEN NULL WHEN NOT is_confidential THEN 'reported'
            WHEN exported_cents IS NULL THEN 'held_back' WHEN e.key IS NULL THEN 'reported' ELSE 'proven' END
         AS exported_status,
       CASE WHEN imported_certificates IS NULL THEN NULL WHEN NOT is_confidential THEN 'reported'
            WHEN imported_cents IS NULL THEN 'held_back' WHEN i.key IS NULL THEN 'reported' ELSE 'proven' END
         AS imported_status,
       iif(produced_cents IS NULL, NULL, 'reported') AS produced_status,
       (SELECT unchecked_entries FROM checked_totals t WHERE t.key = e.key) AS exported_unchecked_entries,
       (SELECT unchecked_entries FROM checked_totals t WHERE t.key = i.key) AS imported_unchecked_entries
FROM value_privacy, report_versions r
LEFT JOIN proven_quarters e ON e.key = r.participant || '-export-' || r.period AND e.proven_cents = exported_cents
LEFT JOIN proven_quarters i ON i.key = r.participant || '-import-' || r.period AND i.proven_cents = imported_cents;

-- The reports that are public. A report becomes public six months after it was filed, as agreed in Gaborone in 2006.
-- Whole-year reports are public at once, because they were published before the ledger began.
CREATE VIEW public_reports AS
SELECT report_versions.* FROM report_versions, tables
WHERE date(since, iif(length(period) = 4, '0 months', '+6 months')) <= clock
  AND date(until, iif(length(period) = 4, '0 months', '+6 months')) > clock;

-- The public yearly figures of each participant. Each amount is capped at ten trillion carats or dollars, so that no
-- sum overflows. On a network with confidential values, the dollars of exports and imports come from the view
-- `public_dollars`, which also describes the columns after `periods`. Proven dollars stand beside the certificates and
-- carats that they belong to. If the latest public reports state others, these are in the columns `reported_...`.
--
-- On a members-only log with plaintext values, some dollar values are withheld, so that subtracting two published
-- figures cannot reveal the price of one parcel:
-- - An export or import value appears only if it equals a year-to-date total of the rows in the view `dollars`. Any
--   other value could be compared with those rows, or with an earlier version of the report.
-- - A production value is withheld if it merely repeats a half-year's export value that is itself withheld, or the
--   price that a shipment had before a correction.
CREATE VIEW published AS
WITH due AS (
  SELECT r.*, iif(is_confidential, 0, produced_cents = (
           SELECT sum(cents) FROM sums s WHERE what = 'export' AND s.participant = r.participant
             AND substr(s.period, 1, 4) || 'H' || ((substr(s.period, 6) + 1) / 2) = r.period)
           OR produced_cents IN (SELECT before_value_cents FROM corrections
                                 WHERE before_exporter = r.participant AND before_shipped IS NOT NULL)) AS repeats_exports
  FROM public_reports r, value_privacy
), years AS (
  SELECT substr(period, 1, 4) AS year, participant, sum(min(produced_centicarats, most)) AS mined_centicarats,
         iif(count(produced_cents) < count(produced_centicarats), NULL, sum(min(produced_cents, most))) AS mined_cents,
         sum(min(exported_certificates, most)) AS exports,
         sum(min(exported_centicarats, most)) AS exported_centicarats, sum(min(exported_cents, most)) AS exported_cents,
         sum(min(imported_certificates, most)) AS imports, sum(min(imported_centicarats, most)) AS imported_centicarats,
         sum(min(imported_cents, most)) AS imported_cents, group_concat(period, ' ') AS periods,
         total(repeats_exports) > 0 AS repeats_exports
  FROM due, (SELECT 1000000000000000 AS most) GROUP BY substr(period, 1, 4), participant
), released AS (
  SELECT participant, substr(quarter, 1, 4) AS year, flow,
         sum(cents) OVER (PARTITION BY participant, flow, substr(quarter, 1, 4) ORDER BY quarter) AS cents
  FROM dollars
), privacy(hides_nothing) AS (
  SELECT is_confidential OR EXISTS (SELECT 1 FROM network WHERE log_readers = 'public') FROM value_privacy
), shown AS MATERIALIZED (  -- Only as a condition does OR skip its later operands, which compute the view `dollars`.
  SELECT *, iif(hides_nothing OR NOT repeats_exports OR (participant, year, 'export', mined_cents) IN released, 1, 0) AS shows_mined,
         iif(hides_nothing OR exported_cents = 0 OR (participant, year, 'export', exported_cents) IN released, 1, 0) AS shows_exported,
         iif(hides_nothing OR imported_cents = 0 OR (participant, year, 'import', imported_cents) IN released, 1, 0) AS shows_imported
  FROM years, privacy
), confidential AS MATERIALIZED (  -- The row shows other goods than the reports if `differs` is true.
  SELECT d.*, cents IS NOT NULL AND (certificates, centicarats) <>
           (iif(flow = 'export', exports, imports), iif(flow = 'export', exported_centicarats, imported_centicarats))
           AS differs
  FROM public_dollars d LEFT JOIN years USING (year, participant)
)
SELECT year, participant, mined_centicarats, iif(shows_mined, mined_cents, NULL) AS mined_cents,
       iif(e.differs, e.certificates, exports) AS exports,
       iif(e.differs, e.centicarats, exported_centicarats) AS exported_centicarats,
       iif(is_confidential, e.cents, iif(shows_exported, exported_cents, NULL)) AS exported_cents,
       iif(i.differs, i.certificates, imports) AS imports,
       iif(i.differs, i.centicarats, imported_centicarats) AS imported_centicarats,
       iif(is_confidential, i.cents, iif(shows_imported, imported_cents, NULL)) AS imported_cents,
       shown.periods,
       CASE WHEN mined_cents IS NULL THEN NULL WHEN shows_mined THEN 'reported' ELSE 'held_back' END AS mined_status,
       CASE WHEN is_confidential OR exports IS NULL THEN e.status WHEN shows_exported THEN 'reported' ELSE 'held_back' END
         AS exported_status,
       CASE WHEN is_confidential OR imports IS NULL THEN i.status WHEN shows_imported THEN 'reported' ELSE 'held_back' END
         AS imported_status,
       e.part_cents AS exported_part_cents, i.part_cents AS imported_part_cents, e.periods AS exported_periods,
       i.periods AS imported_periods, i.recorded_entries AS recorded_imports,
       e.unchecked_entries AS exported_unchecked_entries, i.unchecked_entries AS imported_unchecked_entries,
       iif(e.cents IS NULL AND exports IS NOT NULL, e.centicarats, NULL) AS exported_part_centicarats,
       iif(i.cents IS NULL AND imports IS NOT NULL, i.centicarats, NULL) AS imported_part_centicarats,
       iif(e.differs, exports, NULL) AS reported_exports,
       iif(e.differs, exported_centicarats, NULL) AS reported_export_centicarats,
       iif(i.differs, imports, NULL) AS reported_imports,
       iif(i.differs, imported_centicarats, NULL) AS reported_import_centicarats
FROM value_privacy, (SELECT year, participant FROM years UNION SELECT year, participant FROM confidential)
LEFT JOIN shown USING (year, participant)
LEFT JOIN (SELECT * FROM confidential WHERE flow = 'export') e USING (year, participant)
LEFT JOIN (SELECT * FROM confidential WHERE flow = 'import') i USING (year, participant)
ORDER BY year, participant;

-- The adopted motions.
CREATE VIEW decisions AS
SELECT id, subject, closed AS decided, opened_by AS proposed_by, used_for FROM motions WHERE state = 'adopted';

-- Each participant's last and next review visit, and whether its visit in the current round is outstanding. A past
-- visit counts only after it has been confirmed. The Chair opens the current round. Under old rules versions, it is the
-- newest round in which a visit was arranged on the ledger. While there is no current round, no visit is outstanding.
-- Neither is that of a participant that is not connected.
CREATE VIEW visits AS
WITH current(round) AS (
  SELECT iif(review_rounds, (SELECT round FROM review_round),
             (SELECT max(round) FROM reviews WHERE kind = 'visit' AND NOT history))
  FROM rules_features
)
SELECT p.code AS participant, p.name, max(iif(r.state IN ('reported', 'published'), r.to_date, NULL)) AS visited,
       max(iif(r.state IN ('invited', 'team_named'), r.from_date, NULL)) AS planned, max(r.round) AS round,
       iif(current.round IS NULL OR max(r.round = current.round) OR julianday(p.admitted) > julianday(clock)
             OR p.unconnected, 'no', 'yes') AS outstanding,
       iif(p.unconnected, 'no', 'yes') AS connected
FROM tables, current, participants p
LEFT JOIN reviews r ON r.participant = p.code AND r.kind = 'visit' AND r.state <> 'unconfirmed'
WHERE p.withdrawn IS NULL OR julianday(p.withdrawn) > julianday(clock) GROUP BY p.code;

-- A participant's printable yearly report, in sections. It has a row for each trading partner, kind of goods,
-- certificate state and measure, and for each reported figure that differs from the ledger.
CREATE VIEW yearbook AS
WITH totals(participant, year, place, item, certificates, centicarats, cents, is_incomplete, coverage) AS (
  SELECT participant, year, place, CASE place WHEN 1 THEN 'Mined, as reported' WHEN 2 THEN 'Exported' ELSE 'Imported' END,
         CASE place WHEN 2 THEN exports WHEN 3 THEN imports END,
         CASE place WHEN 1 THEN mined_centicarats WHEN 2 THEN exported_centicarats ELSE imported_centicarats END,
         CASE place WHEN 1 THEN mined_cents WHEN 2 THEN exported_cents ELSE imported_cents END,
         incomplete LIKE iif(place = 1, 'production%', '%trade'), iif(place = 1, NULL, coverage)
  FROM summary CROSS JOIN (SELECT 1 AS place UNION ALL SELECT 2 UNION ALL SELECT 3)
), lines(participant, year, part, place, section, item, certificates, centicarats, cents, note) AS (
  SELECT participant, year, 1, place, 'The year', item, certificates, centicarats, cents,
         coalesce(coverage, CASE WHEN centicarats IS NULL THEN 'not known' WHEN is_incomplete THEN 'incomplete' END)
  FROM totals
  UNION ALL
  SELECT participant, year, iif(flow = 'export', 2, 3), -sum(centicarats),
         iif(flow = 'export', 'Exports by destination', 'Imports by provenance'), coalesce(p.name, partner),
         sum(certificates), sum(centicarats), iif(count(cents) = count(*), sum(cents), NULL), max(coverage)
  FROM flows LEFT JOIN participants p ON p.key = partner GROUP BY participant, year, flow, partner
  UNION ALL
  SELECT participant, year, 4, hs, 'Exports by kind of goods',
         'HS ' || substr(hs, 1, 4) || '.' || substr(hs, 5) || CASE hs WHEN '710210' THEN ', unsorted'
                                                                     WHEN '710221' THEN ', industrial'
                                                                     WHEN '710231' THEN ', not industrial' ELSE '' END,
         sum(certificates), sum(centicarats), iif(count(cents) = count(*), sum(cents), NULL), max(coverage)
  FROM goods GROUP BY participant, year, hs
  UNION ALL
  SELECT participant, period, 5, -certificates, 'Certificates issued, by what became of them', replace(kind, '_', ' '),
         certificates, centicarats, cents, NULL
  FROM sums WHERE what = 'issued' AND certificates > 0
  UNION ALL
  SELECT participant, substr(period, 1, 4), 6, period, 'Reports that differ from the ledger',
         period || ' ' || replace(what, '_', ' '), NULL, NULL, NULL,
         printf('reported %.2f, ledger %.2f', reported / 100.0, ledger / 100.0)
  FROM reported WHERE reported <> ledger
  UNION ALL
  SELECT target, substr("from", 1, 4), 7, "from", 'Measures', id, NULL, NULL, NULL,
         replace(kind, '_', ' ') || ', from ' || substr("from", 1, 10) || coalesce(' to ' || substr("to", 1, 10), '')
  FROM measures
)
SELECT participant, p.name, year, section, item, certificates, centicarats, cents,
       cents * 100 / nullif(centicarats, 0) AS price_cents, note
FROM lines LEFT JOIN participants p ON p.key = participant
ORDER BY participant, year, part, place;

-- The anomalies as observers see them, without dollar amounts. An indicator's figures are hidden unless the indicator
-- is listed below. A02 and A28 compare prices, and show only the percentage. A03 shows only its comparisons of counts
-- and carats, because it also compares a quarter's dollars, which the view `dollars` may be withholding.
CREATE VIEW anomalies_without_values AS
SELECT indicator, subject, period, quantity, iif(is_shown OR indicator IN ('A02', 'A28'), value, NULL) AS value,
       iif(is_shown, detail, NULL) AS detail, level,
       iif(is_shown, observed, NULL) AS observed, iif(is_shown, baseline, NULL) AS baseline,
       iif(is_shown, sample_size, NULL) AS sample_size, iif(is_shown, missing_carats, NULL) AS missing_carats,
       iif(is_shown, first_number, NULL) AS first_number, iif(is_shown, last_number, NULL) AS last_number
FROM (
  SELECT *, indicator IN ('A01', 'A04', 'A05', 'A08', 'A09', 'A10', 'A13', 'A14', 'A15', 'A16', 'A17', 'A18',
                          'A19', 'A20', 'A21', 'A23', 'A24', 'A26', 'A27', 'A29', 'A30', 'A31', 'A32', 'A33',
                          'A34', 'A35', 'A36', 'A37', 'A38', 'A39', 'A40', 'A41', 'A42', 'A43', 'A44', 'A45', 'A46', 'A47')
            OR quantity IN ('reported_export_certs_vs_ledger_pct', 'reported_export_carats_vs_ledger_pct',
                            'reported_import_certs_vs_ledger_pct', 'reported_import_carats_vs_ledger_pct') AS is_shown
  FROM anomalies
);
