-- Reference definitions of the anomaly indicators, computed directly from all certificates. anomalies_test.cc compares
-- them with the views in node/tables/views/, which read trigger-maintained tables. AO is not connected, and
-- all its certificates are recorded ones.
CREATE TEMP VIEW a01 AS
SELECT 'A01' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'mirror_carats_pct' AS quantity,
       printf('%d.%02d', pct / 100, pct % 100) AS value,
       'declared ' || printf('%.2f', declared / 100.0) || ' received ' || printf('%.2f', received / 100.0) AS detail
FROM (
  SELECT exporter, importer, quarter, sum(declared) AS declared, sum(received) AS received,
         (40000 * abs(sum(declared) - sum(received)) + sum(declared) + sum(received)) /
           (2 * (sum(declared) + sum(received))) AS pct
  FROM (
    SELECT e.exporter, e.importer, coalesce(i.quarter, e.quarter) AS quarter,
           min(e.weight_centicarats, 1000000000000) AS declared, 0 AS received
    FROM exports e LEFT JOIN imports i ON i.number = e.number AND i.certificates = 1
    WHERE i.number IS NOT NULL OR NOT e.unconfirmed
    UNION ALL
    SELECT exporter, importer, first_value(quarter) OVER (PARTITION BY number ORDER BY certificates DESC), 0,
           min(weight_centicarats, 1000000000000)
    FROM imports
  )
  GROUP BY exporter, importer, quarter HAVING sum(declared) + sum(received) > 0
)
WHERE pct >= 500 AND exporter <> 'AO';
CREATE TEMP VIEW a02 AS
SELECT 'A02' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'import_over_export_price_pct' AS quantity,
       printf('%.2f', pct) AS value,
       'USD a carat ' || printf('%.2f', declared) || ' declared, ' || printf('%.2f', received) || ' received' AS detail
FROM (
  SELECT exporter, importer, quarter, declared, received, 100.0 * (received - declared) / declared AS pct
  FROM (
    SELECT c.exporter, c.importer, i.quarter, total(c.value_cents) / total(c.weight_centicarats) AS declared,
           total(c.received_value_cents) / total(c.received_centicarats) AS received
    FROM certificates c JOIN imports i ON i.number = c.key AND i.certificates = 1
    WHERE c.received_centicarats > 0 AND c.weight_centicarats > 0
    GROUP BY c.exporter, c.importer, i.quarter
  )
  WHERE declared > 0
)
WHERE abs(pct) >= 10;
CREATE TEMP VIEW a04 AS
SELECT 'A04' AS indicator, lot AS subject, '' AS period, 'carats_left' AS quantity,
       printf('%.2f', (weight_centicarats - drawn_centicarats - written_off_centicarats) / 100.0) AS value,
       'lot of ' || holder AS detail
FROM lots WHERE drawn_centicarats + written_off_centicarats > weight_centicarats
UNION ALL
SELECT 'A04', number, '', 'carats_left', printf('%.2f', (received_centicarats - drawn_centicarats - written_off_centicarats) / 100.0),
       'received by ' || importer
FROM certificates WHERE drawn_centicarats + written_off_centicarats > received_centicarats;
CREATE TEMP VIEW a05 AS
SELECT 'A05' AS indicator, participant AS subject, year AS period,
       'production_exports_over_production_pct' AS quantity,
       printf('%d.%02d', (exported * 20000 + mined) / (2 * mined) / 100, (exported * 20000 + mined) / (2 * mined) % 100) AS value,
       'exports ' || printf('%d.%02d', exported / 100, exported % 100) || ' production ' ||
         printf('%d.%02d', mined / 100, mined % 100) AS detail
