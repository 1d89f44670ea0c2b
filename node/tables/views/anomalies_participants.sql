-- Anomaly indicators about one participant or office. indicators.sql describes the columns.

-- A04: lots and receipts from which more carats were drawn and written off than they contain.
CREATE VIEW a04 AS
SELECT 'A04' AS indicator, lot AS subject, '' AS period, 'carats_left' AS quantity,
       printf('%.2f', left_centicarats / 100.0) AS value, 'lot of ' || holder AS detail
FROM lots WHERE left_centicarats < 0
UNION ALL
SELECT 'A04', number, '', 'carats_left', printf('%.2f', left_centicarats / 100.0), 'received by ' || importer
FROM certificates WHERE left_centicarats < 0;

-- A15: an exporter whose certificate values have first digits that deviate from Benford's law, which gives the digit d
-- a share of log10(1 + 1/d). With fewer than 500 certificates, a chi-square test must confirm the deviation.
CREATE VIEW a15 AS
WITH RECURSIVE digits(digit, share) AS (
  SELECT 1, log10(2) UNION ALL SELECT digit + 1, log10(1 + 1.0 / (digit + 1)) FROM digits WHERE digit < 9
), seen AS (
  SELECT exporter, year, first_of_cents AS digit, certificates AS k FROM odd_digits
), totals AS (
  SELECT exporter, year, sum(k * (digit > 0)) AS n, sum(k * (digit = 0)) AS unknown_values FROM seen GROUP BY exporter, year
)
SELECT 'A15' AS indicator, exporter AS subject, year AS period, 'first_digit_deviation' AS quantity,
       printf('%.4f', deviation) AS value, n || ' certificates, chi-square ' || printf('%.2f', chi) ||
         iif(unknown_values > 0, '; confidential values left out: ' || unknown_values, '') AS detail,
       n AS sample_size
FROM (
  SELECT exporter, year, n, unknown_values, sum(abs(coalesce(k, 0) * 1.0 / n - share)) / 9 AS deviation,
         sum((coalesce(k, 0) - n * share) * (coalesce(k, 0) - n * share) / (n * share)) AS chi
  FROM totals JOIN digits LEFT JOIN seen USING (exporter, year, digit)
  WHERE n >= 100 GROUP BY exporter, year
)
WHERE deviation >= 0.015 AND (chi >= 15.51 OR n >= 500);

-- A16: an office that is slower than usual to confirm receipts. The month's median number of days from arrival to
-- receipt is compared with the office's previous twelve months.
CREATE VIEW a16 AS
WITH newest AS (
  SELECT w.receiving_body AS body, w.month, julianday(c.received) - julianday(c.arrived) AS days,
         row_number() OVER (PARTITION BY w.receiving_body ORDER BY julianday(c.received) - julianday(c.arrived)) AS place,
         count(*) OVER (PARTITION BY w.receiving_body) AS n
  FROM odd_waits w CROSS JOIN certificates c INDEXED BY certificates_by_wait
  WHERE w.certificates IS NULL AND c.receiving_body = w.receiving_body
    AND substr(c.received, 1, 7) BETWEEN w.month || '' AND w.month || ''
    AND c.received IS NOT NULL AND c.arrived IS NOT NULL
    AND c.printed_number IS NULL AND c.receipt_vouched_by IS NOT 'exporter_only'
), months AS (
  SELECT receiving_body AS body, month, days FROM odd_waits WHERE certificates >= 10
  UNION ALL
  SELECT body, month, avg(days) FROM newest WHERE n >= 10 AND place IN ((n + 1) / 2, (n + 2) / 2) GROUP BY body, month
)
SELECT 'A16' AS indicator, body AS subject, month AS period, 'receipt_delay_z' AS quantity,
       printf('%.2f', (days - middle) / (1.4826 * spread)) AS value,
       printf('%.1f', days) || ' days; before ' || printf('%.1f', middle) AS detail,
       round(days, 1) AS observed, round(middle, 1) AS baseline
FROM months JOIN odd_usual_waits ON receiving_body = body AND year_to = month
WHERE spread > 0 AND days - middle >= 3.5 * 1.4826 * spread;

-- A21: goods certified as own production by a participant that has no mines.
CREATE VIEW a21 AS
SELECT 'A21' AS indicator, exporter AS subject, substr(month, 1, 4) AS period, 'production_without_mines_carats' AS quantity,
       printf('%.2f', total(mined) / 100) AS value, sum(certificates) || ' certificates' AS detail,
       sum(certificates) AS sample_size
FROM odd_departures
WHERE basis = 'production' AND certificates > 0 AND exporter IN (SELECT code FROM participants WHERE role = 'trader')
GROUP BY exporter, substr(month, 1, 4);

-- A23: the share of exports declared as unsorted (HS 7102.10), which hides the split between industrial and gem stones.
CREATE VIEW a23 AS
SELECT 'A23' AS indicator, exporter AS subject, year AS period, 'unsorted_pct' AS quantity,
       printf('%.2f', 100.0 * unsorted / total) AS value,
       printf('%.2f', unsorted / 100.0) || ' of ' || printf('%.2f', total / 100.0) || ' carats' AS detail,
       unsorted / 100.0 AS observed, total / 100.0 AS baseline
