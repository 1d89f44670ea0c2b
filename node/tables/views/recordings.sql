-- Trade with participants that are not connected. The key of a certificate that its importer recorded from paper is its
-- id, such as AO-0000123-IN. Only such a certificate has a `printed_number`.
CREATE INDEX certificates_by_printed_number ON certificates (printed_number) WHERE printed_number IS NOT NULL;

-- The event `cert.record` of each recorded certificate. The event names only the printed number, and a proposal may never
-- become a record, so the first line of the history identifies it. One envelope can record a number several times, and
-- the ids then follow the order of its events.
CREATE VIEW recording_events AS
SELECT c.key AS number, e.log_index, e.position
FROM certificates c CROSS JOIN certificates_history h ON h.key = c.key AND h.entry = 0
CROSS JOIN events e ON e.number = c.printed_number AND e.envelope_id = h.envelope_id
CROSS JOIN event_cert_record r ON r.log_index = e.log_index AND r.position = e.position
WHERE (r.correction_cause IS NULL) = (h.correction IS NULL)
  AND (SELECT count(*) FROM event_cert_record p WHERE p.log_index = e.log_index AND p.position > e.position
         AND p.number = e.number AND (p.correction_cause IS NULL) = (h.correction IS NULL)) =
      (SELECT count(*) FROM certificates o CROSS JOIN certificates_history f ON f.key = o.key AND f.entry = 0
       WHERE o.printed_number = e.number AND f.envelope_id = h.envelope_id AND f.correction IS h.correction AND o.key > c.key);

-- The participants that are not connected, or have been.
CREATE VIEW partial_coverage AS
SELECT key AS code, unconnected, connected, disconnected FROM participants WHERE unconnected OR connected IS NOT NULL;

CREATE INDEX certificates_recorded ON certificates (exporter, issue_date) WHERE printed_number IS NOT NULL AND state <> 'voided';
CREATE INDEX certificates_with_recorded_receipt ON certificates (importer, import_date) WHERE receipt_vouched_by = 'exporter_only';

-- The spans of quarters for which the ledger has only the part of a participant's trade that others recorded. The span
-- before its first connection begins with ''. A government can use paper before a motion says so, so a later span
-- begins with the first paper that is dated after it connected.
CREATE VIEW partial_quarters AS
SELECT key AS code, '' AS first_partial, iif(unconnected, '9999Q4', quarter_of(connected)) AS last_partial
FROM participants WHERE (unconnected OR connected IS NOT NULL) AND key NOT IN (SELECT key FROM participants_paper_periods)
UNION ALL
SELECT code, iif("from" IS NULL, '', quarter_of(min(
         "from",
         coalesce((SELECT min(issue_date) FROM certificates INDEXED BY certificates_recorded
                   WHERE exporter = code AND issue_date > since AND printed_number IS NOT NULL AND state <> 'voided'), '9'),
         coalesce((SELECT min(import_date) FROM certificates INDEXED BY certificates_with_recorded_receipt
                   WHERE importer = code AND import_date > since AND receipt_vouched_by = 'exporter_only'), '9')))),
       iif("to" IS NULL, '9999Q4', quarter_of("to"))
FROM (SELECT key AS code, "from", "to",
             coalesce((SELECT e."to" FROM participants_paper_periods e WHERE e.key = p.key AND e.entry = p.entry - 1),
                      (SELECT began FROM network), '') AS since
      FROM participants_paper_periods p);

-- The certificates with the following columns, which are the same for all rules versions:
-- - `origins` lists the mining territories, and ends with 'unknown' if some of the goods have no known origin.
-- - `voucher` and `receipt_voucher` state who vouches for the certificate and for its receipt.
-- - `awaited_since` is the start of the time limit for confirming the receipt. The limit cannot start before the
--   certificate was recorded or redirected, or before its importer connected.
CREATE VIEW described_certificates AS
SELECT *, coalesce((SELECT group_concat(value, '; ') FROM certificates_origins o WHERE o.key = c.key) ||
                     iif(unknown_origin, '; unknown', ''), origin, 'unknown') AS origins,
       coalesce(vouched_by, 'exporter') AS voucher,
       iif(received IS NULL, NULL, coalesce(receipt_vouched_by, 'importer')) AS receipt_voucher,
       max(iif(printed_number IS NULL, shipped, issued),
           iif(corrections > 0, (SELECT coalesce(max(at), '') FROM redirections r WHERE r.number = c.key), ''),
           coalesce((SELECT connected FROM participants p WHERE p.key = c.importer), '')) AS awaited_since
