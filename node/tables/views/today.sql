-- Indexes for certificate lists and duties. With `certificates_by_state`, computing the duties reads only the few open
-- certificates.
CREATE INDEX certificates_by_number ON certificates (number);
CREATE INDEX certificates_by_state ON certificates (state, exporter, importer, shipped, expiry_date);
CREATE INDEX certificates_by_day ON certificates (issued);
CREATE INDEX certificates_by_issue_date ON certificates (issue_date);
CREATE INDEX certificates_by_exporter ON certificates (exporter, issued);
CREATE INDEX certificates_by_importer ON certificates (importer, issued);
CREATE INDEX certificates_by_receipt ON certificates (importer, received);
CREATE INDEX certificates_by_office ON certificates (exporter, number);
CREATE INDEX certificates_by_digest ON certificates (private_digest, exporter) WHERE private_digest IS NOT NULL;
CREATE INDEX certificates_received_by_importer ON certificates (importer, ship_date)
  WHERE received IS NOT NULL AND receipt_vouched_by IS NOT 'exporter_only';
CREATE INDEX lots_by_holder ON lots (holder);

-- The reporting periods that have ended, each with the last day for its report. Periods that ended before the ledger
-- began are omitted, because they were reported elsewhere. The LIMIT keeps SQLite from merging this view into a larger
-- query, where the order of its rows would depend on SQLite's version.
CREATE VIEW periods AS
WITH RECURSIVE ledger(began) AS (  -- Under old rules versions, the first event can precede the genesis time.
  SELECT max(at, coalesce((SELECT began FROM network), '')) FROM (SELECT at FROM events ORDER BY log_index LIMIT 1)
), years(begin) AS (
  SELECT date(began, 'start of year') FROM ledger
  UNION ALL SELECT date(begin, '+1 year') FROM years, tables WHERE date(begin, '+1 year') <= clock
), ends(kind, period, ended, months) AS (
  SELECT 'trade', substr(begin, 1, 4) || 'Q' || q, date(begin, (3 * q) || ' months'), 2
  FROM years, (SELECT 1 AS q UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4)
  UNION ALL
  SELECT 'production', substr(begin, 1, 4) || 'H' || h, date(begin, (6 * h) || ' months'), 2
  FROM years, (SELECT 1 AS h UNION ALL SELECT 2)
  UNION ALL
  SELECT 'year', substr(begin, 1, 4), date(begin, '+1 year'), 3 FROM years
)
SELECT kind, period, ended, date(ended, months || ' months', '-1 day') AS due FROM ends, tables
WHERE ended <= clock AND ended > (SELECT began FROM ledger) LIMIT -1;

-- The reports that participants owe. A notice that a participant is unable to report does not end the duty. The
-- CROSS JOIN makes SQLite list them period by period, as the releases did. With JOIN, SQLite 3.46 chooses another order.
CREATE VIEW report_duties AS
SELECT p.code AS participant, 'report of ' || r.kind AS duty, r.period AS about, r.due,
       iif(s.noticed IS NULL, 'unable: ' || s.unable, 'named by the Chair' || coalesce('; unable: ' || s.unable, '')) AS remarks,
       'report_of_' || r.kind AS duty_id
FROM periods r CROSS JOIN participants p ON r.ended > max(coalesce(p.admitted, ''), coalesce(p.connected, ''))
LEFT JOIN statistics s ON s.key = p.code || '-' || r.period
WHERE p.key IN connected_participants AND (r.kind <> 'production' OR p.role IS NOT 'trader') AND coalesce(s.version, 0) = 0
  AND NOT EXISTS (SELECT 1 FROM annual_reports a WHERE a.key = p.code || '-' || r.period);

-- The day on which each participant joined the ledger.
CREATE VIEW opening_days AS
SELECT p.key AS participant,
       substr(max(coalesce(n.began, ''), coalesce(p.admitted, ''), coalesce(p.connected, '')), 1, 10) AS opened
FROM participants p CROSS JOIN network n;

