-- Trade statistics as the Kimberley Process counts them. An export counts when it is shipped, with its latest corrected
-- figures, and a replaced certificate counts only once. An import counts when it is confirmed, with the received
-- figures, and a supplement counts in its own quarter. Amounts are in centicarats and cents. NULL means unknown,
-- and a sum that includes an unknown amount is NULL too.
--
-- The column `at` is the time of entry. The quarter is that of the local date of shipment or receipt, if the
-- certificate has one. Trade counts for the participants that the certificate names, even after one of them has merged.
--
-- A recorded certificate counts as an export on its issue date. The label 'partial' in a column `coverage` marks the
-- totals of a participant that was not connected for the whole period. The column `days_awaited` is how long a
-- connected importer has owed the receipt, and is otherwise 0.
CREATE VIEW exports AS
SELECT key AS number, exporter, importer, origin, basis, shipped AS at, export_quarter AS quarter,
       weight_centicarats, value_cents, state,
       state IN states_in(unshipped, under_way, unused) AS unconfirmed,
       CAST(julianday((SELECT clock FROM tables)) - julianday(shipped) AS INTEGER) AS days_since, origins,
       voucher AS vouched_by,
       iif(state IN states_in(under_way) AND importer NOT IN (SELECT key FROM participants WHERE unconnected),
           CAST(julianday((SELECT clock FROM tables)) - julianday(awaited_since) AS INTEGER), 0) AS days_awaited
FROM described_certificates
WHERE shipped IS NOT NULL AND state <> 'replaced';

-- The supplements (goods that arrived after the receipt was confirmed) of each certificate. Supplements to a receipt
-- that was since removed, or that a correction merged or removed, are excluded. Before rules version 5, a
-- supplement has no date, and only its event has its figures.
CREATE VIEW supplements AS
SELECT number, at, capped(weight_centicarats) AS weight_centicarats,
       capped(value_cents) AS value_cents, id, receipt_date,
       quarter_of(received_on(supplement)) AS quarter, entry
FROM (
  SELECT key AS number, entered AS at, weight_centicarats, value_cents, id, receipt_date, id || ' ' || entered AS entry
  FROM certificates_deliveries
  UNION ALL
  SELECT s.number, e.at, s.weight_centicarats, s.value_cents, s.id, NULL, log_index || '/' || position
  FROM event_receipt_supplement s JOIN events e USING (log_index, position)
  WHERE NOT EXISTS (SELECT 1 FROM certificates_deliveries d WHERE d.key = s.number AND d.id = s.id)
    AND NOT EXISTS (SELECT 1 FROM ended_supplements u WHERE u.log_index = s.log_index AND u.position = s.position)
) supplement;

CREATE VIEW imports AS
SELECT c.key AS number, c.exporter, c.importer, c.origin, c.received AS at, c.import_quarter AS quarter,
       1 AS certificates, c.received_centicarats - coalesce(later.weight_centicarats, 0) AS weight_centicarats,
       c.received_value_cents - iif(later.number IS NULL, 0, later.value_cents) AS value_cents, c.origins,
       c.voucher AS vouched_by, c.receipt_voucher AS receipt_vouched_by
FROM described_certificates c
LEFT JOIN (SELECT number, sum(weight_centicarats) AS weight_centicarats,
                  iif(count(value_cents) = count(*), sum(value_cents), NULL) AS value_cents
           FROM supplements GROUP BY number) later ON later.number = c.key
WHERE c.received IS NOT NULL
UNION ALL
SELECT c.key, c.exporter, c.importer, c.origin, s.at, s.quarter, 0, s.weight_centicarats, s.value_cents,
       c.origins, c.voucher, c.receipt_voucher
FROM supplements s JOIN described_certificates c ON c.key = s.number;

-- The table `sums` counts a supplement in its receipt's quarter. These rows move it to its own, where it may have
-- `changed` as late as the receipt did.
CREATE VIEW supplement_shifts(participant, partner, period, centicarats, cents, changed) AS
SELECT c.importer, c.exporter, s.quarter, s.weight_centicarats, s.value_cents, c.receipt_changed
FROM supplements s JOIN certificates c ON c.key = s.number
UNION ALL
SELECT c.importer, c.exporter, c.import_quarter, -s.weight_centicarats, -s.value_cents, NULL
FROM supplements s JOIN certificates c ON c.key = s.number;