FROM (
  SELECT participant, substr(period, 1, 4) AS year, CAST(total(produced_centicarats) AS INTEGER) AS mined,
         CAST(total(centicarats) AS INTEGER) AS exported
  FROM statistics LEFT JOIN (
    SELECT exporter, substr(quarter, 1, 4) || iif(substr(quarter, 6) <= '2', 'H1', 'H2') AS half,
           total(weight_centicarats) AS centicarats
    FROM exports WHERE basis = 'production' GROUP BY exporter, half
  ) ON exporter = participant AND half = period
  WHERE period LIKE '%H%' AND version > 0 GROUP BY participant, substr(period, 1, 4)
)
WHERE mined > 0 AND exported * 100 >= mined * 105;
CREATE TEMP VIEW a07 AS
WITH priced AS (
  SELECT number, exporter, basis, issued, value_cents * 1.0 / weight_centicarats AS price
  FROM certificates WHERE weight_centicarats > 0 AND state NOT IN ('voided', 'replaced') AND exporter <> 'AO'
), ranked AS (
  SELECT exporter, basis, price, row_number() OVER (PARTITION BY exporter, basis ORDER BY price) AS place,
         count(*) OVER (PARTITION BY exporter, basis) AS n
  FROM priced
), middle AS (
  SELECT exporter, basis, n, avg(price) AS median FROM ranked
  WHERE place IN ((n + 1) / 2, (n + 2) / 2) AND n >= 7 GROUP BY exporter, basis
)
SELECT 'A07' AS indicator, number AS subject,
       substr(issued, 1, 4) || 'Q' || ((CAST(substr(issued, 6, 2) AS INTEGER) + 2) / 3) AS period,
       'usd_per_carat' AS quantity, printf('%.2f', price) AS value,
       'the middle of ' || n || ' certificates of ' || exporter || ' is ' || printf('%.2f', median) AS detail
FROM priced JOIN middle USING (exporter, basis)
WHERE price >= 4 * median OR price * 4 <= median;
CREATE TEMP VIEW a08 AS
SELECT 'A08' AS indicator, exporter || '/' || importer AS subject, month AS period, 'monthly_carats_z' AS quantity,
       printf('%.2f', z) AS value,
       printf('%.2f', carats) || ' carats; before ' || printf('%.2f', usual) || ' a month' AS detail
FROM (
  SELECT *, (carats - usual) / sqrt((squares - n * usual * usual) / (n - 1)) AS z
  FROM (
    SELECT exporter, importer, month, carats, avg(carats) OVER before AS usual, sum(carats * carats) OVER before AS squares,
           count(*) OVER before AS n
    FROM (SELECT exporter, importer, (SELECT substr(coalesce(ship_date, at), 1, 7) FROM certificates WHERE key = exports.number) AS month,
                 total(weight_centicarats) / 100 AS carats
          FROM exports WHERE exporter <> 'AO' GROUP BY exporter, importer, month)
    WINDOW before AS (PARTITION BY exporter, importer ORDER BY month ROWS BETWEEN 8 PRECEDING AND 1 PRECEDING)
  )
  WHERE n = 8 AND usual >= 1000 AND squares > n * usual * usual
)
WHERE abs(z) >= 3;
CREATE TEMP VIEW a09 AS
SELECT 'A09' AS indicator, importer AS subject, substr(at, 1, 4) AS period, 'unconfirmed_over_clock' AS quantity,
       CAST(count(*) AS TEXT) AS value, 'importer side' AS detail
FROM exports JOIN certificates USING (number, exporter, importer)
WHERE unconfirmed
  AND iif(exporter = 'AO', CAST(julianday((SELECT clock FROM tables)) - julianday(issued) AS INTEGER), days_since) >
      (SELECT confirmation_clock_days FROM parameters_now)
GROUP BY importer, substr(at, 1, 4);
CREATE TEMP VIEW a10 AS
SELECT 'A10' AS indicator, prefix AS subject, substr(issued, 1, 4) AS period, 'missing_numbers' AS quantity,
       CAST(serial - before - 1 AS TEXT) AS value,
       prefix || '-' || printf('%07d', before + 1) || ' to ' || prefix || '-' || printf('%07d', serial - 1) AS detail
FROM (
  SELECT substr(number, 1, 2) AS prefix, CAST(substr(number, 4) AS INTEGER) AS serial, issued,
         lag(CAST(substr(number, 4) AS INTEGER)) OVER (PARTITION BY substr(number, 1, 2) ORDER BY number) AS before
  FROM certificates WHERE exporter <> 'AO'
)
WHERE serial - before > 1;
CREATE TEMP VIEW a13 AS
SELECT 'A13' AS indicator, number AS subject,
       substr(shipped, 1, 4) || 'Q' || ((CAST(substr(shipped, 6, 2) AS INTEGER) + 2) / 3) AS period,
       'transit_days' AS quantity, CAST(CAST(julianday(arrived) - julianday(shipped) AS INTEGER) AS TEXT) AS value, '' AS detail
FROM certificates
WHERE arrived IS NOT NULL AND shipped IS NOT NULL AND CAST(julianday(arrived) - julianday(shipped) AS INTEGER) >= 20
  AND exporter <> 'AO';
