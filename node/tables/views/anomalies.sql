-- Anomaly indicators about certificates and reports. Each indicator is a view with one row per anomaly, and with the
-- columns that indicators.sql describes. A percentage that is compared with figures from other sources has two
-- decimals, and is rounded half up in integer arithmetic.

-- A03: a reported figure that differs from the ledger's figure by more than half a percent. Dollars are compared only
-- if both figures are known. Proven dollars were exact when they were filed, and are never restated.
CREATE VIEW a03 AS
SELECT 'A03' AS indicator, participant AS subject, period, 'reported_' || what || '_vs_ledger_pct' AS quantity,
       printf('%d.%02d', (reported * 20000 + ledger) / (2 * ledger) / 100, (reported * 20000 + ledger) / (2 * ledger) % 100)
         AS value,
       'reported ' || printf('%d.%02d', reported / 100, reported % 100) || ' ledger ' ||
         printf('%d.%02d', ledger / 100, ledger % 100) AS detail,
       reported / 100.0 AS observed, ledger / 100.0 AS baseline
FROM reported WHERE status IS NOT 'proven' AND ledger > 0 AND abs(reported - ledger) * 200 > ledger;

-- A05: a year's exports of own production as a percentage of the reported production. Only half-years with a report
-- count. Stock from earlier years can explain a single high year.
CREATE VIEW a05 AS
SELECT 'A05' AS indicator, participant AS subject, year AS period,
       'production_exports_over_production_pct' AS quantity,
       printf('%d.%02d', (exported * 20000 + mined) / (2 * mined) / 100, (exported * 20000 + mined) / (2 * mined) % 100) AS value,
       'exports ' || printf('%d.%02d', exported / 100, exported % 100) || ' production ' ||
         printf('%d.%02d', mined / 100, mined % 100) AS detail,
       exported / 100.0 AS observed, mined / 100.0 AS baseline
FROM (
  SELECT participant, substr(period, 1, 4) AS year, CAST(total(produced_centicarats) AS INTEGER) AS mined,
         CAST(total(centicarats) AS INTEGER) AS exported
  FROM statistics LEFT JOIN (
    SELECT exporter, substr(month, 1, 4) || iif(substr(month, 6) <= '06', 'H1', 'H2') AS half, sum(mined) AS centicarats
    FROM odd_departures WHERE basis = 'production' GROUP BY exporter, half
  ) ON exporter = participant AND half = period
  WHERE period LIKE '%H%' AND version > 0 GROUP BY participant, substr(period, 1, 4)
)
WHERE mined > 0 AND exported * 100 >= mined * 105;

-- A07: a certificate whose price per carat is at least four times the median, or at most a quarter of it. The median is
-- taken over the same exporter and basis (production or re-export), and needs at least seven certificates. One large
-- stone can be an innocent explanation.
CREATE VIEW a07 AS
WITH places AS (
  SELECT exporter, basis, carat_cents / 10 AS dimes, sum(certificates) OVER (PARTITION BY exporter, basis) AS n,
         sum(certificates) OVER (PARTITION BY exporter, basis ORDER BY carat_cents) - certificates AS cheaper, certificates
  FROM odd_prices WHERE carat_cents >= 0
), middle AS (  -- The exact median, found within its price bucket of a tenth of a dollar.
  SELECT exporter, basis, n, avg(price) AS median
  FROM (SELECT p.exporter, p.basis, n, value_cents * 1.0 / weight_centicarats AS price,
               cheaper + row_number() OVER (PARTITION BY p.exporter, p.basis, dimes
                                            ORDER BY value_cents * 1.0 / weight_centicarats) AS place
        FROM places p CROSS JOIN certificates c INDEXED BY certificates_by_price
        WHERE likelihood(n >= 7 AND cheaper < (n + 2) / 2 AND cheaper + certificates >= (n + 1) / 2, 0.0001)
          AND c.exporter = p.exporter AND c.basis = p.basis
          -- BETWEEN replaces "=" because SQLite 3.40 applies an equality filter too early here and loses rows.
          AND value_cents * 10 / weight_centicarats BETWEEN dimes AND dimes
          AND state NOT IN ('voided', 'replaced'))
  WHERE place IN ((n + 1) / 2, (n + 2) / 2) GROUP BY exporter, basis
), far(exporter, basis, n, median, least, most) AS (
  SELECT *, 0, median / 4 FROM middle WHERE median > 0 UNION ALL SELECT *, 4 * median, 1e18 FROM middle
)
SELECT 'A07' AS indicator, number AS subject, quarter_of(issued) AS period,
       'usd_per_carat' AS quantity, printf('%.2f', value_cents * 1.0 / weight_centicarats) AS value,
       'the middle of ' || n || ' certificates of ' || f.exporter || ' is ' || printf('%.2f', median) ||
         coalesce((SELECT '; confidential values left out: ' || certificates FROM odd_prices u
                   WHERE u.exporter = f.exporter AND u.basis = f.basis AND carat_cents = -1 AND certificates > 0), '') AS detail,
       round(median, 2) AS baseline, n AS sample_size