-- Each participant's exports and imports by quarter and partner, as its statistical report should state them.
CREATE VIEW flows AS
SELECT participant, what AS flow, substr(period, 1, 4) AS year, period AS quarter, partner, sum(certificates) AS certificates,
       sum(centicarats) AS centicarats, iif(count(cents) = count(*), sum(cents), NULL) AS cents,
       iif(count(cents) = count(*), sum(cents), NULL) * 100 / sum(centicarats) AS price_cents,
       (SELECT 'partial' FROM partial_quarters WHERE code = participant AND period BETWEEN first_partial AND last_partial) AS coverage
FROM (
  SELECT what, participant, partner, period, certificates, centicarats, cents
  FROM sums WHERE what IN ('export', 'import') AND certificates > 0
  UNION ALL
  SELECT 'import', participant, partner, period, 0, centicarats, cents FROM supplement_shifts
)
GROUP BY what, participant, period, partner;

-- The day and quarter from which the ledger first had all of each participant's trade: the start of the ledger or the
-- participant's first admission, whichever is later. For a participant that was listed as not connected, it is the
-- start of the quarter after it connects. The column `predates_ledger` is true if the participant was in the scheme
-- before that day. Old rules versions do not record the ledger's start, so the first event stands in for it.
CREATE VIEW first_days AS
SELECT participant, first_day, predates_ledger,
       iif(first_day = '', '', quarter_of(first_day)) AS first_quarter
FROM (
  SELECT participant,
         CASE WHEN last_partial = '9999Q4' THEN '9999-12-31'
              WHEN last_partial IS NULL THEN substr(max(began, admitted), 1, 10)
              ELSE end_of_quarter(last_partial) END AS first_day,
         admitted < began OR code IS NOT NULL AS predates_ledger
  FROM (SELECT p.key AS participant, coalesce(iif(e.key IS NULL, p.admitted, e."from"), '') AS admitted
        FROM participants p LEFT JOIN participants_past e ON e.key = p.key AND e.entry = 0)
       LEFT JOIN partial_quarters ON code = participant AND first_partial = '',
       (SELECT coalesce((SELECT began FROM network), (SELECT at FROM events ORDER BY log_index LIMIT 1), '') AS began)
);

-- The spans of quarters in which the ledger does not have all of a participant's trade, so that its reports supply it.
CREATE VIEW unkept_quarters AS
SELECT participant AS code, '' AS first_unkept, first_quarter AS next_kept FROM first_days
UNION ALL
SELECT code, first_partial, last_partial || '+' FROM partial_quarters WHERE first_partial <> '';

-- Exports and imports side by side, with one row for each exporter, importer and quarter. A side without certificates
-- is 0 if its participant was on the ledger in that quarter, and otherwise unknown.
CREATE VIEW trade AS
SELECT exporter, importer, quarter,
       coalesce(sum(export_certs), no_exports) AS export_certs,
       coalesce(sum(export_centicarats), no_exports) AS export_centicarats,
       iif(count(export_certs) = 0, no_exports, sum(export_cents)) AS export_cents,
       coalesce(sum(import_certs), no_imports) AS import_certs,
       coalesce(sum(import_centicarats), no_imports) AS import_centicarats,
       iif(count(import_certs) = 0, no_imports, sum(import_cents)) AS import_cents,
       sum(unconfirmed_certs) AS unconfirmed_certs, sum(unconfirmed_centicarats) AS unconfirmed_centicarats,
       sum(overdue_certs) AS overdue_certs,
       (SELECT 'partial' FROM partial_quarters WHERE code = exporter AND quarter BETWEEN first_partial AND last_partial)
         AS export_coverage,
       (SELECT 'partial' FROM partial_quarters WHERE code = importer AND quarter BETWEEN first_partial AND last_partial)
         AS import_coverage