CREATE TEMP VIEW a14 AS
SELECT 'A14' AS indicator, exporter AS subject, year AS period, 'round_' || name || '_share_pct' AS quantity,
       printf('%d.%02d', (k * 20000 + n) / (2 * n) / 100, (k * 20000 + n) / (2 * n) % 100) AS value,
       k || ' of ' || n || ', z ' || printf('%.2f', z) AS detail
FROM (
  SELECT *, (k - n * 1.0 / grid) / sqrt(n * 1.0 / grid * (1 - 1.0 / grid)) AS z
  FROM (SELECT exporter, substr(issued, 1, 4) AS year, grid, name, count(*) AS n, sum(weight_centicarats % grid = 0) AS k
        FROM certificates, (SELECT 100 AS grid, 'carat' AS name UNION ALL SELECT 1000, 'ten' UNION ALL SELECT 10000, 'hundred')
        WHERE exporter <> 'AO' AND state <> 'replaced' GROUP BY exporter, year, grid)
)
WHERE (n >= 20 AND k >= 5 AND z >= 5) OR (n >= 4 AND k * 2 > n);
CREATE TEMP VIEW a15 AS
WITH RECURSIVE digits(digit, share) AS (
  SELECT 1, log10(2) UNION ALL SELECT digit + 1, log10(1 + 1.0 / (digit + 1)) FROM digits WHERE digit < 9
), totals AS (
  SELECT exporter, substr(issued, 1, 4) AS year, count(*) AS n
  FROM certificates WHERE value_cents > 0 AND state <> 'replaced' GROUP BY 1, 2
), seen AS (
  SELECT exporter, substr(issued, 1, 4) AS year, CAST(substr(value_cents, 1, 1) AS INTEGER) AS digit, count(*) AS k
  FROM certificates WHERE value_cents > 0 AND state <> 'replaced' GROUP BY 1, 2, 3
)
SELECT 'A15' AS indicator, exporter AS subject, year AS period, 'first_digit_deviation' AS quantity,
       printf('%.4f', deviation) AS value, n || ' certificates, chi-square ' || printf('%.2f', chi) AS detail
FROM (
  SELECT exporter, year, n, sum(abs(coalesce(k, 0) * 1.0 / n - share)) / 9 AS deviation,
         sum((coalesce(k, 0) - n * share) * (coalesce(k, 0) - n * share) / (n * share)) AS chi
  FROM totals JOIN digits LEFT JOIN seen USING (exporter, year, digit)
  WHERE n >= 100 AND exporter <> 'AO' GROUP BY exporter, year
)
WHERE deviation >= 0.015 AND (chi >= 15.51 OR n >= 500);
CREATE TEMP VIEW a16 AS
WITH delays AS (
  SELECT receiving_body AS body, substr(received, 1, 7) AS month, julianday(received) - julianday(arrived) AS days
  FROM certificates WHERE received IS NOT NULL AND arrived IS NOT NULL AND receiving_body IS NOT NULL AND exporter <> 'AO'
), months AS (
  SELECT body, month, avg(days) AS days
  FROM (SELECT *, row_number() OVER (PARTITION BY body, month ORDER BY days) AS place,
               count(*) OVER (PARTITION BY body, month) AS n FROM delays)
  WHERE n >= 10 AND place IN ((n + 1) / 2, (n + 2) / 2) GROUP BY body, month
), earlier AS (
  SELECT m.body, m.month, m.days, p.days AS before
  FROM months m JOIN months p ON p.body = m.body AND p.month < m.month
                              AND p.month >= strftime('%Y-%m', m.month || '-01', '-12 months')
), usual AS (
  SELECT body, month, days, avg(before) AS middle
  FROM (SELECT *, row_number() OVER (PARTITION BY body, month ORDER BY before) AS place,
               count(*) OVER (PARTITION BY body, month) AS n FROM earlier)
  WHERE n >= 6 AND place IN ((n + 1) / 2, (n + 2) / 2) GROUP BY body, month
), spread AS (
  SELECT body, month, days, middle, avg(apart) AS mad
  FROM (SELECT u.*, abs(e.before - u.middle) AS apart,
               row_number() OVER (PARTITION BY u.body, u.month ORDER BY abs(e.before - u.middle)) AS place,
               count(*) OVER (PARTITION BY u.body, u.month) AS n
        FROM usual u JOIN earlier e USING (body, month))
  WHERE place IN ((n + 1) / 2, (n + 2) / 2) GROUP BY body, month
)
SELECT 'A16' AS indicator, body AS subject, month AS period, 'receipt_delay_z' AS quantity,
       printf('%.2f', (days - middle) / (1.4826 * mad)) AS value,
       printf('%.1f', days) || ' days; before ' || printf('%.1f', middle) AS detail
