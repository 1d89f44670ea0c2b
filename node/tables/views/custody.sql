-- The sources of re-exports: one row for each amount that a valid certificate draws from a receipt or lot.
CREATE VIEW draws AS
SELECT s.key AS number, s.number AS source, s.weight_centicarats AS centicarats
FROM certificates_sources s JOIN certificates c ON c.key = s.key
WHERE c.state NOT IN ('voided', 'expired', 'returned', 'replaced');
CREATE INDEX draws_by_source ON certificates_sources (number);

-- For each participant (column `code`), the participant that holds its goods: itself, or its last successor by merger.
CREATE VIEW acting_participants AS
WITH RECURSIVE chain(code, last, next) AS (
  SELECT key, key, successor FROM participants
  UNION
  SELECT chain.code, key, successor FROM chain JOIN participants ON key = next
)
SELECT chain.code, key AS acting FROM chain JOIN participants ON key = last WHERE next IS NULL;

-- One row for each event in a certificate's history, with its weight, value and signer.
CREATE VIEW history AS
SELECT h.key AS number, h.entry AS step, h.at, h.event, h."by", h.holder,
       coalesce(i.weight_centicarats, p.weight_centicarats, o.weight_centicarats, a.weight_centicarats, r.weight_centicarats,
                s.weight_centicarats) AS centicarats,
       coalesce(i.value_cents, p.value_cents, o.value_cents, a.value_cents, r.value_cents, s.value_cents) AS cents,
       h.cause, e.log_index, e.public_key
FROM certificates_history h
JOIN certificates c ON c.key = h.key
LEFT JOIN events e ON e.number IN (h.key, c.replaced_by) AND e.envelope_id = h.envelope_id AND e.action = h.event
LEFT JOIN event_cert_issue i USING (log_index, position)
LEFT JOIN event_cert_replace p USING (log_index, position)
LEFT JOIN event_cert_correct o USING (log_index, position)
LEFT JOIN event_receipt_acknowledge a USING (log_index, position)
LEFT JOIN event_receipt_confirm r USING (log_index, position)
LEFT JOIN event_receipt_supplement s USING (log_index, position)
GROUP BY h.key, h.entry;

-- The production and purchase notes that a certificate's goods come from, traced back step by step to the mine or the
-- digger.
CREATE VIEW diggings AS
WITH RECURSIVE steps(number, depth, note, centicarats) AS (
  SELECT key, 1, note, weight_centicarats FROM export_notes_sources
  UNION ALL
  SELECT number, depth + 1, s.note, s.weight_centicarats FROM steps JOIN trade_notes_sources s ON s.key = steps.note
  WHERE depth < 20
)
SELECT number, depth, note, n.kind, centicarats, n.mined_date AS mined, l.id AS licence, l.holder, l.area
FROM steps JOIN trade_notes n ON n.key = note JOIN licences l ON l.key = n.licence;

-- The expected appearance of each printed certificate: the specimen that its exporter used on the day of issue.
CREATE VIEW papers AS
SELECT c.number, c.exporter, c.issued, s.features, s.digest, s.from_date AS used_from
FROM certificates c JOIN specimens_papers s ON s.key = c.exporter AND substr(c.issued, 1, 10) >= s.from_date
                                           AND (s.to_date IS NULL OR substr(c.issued, 1, 10) <= s.to_date);
