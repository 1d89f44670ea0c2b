-- The shipments with an applied correction. `number` is the certificate in force, and `about` is that certificate or one
-- that it replaces. A series of replacements is followed once in each direction, however many of them were corrected.
CREATE VIEW corrected_shipments AS
WITH RECURSIVE later(number) AS (
  SELECT about FROM corrections WHERE state = 'applied' AND before_state IS NOT NULL
  UNION SELECT replaced_by FROM later CROSS JOIN certificates c ON c.key = later.number
), earlier(number, about) AS (
  SELECT key, key FROM later CROSS JOIN certificates c ON c.key = later.number WHERE replaced_by IS NULL
  UNION SELECT earlier.number, replaces FROM earlier CROSS JOIN certificates c ON c.key = about WHERE replaces IS NOT NULL
)
SELECT * FROM earlier;

-- What must be added to the view `flows`, so that each quarter has the plaintext dollars that it had one quarter after its
-- end, when it was `final`. Each applied correction ends a version of its shipment. A shipment counts only once for a
-- participant: in the first version that was in force when its own quarter became final. A replacement continues the
-- versions of the lost certificate. A supplement has versions of its own, but is no certificate.
CREATE VIEW corrected_dollars AS
WITH versions(certificates, number, until, place, exporter, importer, shipped, export_date, cents, received, import_date,
              received_cents) AS (
  SELECT 1, s.number, ended, CAST(substr(k.key, length(k.about) + 3) AS INTEGER), before_exporter, before_importer, before_shipped, before_export_date,
         before_value_cents, before_received, before_import_date, capped(before_received_value_cents) -
           (SELECT coalesce(sum(cents), 0) FROM earlier_supplements x WHERE x.number = k.about AND x.correction = k.key)
  FROM corrected_shipments s CROSS JOIN corrections k USING (about) WHERE +state = 'applied' AND before_state IS NOT NULL
  UNION ALL
  SELECT 1, key, '~', NULL, exporter, importer, shipped, export_date, value_cents, received, import_date,
         capped(received_value_cents) -
           (SELECT coalesce(sum(x.value_cents), 0) FROM supplements x WHERE x.number = c.key)
  FROM certificates c WHERE key IN (SELECT number FROM corrected_shipments)
  UNION ALL
  SELECT 0, s.number || ' ' || entry, ended, CAST(substr(k.key, length(k.about) + 3) AS INTEGER), before_exporter,
         before_importer, NULL, NULL, NULL, at, day, cents
  FROM earlier_supplements s CROSS JOIN corrections k ON k.key = s.correction
  UNION ALL
  SELECT 0, s.number || ' ' || entry, '~', NULL, exporter, importer, NULL, NULL, NULL, at, received_on(s), s.value_cents
  FROM supplements s CROSS JOIN certificates c ON c.key = s.number
), sides AS (
  SELECT *, date(end_of_quarter(quarter_of(day)), '3 months') AS final
  FROM (SELECT certificates, number, flow, until, iif(flow = 'export', exporter, importer) AS participant,
               iif(flow = 'export', importer, exporter) AS partner, iif(flow = 'export', shipped, received) AS entered,
               iif(flow = 'export', export_date, import_date) AS day,
               iif(flow = 'export', capped(cents), received_cents) AS cents,
               lag(until, 1, '') OVER (PARTITION BY number, flow ORDER BY until, place) AS since
        FROM versions, (SELECT 'export' AS flow UNION ALL SELECT 'import'))
  WHERE entered IS NOT NULL
), weighted AS (  -- The view `flows` already has the current version.
  SELECT *, was_final AND sum(was_final) OVER (PARTITION BY number, flow, participant ORDER BY until) = 1 AS counts
  FROM (SELECT *, max(since, entered) < final AND final <= until AS was_final FROM sides)
)
SELECT participant, flow, partner, quarter_of(day) AS quarter,
       (counts - (until = '~')) * certificates AS certificates, (counts - (until = '~')) * cents AS cents
FROM weighted;

