-- Each participant's exports and imports in dollars. These are the only ledger totals in dollars that observers see,
-- and the only ones that the view `published` may repeat. A row covers a span of quarters in one year, from
-- `first_quarter` to `quarter`. It appears one quarter after the span ended.
--
-- Spans must not reveal the price of a single certificate. On a members-only log, a span is extended until it has three
-- certificates besides those of the largest trading partner, which could subtract its own. The next span starts after
-- it, so spans do not overlap. On a public log, a span is one quarter with at least three certificates. Later
-- corrections never change a row, because a reader who queries twice would see the difference.
CREATE VIEW dollars AS
WITH RECURSIVE corrections AS (
  SELECT c.exporter AS participant, c.shipped,
         substr(c.shipped, 1, 4) || 'Q' || ((CAST(substr(c.shipped, 6, 2) AS INTEGER) + 2) / 3) AS quarter, e.at,
         n.value_cents - (
           SELECT coalesce(i.value_cents, r.value_cents, b.value_cents) FROM events s
           LEFT JOIN event_cert_issue i USING (log_index, position)
           LEFT JOIN event_cert_replace r USING (log_index, position)
           LEFT JOIN event_cert_correct b USING (log_index, position)
           WHERE s.number = n.number AND s.action IN ('cert.issue', 'cert.replace', 'cert.correct')
             AND (s.log_index, s.position) < (n.log_index, n.position)
           ORDER BY s.log_index DESC, s.position DESC LIMIT 1) AS cents
  FROM event_cert_correct n JOIN events e USING (log_index, position) JOIN certificates c ON c.key = n.number
  WHERE c.shipped IS NOT NULL
), later AS (
  SELECT participant, quarter, CAST(total(cents) AS INTEGER) AS cents FROM corrections
  WHERE at >= date(substr(quarter, 1, 4) || '-01-01', '+' || (3 * substr(quarter, 6) + 3) || ' months')
  GROUP BY participant, quarter
), bounds(first, last) AS (
  VALUES (1, 1), (1, 2), (1, 3), (1, 4), (2, 2), (2, 3), (2, 4), (3, 3), (3, 4), (4, 4)
), by_partner AS (
  SELECT participant, flow, year, first, last, sum(certificates) AS certificates, sum(cents) AS cents
  FROM flows JOIN bounds ON CAST(substr(quarter, 6) AS INTEGER) BETWEEN first AND last
  WHERE (SELECT clock FROM tables) >= date(year || '-01-01', '+' || (3 * last + 3) || ' months')
  GROUP BY participant, flow, year, first, last, partner
), privacy(is_public) AS (
  SELECT EXISTS (SELECT 1 FROM network WHERE log_readers = 'public')
), shortest AS (  -- For each first quarter, the shortest span with enough certificates.
  SELECT participant, flow, year, first, min(last) AS last, certificates, cents
  FROM (SELECT participant, flow, year, first, last, sum(certificates) AS certificates, sum(cents) AS cents
        FROM by_partner, privacy WHERE first = last OR NOT is_public
        GROUP BY participant, flow, year, first, last
        HAVING sum(certificates) - iif(is_public, 0, max(certificates)) >= 3)
  GROUP BY participant, flow, year, first
), spans AS (
  SELECT shortest.* FROM shortest, privacy WHERE first = 1 OR is_public
  UNION
  SELECT n.* FROM spans s JOIN shortest n USING (participant, flow, year) WHERE n.first = s.last + 1
)
SELECT s.participant, flow, year || 'Q' || last AS quarter, certificates,
       s.cents - coalesce(sum(l.cents), 0) AS cents, year || 'Q' || first AS first_quarter
FROM spans s LEFT JOIN later l ON flow = 'export' AND l.participant = s.participant
                                  AND l.quarter BETWEEN year || 'Q' || first AND year || 'Q' || last
GROUP BY s.participant, flow, year, last;
