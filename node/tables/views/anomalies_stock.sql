-- Anomaly indicators about stock, and about how it was acquired. indicators.sql describes the columns and has the
-- thresholds.

-- A43: the share of a re-exporter's stock that it received more than a year ago. If those stones are gone, their carats
-- can cover smuggled ones. Declared stock was gathered over years, so it gets a second year. Without write-offs, all
-- polished goods would count.
CREATE VIEW a43 AS
WITH reexporters AS MATERIALIZED (
  SELECT acting, substr(clock, 1, 4) AS year, total(centicarats - mined) / 100 AS reexported,
         (SELECT total(left_centicarats) / 100 FROM stock
          WHERE participant = acting AND received_date < date(clock, '-1 year')
            AND (vouched_by <> 'opening_stock' OR received_date < date(clock, '-2 years'))) AS unused,
         (SELECT total(left_centicarats) / 100 FROM stock_totals WHERE participant = acting AND origin = 'all') AS remaining
  FROM tables, odd_departures JOIN stock_holders ON code = exporter
  WHERE (SELECT has_write_offs FROM rules_features) AND centicarats > mined AND certificates > 0
    AND month > strftime('%Y-%m', clock, 'start of month', '-1 year')
  GROUP BY acting
)
SELECT indicator, acting AS subject, year AS period, 'unused_stock_pct' AS quantity,
       printf('%.2f', 100 * unused / remaining) AS value,
       printf('%.2f carats unused for over a year, %.2f re-exported in twelve months', unused, reexported) AS detail,
       unused AS observed, reexported AS baseline
FROM indicators, reexporters
WHERE indicator = 'A43' AND unused >= CAST(replace(minimum, ',', '') AS INTEGER) AND 100 * unused >= watch * remaining;

-- A44: a receipt that an office confirmed as an exception to a ban. A ban that was imposed or widened after a receipt
-- never makes it one.
CREATE VIEW a44 AS
SELECT 'A44' AS indicator, key AS subject, import_quarter AS period,
       'ban_exception_carats' AS quantity, printf('%.2f', received_centicarats / 100.0) AS value,
       importer || ' accepted the goods despite its ban on ' || group_concat(b.value, '; ') AS detail
FROM certificates_excepted_bans b CROSS JOIN certificates USING (key) WHERE received IS NOT NULL GROUP BY key;

-- A45: stock that a motion added, for which only its holder vouches.
CREATE VIEW a45 AS
SELECT 'A45' AS indicator, holder AS subject, quarter_of(added) AS period,
       'added_stock_carats' AS quantity, printf('%.2f', weight_centicarats / 100.0) AS value,
       key || ': declared stock, added by motion ' || motion || ' on ' || substr(added, 1, 10) AS detail, key AS first_number
FROM lots WHERE added IS NOT NULL;

-- The allocated write-offs that were only moved to other lots: the event after the undoing entered the same again.
CREATE VIEW moved_write_offs AS
SELECT w.last_correction AS correction, n.id AS new_id
FROM event_correct_write_off u CROSS JOIN write_offs w ON w.key = u.id
CROSS JOIN event_stock_write_off n ON n.log_index = u.log_index AND n.position = u.position + 1
WHERE w.cancelled AND w.proposals_count = 1 AND w.allocated AND n.allocated
  AND (n.kind, n.weight_centicarats, n.write_off_date, n.trader) IS (w.kind, w.weight_centicarats, w.write_off_date, w.trader);

-- A46: a large write-off that was undone, so that its carats can be re-exported again. A37 reports the late ones.
CREATE VIEW a46 AS
SELECT 'A46' AS indicator, participant AS subject, quarter_of(ended) AS period,
       'restored_carats' AS quantity, printf('%.2f', before_write_off_weight_centicarats / 100.0) AS value,
       key || ' undid a write-off' AS detail, key AS first_number
FROM corrections
WHERE state = 'applied' AND before_write_off_weight_centicarats >= (SELECT 100 * watch FROM indicators WHERE indicator = 'A46')
  AND key NOT IN (SELECT correction FROM moved_write_offs);
