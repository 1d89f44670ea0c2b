-- Relates confidential dollars to the goods that they belong to. The rules book the dollars of a late entry or correction
-- in the quarter in which it is made, but statistics count certificates and carats by the date of the goods. The tables
-- `late_bookings` and `unchecked_values` list what node/ledger/values/booked_values.h finds in each certificate and
-- correction. A correction that keeps the value books nothing, so its carats belong to the dollars that are booked.

-- Each quarter's encrypted total, with the day on which the quarter closes.
CREATE VIEW closing_totals AS
SELECT *, date(end_of_quarter(period),
               (SELECT coalesce(late_entry_days, default_late_entry_days) FROM parameters_now, rule_constants) || ' days')
            AS closes
FROM encrypted_totals;

-- The events that state the weight of a shipment or a receipt. An acknowledgement counts only if no office confirmed,
-- or if the confirmation was undone before it.
CREATE VIEW stated_weights AS
SELECT e.number, iif(action GLOB 'cert.*', 'export', 'import') AS flow, at, log_index, position,
       action = 'receipt.acknowledge' AND NOT EXISTS (
         SELECT 1 FROM corrections u WHERE u.about = e.number AND +u.state = 'applied' AND u.ended <= e.at
           AND u.before_received IS NOT NULL AND u.after_received IS NULL) AS is_acknowledgement,
       received_on(r) AS day,
       coalesce(i.weight_centicarats, k.weight_centicarats, r.weight_centicarats, a.weight_centicarats) AS centicarats
FROM events e
LEFT JOIN event_cert_issue i USING (log_index, position)
LEFT JOIN event_cert_correct k USING (log_index, position)
LEFT JOIN event_receipt_confirm r USING (log_index, position)
LEFT JOIN event_receipt_acknowledge a USING (log_index, position)
WHERE action IN ('cert.issue', 'cert.correct', 'receipt.confirm', 'receipt.acknowledge');

-- The supplements that counted apart from their receipt just before each applied correction.
CREATE VIEW earlier_supplements AS
SELECT key AS number, correction, entry, at, receipt_date, capped(centicarats) AS centicarats,
       capped(cents) AS cents, received_on(x) AS day
FROM corrected_supplements x INDEXED BY supplements_by_correction
WHERE id IS NOT NULL
   OR NOT EXISTS (SELECT 1 FROM corrected_supplements y INDEXED BY supplements_ended
                  WHERE y.key = x.key AND coalesce(y.id, y.entry) = +x.entry AND y.serial < x.serial AND y.ends);

-- The goods behind each late booking. A correction has the figures of the bookings that it reversed. For other reversed
-- bookings, they are those that had been stated when the quarter closed. A replacement takes over the bookings of the
-- lost certificate, so it needs that one's events too. The carats of an undated supplement that is not reversed stay
-- where the view `flows` counts them.
CREATE VIEW late_goods AS
SELECT l.participant, l.flow, booked, reversed, NOT is_supplement AS certificates,
       coalesce(goods, (SELECT quarter_of(day) FROM stated_weights s
                        WHERE s.number = l.key AND s.flow = 'import' AND l.flow = 'import' AND at < closes
                        ORDER BY is_acknowledgement, log_index DESC, position DESC LIMIT 1), booked) AS goods,
       capped(CASE WHEN delivery <> '' THEN delivery_centicarats
                   WHEN is_corrected AND l.flow = 'export' THEN k.before_weight_centicarats
                   WHEN is_corrected THEN iif(is_supplement, 0, k.before_received_centicarats) + iif(is_supplement, 1, -1) *
                     (SELECT coalesce(sum(s.centicarats), 0) FROM earlier_supplements s
                      WHERE s.number = l.key AND s.correction = l.correction AND (NOT is_supplement OR
                        (s.receipt_date IS NULL AND quarter_of(at) = booked)))
                   WHEN is_supplement AND reversed = '' THEN 0
                   WHEN is_supplement THEN
                     (SELECT sum(capped(weight_centicarats))
                      FROM events e JOIN event_receipt_supplement USING (log_index, position)
                      WHERE e.number = l.key AND quarter_of(at) = booked
                        AND NOT EXISTS (SELECT 1 FROM events u
                                        WHERE u.number = l.key AND u.action IN ('receipt.withdraw', 'cert.amend_record')
                                          AND (u.log_index, u.position) > (e.log_index, e.position) AND u.at < closes))
                   WHEN reversed <> '' THEN
                     (WITH RECURSIVE chain(link) AS (SELECT l.key UNION SELECT o.replaces FROM chain JOIN certificates o ON o.key = link)
                      SELECT centicarats FROM chain CROSS JOIN stated_weights s
                      WHERE s.number = link AND s.flow = l.flow AND at < closes
                      ORDER BY is_acknowledgement, log_index DESC, position DESC LIMIT 1)
                   WHEN l.flow = 'export' THEN c.weight_centicarats
                   ELSE received_centicarats - (SELECT coalesce(sum(s.weight_centicarats), 0) FROM supplements s
                                                WHERE s.number = l.key) END) AS centicarats