FROM far f CROSS JOIN certificates c INDEXED BY certificates_by_price
WHERE likelihood(f.n > 0, 0.0001) AND c.exporter = f.exporter AND c.basis = f.basis AND state NOT IN ('voided', 'replaced')
  AND value_cents * 10 / weight_centicarats BETWEEN 10 * least - 1 AND 10 * most
  AND value_cents * 1.0 / weight_centicarats BETWEEN least AND most;

-- A09: for each importer, the shipments whose receipt was not confirmed within the network's deadline.
CREATE VIEW a09 AS
SELECT 'A09' AS indicator, e.importer AS subject, substr(at, 1, 4) AS period, 'unconfirmed_over_clock' AS quantity,
       CAST(count(*) AS TEXT) AS value, 'importer side' AS detail
FROM certificates c INDEXED BY certificates_by_state CROSS JOIN exports e ON e.number = c.key
WHERE c.state IN states_in(under_way) AND days_awaited > (SELECT confirmation_clock_days FROM parameters_now)
GROUP BY e.importer, substr(at, 1, 4);

-- A10: gaps in a series of certificate numbers. The exporter should be asked for the unused blank forms. A number
-- that an importer recorded from paper is not missing, unless the exporter contests it.
CREATE VIEW a10 AS
SELECT 'A10' AS indicator, substr(number, 1, 2) AS subject, substr(issued, 1, 4) AS period, 'missing_numbers' AS quantity,
       CAST(missing AS TEXT) AS value,
       printf('%s%0*d to %s%0*d', substr(number, 1, 3), length(number) - 3, before + 1, substr(number, 1, 3),
              length(number) - 3, serial - 1) AS detail,
       printf('%s%0*d', substr(number, 1, 3), length(number) - 3, before + 1) AS first_number,
       printf('%s%0*d', substr(number, 1, 3), length(number) - 3, serial - 1) AS last_number
FROM (
  SELECT *, serial - before - 1 - (
           SELECT count(DISTINCT ltrim(substr(r.printed_number, 4), '0'))
           FROM (SELECT 7 AS digits UNION ALL SELECT 8) CROSS JOIN certificates r
           WHERE (digits = length(previous) - 3 OR (digits >= length(serial) AND (SELECT digits_as_printed FROM rules_features)))
             AND r.printed_number > printf('%.3s%0*d', previous, digits, before)
             AND r.printed_number < printf('%.3s%0*d', previous, digits, serial) AND length(r.printed_number) = digits + 3
             AND r.state <> 'voided' AND r.contest_at IS NULL) AS missing
  FROM (
    SELECT *, CAST(substr(number, 4) AS INTEGER) AS serial, CAST(substr(previous, 4) AS INTEGER) AS before
    FROM (SELECT c.number, c.issued,
                 (SELECT p.key FROM certificates p WHERE p.key < c.key AND p.key > substr(c.key, 1, 3)
                    AND length(p.key) = length(c.key) ORDER BY p.key DESC LIMIT 1) AS previous
          FROM certificates c WHERE c.key IN (SELECT number FROM odd_gaps))
  ) gap
)
WHERE missing > 0;

-- A13: shipments that took 20 days or more to arrive. The transit time is known only if both sides were connected.
CREATE VIEW a13 AS
SELECT 'A13' AS indicator, number AS subject, export_quarter AS period,
       'transit_days' AS quantity, CAST(CAST(julianday(arrived) - julianday(shipped) AS INTEGER) AS TEXT) AS value, '' AS detail
FROM certificates
WHERE arrived IS NOT NULL AND shipped IS NOT NULL AND CAST(julianday(arrived) - julianday(shipped) AS INTEGER) >= 20
  AND printed_number IS NULL
  AND NOT EXISTS (SELECT 1 FROM partial_coverage WHERE code = importer AND (unconnected OR connected > shipped)
                    AND (disconnected IS NULL OR arrived > disconnected));

-- A14: weights that are multiples of 1, 10 or 100 carats more often than chance explains.
CREATE VIEW a14 AS
SELECT 'A14' AS indicator, exporter AS subject, year AS period, 'round_' || name || '_share_pct' AS quantity,
       printf('%d.%02d', (k * 20000 + n) / (2 * n) / 100, (k * 20000 + n) / (2 * n) % 100) AS value,
       k || ' of ' || n || ', z ' || printf('%.2f', z) AS detail,
       k AS observed, n AS sample_size
FROM (
  SELECT *, (k - n * 1.0 / grid) / sqrt(n * 1.0 / grid * (1 - 1.0 / grid)) AS z
  FROM (SELECT exporter, substr(quarter, 1, 4) AS year, grid, name, sum(certificates) AS n,
               sum(CASE grid WHEN 100 THEN carats WHEN 1000 THEN tens ELSE hundreds END) AS k
        FROM odd_issues, (SELECT 100 AS grid, 'carat' AS name UNION ALL SELECT 1000, 'ten' UNION ALL SELECT 10000, 'hundred')
        GROUP BY exporter, year, grid)
)
WHERE (n >= 20 AND k >= 5 AND z >= 5) OR (n >= 4 AND k * 2 > n);