FROM spread WHERE mad > 0 AND days - middle >= 3.5 * 1.4826 * mad;
CREATE TEMP VIEW a17 AS
SELECT 'A17' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'short_receipts_pct' AS quantity,
       printf('%.2f', 100.0 * short / n) AS value,
       short || ' of ' || n || ', ' || printf('%.2f', missing / 100.0) || ' carats missing' AS detail
FROM (
  SELECT c.exporter, c.importer, i.quarter, count(*) AS n, sum(c.state = 'confirmed_short') AS short,
         total((c.state = 'confirmed_short') * (c.weight_centicarats - c.received_centicarats)) AS missing
  FROM certificates c JOIN imports i ON i.number = c.key AND i.certificates = 1
  GROUP BY c.exporter, c.importer, i.quarter
)
WHERE (n >= 20 AND short * 50 >= n) OR missing >= 50000;
CREATE TEMP VIEW a18 AS
SELECT 'A18' AS indicator, exporter || '/' || importer AS subject, quarter AS period, 'new_origin_carats' AS quantity,
       printf('%.2f', weight_centicarats / 100.0) AS value, origin || ' on ' || number AS detail
FROM (
  SELECT *, lag(at) OVER (PARTITION BY exporter, importer, origin ORDER BY at) AS before, min(at) OVER () AS begin
  FROM (SELECT number, exporter, importer, at, quarter, weight_centicarats, origin FROM exports WHERE origin IS NOT NULL
        UNION
        SELECT number, exporter, importer, at, quarter, weight_centicarats, value FROM exports
        JOIN certificates_origins ON key = number)
  WHERE exporter <> 'AO'
)
WHERE begin < date(at, '-2 years') AND (before IS NULL OR before < date(at, '-2 years'));
CREATE TEMP VIEW a19 AS
SELECT 'A19' AS indicator, exporter || '/' || importer AS subject, year AS period, 'trader_pairs_hhi' AS quantity,
       printf('%.3f', hhi) AS value, pairs || ' pairs of traders, ' || certificates || ' certificates' AS detail
FROM (
  SELECT exporter, importer, year, count(*) AS pairs, sum(n) AS certificates,
         sum(carats * carats) / (sum(carats) * sum(carats)) AS hhi
  FROM (SELECT exporter, importer, substr(coalesce(ship_date, shipped), 1, 4) AS year, count(*) AS n, total(weight_centicarats) AS carats
        FROM certificates WHERE shipped IS NOT NULL AND state <> 'replaced' AND exporter <> 'AO'
        GROUP BY exporter, importer, substr(coalesce(ship_date, shipped), 1, 4), exporter_trader, importer_trader)
  GROUP BY exporter, importer, year
)
WHERE certificates >= 20 AND hhi >= 0.25;
CREATE TEMP VIEW a20 AS
WITH RECURSIVE links AS MATERIALIZED (
  SELECT number, source, sum(centicarats) AS centicarats FROM draws GROUP BY number, source
), trips(first, home, left, number, centicarats, legs) AS (
  SELECT e.number, e.exporter, e.at, e.number, e.weight_centicarats, 1 FROM exports e
  UNION ALL
  SELECT t.first, t.home, t.left, e.number, min(t.centicarats, d.centicarats), t.legs + 1
  FROM trips t JOIN links d ON d.source = t.number JOIN exports e ON e.number = d.number
  WHERE t.legs < 5 AND e.at <= date(t.left, '+91 days') AND e.exporter <> t.home
    AND e.number NOT IN (SELECT key FROM certificates WHERE allocated)
)
SELECT 'A20' AS indicator, t.home AS subject, e.quarter AS period, 'round_trip_carats' AS quantity,
       printf('%.2f', max(t.centicarats) / 100.0) AS value, t.first || ' came back as ' || t.number AS detail