-- The shipments whose goods may already be part of the importer's declared stock, with each lot that fits. It is the
-- only copy of prepare::DeclaredLots, and a test compares the two.
CREATE VIEW shipments_in_declared_stock AS
SELECT c.key, l.key AS lot FROM certificates c CROSS JOIN opening_days ON participant = c.importer CROSS JOIN lots l
WHERE ship_date < opened AND holder = c.importer
  AND NOT EXISTS (SELECT 1 FROM stock_lots s WHERE s.source = l.key AND closed_centicarats IS NOT NULL) AND (
  c.unknown_origin OR l.unknown_origin OR
  (l.origin IS NULL AND l.key NOT IN (SELECT key FROM lots_origins)) OR
  EXISTS (SELECT 1 FROM certificates_origins o WHERE o.key = c.key
            AND (o.value = l.origin OR o.value IN (SELECT value FROM lots_origins d WHERE d.key = l.key))));

-- Each party's latest note on a certificate that is a statement, as facts::stock_statement_in() reads it. The record
-- keeps only a party's last few notes, so this view reads the events.
CREATE INDEX notes_with_statement ON event_cert_note (number) WHERE stock_statement <> '';
CREATE VIEW stock_statements AS
SELECT n.number AS key, party AS "by", at, stock_statement, max(printf('%020d %010d', log_index, position)) AS place
FROM event_cert_note n CROSS JOIN events USING (log_index, position) WHERE stock_statement <> '' GROUP BY n.number, party;

-- The receipts from before the importer joined, with the first ten lots that may also hold their goods, and the weight
-- that is not yet written off. A receipt that bears the date of its entry does not show when the goods arrived. An
-- office denies the overlap by adopting the exporter's record of the receipt, or with a statement.
--
-- Each write-off counts once. If its cause can mean only one certificate, it counts for that one. The receipts that
-- confirm it share any other weight in the order of their statements. `unclear` quotes the write-offs that may mean the
-- receipt, and the importer's latest three that name no certificate, or outweigh the one that they name.
CREATE VIEW receipts_in_declared_stock AS
WITH removals AS (
  SELECT participant AS owner, id, entered, weight_centicarats AS weight, named_numbers,
         printf('; %s (%.2f ct): "%s"', id, weight_centicarats / 100.0, cause) AS quote
  FROM write_offs INDEXED BY write_offs_of_declared_stock WHERE kind = 'never_there' AND cancelled IS NOT 1
), mentions AS (
  SELECT c.key, owner, w.id, weight, quote, received_centicarats AS needed,
         json_array_length(named_numbers) = 1 AND count(*) OVER (PARTITION BY owner, w.id) = 1 AS is_clear
  FROM removals w CROSS JOIN json_each(named_numbers) n CROSS JOIN certificates c
  WHERE +importer = owner AND +state IN states_in(received)
    AND (c.key = n.value OR c.key BETWEEN n.value || '-' || owner AND n.value || '-' || owner || '9')
), spares AS (  -- Without the cast, SQLite cannot index `confirmation`.
  SELECT w.*, CAST('written_off:' || w.id AS TEXT) AS confirmation, w.weight - coalesce(needed, 0) AS spare,
         is_clear OR named_numbers ->> 0 IS NULL AS is_unexplained
  FROM removals w LEFT JOIN mentions m ON m.owner = w.owner AND m.id = w.id AND is_clear WHERE spare > 0
), unexplained AS (
  SELECT owner, group_concat(quote, '') AS quotes
  FROM (SELECT *, row_number() OVER (PARTITION BY owner ORDER BY entered DESC, id) AS rank FROM spares WHERE is_unexplained)
  WHERE rank <= 3 GROUP BY owner
), receipts AS (
  SELECT c.key, importer, exporter, place, stock_statement, received_centicarats - total(weight) FILTER (WHERE is_clear) AS rest,
         group_concat(quote, '') FILTER (WHERE NOT is_clear) AS quotes
  FROM opening_days CROSS JOIN certificates c INDEXED BY certificates_received_by_importer
  LEFT JOIN stock_statements s ON s.key = c.key AND s."by" = importer LEFT JOIN mentions m ON m.key = c.key
  WHERE importer = participant AND ship_date < opened AND participant IN (SELECT holder FROM lots)
    AND received IS NOT NULL AND receipt_vouched_by IS NOT 'exporter_only' AND state IN states_in(received)
    AND (receipt_date IS NULL OR receipt_date < opened OR receipt_date >= substr(received, 1, 10))
    AND NOT EXISTS (SELECT 1 FROM certificates_history h WHERE h.key = c.key AND h.event = 'receipt.record')
    AND NOT EXISTS (SELECT 1 FROM stock_lots l WHERE l.source = c.key AND closed_centicarats IS NOT NULL)
  GROUP BY c.key HAVING rest > 0 AND stock_statement IS NOT 'excluded'
)
SELECT key, importer, exporter, printf('%s%s', r.quotes, u.quotes) AS unclear,
       (SELECT group_concat(lot, ', ') FROM (SELECT lot FROM shipments_in_declared_stock s WHERE s.key = r.key LIMIT 10)) AS lots,
       min(rest, sum(rest) OVER (PARTITION BY importer, w.id ORDER BY place, key) - coalesce(spare, 0)) AS open_centicarats
