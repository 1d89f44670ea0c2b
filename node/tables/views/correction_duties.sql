-- The duties and notices that arise from corrections, with the columns of those in duties.sql.

-- A notice of a correction's outcome lasts for 14 days.
CREATE VIEW correction_notice_start AS SELECT date(clock, '-14 days') FROM tables;

-- The recent proposals that have not taken effect. `status` is their state as in ledger::correction_state(), and `ends`
-- is when they stop or stopped being pending.
CREATE VIEW recent_proposals AS
SELECT *, iif(state = 'pending' AND julianday(ends) <= julianday(clock), 'lapsed', state) AS status
FROM (
  SELECT k.key, about, state, participant, proposed, rejected_by, rejection, clock,
         min(until, coalesce(ended, until), coalesce(revoked, until), coalesce("to", until),
             coalesce((SELECT disconnected FROM participants p
                       WHERE p.key = participant AND julianday(disconnected) >= julianday(proposed)), until)) AS ends
  FROM tables CROSS JOIN corrections k INDEXED BY corrections_by_deadline
  CROSS JOIN corrections_signatures s ON s.key = k.key AND s.entry = 0 CROSS JOIN keys ON keys.key = s.public_key
  WHERE until >= (SELECT * FROM correction_notice_start) AND state <> 'applied'
);

-- The remarks are the roles in which the party must sign. If only a motion can give a signature, the proposer must open
-- it.
CREATE VIEW duty_sign_correction(participant, duty_id, about, due, partner, record, remarks) AS
WITH missing AS NOT MATERIALIZED (
  SELECT key, role, iif(party IN (SELECT code FROM partial_coverage WHERE unconnected), NULL, party) AS party
  FROM corrections_missing
)
SELECT coalesce(party, participant), iif(party IS NULL, 'correction_needs_motion', 'correction_to_sign'), p.key,
       substr(ends, 1, 10), participant, 'correction', group_concat(replace(role, '_', ' '), ' and ')
FROM recent_proposals p CROSS JOIN missing m USING (key)
WHERE status = 'pending' AND (party IS NOT NULL OR NOT EXISTS (
  SELECT 1 FROM missing o WHERE o.key = m.key AND o.role = m.role AND o.party IS NOT NULL))
GROUP BY p.key, party;

