-- The sources of re-exports: one row for each amount that a valid certificate draws from a receipt or lot.
CREATE VIEW draws AS
SELECT s.key AS number, s.number AS source, s.weight_centicarats AS centicarats, c.allocated
FROM certificates_sources s JOIN certificates c ON c.key = s.key
WHERE c.state NOT IN states_in(unused, returned, replaced);
CREATE INDEX draws_by_source ON certificates_sources (number);

-- A trader's row filter lists its certificates once for each table that a query reads. Without these indexes, `trace`
-- would scan all certificates many times.
CREATE INDEX certificates_by_seller ON certificates (exporter_trader, exporter, issued);
CREATE INDEX certificates_by_buyer ON certificates (importer_trader, importer, issued);

-- For each participant (column `code`), the participant that holds its goods: itself, or its last successor by merger.
CREATE VIEW acting_participants AS
WITH RECURSIVE chain(code, last, next) AS (
  SELECT key, key, successor FROM participants
  UNION
  SELECT chain.code, key, successor FROM chain JOIN participants ON key = next
)
SELECT chain.code, key AS acting FROM chain JOIN participants ON key = last WHERE next IS NULL;

-- One row for each event in a certificate's history, with its weight, value and signer. It has no undone steps, and
-- only the latest correction. The figures of each event are those that it stated.
CREATE VIEW history AS
SELECT h.key AS number, h.entry AS step, h.at, h.event, h."by", h.holder,
       coalesce(i.weight_centicarats, p.weight_centicarats, o.weight_centicarats, a.weight_centicarats, r.weight_centicarats,
                s.weight_centicarats, n.weight_centicarats, m.weight_centicarats, q.weight_centicarats,
                v.weight_centicarats, w.weight_centicarats) AS centicarats,
       coalesce(i.value_cents, p.value_cents, o.value_cents, a.value_cents, r.value_cents, s.value_cents, n.value_cents,
                m.value_cents, q.value_cents, v.value_cents, iif(w.without_supplements, NULL, w.value_cents)) AS cents,
       h.cause, e.log_index, e.public_key, h.on_behalf_of, h.correction,
       nullif(h.measured_centicarats, 0) AS measured_centicarats, nullif(h.counted_parcels, 0) AS counted_parcels,
       h.seal_condition
FROM certificates_history h
JOIN certificates c ON c.key = h.key
LEFT JOIN events e ON e.number IN (iif(h.event = 'cert.record', c.printed_number, h.key), c.replaced_by)
  AND e.envelope_id = h.envelope_id
  -- An amendment can also enter a shipment, an office's receipt or a supplement.
  AND e.action IN (h.event, CASE h.event WHEN 'cert.ship' THEN 'correct.certificate'
                                         WHEN 'receipt.confirm' THEN 'correct.receipt'
                                         WHEN 'receipt.supplement' THEN 'correct.receipt' END)
  AND (h.event <> 'cert.record' OR EXISTS (SELECT 1 FROM recording_events x WHERE x.number = h.key
                                           AND x.log_index = e.log_index AND x.position = e.position))
LEFT JOIN event_cert_issue i USING (log_index, position)
LEFT JOIN event_cert_replace p USING (log_index, position)
LEFT JOIN event_cert_correct o USING (log_index, position)
LEFT JOIN event_receipt_acknowledge a USING (log_index, position)
LEFT JOIN event_receipt_confirm r USING (log_index, position)
LEFT JOIN event_receipt_supplement s USING (log_index, position)
LEFT JOIN event_cert_record n USING (log_index, position)
LEFT JOIN event_cert_amend_record m USING (log_index, position)
LEFT JOIN event_receipt_record q USING (log_index, position)
LEFT JOIN event_correct_receipt w ON w.log_index = e.log_index AND w.position = e.position
  AND (w.supplement IS NULL OR h.event = 'receipt.supplement')
LEFT JOIN event_correct_certificate v ON v.log_index = e.log_index AND v.position = e.position AND h.event = e.action
GROUP BY h.key, h.entry;

-- The notes that each export note draws on. Other exports may have drawn the carats of a released one since.
CREATE VIEW export_draws AS
SELECT key AS number, entry, note, weight_centicarats AS centicarats
FROM export_notes_sources JOIN export_notes USING (key) WHERE released IS NULL;

-- The production and purchase notes that a certificate's goods come from, back to the mine or the digger. It lists the
-- links that node/custody/ follows, in plain SQL so that any SQLite client can read it. The rules allow no cycle.
--
-- A transfer has one row for each depth at which it is reached. The recursion collects notes, because many transfers and
-- exponentially many paths can lead to one. It runs for each export note, so that a query for one does not follow them all.
CREATE VIEW diggings AS
SELECT e.key AS number, json_extract(step.value, '$[0]') AS depth, n.key AS note, n.kind,
       CAST(json_extract(step.value, '$[2]') AS INTEGER) AS centicarats, n.mined_date AS mined, l.id AS licence, l.holder, l.area