FROM (
  SELECT *, iif(EXISTS (SELECT 1 FROM unkept_quarters WHERE code = exporter AND quarter >= first_unkept AND quarter < next_kept),
                NULL, 0) AS no_exports,
         iif(EXISTS (SELECT 1 FROM unkept_quarters WHERE code = importer AND quarter >= first_unkept AND quarter < next_kept),
             NULL, 0) AS no_imports
  FROM (
    SELECT participant AS exporter, partner AS importer, quarter, certificates AS export_certs,
           centicarats AS export_centicarats, cents AS export_cents, NULL AS import_certs, NULL AS import_centicarats,
           NULL AS import_cents, 0 AS unconfirmed_certs, 0 AS unconfirmed_centicarats, 0 AS overdue_certs
    FROM flows WHERE flow = 'export'
    UNION ALL
    SELECT partner, participant, quarter, NULL, NULL, NULL, certificates, centicarats, cents, 0, 0, 0
    FROM flows WHERE flow = 'import'
    UNION ALL
    SELECT exporter, importer, quarter, NULL, NULL, NULL, NULL, NULL, NULL, 1, capped(weight_centicarats),
           days_awaited > (SELECT confirmation_clock_days FROM parameters_now)
    FROM exports WHERE unconfirmed
  )
)
GROUP BY exporter, importer, quarter;

-- The known figures of each participant and year, with the number of half-years and quarters that come from reports.
-- Reports supply all production, and the trade of quarters in which the participant was not on the ledger. Reported amounts
-- are capped at ten trillion carats or dollars, so that a wrong report cannot overflow a total. The value of production
-- is unknown if a report omits it, as in the view `vintages`.
CREATE VIEW known_figures AS
WITH reports AS (
  SELECT *, 1000000000000000 AS most FROM statistics WHERE version > 0
), earlier AS (
  SELECT * FROM reports WHERE period LIKE '%Q%'
    AND EXISTS (SELECT 1 FROM unkept_quarters WHERE code = participant AND period >= first_unkept AND period < next_kept)
), lines(year, participant, halves, quarters, mined_centicarats, mined_cents, flow, certificates, centicarats, cents) AS (
  SELECT substr(period, 1, 4), participant, iif(period LIKE '%H%', 1, 2), 0, min(produced_centicarats, most),
         min(iif(produced_centicarats > 0, nullif(produced_value_cents, 0), produced_value_cents), most), NULL, NULL, NULL, NULL
  FROM reports WHERE period NOT LIKE '%Q%'
  UNION ALL
  SELECT substr(period, 1, 4), participant, 0, 1, NULL, NULL, 'export', exported_certificates,
         min(exported_centicarats, most), min(exported_value_cents, most)
  FROM earlier
  UNION ALL
  SELECT substr(period, 1, 4), participant, 0, 0, NULL, NULL, 'import', imported_certificates,
         min(imported_centicarats, most), min(imported_value_cents, most)
  FROM earlier
  UNION ALL
  SELECT year, participant, 0, 0, NULL, NULL, flow, certificates, centicarats, cents
  FROM flows WHERE participant || '-' || quarter NOT IN (SELECT key FROM earlier)
)
SELECT year, participant, sum(halves) AS reported_halves, sum(quarters) AS reported_quarters,
       sum(mined_centicarats) AS mined_centicarats,
       iif(count(mined_cents) < count(mined_centicarats), NULL, sum(mined_cents)) AS mined_cents,
       sum(certificates) FILTER (WHERE flow = 'export') AS exports,
       sum(centicarats) FILTER (WHERE flow = 'export') AS exported_centicarats,
       iif(max(flow = 'export' AND cents IS NULL), NULL, sum(cents) FILTER (WHERE flow = 'export')) AS exported_cents,
       sum(certificates) FILTER (WHERE flow = 'import') AS imports,
       sum(centicarats) FILTER (WHERE flow = 'import') AS imported_centicarats,
       iif(max(flow = 'import' AND cents IS NULL), NULL, sum(cents) FILTER (WHERE flow = 'import')) AS imported_cents