FROM trips t JOIN exports e ON e.number = t.number
WHERE t.legs > 1 AND e.importer = t.home GROUP BY t.first, t.number;
CREATE TEMP VIEW a21 AS
SELECT 'A21' AS indicator, exporter AS subject, substr(quarter, 1, 4) AS period, 'production_without_mines_carats' AS quantity,
       printf('%.2f', total(weight_centicarats) / 100) AS value, count(*) || ' certificates' AS detail
FROM exports WHERE basis = 'production' AND exporter IN (SELECT code FROM participants WHERE role = 'trader')
GROUP BY exporter, substr(quarter, 1, 4);
CREATE TEMP VIEW a23 AS
SELECT 'A23' AS indicator, exporter AS subject, year AS period, 'unsorted_pct' AS quantity,
       printf('%.2f', 100.0 * unsorted / total) AS value,
       printf('%.2f', unsorted / 100.0) || ' of ' || printf('%.2f', total / 100.0) || ' carats' AS detail
FROM (
  SELECT e.exporter, substr(e.quarter, 1, 4) AS year, total(h.weight_centicarats) AS total,
         total((h.hs = '710210') * h.weight_centicarats) AS unsorted
  FROM exports e JOIN certificates_hs h ON h.key = e.number
  WHERE e.exporter IN ('AE', 'EC', 'IL', 'IN') GROUP BY e.exporter, substr(e.quarter, 1, 4)
)
WHERE unsorted * 100 >= total * 40;
CREATE TEMP VIEW a27 AS
SELECT 'A27' AS indicator, issuing_body AS subject, quarter AS period, 'voided_pct' AS quantity,
       printf('%.2f', 100.0 * voided / n) AS value, voided || ' of ' || n AS detail
FROM (SELECT issuing_body, substr(issued, 1, 4) || 'Q' || ((CAST(substr(issued, 6, 2) AS INTEGER) + 2) / 3) AS quarter,
             count(*) AS n, sum(state = 'voided') AS voided
      FROM certificates WHERE issued IS NOT NULL AND state <> 'replaced' GROUP BY 1, 2)
WHERE n >= 20 AND voided * 20 >= n;
CREATE TEMP VIEW a28 AS
SELECT 'A28' AS indicator, exporter AS subject, quarter AS period, 'out_over_in_price_pct' AS quantity,
       printf('%.2f', 100.0 * (sold - bought) / bought) AS value,
       'USD a carat ' || printf('%.2f', bought) || ' in, ' || printf('%.2f', sold) || ' out' AS detail
FROM (
  SELECT exporter, quarter, total(value_cents) / total(weight_centicarats) AS sold, sum(cost) / sum(drawn) AS bought
  FROM (
    SELECT e.number, e.exporter, e.quarter, e.weight_centicarats, e.value_cents, total(d.centicarats) AS drawn,
           sum(d.centicarats * 1.0 * s.received_value_cents / s.received_centicarats) AS cost
    FROM exports e JOIN draws d ON d.number = e.number LEFT JOIN certificates s ON s.key = d.source
    WHERE e.number NOT IN (SELECT key FROM certificates WHERE allocated)
    GROUP BY e.number HAVING count(*) = count(s.received) AND min(s.received_centicarats) > 0
  )
  GROUP BY exporter, quarter
)
WHERE bought > 0 AND (sold * 10 <= bought * 6 OR sold * 10 >= bought * 16);
CREATE TEMP VIEW a43 AS
SELECT 'A43' AS indicator, importer AS subject, substr(clock, 1, 4) AS period, 'unused_stock_pct' AS quantity,
       printf('%.2f', 100.0 * old / held) AS value,
       printf('%.2f carats unused for over a year, %.2f re-exported in twelve months', old / 100.0, sent / 100.0) AS detail
FROM (
  SELECT importer, clock, sum(rest) AS held, sum(rest) FILTER (WHERE date(received, '1 year') < date(clock)) AS old,
         (SELECT sum(weight_centicarats) FROM certificates e
          WHERE e.exporter = c.importer AND basis = 'reexport' AND state <> 'replaced' AND shipped IS NOT NULL
            AND coalesce(ship_date, shipped) >= date(clock, 'start of month', '-11 months')) AS sent
  FROM tables, (SELECT *, received_centicarats - drawn_centicarats - written_off_centicarats AS rest FROM certificates) c
  WHERE received IS NOT NULL AND rest > 0 AND importer IN (SELECT key FROM participants) GROUP BY importer
)
WHERE sent > 0 AND old >= 1000000 AND 2 * old >= held;