-- The notice ends early if the participant proposes another correction of the record.
CREATE VIEW notice_of_failed_correction(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'correction_' || status, key, NULL, rejected_by, 'correction', rejection FROM recent_proposals p
WHERE status IN ('refused', 'lapsed') AND ends >= (SELECT * FROM correction_notice_start)
  AND printf('%3d%s', length(key), key) IN (
    SELECT max(printf('%3d%s', length(key), key)) FROM corrections
    WHERE about IN (SELECT about FROM corrections WHERE until >= (SELECT * FROM correction_notice_start))
    GROUP BY about, participant);

-- The notice ends early if the goods reach the importer, or if a cancelled certificate is valid again. A redirection is
-- announced to the former and the new importer, for as long as it holds for them.
CREATE VIEW notice_of_corrected_shipment(participant, duty_id, about, due, partner, record, remarks) AS
SELECT before_importer, 'shipment_corrected', k.key, NULL, before_exporter, 'correction', change
FROM one_sided_corrections k CROSS JOIN certificates c ON c.key = about
WHERE ended >= (SELECT * FROM correction_notice_start)
  AND before_importer NOT IN (SELECT key FROM participants WHERE unconnected)
  AND (importer <> before_importer
       OR (coalesce(arrived, received) IS NULL AND change <> 'redirected' AND (change <> 'cancelled' OR c.state = 'voided')))
UNION ALL
SELECT importer, 'shipment_corrected', k.key, NULL, exporter, 'correction', 'redirected to you'
FROM corrections k CROSS JOIN certificates c ON c.key = about
WHERE k.state = 'applied' AND ended >= (SELECT * FROM correction_notice_start) AND after_shipped IS NOT NULL
  AND importer = after_importer AND importer <> before_importer AND c.state IN states_in(under_way)
  AND importer NOT IN (SELECT key FROM participants WHERE unconnected);

-- Both sides learn of any other result, except for the one that gave the last signature. An importer hears only of
-- goods that were shipped, and of the revival of a shipment that was cancelled on its way there.
CREATE VIEW notice_of_applied_correction(participant, duty_id, about, due, partner, record, remarks) AS
SELECT h.code,
       iif(h.code = after_exporter AND action IN ('correct.certificate', 'cert.correct')
           AND (SELECT printed_number FROM certificates c WHERE c.key = k.about) IS NULL,
           'revision_to_print', 'correction_applied'),
       key, NULL, iif(h.code = after_exporter, after_importer, after_exporter), 'correction', NULL
FROM corrections k CROSS JOIN stock_holders h ON h.code IN (after_exporter, after_importer)
WHERE state = 'applied' AND ended >= (SELECT * FROM correction_notice_start) AND acting IN connected_participants
  AND acting IS NOT (SELECT party FROM corrections_signatures s WHERE s.key = k.key ORDER BY entry DESC LIMIT 1)
  AND (h.code = after_exporter OR after_shipped IS NOT NULL OR (before_state = 'voided' AND EXISTS (
    SELECT 1 FROM certificate_corrections o
    WHERE o.about = k.about AND o.action = 'correct.cancel' AND o.before_importer = h.code)))
  AND h.code IN (after_exporter, coalesce(before_importer, after_importer))
  AND NOT EXISTS (SELECT 1 FROM one_sided_corrections o WHERE o.key = k.key AND o.before_importer = h.code);

-- The shipments and receipts that were entered after the end of their month, and so perhaps after a report.
CREATE INDEX certificates_shipped_late ON certificates (exporter, export_quarter, shipped)
  WHERE ship_date < substr(shipped, 1, 7);
CREATE INDEX certificates_received_late ON certificates (importer, import_quarter, received)
  WHERE receipt_date < substr(received, 1, 7);

-- The exports and imports whose reported figures differ from the ledger's, after a late entry or a correction that
-- followed the report. The column `changed` is the time of the latest such change. A booking whose receipt was undone
-- has no date any more, so it can concern any quarter up to its own. Confidential dollars are never restated.
CREATE VIEW outdated_reports AS
WITH shifts AS MATERIALIZED (
  SELECT participant, period, sum(centicarats) AS centicarats, sum(cents) AS cents, max(changed) AS changed
  FROM supplement_shifts GROUP BY 1, 2
)
SELECT key, participant, period, flow, changed, differences & 1 AS has_other_goods, differences & 2 AS has_other_dollars
FROM (
  SELECT *, CASE WHEN changed >= reported THEN (
    SELECT ((r.certificates, r.centicarats) <> (coalesce(sum(m.certificates), 0), coalesce(sum(m.centicarats), 0))) +
           iif(NOT EXISTS (SELECT 1 FROM confidentiality) AND r.cents <> coalesce(sum(m.cents), 0), 2, 0)
    FROM (SELECT certificates, centicarats, cents FROM sums
          WHERE what = r.flow AND participant = r.participant AND period = r.period
          UNION ALL
          SELECT 0, centicarats, cents FROM shifts
          WHERE r.flow = 'import' AND participant = r.participant AND period = r.period) m) END AS differences
  FROM (
    SELECT s.key, s.participant, s.period, flow, s.reported,
           iif(flow = 'export', exported_certificates, imported_certificates) AS certificates,
           iif(flow = 'export', exported_centicarats, imported_centicarats) AS centicarats,
           iif(flow = 'export', exported_value_cents, imported_value_cents) AS cents,
           max((SELECT coalesce(max(changed), '') FROM odd_corrected_quarters q
                WHERE q.participant = s.participant AND q.flow = f.flow AND q.period = s.period),
               (SELECT coalesce(max(changed), '') FROM shifts d
                WHERE d.participant = s.participant AND f.flow = 'import' AND d.period = s.period),
               iif(flow = 'export',
                   (SELECT coalesce(max(shipped), '') FROM certificates
                    WHERE exporter = s.participant AND ship_date < substr(shipped, 1, 7) AND export_quarter = s.period),
                   (SELECT coalesce(max(+received), '') FROM certificates  -- "+" avoids the index of all receipts
                    WHERE importer = s.participant AND receipt_date < substr(received, 1, 7) AND import_quarter = s.period)),
               (SELECT coalesce(max(at), '') FROM certificates_history WHERE key IN (
                  SELECT key FROM late_bookings l WHERE l.participant = s.participant AND l.flow = f.flow AND goods = s.period
                  UNION ALL
                  SELECT key FROM late_bookings l
                  WHERE l.participant = s.participant AND l.flow = f.flow AND goods IS NULL AND booked >= s.period))) AS changed
    FROM (SELECT participant, flow FROM late_bookings UNION SELECT participant, flow FROM odd_corrected_quarters
          UNION SELECT participant, 'import' FROM shifts WHERE changed IS NOT NULL
          UNION SELECT key, 'export' FROM participants p
          WHERE EXISTS (SELECT 1 FROM certificates INDEXED BY certificates_shipped_late
                        WHERE exporter = p.key AND ship_date < substr(shipped, 1, 7))
          UNION SELECT key, 'import' FROM participants p
          WHERE EXISTS (SELECT 1 FROM certificates INDEXED BY certificates_received_late
                        WHERE importer = p.key AND receipt_date < substr(received, 1, 7))) f
    JOIN first_days USING (participant)
    JOIN statistics s ON s.key BETWEEN f.participant || '-' || first_quarter AND f.participant || '-~'
    WHERE s.version > 0 AND s.period LIKE '%Q%'
      AND NOT EXISTS (SELECT 1 FROM partial_quarters WHERE code = f.participant AND s.period BETWEEN first_partial AND last_partial)
  ) r
  LIMIT -1  -- keeps SQLite from evaluating `differences` once for each mention
)
WHERE differences > 0;

CREATE VIEW duty_restate_report(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'report_to_restate', key, NULL, NULL, 'statistics-report', group_concat(flow || 's', ' and ')
FROM outdated_reports WHERE participant IN connected_participants GROUP BY participant, key;
