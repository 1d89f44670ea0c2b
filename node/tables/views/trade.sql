-- Trade statistics as the Kimberley Process counts them. An export counts when it is shipped, with its latest corrected
-- figures, and a replaced certificate counts only once. An import counts when it is confirmed, with the received
-- figures, and a supplement counts in its own quarter. Amounts are in centicarats and cents.
CREATE VIEW exports AS
SELECT key AS number, exporter, importer, origin, basis, shipped AS at,
       substr(shipped, 1, 4) || 'Q' || ((CAST(substr(shipped, 6, 2) AS INTEGER) + 2) / 3) AS quarter,
       weight_centicarats, value_cents, state,
       state IN ('pending_coapproval', 'issued', 'voided', 'expired', 'shipped', 'arrived', 'held') AS unconfirmed,
       CAST(julianday((SELECT clock FROM tables)) - julianday(shipped) AS INTEGER) AS days_since
FROM certificates
WHERE shipped IS NOT NULL AND state <> 'replaced';

-- The supplements (goods that arrived after the receipt was confirmed) of each certificate. Supplements to a withdrawn
-- receipt are excluded. Amounts are capped as in the view `counted`, to prevent overflow.
CREATE VIEW supplements AS
SELECT s.number, e.at, min(s.weight_centicarats, 1000000000000) AS weight_centicarats,
       min(s.value_cents, 1000000000000) AS value_cents
FROM event_receipt_supplement s JOIN events e USING (log_index, position)
WHERE s.log_index > coalesce((SELECT max(w.log_index) FROM event_receipt_withdraw w WHERE w.number = s.number), -1);

CREATE VIEW imports AS
SELECT c.key AS number, c.exporter, c.importer, c.origin, c.received AS at,
       substr(c.received, 1, 4) || 'Q' || ((CAST(substr(c.received, 6, 2) AS INTEGER) + 2) / 3) AS quarter,
       1 AS certificates, c.received_centicarats - coalesce(later.weight_centicarats, 0) AS weight_centicarats,
       c.received_value_cents - coalesce(later.value_cents, 0) AS value_cents
FROM certificates c
LEFT JOIN (SELECT number, sum(weight_centicarats) AS weight_centicarats, sum(value_cents) AS value_cents
           FROM supplements GROUP BY number) later ON later.number = c.key
WHERE c.received IS NOT NULL
UNION ALL
SELECT c.key, c.exporter, c.importer, c.origin, s.at,
       substr(s.at, 1, 4) || 'Q' || ((CAST(substr(s.at, 6, 2) AS INTEGER) + 2) / 3), 0, s.weight_centicarats, s.value_cents
FROM supplements s JOIN certificates c ON c.key = s.number;

-- Each participant's exports and imports by quarter and partner, as its statistical report should state them.
CREATE VIEW flows AS
SELECT participant, what AS flow, substr(period, 1, 4) AS year, period AS quarter, partner, sum(certificates) AS certificates,
       sum(centicarats) AS centicarats, sum(cents) AS cents, sum(cents) * 100 / sum(centicarats) AS price_cents
FROM (
  SELECT what, participant, partner, period, certificates, centicarats, cents
  FROM sums WHERE what IN ('export', 'import') AND certificates > 0
  UNION ALL
  SELECT 'import', c.importer, c.exporter, substr(s.at, 1, 4) || 'Q' || ((CAST(substr(s.at, 6, 2) AS INTEGER) + 2) / 3), 0,
         s.weight_centicarats, s.value_cents
  FROM supplements s JOIN certificates c ON c.key = s.number
  UNION ALL  -- The receipt's totals include its supplements, so subtract them from its quarter.
  SELECT 'import', c.importer, c.exporter,
         substr(c.received, 1, 4) || 'Q' || ((CAST(substr(c.received, 6, 2) AS INTEGER) + 2) / 3), 0, -s.weight_centicarats,
         -s.value_cents
  FROM supplements s JOIN certificates c ON c.key = s.number
)
GROUP BY what, participant, period, partner;

