-- Each participant's exports and imports in dollars. These are the only ledger totals in dollars that observers see,
-- and the only ones that the view `published` may repeat. A row covers a span of quarters in one year, from
-- `first_quarter` to `quarter`. It appears one quarter after the span ended.
--
-- Spans must not reveal the price of a single certificate. On a members-only log, a span is extended until it has three
-- certificates besides those of the largest trading partner, which could subtract its own. The next span starts after
-- it, so spans do not overlap. On a public log, a span is one quarter with at least three certificates. Later
-- corrections never change a row, because a reader who queries twice would see the difference. For the same reason, a
-- shipment or receipt is omitted if it was entered more than a quarter after its own quarter ended. A
-- receipt still counts if its record was amended or voided that late. Partial quarters have no row.
--
-- On a network with confidential values, the rows are instead the proven totals that lack no value, each with the
-- certificates that its dollars belong to.
CREATE VIEW dollars AS
WITH RECURSIVE backdated AS (
  SELECT * FROM certificates INDEXED BY certificates_backdated
  WHERE julianday(shipped) - julianday(ship_date) > 90 OR julianday(received) - julianday(receipt_date) > 90
), omitted AS (  -- Amounts are capped as in the view `counted`.
  SELECT *, substr(day, 1, 4) || 'Q' || ((CAST(substr(day, 6, 2) AS INTEGER) + 2) / 3) AS quarter
  FROM (SELECT key AS number, exporter AS participant, importer AS partner, 'export' AS flow, ship_date AS day,
               shipped AS entered, min(value_cents, 1000000000000) AS cents
        FROM backdated WHERE state <> 'replaced'
        UNION ALL
        SELECT key, importer, exporter, 'import', receipt_date, received, min(received_value_cents, 1000000000000) -
               (SELECT coalesce(sum(s.value_cents), 0) FROM supplements s WHERE s.number = b.key)
        FROM backdated b)
  WHERE entered >= date(day, 'start of year', ((substr(day, 6, 2) + 2) / 3 * 3 + 3) || ' months')
), corrections AS (
  SELECT c.exporter AS participant,
         substr(coalesce(c.ship_date, c.shipped), 1, 4) || 'Q' ||
           ((CAST(substr(coalesce(c.ship_date, c.shipped), 6, 2) AS INTEGER) + 2) / 3) AS quarter, e.at,
         n.value_cents - (
           SELECT coalesce(i.value_cents, r.value_cents, b.value_cents) FROM events s
           LEFT JOIN event_cert_issue i USING (log_index, position)
           LEFT JOIN event_cert_replace r USING (log_index, position)
           LEFT JOIN event_cert_correct b USING (log_index, position)
           WHERE s.number = n.number AND s.action IN ('cert.issue', 'cert.replace', 'cert.correct')
             AND (s.log_index, s.position) < (n.log_index, n.position)
           ORDER BY s.log_index DESC, s.position DESC LIMIT 1) AS cents
  FROM event_cert_correct n JOIN events e USING (log_index, position) JOIN certificates c ON c.key = n.number
  WHERE c.shipped IS NOT NULL AND c.key NOT IN (SELECT number FROM omitted WHERE flow = 'export')
), later AS (
  SELECT participant, quarter, CAST(total(cents) AS INTEGER) AS cents FROM corrections
  WHERE at >= date(substr(quarter, 1, 4) || '-01-01', '+' || (3 * substr(quarter, 6) + 3) || ' months')
  GROUP BY participant, quarter
), undone AS (  -- The confirmations and supplements that were counted, and whose record was changed too late.
  SELECT * FROM (
    SELECT c.importer AS participant, c.exporter AS partner, e.action = 'receipt.confirm' AS certificates,
           coalesce(r.receipt_date, e.at) AS day, e.at AS entered,
           min(coalesce(r.value_cents, s.value_cents), 1000000000000) AS cents,
           (SELECT iif(u.action = 'receipt.withdraw', NULL, u.at) FROM events u
            WHERE u.number = e.number AND u.action IN ('cert.amend_record', 'cert.void_record', 'receipt.withdraw')
              AND (u.log_index, u.position) > (e.log_index, e.position)
            ORDER BY u.log_index, u.position LIMIT 1) AS changed
    FROM (SELECT number FROM event_cert_amend_record UNION SELECT number FROM event_cert_void_record) n
    CROSS JOIN certificates c ON c.key = n.number
    CROSS JOIN events e ON e.number = n.number AND e.action IN ('receipt.confirm', 'receipt.supplement')
    LEFT JOIN event_receipt_confirm r USING (log_index, position)
    LEFT JOIN event_receipt_supplement s USING (log_index, position))
  WHERE date(day, 'start of year', ((substr(day, 6, 2) + 2) / 3 * 3 + 3) || ' months') BETWEEN entered AND changed
), bounds(first, last) AS (
  VALUES (1, 1), (1, 2), (1, 3), (1, 4), (2, 2), (2, 3), (2, 4), (3, 3), (3, 4), (4, 4)
), by_partner AS (
  SELECT participant, flow, year, first, last, sum(certificates) AS certificates, sum(cents) AS cents
  FROM (SELECT participant, flow, year, quarter, partner, certificates, cents FROM flows
        UNION ALL
        SELECT participant, flow, substr(quarter, 1, 4), quarter, partner, -1, -cents FROM omitted
        UNION ALL
        SELECT participant, 'import', substr(day, 1, 4), substr(day, 1, 4) || 'Q' || ((substr(day, 6, 2) + 2) / 3), partner,
               certificates, cents
        FROM undone)
  JOIN bounds ON CAST(substr(quarter, 6) AS INTEGER) BETWEEN first AND last
  WHERE NOT (SELECT is_confidential FROM value_privacy)
    AND (SELECT clock FROM tables) >= date(year || '-01-01', '+' || (3 * last + 3) || ' months')
    AND NOT EXISTS (SELECT 1 FROM partial_coverage WHERE code = participant AND year || 'Q' || first <= last_quarter)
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
  WHERE first = 1 OR is_public OR (participant, year || 'Q' || (first - 1)) IN (SELECT code, last_quarter FROM partial_coverage)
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
