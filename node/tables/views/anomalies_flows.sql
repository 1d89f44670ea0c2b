-- Anomaly indicators about the flow of goods between two participants, whose `subject` looks like "BW/EC".
-- indicators.sql describes the columns.

-- A01: the difference between declared and received carats in a quarter. Goods that are still in transit are excluded.
-- So are the quarters in which the totals of either side are partial. A supplement counts with its receipt.
CREATE VIEW a01 AS
SELECT 'A01' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'mirror_carats_pct' AS quantity,
       printf('%d.%02d', pct / 100, pct % 100) AS value,
       'declared ' || printf('%.2f', declared / 100.0) || ' received ' || printf('%.2f', received / 100.0) AS detail,
       received / 100.0 AS observed, declared / 100.0 AS baseline
FROM (
  SELECT *, (40000 * abs(declared - received) + declared + received) / (2 * (declared + received)) AS pct
  FROM (SELECT exporter, importer, quarter, declared_centicarats AS declared, received_centicarats AS received FROM odd_arrivals)
)
WHERE pct >= 500
  AND NOT EXISTS (SELECT 1 FROM partial_quarters WHERE code IN (exporter, importer) AND quarter BETWEEN first_partial AND last_partial);

-- A02: the change in price per carat from export to import, for the goods received in a quarter.
CREATE VIEW a02 AS
SELECT 'A02' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'import_over_export_price_pct' AS quantity,
       printf('%.2f', pct) AS value,
       'USD a carat ' || printf('%.2f', declared) || ' declared, ' || printf('%.2f', received) || ' received' ||
         iif(unknown_prices > 0, '; confidential values left out: ' || unknown_prices, '') AS detail,
       round(received, 2) AS observed, round(declared, 2) AS baseline
FROM (
  SELECT *, 100.0 * (received - declared) / declared AS pct
  FROM (SELECT exporter, importer, quarter, priced_cents * 1.0 / priced_centicarats AS declared,
               received_cents * 1.0 / (received_centicarats - unknown_centicarats) AS received, unknown_prices
        FROM odd_arrivals)
  WHERE declared > 0
)
WHERE abs(pct) >= 10;

-- A08: an unusual monthly weight between two participants, as a z-score against the previous eight months that had
-- trade.
CREATE VIEW a08 AS
SELECT 'A08' AS indicator, exporter || '/' || importer AS subject, month AS period, 'monthly_carats_z' AS quantity,
       printf('%.2f', z) AS value,
       printf('%.2f', carats) || ' carats; before ' || printf('%.2f', usual) || ' a month' AS detail,
       round(carats, 2) AS observed, round(usual, 2) AS baseline
FROM (
  SELECT *, (carats - usual) / sqrt((squares - n * usual * usual) / (n - 1)) AS z
  FROM (
    SELECT exporter, importer, month, carats, avg(carats) OVER before AS usual, sum(carats * carats) OVER before AS squares,
           count(*) OVER before AS n
    FROM (SELECT exporter, importer, month, total(centicarats) / 100 AS carats
          FROM odd_departures WHERE certificates > 0 GROUP BY exporter, importer, month)
    WINDOW before AS (PARTITION BY exporter, importer ORDER BY month ROWS BETWEEN 8 PRECEDING AND 1 PRECEDING)
  )
  WHERE n = 8 AND usual >= 1000 AND squares > n * usual * usual
)
WHERE abs(z) >= 3;

-- A17: receipts that confirm less weight than was declared.
CREATE VIEW a17 AS
SELECT 'A17' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'short_receipts_pct' AS quantity,
       printf('%.2f', 100.0 * short / certificates) AS value,
       short || ' of ' || certificates || ', ' || printf('%.2f', missing_centicarats / 100.0) || ' carats missing' AS detail,
       short AS observed, certificates AS sample_size, missing_centicarats / 100.0 AS missing_carats
FROM odd_arrivals WHERE (certificates >= 20 AND short * 50 >= certificates) OR missing_centicarats >= 50000;

-- A18: goods of an origin that this exporter has not sent to this importer for two years. The indicator needs two years
-- of the exporter's history on the ledger. For mixed goods, the value is the weight of the whole certificate.
CREATE VIEW a18 AS
SELECT 'A18' AS indicator, o.exporter || '/' || o.importer AS subject, export_quarter AS period,
       'new_origin_carats' AS quantity, printf('%.2f', weight_centicarats / 100.0) AS value,
       new_origin || ' on ' || c.key AS detail, c.key AS first_number