FROM lines GROUP BY year, participant;

-- Each participant's yearly totals as the Kimberley Process publishes them, plus a row 'all' with the sum of the known
-- figures. Production without a report is unknown, unless the participant has no mines. Trade without certificates or
-- a report is unknown if the participant was not yet on the ledger. Partial totals are never 0. Dollars are unknown,
-- also in the row 'all', if they would include a confidential or unreported value.
--
-- The column `incomplete` names the figures that miss a part of the year. In the row 'all', it also considers that
-- year's members without any figures.
CREATE VIEW summary AS
WITH known AS (
  SELECT * FROM known_figures
), expected AS (
  SELECT year, participant FROM known
  UNION
  SELECT year, key FROM (SELECT DISTINCT year FROM known), participants
  WHERE coalesce(substr(admitted, 1, 4), '') <= year AND coalesce(withdrawn, '9') >= year || '-01-02'
), gaps AS (
  SELECT *, reported_halves IS NOT NULL AS is_listed,
         role IS NOT 'trader' AND coalesce(reported_halves, 0) < 2 AS lacks_production,
         CASE WHEN year < substr(first_day, 1, 4) THEN coalesce(reported_quarters, 0) < 4
              WHEN disconnected IS NOT NULL AND coalesce(reported_quarters, 0) < (
                SELECT count(DISTINCT value) FROM json_each('[1, 2, 3, 4]') JOIN partial_quarters u
                ON u.code = participant AND year || 'Q' || value BETWEEN first_partial AND last_partial) THEN 1
              WHEN predates_ledger  -- The reported quarters must reach the first day on the ledger.
                THEN date(year || '-01-01', (3 * coalesce(reported_quarters, 0)) || ' months') < first_day
              ELSE 0 END AS lacks_trade
  FROM expected LEFT JOIN known USING (year, participant) LEFT JOIN first_days USING (participant)
  LEFT JOIN participants p ON p.key = participant
), defaults AS (
  SELECT *, iif(role = 'trader' AND NOT is_partial, 0, NULL) AS no_production,
         iif(year < substr(first_day, 1, 4) OR is_partial, NULL, 0) AS no_trade
  FROM (SELECT *, lacks_trade AND participant IN (SELECT code FROM partial_coverage) AS is_partial FROM gaps)
), totals AS (
  SELECT year, participant, coalesce(mined_centicarats, no_production) AS mined_centicarats,
         iif(mined_centicarats IS NULL, no_production, mined_cents) AS mined_cents, coalesce(exports, no_trade) AS exports,
         coalesce(exported_centicarats, no_trade) AS exported_centicarats,
         iif(exports IS NULL, no_trade, exported_cents) AS exported_cents, coalesce(imports, no_trade) AS imports,
         coalesce(imported_centicarats, no_trade) AS imported_centicarats,
         iif(imports IS NULL, no_trade, imported_cents) AS imported_cents, lacks_production, lacks_trade, is_partial
  FROM defaults WHERE is_listed
  UNION ALL
  SELECT year, 'all', coalesce(sum(mined_centicarats), iif(max(lacks_production), NULL, 0)),
         iif(count(mined_cents) < count(mined_centicarats), NULL,
             coalesce(sum(mined_cents), iif(max(lacks_production), NULL, 0))),
         coalesce(sum(exports), iif(max(lacks_trade), NULL, 0)),
         coalesce(sum(exported_centicarats), iif(max(lacks_trade), NULL, 0)),
         iif(count(exported_cents) < count(exports), NULL, coalesce(sum(exported_cents), iif(max(lacks_trade), NULL, 0))),
         coalesce(sum(imports), iif(max(lacks_trade), NULL, 0)),
         coalesce(sum(imported_centicarats), iif(max(lacks_trade), NULL, 0)),
         iif(count(imported_cents) < count(imports), NULL, coalesce(sum(imported_cents), iif(max(lacks_trade), NULL, 0))),
         max(lacks_production), max(lacks_trade), max(is_partial)
  FROM defaults GROUP BY year
)
SELECT year, participant, mined_centicarats, mined_cents, exports, exported_centicarats, exported_cents, imports,
       imported_centicarats, imported_cents,
       CASE WHEN lacks_production AND lacks_trade THEN 'production and trade' WHEN lacks_production THEN 'production'
            WHEN lacks_trade THEN 'trade' END AS incomplete,
       iif(is_partial, 'partial', NULL) AS coverage