-- Each participant's exports and imports in dollars. These are the only ledger totals in dollars that observers see,
-- and the only ones that the view `published` may repeat. A row covers a span of quarters in one year, from
-- `first_quarter` to `quarter`. It appears one quarter after the span ended.
--
-- Spans must not reveal the price of a single certificate. On a members-only log, a span is extended until it has three
-- certificates besides those of the largest trading partner, which could subtract its own. The next span starts after
-- it, so spans do not overlap. On a public log, a span is one quarter with at least three certificates. Later
-- corrections never change a row, because a reader who queries twice would see the difference. For the same reason, a
-- shipment or receipt is omitted if it was entered more than a quarter after its own quarter ended. It
-- still counts if it was undone or amended that late. Partial quarters have no row.
--
-- On a network with confidential values, the rows are instead the proven totals that lack no value, each with the
-- certificates that its dollars belong to.
CREATE VIEW dollars AS
WITH RECURSIVE backdated AS (
  SELECT * FROM certificates INDEXED BY certificates_backdated
  WHERE julianday(shipped) - julianday(ship_date) > 90 OR julianday(received) - julianday(receipt_date) > 90
), omitted AS (
  SELECT *, quarter_of(day) AS quarter
  FROM (SELECT key AS number, exporter AS participant, importer AS partner, 'export' AS flow, ship_date AS day,
               shipped AS entered, capped(value_cents) AS cents
        FROM backdated WHERE state <> 'replaced'
        UNION ALL
        SELECT key, importer, exporter, 'import', receipt_date, received, capped(received_value_cents) -
               (SELECT coalesce(sum(s.value_cents), 0) FROM supplements s WHERE s.number = b.key)
        FROM backdated b)
  WHERE entered >= date(end_of_quarter(quarter_of(day)), '3 months')
    AND number NOT IN (SELECT number FROM corrected_shipments)
), revalued AS (  -- Before rules version 5, `cert.correct` left no record. Its goods are dated as before any correction.
  SELECT c.exporter AS participant, e.at, iif(k.key IS NULL, c.shipped, before_shipped) AS entered,
         iif(k.key IS NULL, c.export_date, before_export_date) AS day,
         n.value_cents - (
           SELECT coalesce(i.value_cents, r.value_cents, b.value_cents) FROM events s
           LEFT JOIN event_cert_issue i USING (log_index, position)
           LEFT JOIN event_cert_replace r USING (log_index, position)
           LEFT JOIN event_cert_correct b USING (log_index, position)
           WHERE s.number = n.number AND s.action IN ('cert.issue', 'cert.replace', 'cert.correct')
             AND (s.log_index, s.position) < (n.log_index, n.position)
           ORDER BY s.log_index DESC, s.position DESC LIMIT 1) AS cents
  FROM event_cert_correct n JOIN events e USING (log_index, position) JOIN certificates c ON c.key = n.number
  LEFT JOIN corrections k ON k.about = c.key AND k.state = 'applied' AND k.previous IS NULL
  WHERE NOT EXISTS (SELECT 1 FROM corrections p WHERE p.about = c.key AND p.envelope_id = e.envelope_id)
), later AS (
  SELECT participant, quarter_of(day) AS quarter,
         CAST(total(cents) AS INTEGER) AS cents
  FROM revalued WHERE date(end_of_quarter(quarter_of(day)), '3 months') BETWEEN entered AND at
  GROUP BY participant, quarter
), undone AS (  -- The confirmations and supplements that were counted, and whose record was changed too late under version 4.
  SELECT * FROM (
    SELECT c.importer AS participant, c.exporter AS partner, e.action = 'receipt.confirm' AS certificates,
           received_on(r) AS day, e.at AS entered,
           capped(coalesce(r.value_cents, s.value_cents)) AS cents,
           (SELECT iif(u.action = 'receipt.withdraw', NULL, u.at) FROM events u
            WHERE u.number = e.number AND u.action IN ('cert.amend_record', 'cert.void_record', 'receipt.withdraw')
              AND (u.log_index, u.position) > (e.log_index, e.position)
              AND NOT EXISTS (SELECT 1 FROM corrections p WHERE p.about = u.number AND p.envelope_id = u.envelope_id)
            ORDER BY u.log_index, u.position LIMIT 1) AS changed
    FROM (SELECT number FROM event_cert_amend_record UNION SELECT number FROM event_cert_void_record) n
    CROSS JOIN certificates c ON c.key = n.number
    CROSS JOIN events e ON e.number = n.number AND e.action IN ('receipt.confirm', 'receipt.supplement')
    LEFT JOIN event_receipt_confirm r USING (log_index, position)
    LEFT JOIN event_receipt_supplement s USING (log_index, position))
  WHERE date(end_of_quarter(quarter_of(day)), '3 months') BETWEEN entered AND changed
), bounds(first, last) AS (
  VALUES (1, 1), (1, 2), (1, 3), (1, 4), (2, 2), (2, 3), (2, 4), (3, 3), (3, 4), (4, 4)
), by_partner AS (
  SELECT participant, flow, year, first, last, sum(certificates) AS certificates, sum(cents) AS cents
  FROM (SELECT participant, flow, year, quarter, partner, certificates, cents FROM flows
        UNION ALL
        SELECT participant, flow, substr(quarter, 1, 4), quarter, partner, -1, -cents FROM omitted
        UNION ALL
        SELECT participant, flow, substr(quarter, 1, 4), quarter, partner, certificates, cents FROM corrected_dollars
        UNION ALL
        SELECT participant, 'import', substr(day, 1, 4), quarter_of(day), partner,
               certificates, cents
        FROM undone)
  JOIN bounds ON CAST(substr(quarter, 6) AS INTEGER) BETWEEN first AND last
  WHERE NOT (SELECT is_confidential FROM value_privacy)
    AND (SELECT clock FROM tables) >= date(year || '-01-01', '+' || (3 * last + 3) || ' months')
    AND NOT EXISTS (SELECT 1 FROM partial_quarters
                    WHERE code = participant AND year || 'Q' || first <= last_partial AND year || 'Q' || last >= first_partial)
  GROUP BY participant, flow, year, first, last, partner
), privacy(is_public) AS (
  SELECT EXISTS (SELECT 1 FROM network WHERE log_readers = 'public')
), shortest AS (  -- For each first quarter, the shortest span with enough certificates.
  SELECT participant, flow, year, first, min(last) AS last, certificates, cents
  FROM (SELECT participant, flow, year, first, last, sum(certificates) AS certificates, sum(cents) AS cents
        FROM by_partner, privacy WHERE first = last OR NOT is_public
        GROUP BY participant, flow, year, first, last
        HAVING sum(certificates) - iif(is_public, 0, max(certificates)) >=
               (SELECT total_certificates_min FROM rule_constants))
  GROUP BY participant, flow, year, first
), spans AS (
  SELECT shortest.* FROM shortest, privacy
  WHERE first = 1 OR is_public OR (participant, year || 'Q' || (first - 1)) IN (SELECT code, last_partial FROM partial_quarters)
  UNION
  SELECT n.* FROM spans s JOIN shortest n USING (participant, flow, year) WHERE n.first = s.last + 1
)
SELECT s.participant, flow, year || 'Q' || last AS quarter, certificates,
       s.cents - coalesce(sum(l.cents), 0) AS cents, year || 'Q' || first AS first_quarter,
       NULL AS unchecked_entries
FROM spans s LEFT JOIN later l ON flow = 'export' AND l.participant = s.participant
                                  AND l.quarter BETWEEN year || 'Q' || first AND year || 'Q' || last
GROUP BY s.participant, flow, year, last
UNION ALL
SELECT participant, flow, period, certificates, value_cents, from_period, unchecked_entries
FROM value_privacy CROSS JOIN proven_spans WHERE is_confidential AND omitted_entries = 0;
-- Holds the few certificates that `dollars` may omit, so that it need not scan all certificates.
CREATE INDEX certificates_backdated ON certificates (key)
  WHERE julianday(shipped) - julianday(ship_date) > 90 OR julianday(received) - julianday(receipt_date) > 90;