-- Exports and imports side by side, with one row for each exporter, importer and quarter.
CREATE VIEW trade AS
SELECT exporter, importer, quarter,
       sum(export_certs) AS export_certs, sum(export_centicarats) AS export_centicarats, sum(export_cents) AS export_cents,
       sum(import_certs) AS import_certs, sum(import_centicarats) AS import_centicarats, sum(import_cents) AS import_cents,
       sum(unconfirmed_certs) AS unconfirmed_certs, sum(unconfirmed_centicarats) AS unconfirmed_centicarats,
       sum(overdue_certs) AS overdue_certs
FROM (
  SELECT participant AS exporter, partner AS importer, quarter, certificates AS export_certs,
         centicarats AS export_centicarats, cents AS export_cents, 0 AS import_certs, 0 AS import_centicarats,
         0 AS import_cents, 0 AS unconfirmed_certs, 0 AS unconfirmed_centicarats, 0 AS overdue_certs
  FROM flows WHERE flow = 'export'
  UNION ALL
  SELECT partner, participant, quarter, 0, 0, 0, certificates, centicarats, cents, 0, 0, 0 FROM flows WHERE flow = 'import'
  UNION ALL
  SELECT exporter, importer, quarter, 0, 0, 0, 0, 0, 0, 1, min(weight_centicarats, 1000000000000),
         days_since > (SELECT confirmation_clock_days FROM parameters_now)
  FROM exports WHERE unconfirmed
)
GROUP BY exporter, importer, quarter;

-- Each participant's yearly totals as the Kimberley Process publishes them, plus a row 'all'. Production is taken from
-- the reports, and capped at ten trillion carats or dollars so that a wrong report cannot overflow the total.
CREATE VIEW summary AS
WITH lines(year, participant, mined_centicarats, mined_cents, exports, exported_centicarats, exported_cents, imports,
           imported_centicarats, imported_cents) AS (
  SELECT substr(period, 1, 4), participant, min(produced_centicarats, 1000000000000000),
         min(produced_value_cents, 1000000000000000), 0, 0, 0, 0, 0, 0
  FROM statistics WHERE period NOT LIKE '%Q%' AND version > 0
  UNION ALL
  SELECT year, participant, 0, 0, certificates, centicarats, cents, 0, 0, 0 FROM flows WHERE flow = 'export'
  UNION ALL
  SELECT year, participant, 0, 0, 0, 0, 0, certificates, centicarats, cents FROM flows WHERE flow = 'import'
), years AS (
  SELECT year, participant, sum(mined_centicarats) AS mined_centicarats, sum(mined_cents) AS mined_cents,
         sum(exports) AS exports, sum(exported_centicarats) AS exported_centicarats, sum(exported_cents) AS exported_cents,
         sum(imports) AS imports, sum(imported_centicarats) AS imported_centicarats, sum(imported_cents) AS imported_cents
  FROM lines GROUP BY year, participant
)
SELECT * FROM years
UNION ALL
SELECT year, 'all', sum(mined_centicarats), sum(mined_cents), sum(exports), sum(exported_centicarats), sum(exported_cents),
       sum(imports), sum(imported_centicarats), sum(imported_cents)
FROM years GROUP BY year;

-- Compares each figure of a quarterly trade report with the ledger. All figures are in hundredths, including counts.
CREATE VIEW reported AS
WITH reportable AS (
  SELECT participant, quarter AS period, flow, sum(certificates) AS certificates, sum(centicarats) AS centicarats,
         sum(cents) AS cents
  FROM flows GROUP BY participant, quarter, flow
), both AS (
  SELECT c.*, s.*, s.version AS version FROM reportable c JOIN statistics s ON s.key = c.participant || '-' || c.period
  WHERE s.version > 0
)
SELECT participant, period, flow || '_certs' AS what,
       100 * iif(flow = 'export', exported_certificates, imported_certificates) AS reported, 100 * certificates AS ledger, version
FROM both
UNION ALL
SELECT participant, period, flow || '_carats', iif(flow = 'export', exported_centicarats, imported_centicarats), centicarats,
       version
FROM both
UNION ALL
SELECT participant, period, flow || '_usd', iif(flow = 'export', exported_value_cents, imported_value_cents), cents, version
FROM both;

-- Exports by kind of goods.
CREATE VIEW goods AS
SELECT participant, period AS year, kind AS hs, partner, certificates, centicarats, cents
FROM sums WHERE what = 'goods' AND certificates > 0;