FROM late_bookings l CROSS JOIN certificates c USING (key)
CROSS JOIN closing_totals t ON t.key = l.participant || '-' || l.flow || '-' || booked
LEFT JOIN corrections k ON k.key = l.correction;

-- The proven totals, each with the number of its values that no second government could open, and of those that it
-- lacks. A value that is booked and reversed within the span cancels out, although the ledger counts it twice.
CREATE VIEW checked_totals AS
SELECT key, participant, flow, from_period, period, value_cents, entries, recorded_entries,
       iif(omitted_entries = 0, 0, omitted_entries - 2 *
           (SELECT count(*) FROM unchecked_values u WHERE u.participant = p.participant AND u.flow = p.flow AND is_omitted
              AND reversed BETWEEN from_period AND period AND booked >= from_period)) AS omitted_entries,
       (SELECT count(*) FROM unchecked_values u WHERE u.participant = p.participant AND u.flow = p.flow AND NOT is_omitted
          AND booked BETWEEN from_period AND period AND reversed NOT BETWEEN from_period AND period) +
       (SELECT count(*) FROM unchecked_values u WHERE u.participant = p.participant AND u.flow = p.flow AND NOT is_omitted
          AND reversed BETWEEN from_period AND period AND booked < from_period) AS unchecked_entries
FROM proven_totals p;

-- The proven totals, each with the certificates and carats that its dollars belong to. A correction counts as the
-- difference that it makes, so both can be negative. They are NULL if the total lacks a value.
CREATE VIEW proven_spans AS
WITH booked AS (
  SELECT participant, flow, quarter, sum(certificates) AS certificates, sum(centicarats) AS centicarats
  FROM (SELECT participant, flow, quarter, certificates, centicarats FROM flows
        UNION ALL
        SELECT participant, flow, CASE WHEN sign = 1 THEN booked WHEN reversed = '' THEN goods ELSE reversed END,
               sign * certificates, sign * centicarats
        FROM late_goods, (SELECT 1 AS sign UNION ALL SELECT -1))
  GROUP BY participant, flow, quarter
)
SELECT p.*, iif(omitted_entries = 0, coalesce(sum(b.certificates), 0), NULL) AS certificates,
       iif(omitted_entries = 0, coalesce(sum(b.centicarats), 0), NULL) AS centicarats
FROM checked_totals p
LEFT JOIN booked b ON b.participant = p.participant AND b.flow = p.flow AND quarter BETWEEN from_period AND period
GROUP BY p.key;

-- The proven totals that were exactly the trade of one quarter when it closed. Their spans have no entries in any other
-- quarter, and no values of another quarter's goods. `is_current` is false if the quarter's goods have changed since.
CREATE VIEW proven_quarters AS
SELECT p.key, p.participant, p.flow, p.period, p.value_cents AS proven_cents,
       NOT EXISTS (SELECT 1 FROM late_bookings l WHERE l.participant = p.participant AND l.flow = p.flow
                     AND p.period IN (goods, booked)) AS is_current
FROM checked_totals p JOIN encrypted_totals t ON t.key = p.key
WHERE t.entries = p.entries AND p.omitted_entries = 0
  AND p.key NOT IN (SELECT participant || '-' || flow || '-' || reversed FROM late_bookings
                    UNION ALL SELECT participant || '-' || flow || '-' || booked FROM late_goods WHERE goods <> booked);