FROM (
  SELECT participant AS exporter, year, total(centicarats) AS total, total((hs = '710210') * centicarats) AS unsorted
  FROM goods WHERE participant IN ('AE', 'EC', 'IL', 'IN') AND coverage IS NULL GROUP BY participant, year
)
WHERE unsorted * 100 >= total * 40;

-- A24: a month in which a participant reports unusually many incidents. The value is the Poisson probability of at
-- least that many, given the rate of the previous twelve months.
CREATE VIEW a24 AS
WITH RECURSIVE months AS (
  SELECT reporter, substr(at, 1, 7) AS month, count(*) AS n FROM incidents_reports GROUP BY reporter, substr(at, 1, 7)
), rates AS (
  SELECT m.reporter, m.month, m.n, max(0.2, (
           SELECT coalesce(sum(p.n), 0) / 12.0 FROM months p
           WHERE p.reporter = m.reporter AND p.month < m.month AND p.month >= strftime('%Y-%m', m.month || '-01', '-12 months')
         )) AS rate
  FROM months m
), chances(reporter, month, n, rate, k, term, below) AS (
  SELECT reporter, month, n, rate, 0, exp(-rate), exp(-rate) FROM rates
  UNION ALL
  SELECT reporter, month, n, rate, k + 1, term * rate / (k + 1), below + term * rate / (k + 1) FROM chances WHERE k + 1 < n
)
SELECT 'A24' AS indicator, reporter AS subject, month AS period, 'incidents_by_chance' AS quantity,
       printf('%.5f', max(0, 1 - below)) AS value, n || ' incidents; usual ' || printf('%.1f', rate) || ' a month' AS detail,
       n AS observed, round(rate, 1) AS baseline
FROM chances WHERE k = n - 1 AND 1 - below < 0.001;

-- A26: missing or late trade reports. It lists participants that have not filed two or more of the last four reports
-- due, or one that is more than 30 days late, and reports whose first version was that late. A founder may have no
-- admission date.
CREATE VIEW a26 AS
WITH newest AS (
  SELECT period, ended, r.due, julianday(clock) - julianday(r.due) AS days_since
  FROM periods r, tables WHERE kind = 'trade' AND r.due < substr(clock, 1, 10)
  ORDER BY ended DESC LIMIT 4
), filed AS (
  SELECT participant, period, iif(version = 1, reported, (
           SELECT min(at) FROM event_stats_trade t CROSS JOIN events e USING (log_index, position)
           WHERE t.period = s.period AND e.party = s.participant)) AS reported
  FROM statistics s WHERE version > 0
)
SELECT 'A26' AS indicator, p.code AS subject, max(d.period) AS period, 'missing_reports' AS quantity,
       CAST(count(*) AS TEXT) AS value, group_concat(d.period, ' ') AS detail
FROM participants p JOIN newest d ON d.ended > max(coalesce(p.admitted, ''), coalesce(p.connected, ''))
WHERE p.key IN connected_participants
  AND NOT EXISTS (SELECT 1 FROM statistics s WHERE s.participant = p.code AND s.period = d.period AND s.version > 0)
GROUP BY p.code HAVING count(*) >= 2 OR max(days_since) > 30
UNION ALL
SELECT 'A26', s.participant, s.period, 'report_days_late',
       CAST(CAST(julianday(s.reported) - julianday(d.due) AS INTEGER) AS TEXT), 'due ' || d.due
FROM filed s JOIN newest d USING (period)
JOIN participants p ON p.key = s.participant AND d.ended > max(coalesce(p.admitted, ''), coalesce(p.connected, ''))
WHERE julianday(s.reported) - julianday(d.due) > 30;

-- A27: the share of an office's certificates from one quarter that were voided.
CREATE VIEW a27 AS
SELECT 'A27' AS indicator, nullif(issuing_body, '') AS subject, quarter AS period, 'voided_pct' AS quantity,
       printf('%.2f', 100.0 * voided / n) AS value, voided || ' of ' || n AS detail,
       voided AS observed, n AS sample_size
FROM (SELECT issuing_body, quarter, sum(certificates) AS n, sum(voided) AS voided FROM odd_issues GROUP BY issuing_body, quarter)
WHERE n >= 20 AND voided * 20 >= n;

-- A28: the price per carat of a quarter's re-exports, compared with the price at which their sources were received.
CREATE VIEW a28 AS
SELECT 'A28' AS indicator, exporter AS subject, quarter AS period, 'out_over_in_price_pct' AS quantity,
       printf('%.2f', 100.0 * (sold - bought) / bought) AS value,
       'USD a carat ' || printf('%.2f', bought) || ' in, ' || printf('%.2f', sold) || ' out' ||
         iif(unknown_values > 0, '; confidential values left out: ' || unknown_values, '') AS detail,
       round(sold, 2) AS observed, round(bought, 2) AS baseline
FROM (
  SELECT exporter, quarter, total(is_known * cents) / total(is_known * centicarats) AS sold,
         total(is_known * bought_millicents) / 1000 / total(is_known * drawn_centicarats) AS bought,
         sum(NOT is_known) AS unknown_values
  FROM (SELECT *, cents IS NOT NULL AND bought_millicents IS NOT NULL AS is_known FROM odd_resales) GROUP BY exporter, quarter
)
WHERE bought > 0 AND (sold * 10 <= bought * 6 OR sold * 10 >= bought * 16);