FROM totals;

-- Compares each figure of a quarterly trade report with the ledger. All figures are in hundredths, including counts.
-- The ledger's figure is unknown for a quarter before the participant was on the ledger, even if some of that quarter's
-- certificates were entered later. If the quarter has a proven total of its own, that is the ledger's figure in dollars,
-- until a late change to the quarter's values. The column `status` marks reported dollars as in the view `vintages`, and
-- `outdated` is 1 for the figures that a later change has overtaken.
CREATE VIEW reported AS
WITH reportable AS (
  SELECT participant, quarter AS period, flow, sum(certificates) AS certificates, sum(centicarats) AS centicarats,
         iif(count(cents) = count(*), sum(cents), NULL) AS cents
  FROM flows GROUP BY participant, quarter, flow
), both AS (
  SELECT s.*, f.flow, iif(f.flow = 'export', exported_value_cents, imported_value_cents) AS reported_cents, proven_cents,
         q.key AS proof, iif(has_other_goods, 1, NULL) AS outdated_goods, has_other_dollars, is_current,
         CASE WHEN is_unkept THEN NULL WHEN certificates IS NULL THEN 0 ELSE certificates END AS certificates,
         CASE WHEN is_unkept THEN NULL WHEN certificates IS NULL THEN 0 ELSE centicarats END AS centicarats,
         CASE WHEN is_unkept THEN NULL WHEN is_current THEN proven_cents WHEN certificates IS NULL THEN 0 ELSE cents END AS cents
  FROM (SELECT *, EXISTS (SELECT 1 FROM unkept_quarters WHERE code = participant AND period >= first_unkept AND period < next_kept)
                    AS is_unkept
        FROM statistics LIMIT -1) s  -- The limit keeps SQLite from evaluating the column once for each mention.
  CROSS JOIN (SELECT 'export' AS flow UNION ALL SELECT 'import') f
  LEFT JOIN reportable USING (participant, period, flow)
  LEFT JOIN outdated_reports USING (participant, period, flow)
  LEFT JOIN proven_quarters q ON q.key = s.participant || '-' || f.flow || '-' || s.period
    AND (is_current OR proven_cents = iif(f.flow = 'export', exported_value_cents, imported_value_cents))
  WHERE s.version > 0 AND s.period LIKE '%Q%'
)
SELECT participant, period, flow || '_certs' AS what,
       100 * iif(flow = 'export', exported_certificates, imported_certificates) AS reported, 100 * certificates AS ledger, version,
       NULL AS status, NULL AS unchecked_entries, outdated_goods AS outdated
FROM both
UNION ALL
SELECT participant, period, flow || '_carats', iif(flow = 'export', exported_centicarats, imported_centicarats), centicarats,
       version, NULL, NULL, outdated_goods
FROM both
UNION ALL
SELECT participant, period, flow || '_usd', reported_cents, cents, version,
       CASE WHEN reported_cents = proven_cents THEN 'proven' WHEN is_confidential AND reported_cents IS NULL THEN 'held_back'
            ELSE 'reported' END,
       (SELECT unchecked_entries FROM checked_totals t WHERE t.key = proof),
       iif(has_other_dollars OR (NOT is_current AND cents IS NOT reported_cents), 1, NULL)
FROM both, value_privacy;

-- Exports by kind of goods.
CREATE VIEW goods AS
SELECT participant, period AS year, kind AS hs, partner, certificates, centicarats, cents,
       (SELECT 'partial' FROM partial_quarters
        WHERE code = participant AND period BETWEEN substr(first_partial, 1, 4) AND substr(last_partial, 1, 4)) AS coverage
FROM sums WHERE what = 'goods' AND certificates > 0;
