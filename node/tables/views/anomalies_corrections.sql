-- Anomaly indicators about corrections. indicators.sql describes the columns and has the thresholds. None of them reads
-- a value, or quotes a reason, which could state one. The subject of a corrected licence, note or write-off is its
-- participant.

-- A36: a correction that changes the weight of a certificate or a note or, failing that, of a receipt.
CREATE VIEW a36 AS
SELECT 'A36' AS indicator, subject, quarter_of(ended) AS period,
       'corrected_weight_pct' AS quantity, printf('%.2f', 100.0 * (new - old) / old) AS value,
       printf('%s: from %.2f to %.2f carats', key, old / 100.0, new / 100.0) AS detail,
       new / 100.0 AS observed, old / 100.0 AS baseline, key AS first_number
FROM (
  SELECT key, ended, iif(after_state IS NULL, participant, about) AS subject,
         coalesce(before_note_weight_centicarats, nullif(before_weight_centicarats, after_weight_centicarats),
                  before_received_centicarats) AS old,
         coalesce(after_note_weight_centicarats, nullif(after_weight_centicarats, before_weight_centicarats),
                  after_received_centicarats) AS new
  FROM corrections WHERE state = 'applied'
)
WHERE old > 0 AND new > 0 AND 100.0 * abs(new - old) / old >= (SELECT watch FROM indicators WHERE indicator = 'A36');

-- A37: a correction that the rules count as late. The days run from the corrected entry, or from the issue of a
-- certificate that is recorded late. The age of a licence from before rules version 5 is unknown.
CREATE VIEW a37 AS
SELECT 'A37' AS indicator, iif(after_state IS NULL, participant, about) AS subject,
       quarter_of(ended) AS period, 'correction_days' AS quantity,
       printf('%d', julianday(proposed) - julianday(coalesce(entered, after_ship_date))) AS value,
       key || ' by ' || participant AS detail, key AS first_number
FROM corrections WHERE state = 'applied' AND late AND coalesce(entered, after_ship_date) IS NOT NULL;

-- A38: a participant's corrections in a quarter, as a percentage of its exports and imports.
CREATE VIEW a38 AS
SELECT indicator, participant AS subject, quarter AS period, 'corrections_pct' AS quantity,
       printf('%.2f', 100.0 * made / max(shipments, 1)) AS value,
       made || ' corrections, ' || shipments || ' shipments' AS detail, made AS observed, shipments AS sample_size
FROM indicators, (
  SELECT *, (SELECT coalesce(sum(certificates), 0) FROM sums s
             WHERE what IN ('export', 'import') AND s.participant = k.participant AND period = quarter) AS shipments
  FROM (SELECT participant, quarter_of(ended) AS quarter, count(*) AS made
        FROM corrections WHERE state = 'applied' AND key NOT IN (SELECT correction FROM moved_write_offs)
        GROUP BY participant, quarter) k
)
WHERE indicator = 'A38' AND made >= CAST(minimum AS INTEGER) AND 100 * made >= watch * shipments;

-- A39: a correction that removes an origin.
CREATE VIEW a39 AS
SELECT 'A39' AS indicator, about AS subject, quarter_of(ended) AS period,
       'removed_origin_carats' AS quantity, printf('%.2f', after_weight_centicarats / 100.0) AS value,
       key || ' removed ' || group_concat(o.value, '; ') AS detail, key AS first_number
FROM corrections_removed_origins o CROSS JOIN certificate_corrections USING (key) GROUP BY key;

-- A40: a shipment that the exporter alone cancelled, undid or redirected. If the goods did leave, its carats can cover
-- a second parcel.
CREATE VIEW a40 AS
SELECT 'A40' AS indicator, about AS subject, quarter_of(ended) AS period,
       iif(after_shipped IS NULL, 'cancelled_carats', 'redirected_carats') AS quantity,
       printf('%.2f', before_weight_centicarats / 100.0) AS value,
       key || ': ' || change || ', was bound for ' || before_importer AS detail, key AS first_number
FROM one_sided_corrections WHERE after_shipped IS NULL OR after_importer <> before_importer;

-- A41: a re-export that lacks an origin of its sources.
CREATE VIEW a41 AS
SELECT 'A41' AS indicator, number AS subject, quarter_of(issued) AS period,
       'lacking_origin_carats' AS quantity, printf('%.2f', weight_centicarats / 100.0) AS value,
       'lacks ' || origins || '; see ' || source || iif(allocated, ' (allocated, not tracked)', '') AS detail,
       source AS first_number
FROM reexports_lacking_origins;

-- A42: a record whose weight was raised after its exporter had connected, until the exporter attests it. From rules
-- version 5, such carats are frozen instead.
CREATE VIEW a42 AS
SELECT 'A42' AS indicator, key AS subject, quarter_of(at) AS period,
       'raised_record_carats' AS quantity, printf('%.2f', (new - old) / 100.0) AS value,
       printf('from %.2f to %.2f carats', old / 100.0, new / 100.0) AS detail,
       new / 100.0 AS observed, old / 100.0 AS baseline
FROM (
  SELECT c.key, at, connected, a.weight_centicarats AS new,
         coalesce(lag(a.weight_centicarats) OVER (PARTITION BY c.key ORDER BY log_index, position),
                  (SELECT p.weight_centicarats FROM recording_events r JOIN event_cert_record p USING (log_index, position)
                   WHERE r.number = c.key)) AS old
  FROM event_cert_amend_record a CROSS JOIN events e USING (log_index, position)
  CROSS JOIN certificates c ON c.key = a.number JOIN partial_coverage ON code = exporter
  WHERE vouched_by = 'importer_only' AND state <> 'voided'
    AND NOT EXISTS (SELECT 1 FROM corrections_signatures s WHERE s.envelope_id = e.envelope_id)
)
WHERE at >= connected AND new > old;