FROM receipts r LEFT JOIN spares w ON w.owner = importer AND confirmation = stock_statement
LEFT JOIN unexplained u ON u.owner = importer;

CREATE INDEX certificates_overdue ON certificates (state, key) WHERE overdue_entry;

-- The duties of participants and experts about certificates. The view `duties` maps each certificate state to a duty,
-- and to who must act: the exporter, the importer or an expert.
--
-- The connected side takes over the steps of a side that is not connected. In place of such an importer's duties to
-- receive the goods, the exporter must ask for the import confirmation.
CREATE VIEW certificate_duties AS
WITH now AS (
  SELECT substr(clock, 1, 10) AS day, confirmation_clock_days || ' days' AS time FROM tables, parameters_now
), overdue_entries AS (  -- Production that awaits a shipment of the past, and so does not lapse with its expiry.
  SELECT key FROM certificates INDEXED BY certificates_overdue WHERE overdue_entry AND state IN states_in(unshipped)
), steps AS (
  SELECT iif(side = 'exporter', exporter, importer) AS party, iif(side = 'exporter', importer, exporter) AS partner,
         CASE WHEN duty_id IN ('to_arrive', 'to_confirm')
                   AND EXISTS (SELECT 1 FROM shipments_in_declared_stock s WHERE s.key = c.key) THEN 'stock_to_compare'
              -- As in ledger::require_notes(), a replacement keeps the note of the lost certificate. A certificate has
              -- only one replacement in use, so no two tasks follow the same chain.
              WHEN duty_id = 'to_ship' AND EXISTS (
                SELECT 1 FROM tables CROSS JOIN controls r CROSS JOIN certificates o
                WHERE r.key = c.exporter AND coalesce(r."from", '') <= clock AND o.key = c.key AND basis = 'production'
                  AND NOT EXISTS (
                    WITH RECURSIVE numbers(id) AS (SELECT o.key UNION SELECT replaces FROM numbers, certificates l WHERE l.key = id)
                    SELECT 1 FROM numbers CROSS JOIN export_notes n WHERE n.key = id)) THEN 'export_note_to_add'
              WHEN duty_id = 'to_ship' AND c.key IN overdue_entries THEN 'to_correct'
              ELSE duty_id END AS duty_id,
         event IN ('cert.arrive', 'receipt.confirm') AS is_receipt, c.key,
         side = 'exporter' AND event <> 'tech.close' AS is_exporters_alone,
         CASE WHEN c.key IN overdue_entries THEN NULL WHEN shipped IS NULL THEN expiry_date WHEN c.state IN states_in(under_way)
              THEN (SELECT date(awaited_since, time) FROM described_certificates o WHERE o.key = c.key) END AS due
  FROM now, duties d CROSS JOIN certificates c INDEXED BY certificates_by_state ON c.state = d.state
  WHERE side <> 'expert' AND (shipped IS NOT NULL OR expiry_date >= day OR c.key IN overdue_entries)
    -- Once the shipment of overdue production is proposed, the signers have the task.
    AND (c.key NOT IN overdue_entries OR NOT EXISTS (
           SELECT 1 FROM corrections k
           WHERE about = c.key AND after_shipped IS NOT NULL
             AND k.key IN (SELECT key FROM recent_proposals WHERE status = 'pending')))
    -- No event says that a missing parcel will never come, so that duty lapses.
    AND (event <> 'receipt.supplement' OR EXISTS (
           SELECT 1 FROM certificates o WHERE o.key = c.key AND awaits_goods
             AND (SELECT date(max(at), time) FROM certificates_history h WHERE h.key = o.key) >= day
             AND NOT EXISTS (SELECT 1 FROM stock_lots l WHERE l.source = o.key AND closed_centicarats IS NOT NULL)))
    -- Skip the duty to correct after a correction or its proposal, when another party must act next. Before rules
    -- version 5, skip it for re-exports too, whose carats are fixed by their sources.
    AND (event <> 'cert.correct' OR EXISTS (
           SELECT 1 FROM certificates o, rules_features f
           WHERE o.key = c.key AND iif(f.corrections, printed_number IS NULL, basis = 'production')
             AND NOT EXISTS (SELECT 1 FROM certificates_history h
                             WHERE h.key = o.key AND h.event = 'cert.correct' AND h.correction IS NULL)
             AND NOT EXISTS (
               SELECT 1 FROM corrections k
               WHERE about = o.key AND before_state = 'held' AND action IN ('cert.correct', 'correct.certificate')
                 AND (+k.state = 'applied' OR k.key IN (SELECT key FROM recent_proposals WHERE status = 'pending')))))
), open(party, duty_id, about, due, partner, remarks) AS (
  SELECT iif(unconnected, partner, party), iif(unconnected AND is_receipt, 'confirmation_to_request', duty_id), steps.key,
         due, iif(unconnected, party, partner), iif(unconnected AND NOT is_receipt, 'on behalf of ' || party, NULL)
  FROM steps LEFT JOIN participants p ON p.key = party
  -- Without write-offs, no event closes such a shipment without adding carats, so the importer's statement ends the duty.
  WHERE CASE WHEN party || steps.key IN (SELECT "by" || key FROM stock_statements WHERE stock_statement = 'included')
             THEN duty_id <> 'stock_to_compare' OR (SELECT has_write_offs FROM rules_features) ELSE 1 END
    AND (unconnected AND is_exporters_alone) IS NOT 1
  UNION ALL
  SELECT a.value, duty_id, c.key, expiry_date, exporter, NULL
  FROM now, duties d CROSS JOIN certificates c INDEXED BY certificates_by_state ON c.state = d.state
  JOIN certificates_approvers a ON a.key = c.key
  WHERE side = 'expert' AND (expiry_date >= day OR c.key IN overdue_entries)
  UNION ALL
  SELECT exporter, CASE WHEN expiry_date < day AND key NOT IN overdue_entries THEN 'to_expire'
                        WHEN key IN (SELECT key FROM certificates_approvers)
                        THEN 'waits_for_an_expert' ELSE 'to_void' END, key, expiry_date, importer, NULL
  FROM now, certificates INDEXED BY certificates_by_state
  WHERE state IN states_in(unshipped) AND (state <> 'issued' OR (expiry_date < day AND key NOT IN overdue_entries))
  UNION ALL  -- One side has agreed that the goods will not arrive, so the other side must close, unless it is on paper.
  SELECT iif(unconnected, k.value, p.key), 'to_close', c.key, NULL, iif(unconnected, p.key, k.value), NULL
  FROM certificates_closing k CROSS JOIN certificates c ON c.key = k.key
  CROSS JOIN participants p ON p.key = iif(k.value = exporter, importer, exporter)
  WHERE state IN ('refused', 'seized', 'lost') OR (state = 'returning' AND (SELECT f.corrections FROM rules_features f))
  UNION ALL
  SELECT exporter, 'to_replace', key, NULL, importer, NULL FROM certificates INDEXED BY certificates_by_state
  WHERE state = 'lost' AND key NOT IN (SELECT key FROM certificates_closing)
  UNION ALL  -- The office must look into the importing trader's report before it confirms the receipt.
  SELECT importer, 'discrepancy', number, NULL, exporter,
         substr(iif(seals_unconfirmed, '; did not confirm intact seals', '') ||
                iif(off_declared, printf('; importer %.2f ct, declared %.2f ct', reported / 100.0, declared / 100.0), '') ||
                iif(off_parcels, printf('; parcels: importer %d, declared %d', reported_parcels, declared_parcels), ''), 3)
  FROM importer_reports
  WHERE (state IN states_in(under_way) OR (unchecked AND state IN states_in(received)))
    AND NOT EXISTS (SELECT 1 FROM stock_lots l WHERE l.source = number AND closed_centicarats IS NOT NULL)
    AND (seals_unconfirmed OR off_declared OR off_parcels)
  UNION ALL
  SELECT importer, 'stock_to_settle', key, NULL, exporter, printf('%.2f ct, %s%s', open_centicarats / 100.0, lots, unclear)
  FROM rules_features CROSS JOIN receipts_in_declared_stock
  WHERE has_write_offs AND lots IS NOT NULL AND open_centicarats > 0
  UNION ALL  -- The exporter's duty is `incident_to_answer`.
  SELECT importer, 'duplicate_reported', c.key, NULL, exporter, NULL
  FROM incidents i CROSS JOIN certificates c ON c.key = i.key
  WHERE i.closed IS NULL AND second_papers > 0 AND +state IN states_in(under_way)
  UNION ALL
  SELECT importer, 'dispute', key, NULL, exporter, dispute_cause FROM certificates INDEXED BY certificates_in_dispute
  WHERE dispute_at IS NOT NULL AND dispute_closed IS NULL AND state <> 'voided'
  UNION ALL
  SELECT importer, 'contest_to_answer', key, NULL, exporter, contest_cause FROM contested_certificates
  WHERE contest_responded IS NULL AND state <> 'voided'
  UNION ALL
  SELECT exporter, 'to_attest', c.key, NULL, importer,
         iif(unattested_centicarats > 0, printf('%.2f added carats are frozen', unattested_centicarats / 100.0), 'optional')
  FROM partial_coverage CROSS JOIN certificates c INDEXED BY certificates_to_attest ON exporter = code
  WHERE connected IS NOT NULL AND vouched_by = 'importer_only' AND contest_at IS NULL AND state <> 'voided'
  UNION ALL
  SELECT exporter, 'to_attest', key, NULL, importer, 'corrected since your contest' FROM contested_certificates c
  WHERE EXISTS (SELECT 1 FROM corrections k WHERE about = c.key AND +k.state = 'applied' AND ended >= contest_at
                  AND k.envelope_id = revision_envelope_id) AND state <> 'voided'
  -- The duty is suspended while a pending correction adds all of the origins.
  UNION ALL
  SELECT exporter, 'origin_to_add', number, NULL, importer, origins FROM reexports_lacking_origins r
  WHERE NOT EXISTS (
    SELECT 1 FROM corrections k
    WHERE k.about = r.number AND +k.key IN (SELECT key FROM recent_proposals WHERE status = 'pending') AND NOT EXISTS (
      SELECT 1 FROM odd_lacking_origins l WHERE l.number = r.number AND instr(r.origins, l.origin)
        AND NOT instr(coalesce(after_origins, '') || iif(after_unknown_origin, ' unknown', ''), l.origin)))
  -- Only a file with the participant's viewing key has these rows. A declared value matters until the receipt is
  -- confirmed. No event of the exporter corrects a received value, so that row lapses.
  UNION ALL
  SELECT DISTINCT invalid_for, 'value_does_not_open', c.key, NULL, iif(invalid_for = exporter, importer, exporter),
         role || ' value'
  FROM now, certificates_values v CROSS JOIN certificates c ON c.key = v.key
  WHERE invalid_for IS NOT NULL
    AND CASE role WHEN 'declared' THEN state IN states_in(unshipped, under_way)
                  WHEN 'received' THEN (SELECT date(max(at), time) FROM certificates_history h WHERE h.key = c.key) >= day END
  -- Each importer is told of a duplicate while any of the shipments is undecided, and at least for as long as it would
  -- have to confirm the latest one. A task names at most five copies on either side of its own, because a number can
  -- have hundreds.
  UNION ALL
  SELECT importer, 'presented_twice', key, NULL, exporter, 'also presented as ' || others
  FROM now, (SELECT *, group_concat(key, ', ') OVER others_of_number AS others, max(issued) OVER same AS latest,
                    max(state IN states_in(unshipped, under_way)) OVER same AS is_undecided
             FROM duplicate_certificates
             WINDOW same AS (PARTITION BY unpadded),
                    others_of_number AS (same ORDER BY key ROWS BETWEEN 5 PRECEDING AND 5 FOLLOWING EXCLUDE CURRENT ROW))
  WHERE is_undecided OR date(latest, time) >= day
)
SELECT coalesce(acting, party) AS participant, replace(duty_id, '_', ' ') AS duty, about, due, partner,
       -- The office may have meant one of its notes as the answer, so the task quotes them.
       coalesce((SELECT coalesce(remarks || '; ', '') || group_concat('"' || text || '"', '; ') FROM notes_notes n
                 WHERE n.key = about AND n."by" = party AND duty_id IN ('stock_to_compare', 'stock_to_settle')), remarks) AS remarks,
       duty_id