FROM (
  SELECT (SELECT c.key FROM certificates c INDEXED BY certificates_by_state
          WHERE c.state IN (SELECT DISTINCT kind FROM sums WHERE what = 'issued' AND kind <> 'replaced')
            AND c.exporter = o.exporter AND c.importer = o.importer AND c.shipped = o.first
            AND EXISTS (SELECT 1 FROM odd_origin s WHERE s.number = c.key AND s.origin = o.origin)
          ORDER BY c.key LIMIT 1) AS number, o.origin AS new_origin, exporter, importer
  FROM (SELECT *, lag(last) OVER (PARTITION BY exporter, importer, origin ORDER BY year) AS before FROM odd_origins) o
  WHERE (SELECT min(first) FROM odd_origins) < date(first, '-2 years') AND (before IS NULL OR before < date(first, '-2 years'))
    AND NOT EXISTS (SELECT 1 FROM partial_coverage WHERE code = exporter AND connected >= date(first, '-2 years'))
) o CROSS JOIN certificates c ON c.key = o.number;

-- A19: trade between two participants that a few pairs of traders dominate. It is measured as the sum of the squares of
-- the pairs' shares (Herfindahl index).
CREATE VIEW a19 AS
SELECT 'A19' AS indicator, exporter || '/' || importer AS subject, year AS period, 'trader_pairs_hhi' AS quantity,
       printf('%.3f', hhi) AS value, pairs || ' pairs of traders, ' || certificates || ' certificates' AS detail,
       pairs AS observed, certificates AS sample_size
FROM (
  SELECT exporter, importer, year, count(*) AS pairs, sum(certificates) AS certificates,
         sum(1.0 * centicarats * centicarats) / (total(centicarats) * total(centicarats)) AS hhi
  FROM odd_sales WHERE certificates > 0 GROUP BY exporter, importer, year
)
WHERE certificates >= 20 AND hhi >= 0.25;

-- A20: carats that return to their exporter within 90 days, on a route of at most five certificates. Allocated sources
-- do not show where stones went, so the search stops at them. A pair of certificates has one row, with the carats of the
-- route that carries the most.
--
-- The search is breadth-first, because the number of routes is the product of the numbers of sources. SQLite cannot group
-- the rows of a recursion, so each leg is one row, whose JSON object `reached` maps certificates to carats. The search
-- runs for each row of `odd_returns`, so that conditions on the subject and the period apply before it. Nothing can return
-- to a participant without exports.
CREATE VIEW a20 AS
SELECT 'A20' AS indicator, home AS subject, r.quarter AS period, 'round_trip_carats' AS quantity,
       printf('%.2f', trip.value / 100.0) AS value, trip.key || ' came back as ' || r.number AS detail,
       trip.key AS first_number, r.number AS last_number
FROM odd_returns r CROSS JOIN json_each((
  WITH RECURSIVE legs(leg, reached) AS (
    SELECT 1, json_object(r.number, NULL)
    UNION ALL
    SELECT leg + 1, (
      SELECT json_group_object(source, centicarats)
      FROM (SELECT source, max(drawn) AS centicarats
            FROM (SELECT d.number AS source, min(sum(d.weight_centicarats), coalesce(later.value, 1e18)) AS drawn
                  FROM json_each(reached) later CROSS JOIN certificates c ON c.key = later.key
                  CROSS JOIN certificates_sources d ON d.key = c.key CROSS JOIN certificates s ON s.key = d.number
                  WHERE c.exporter <> home AND c.allocated IS NOT 1 AND (s.exporter = home OR s.basis = 'reexport' OR s.mined_centicarats > 0)
                    AND r.at <= date(s.shipped, '+91 days') GROUP BY d.number, d.key)
            GROUP BY source))
    FROM legs WHERE leg < 5 AND reached <> '{}'
  )
  SELECT json_group_object(key, centicarats)
  FROM (SELECT c.key, min(max(found.value), c.weight_centicarats) AS centicarats
        FROM legs CROSS JOIN json_each(reached) found CROSS JOIN certificates c ON c.key = found.key
        WHERE leg > 1 AND c.exporter = home GROUP BY c.key))) trip
WHERE EXISTS (SELECT 1 FROM certificates WHERE exporter = home);