FROM export_notes e CROSS JOIN json_each((
  WITH RECURSIVE reached(depth, note) AS (
    SELECT 1, note FROM export_draws d WHERE d.number = e.key
    UNION SELECT depth + 1, s.note FROM reached CROSS JOIN trade_notes_sources s ON s.key = reached.note
  )
  SELECT json_group_array(json_array(depth, note, centicarats)) FROM (
    SELECT 1 AS depth, note, centicarats FROM export_draws d WHERE d.number = e.key
    UNION ALL
    SELECT depth + 1, s.note, s.weight_centicarats FROM reached CROSS JOIN trade_notes_sources s ON s.key = reached.note))) step
CROSS JOIN trade_notes n ON n.key = json_extract(step.value, '$[1]') CROSS JOIN licences l ON l.key = n.licence;

-- What custody/whole_trade.cc reads of each certificate, oldest first. SQLite's cost is for each row and column, so the
-- values are packed into few texts. No row depends on another certificate, so a correction rewrites only its own.
-- - `facts` has the members of RecordFacts.
-- - `origins` is a long list for a re-export, and is NULL if its tracked sources have always covered all its carats.
-- - `goods` has the weight, the drawn and the written-off carats, 1 for an allocation, and each source with its carats.
--   The first source of mixed production is its mined part, which is named by a plus sign and its origin.
CREATE VIEW packed_certificates_counted AS
SELECT coalesce(issued, '') AS issued, key AS number,
       printf('certificate,%s,%s,%s,%s,%d', iif(state = 'replaced', NULL, export_quarter), exporter, importer, state,
              received IS NOT NULL) AS facts,
       iif(allocated OR corrections OR max(weight_centicarats, coalesce(received_centicarats, 0), coalesce(drawn_centicarats, 0)) >
             (SELECT total(s.weight_centicarats) FROM certificates_sources s WHERE s.key = c.key), origins, NULL) AS origins,
       printf('%d %d %d %d %s%s', weight_centicarats, drawn_centicarats, written_off_centicarats, allocated,
              '+' || mined_origin || ' ' || mined_centicarats || ' ',
              (SELECT group_concat(s.number || ' ' || s.weight_centicarats, ' ') FROM certificates_sources s
               WHERE s.key = c.key)) AS goods,
       zone, exporter
FROM described_certificates c;
CREATE TABLE packed_certificates (issued TEXT, number TEXT, facts TEXT, origins TEXT, goods TEXT, zone TEXT, exporter TEXT,
                                  PRIMARY KEY (issued, number)) WITHOUT ROWID;
CREATE TRIGGER packed_with AFTER INSERT ON certificates BEGIN
  INSERT OR REPLACE INTO packed_certificates SELECT * FROM packed_certificates_counted WHERE number = NEW.key;
END;
-- Most events change only the facts, which need neither the sources nor the origins. Before rules version 5, an amendment
-- of a recorded certificate does not count as a correction.
CREATE TRIGGER packed_after AFTER UPDATE ON certificates BEGIN
  UPDATE packed_certificates SET facts = (SELECT facts FROM packed_certificates_counted WHERE number = NEW.key)
  WHERE issued = coalesce(NEW.issued, '') AND number = NEW.key
    AND (OLD.state, OLD.export_quarter, OLD.importer, OLD.received) IS NOT
        (NEW.state, NEW.export_quarter, NEW.importer, NEW.received);
  UPDATE packed_certificates
  SET (origins, goods, zone) = (SELECT origins, goods, zone FROM packed_certificates_counted WHERE number = NEW.key)
  WHERE issued = coalesce(NEW.issued, '') AND number = NEW.key
    AND (NEW.printed_number IS NOT NULL OR NEW.state = 'replaced'
         OR OLD.received_centicarats > OLD.weight_centicarats OR NEW.received_centicarats > NEW.weight_centicarats
         OR (OLD.weight_centicarats, OLD.drawn_centicarats, OLD.written_off_centicarats, OLD.corrections) IS NOT
            (NEW.weight_centicarats, NEW.drawn_centicarats, NEW.written_off_centicarats, NEW.corrections));
END;

-- The expected appearance of each printed certificate: the specimen that its exporter used on the day of issue.
-- For a recorded certificate, `issued` is the time of recording, so its printed date counts.
CREATE VIEW papers AS
SELECT c.number, c.exporter, c.issued, s.features, s.digest, s.from_date AS used_from
FROM certificates c JOIN specimens_papers s ON s.key = c.exporter
  AND iif(c.printed_number IS NULL, substr(c.issued, 1, 10), c.issue_date) BETWEEN s.from_date AND coalesce(s.to_date, '~');