FROM open LEFT JOIN acting_participants ON code = party
WHERE party NOT IN (SELECT code FROM partial_coverage WHERE unconnected);

-- All open duties. The main columns are:
-- - `participant`: the party that must act.
-- - `due`: the deadline, or NULL if there is none.
-- - `record`: the kind of record concerned, or NULL for certificates and periodic reports.
-- - `event`: the event to sign, or NULL for a notice and for a decision to carry out.
-- - `next`: a description of what to do or, for a late report, the escalation step.
-- - `duty_id`: the duty's stable id. Code reads this column, and people read `duty`.
-- - `page`: the path of the web console's page on which the duty is done.
--
-- A duty is omitted if no party may perform it, such as a decision about the Chair when there is no Vice-Chair.
CREATE VIEW today AS
WITH open AS (
  SELECT participant, duty_id, about, due, partner, NULL AS record, remarks, 0 AS is_report FROM certificate_duties
  UNION ALL SELECT participant, duty_id, about, due, NULL, NULL, remarks, 1 FROM report_duties
  -- A successor is told of a merged participant's other duties too, but is not bound by their deadlines.
  UNION ALL SELECT coalesce(acting, participant), duty_id, about, iif(acting <> participant, NULL, due), partner, record,
                   remarks, 0
  FROM scheme_duties LEFT JOIN acting_participants ON code = participant
), dated AS (
  SELECT open.*, max(0, CAST(julianday(substr(clock, 1, 10)) - julianday(due) AS INTEGER)) AS days_late FROM open, tables
)
SELECT participant, duty, about, due, partner, record, event, days_late,
       CASE WHEN event = 'correct.sign' THEN next || ': kimberlite correct sign ' || about
            WHEN duty_id = 'to_correct' AND EXISTS (SELECT 1 FROM certificates c WHERE c.key = about AND c.shipped IS NULL)
              THEN 'Enter the shipment: kimberlite correct certificate ' || about ||
                   ' --ship-date DATE --seal SEAL. If the goods never left, void the certificate'
            WHEN event = 'correct.certificate' THEN 'Correct the details: kimberlite correct certificate ' || about
            -- Typed dollars would reveal the corrected price, by their difference from the earlier ones.
            WHEN duty_id = 'report_to_restate' AND (SELECT is_confidential FROM value_privacy)
              THEN 'Restate the report without dollars: kimberlite stats publish ' || substr(about, -6)
            WHEN duty_id = 'shipment_corrected' AND remarks IN ('cancelled', 'redirected')
              THEN 'Stop expecting these goods, and do not release them if they arrive'
            WHEN duty_id = 'shipment_corrected' AND remarks = 'redirected to you'
              THEN 'Expect these goods, and check the ledger before you release them'
            WHEN duty_id = 'stock_to_compare' THEN 'Check whether these goods are in your opening stock before you confirm them' ||
              (SELECT iif(has_write_offs, '', '. If they are, sign a cert note with the exact text "in opening stock"') FROM rules_features)
            WHEN duty_id = 'to_expire'
                 AND EXISTS (SELECT 1 FROM certificates c WHERE c.key = about AND +c.state = 'issued' AND c.late_cause IS NOT NULL)
              THEN 'If the goods left in time, ship with --ship-date and --late-cause; otherwise record the expiry'
            WHEN NOT is_report OR days_late = 0 THEN next WHEN days_late > 90 THEN 'participation committee'
            WHEN days_late > 30 THEN 'second reminder' ELSE 'reminder' END AS next,
       remarks, duty_id,
       CASE WHEN event IN ('chair.handover', 'key.viewing') THEN '/events/' || event
            -- A total, such as BW-export-2007Q2, is proven with the trade report of its quarter, such as BW-2007Q2.
            WHEN record IN ('encrypted-total', 'statistics-report') THEN '/events/stats.trade/' || substr(about, -6)
            -- The key of a merger's record depends on the rules version under which the merger was proposed.
            WHEN is_report OR event = 'participant.merge' THEN '/events/' || event || '/' || about
            -- An arrival, which the certificate's page offers first, cannot be dated back.
            WHEN duty_id = 'stock_to_compare' THEN '/events/receipt.confirm/' || about
            WHEN record = 'correction' THEN '/correct?id=' || about
            WHEN event = 'correct.certificate' THEN '/correct?record=certificate/' || about || '&kind=details'
            WHEN record IS NULL THEN '/certificate/' || about
            ELSE '/record/' || record || '/' || about END AS page