FROM certificates c;

-- These indexes hold only the certificates that an exporter can attest, that it contests, or whose number is in use
-- more than once.
CREATE INDEX certificates_to_attest ON certificates (exporter)
  WHERE vouched_by = 'importer_only' AND contest_at IS NULL AND state <> 'voided';
CREATE INDEX certificates_contested ON certificates (key) WHERE contest_at IS NOT NULL;
CREATE INDEX certificates_presented_twice ON certificates (coalesce(printed_number, key)) WHERE presented_twice;

CREATE VIEW contested_certificates AS
SELECT * FROM certificates INDEXED BY certificates_contested WHERE contest_at IS NOT NULL;

-- The trade that partners entered about a participant while it was not connected. `next` is NULL once it is settled.
-- The web console translates `status` and `next` by their words.
CREATE VIEW before_connecting AS
SELECT *, CASE status
            WHEN 'to_attest' THEN 'attest or contest'
            WHEN 'contested' THEN 'nothing unless genuine and corrected'
            WHEN 'issued_again' THEN 'cancel one of the two entries'
            WHEN 'to_receive' THEN 'compare with opening stock'
            WHEN 'receipt_recorded' THEN 'compare with opening stock' END AS next
FROM (
  SELECT code AS participant, 'export' AS flow, c.key AS number, importer AS partner, issue_date, weight_centicarats, state,
         CASE WHEN state = 'voided' THEN 'voided'
              WHEN contest_at IS NOT NULL THEN 'contested'
              WHEN EXISTS (SELECT 1 FROM certificates o WHERE o.key = c.printed_number AND +o.importer = c.importer
                             AND +o.state NOT IN states_in(unused)) THEN 'issued_again'
              WHEN vouched_by = 'importer_only' THEN 'to_attest'
              ELSE 'attested' END AS status
  FROM partial_coverage CROSS JOIN certificates c ON exporter = code WHERE +printed_number IS NOT NULL
  UNION ALL
  SELECT code, 'import', c.key, exporter, issue_date, weight_centicarats, state,
         CASE WHEN receipt_vouched_by = 'exporter_only' THEN 'receipt_recorded'
              WHEN received IS NOT NULL THEN 'received'
              WHEN state IN states_in(under_way) THEN 'to_receive'
              ELSE 'not_received' END
  FROM partial_coverage CROSS JOIN certificates c ON importer = code
  WHERE receipt_vouched_by = 'exporter_only'
     OR ((unconnected OR julianday(issued) < julianday(connected))
         AND (disconnected IS NULL OR state IN states_in(under_way)
              OR julianday(coalesce(received, issued)) > julianday(disconnected))));

-- The column `unpadded` is the same for numbers that differ only in leading zeros.
CREATE VIEW duplicate_certificates AS
SELECT key, coalesce(printed_number, key) AS printed, printf('%.3s%d', key, substr(key, 4)) AS unpadded,
       state, exporter, importer, issued
FROM certificates INDEXED BY certificates_presented_twice WHERE presented_twice;

-- A34: a recorded certificate that its exporter contests. Like the concern, it outlasts the voiding of the record.
CREATE VIEW a34 AS
SELECT 'A34' AS indicator, key AS subject, quarter_of(contest_at) AS period,
       'contested_carats' AS quantity, printf('%.2f', weight_centicarats / 100.0) AS value,
       printf('%.2f of %.2f carats already re-exported', drawn_centicarats / 100.0, weight_centicarats / 100.0) AS detail,
       drawn_centicarats / 100.0 AS observed, weight_centicarats / 100.0 AS baseline
FROM contested_certificates;

-- A35: a printed number that is in use more than once. The period is that of the latest use.
CREATE VIEW a35 AS
SELECT 'A35' AS indicator, min(printed) AS subject, quarter_of(max(issued)) AS period,
       'times_presented' AS quantity, CAST(count(*) AS TEXT) AS value, min(key) || ' and ' || max(key) AS detail,
       min(key) AS first_number, max(key) AS last_number
FROM duplicate_certificates GROUP BY unpadded;
