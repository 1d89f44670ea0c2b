-- Anomaly indicators about needs for technical assistance and the offers for them. indicators.sql describes the
-- columns.

-- A29: needs that have had no offer for more than 180 days.
CREATE VIEW a29 AS
SELECT 'A29' AS indicator, participant AS subject, substr(raised, 1, 4) AS period, 'days_without_offer' AS quantity,
       CAST(CAST(julianday(clock) - julianday(raised) AS INTEGER) AS TEXT) AS value, id || ', ' || kind AS detail
FROM needs, tables
WHERE state = 'open' AND julianday(clock) - julianday(raised) > 180 AND key NOT IN (SELECT key FROM needs_offers);

-- A30: needs with valid offers from several donors at the same time.
CREATE VIEW a30 AS
SELECT 'A30' AS indicator, participant AS subject, substr(raised, 1, 4) AS period, 'donors' AS quantity,
       CAST(count(*) AS TEXT) AS value, id || ': ' || group_concat(o.donor, ', ') AS detail
FROM tables, needs JOIN needs_offers o ON o.key = needs.key
WHERE state = 'open' AND o.until_date >= substr(clock, 1, 10)
GROUP BY needs.key HAVING count(*) >= 2;

-- A31: open needs whose offers have all lapsed.
CREATE VIEW a31 AS
SELECT 'A31' AS indicator, participant AS subject, substr(raised, 1, 4) AS period, 'offers_lapsed' AS quantity,
       CAST(count(*) AS TEXT) AS value, id || ', until ' || max(o.until_date) AS detail
FROM tables, needs JOIN needs_offers o ON o.key = needs.key
WHERE state = 'open' GROUP BY needs.key HAVING max(o.until_date) < substr(clock, 1, 10);