FROM (SELECT DISTINCT duty_id, duty, iif(event = 'cert.correct' AND corrections, 'correct.certificate', event) AS event, next
      FROM duties LEFT JOIN rules_features)
CROSS JOIN dated USING (duty_id)  -- The CROSS JOIN makes SQLite list the duties kind by kind, as the releases did.
WHERE participant IS NOT NULL;

-- The offices that have a valid key, with the roles of their valid keys.
CREATE VIEW current_offices AS
SELECT party, holder AS office, max(exporting) AS exporting, max(importing) AS importing FROM tables, keys
WHERE kind = 'body' AND revoked IS NULL AND coalesce("from", '') <= clock AND coalesce("to", '9') > clock
  AND awaits_approval IS NOT 1
GROUP BY party, holder;

-- The rows of `today` that are the work of each office. A query of `today` with the condition `office` reads this view.
-- A duty about a certificate falls to the offices with the right role that issued or handled the certificate. If none
-- of the current offices has done so, it falls to all offices with that role. Only the root key can answer the report
-- of a duplicate, but the exporter's office has the facts, so it gets that duty too.
CREATE VIEW office_today AS
WITH offices AS MATERIALIZED (SELECT * FROM current_offices)
SELECT o.office, t.* FROM today t JOIN offices o ON o.party = t.participant
LEFT JOIN certificates c ON c.key = t.about AND (t.record IS NULL OR (duty_id = 'incident_to_answer' AND second_papers > 0))
WHERE CASE
  WHEN duty_id = 'shipment_corrected' THEN o.importing
  WHEN duty_id = 'revision_to_print' THEN o.exporting
  WHEN duty_id = 'correction_to_sign' THEN CASE remarks WHEN 'importer' THEN o.importing WHEN 'exporter' THEN o.exporting ELSE 1 END
  WHEN t.record = 'correction' THEN 1
  WHEN c.key IS NULL THEN duty_id IN ('key_to_approve', 'write_quota') OR (duty_id = 'key_to_renew' AND remarks = o.office)
  WHEN duty_id = 'to_approve' OR NOT iif(t.record IS NOT NULL OR partner = c.importer, o.exporting, o.importing) THEN 0
  ELSE coalesce((SELECT max(h.holder = o.office) FROM certificates_history h
                 JOIN offices other ON other.party = o.party AND other.party = h."by" AND other.office = h.holder
                 WHERE h.key = c.key
                   AND iif(t.record IS NOT NULL OR partner = c.importer, other.exporting, other.importing)), 1) END;

-- The rows of `today`, with the details of the certificate if the duty is about one.
CREATE VIEW work_queue AS
SELECT participant, duty, about, due, partner, record, event, days_late, next, remarks, p.*, duty_id, page
FROM today t LEFT JOIN parcels p ON t.record IS NULL AND p.number = t.about;

-- The same for `office_today`. A query of `work_queue` with the condition `office` reads this view.
CREATE VIEW office_work_queue AS
SELECT office, participant, duty, about, due, partner, record, event, days_late, next, remarks, p.*, duty_id, page
FROM office_today t LEFT JOIN parcels p ON t.record IS NULL AND p.number = t.about;

-- The times at which the duties about a record arise or change, with `record` and `about` as in `today`. The Atom feed
-- dates a duty by the latest of these times that has passed. No time follows the clock, so that a feed reader does not
-- report an old duty as new. The events of certificates are omitted, because the feed looks them up by number.
CREATE VIEW duty_causes(record, about, at) AS
WITH steps(record, about, log_index, position) AS (
  SELECT 'review', id, log_index, position FROM event_review_invite
  UNION ALL SELECT 'review', id, log_index, position FROM event_review_call
  UNION ALL SELECT 'review', id, log_index, position FROM event_review_answer
  UNION ALL SELECT 'review', id, log_index, position FROM event_review_team
  UNION ALL SELECT 'review', id, log_index, position FROM event_review_record
  UNION ALL SELECT 'plan', id, log_index, position FROM event_plan_propose
  UNION ALL SELECT 'plan', id, log_index, position FROM event_plan_agree
  UNION ALL SELECT 'plan', id, log_index, position FROM event_plan_progress
  UNION ALL SELECT 'recommendation', id, log_index, position FROM event_recommendation_make
  UNION ALL SELECT 'recommendation', id, log_index, position FROM event_recommendation_progress
  UNION ALL SELECT 'measure', id, log_index, position FROM event_measure_renew
  UNION ALL SELECT 'meeting', id, log_index, position FROM event_meeting_convene
  UNION ALL SELECT 'need', id, log_index, position FROM event_assistance_offer
  UNION ALL SELECT 'merger', code, log_index, position FROM event_participant_merge
  UNION ALL SELECT 'key', public_key, log_index, position FROM event_key_assign
)
SELECT record, about, at FROM steps CROSS JOIN events USING (log_index, position)
UNION ALL SELECT NULL, key, date(expiry_date, '1 day') FROM certificates INDEXED BY certificates_by_state
          WHERE state IN states_in(unshipped)
UNION ALL SELECT NULL, period, ended FROM periods
UNION ALL SELECT 'motion', id, opened FROM motions
UNION ALL SELECT 'motion', id, coalesce(closed, closes) FROM motions
UNION ALL SELECT 'review', id, reported FROM reviews
UNION ALL SELECT 'indication', id, raised FROM indications
UNION ALL SELECT 'indication', key, at FROM indications_dialogue
UNION ALL SELECT 'incident', key, at FROM incidents_reports
UNION ALL SELECT 'incident', key, at FROM incidents_answers
UNION ALL SELECT 'measure', id, "from" FROM measures
UNION ALL SELECT 'statistics-query', id, at FROM statistics_queries
UNION ALL SELECT 'application', code, received FROM applications
UNION ALL SELECT 'participant', vice_chair, printf('%04d-12-01', term) FROM chair
UNION ALL SELECT 'participant', party, at FROM event_participant_withdraw CROSS JOIN events USING (log_index, position)
UNION ALL SELECT 'key', public_key, at FROM event_key_seal CROSS JOIN events USING (log_index, position)
UNION ALL SELECT 'key', public_key, registered FROM keys WHERE awaits_approval
UNION ALL SELECT 'key', public_key, date("to", '-30 days') FROM keys WHERE "to" IS NOT NULL AND revoked IS NULL
UNION ALL SELECT 'viewing-key', key, coalesce(connected, admitted) FROM participants
UNION ALL SELECT 'viewing-key', key, date("from", '1 year') FROM viewing_keys
UNION ALL SELECT 'encrypted-total', key, closes FROM closing_totals WHERE NOT proven
UNION ALL SELECT 'statistics-report', key, changed FROM outdated_reports
UNION ALL SELECT 'correction', key, iif(status = 'pending', proposed, ends) FROM recent_proposals
UNION ALL SELECT 'correction', key, ended FROM corrections
          WHERE state = 'applied' AND ended >= (SELECT * FROM correction_notice_start)
UNION ALL SELECT NULL, number, since FROM reexports_lacking_origins
-- Every envelope changes its party's balance, so a warning about the quota is renewed only once a month.
UNION ALL SELECT 'balance', key, date(at, 'start of month') FROM balance;
