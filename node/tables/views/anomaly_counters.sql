-- Running totals for the anomaly indicators. Triggers maintain them, as they do the table `sums`, so that no indicator
-- scans all certificates. The tables are internal. writing/running_totals.h generates the triggers of
-- those that add up a view, and says how to write such a view.
--
-- Recorded certificates count only in `odd_arrivals`. They are a part of their exporter's trade, so they would give a
-- false picture of its habits. A replaced certificate counts only through its replacement.

-- Issued certificates by office and quarter. `carats`, `tens` and `hundreds` count the weights that are multiples of 1,
-- 10 and 100 carats.
CREATE VIEW odd_issue AS
SELECT c.exporter, coalesce(c.issuing_body, '') AS issuing_body, quarter_of(c.issued) AS quarter, 1 AS certificates,
       (c.state = 'voided') AS voided, c.weight_centicarats % 100 = 0 AS carats, c.weight_centicarats % 1000 = 0 AS tens,
       c.weight_centicarats % 10000 = 0 AS hundreds
FROM certificates c WHERE (c.state <> 'replaced') AND c.printed_number IS NULL;
CREATE TABLE odd_issues (exporter TEXT, issuing_body TEXT, quarter TEXT, certificates INTEGER, voided INTEGER, carats INTEGER,
                         tens INTEGER, hundreds INTEGER, PRIMARY KEY (exporter, issuing_body, quarter)) WITHOUT ROWID;

-- The first digits of certificate values, counted by exporter and year. The digit 0 counts the unknown values.
CREATE VIEW odd_digit AS
SELECT c.exporter, substr(c.issued, 1, 4) AS year,
       coalesce(CAST(substr(c.value_cents, 1, 1) AS INTEGER), 0) AS first_of_cents, 1 AS certificates
FROM certificates c WHERE (c.value_cents > 0) IS NOT 0 AND (c.state <> 'replaced') AND c.printed_number IS NULL;
CREATE TABLE odd_digits (exporter TEXT, year TEXT, first_of_cents INTEGER, certificates INTEGER,
                         PRIMARY KEY (exporter, year, first_of_cents)) WITHOUT ROWID;

-- A histogram of prices per carat, in buckets of a tenth of a dollar. The bucket -1 counts the unknown prices.
CREATE VIEW odd_price AS
SELECT c.exporter, coalesce(c.basis, '') AS basis,
       coalesce(c.value_cents * 10 / c.weight_centicarats * 10, -1) AS carat_cents, 1 AS certificates
FROM certificates c
WHERE c.weight_centicarats > 0 AND (c.state <> 'voided') AND (c.state <> 'replaced') AND c.printed_number IS NULL;
CREATE TABLE odd_prices (exporter TEXT, basis TEXT, carat_cents INTEGER, certificates INTEGER,
                         PRIMARY KEY (exporter, basis, carat_cents)) WITHOUT ROWID;
CREATE INDEX certificates_by_price ON certificates (exporter, basis, value_cents * 10 / weight_centicarats)
  WHERE state NOT IN ('voided', 'replaced');

-- Shipped certificates, their carats and the part that the exporter mined, by exporter, importer and month.
CREATE VIEW odd_departure AS
SELECT c.exporter, c.importer, substr(c.export_date, 1, 7) AS month, coalesce(c.basis, '') AS basis, 1 AS certificates,
       capped(c.weight_centicarats) AS centicarats,
       iif(c.basis = 'production', coalesce(nullif(c.mined_centicarats, 0), capped(c.weight_centicarats)), 0) AS mined
FROM certificates c WHERE c.shipped IS NOT NULL AND (c.state <> 'replaced') AND c.printed_number IS NULL;
CREATE TABLE odd_departures (exporter TEXT, importer TEXT, month TEXT, basis TEXT, certificates INTEGER, centicarats INTEGER,
                             mined INTEGER, PRIMARY KEY (exporter, importer, month, basis)) WITHOUT ROWID;

-- The first and last shipment of each origin, by exporter, importer and year. A mixed certificate counts for
-- each of its origins.
CREATE VIEW odd_origin AS
SELECT c.key AS number, exporter, importer, coalesce(o.value, origin) AS origin, shipped AS at
FROM certificates c LEFT JOIN certificates_origins o ON o.key = c.key
WHERE shipped IS NOT NULL AND state <> 'replaced' AND printed_number IS NULL AND coalesce(o.value, origin) IS NOT NULL;
CREATE VIEW odd_origins_counted AS
SELECT exporter, importer, origin, substr(at, 1, 4) AS year, min(at) AS first, max(at) AS last
FROM odd_origin GROUP BY exporter, importer, origin, substr(at, 1, 4);
CREATE TABLE odd_origins (exporter TEXT, importer TEXT, origin TEXT, year TEXT, first TEXT, last TEXT,
                          PRIMARY KEY (exporter, importer, year, origin)) WITHOUT ROWID;
CREATE TRIGGER odd_origins_with AFTER INSERT ON certificates WHEN NEW.shipped IS NOT NULL BEGIN
  INSERT INTO odd_origins SELECT exporter, importer, origin, substr(at, 1, 4), at, at FROM odd_origin WHERE number = NEW.key
  ON CONFLICT (exporter, importer, origin, year) DO UPDATE SET first = min(first, excluded.first), last = max(last, excluded.last);
END;
CREATE TRIGGER odd_origins_shipped AFTER UPDATE ON certificates
WHEN (OLD.shipped, OLD.corrections, OLD.state = 'replaced') IS NOT (NEW.shipped, NEW.corrections, NEW.state = 'replaced')
BEGIN
  INSERT INTO odd_origins SELECT exporter, importer, origin, substr(at, 1, 4), at, at FROM odd_origin WHERE number = NEW.key
  ON CONFLICT (exporter, importer, origin, year) DO UPDATE SET first = min(first, excluded.first), last = max(last, excluded.last);
END;
-- The states that occur. With them, `certificates_by_state` also finds the shipments between two participants.
CREATE VIEW odd_states AS
WITH RECURSIVE found(name) AS (
  SELECT min(state) FROM certificates
  UNION ALL SELECT (SELECT min(state) FROM certificates WHERE state > name) FROM found WHERE name IS NOT NULL
)
SELECT name FROM found WHERE name <> 'replaced';
-- If a first or last shipment changes, this trigger looks for the nearest one with the same origin, within that year.
CREATE TRIGGER odd_origins_after AFTER UPDATE ON certificates
WHEN OLD.corrections <> NEW.corrections OR NEW.state = 'replaced'
BEGIN
  -- With more than eight origins, one pass over the year's shipments is cheaper than a search for each origin.
  DELETE FROM odd_origins WHERE exporter = OLD.exporter AND importer = OLD.importer AND year = substr(OLD.shipped, 1, 4)
    AND (SELECT count(*) FROM odd_origins WHERE exporter = OLD.exporter AND importer = OLD.importer
           AND year = substr(OLD.shipped, 1, 4) AND OLD.shipped IN (first, last)) > 8;
  UPDATE odd_origins SET (first, last) = (
    SELECT min((SELECT shipped FROM certificates c INDEXED BY certificates_by_state
                WHERE state = name AND exporter = OLD.exporter AND importer = OLD.importer AND shipped BETWEEN first AND last
                  AND odd_origins.origin IN (SELECT origin FROM odd_origin WHERE number = c.key)
                ORDER BY shipped LIMIT 1)),
           max((SELECT shipped FROM certificates c INDEXED BY certificates_by_state
                WHERE state = name AND exporter = OLD.exporter AND importer = OLD.importer AND shipped BETWEEN first AND last
                  AND odd_origins.origin IN (SELECT origin FROM odd_origin WHERE number = c.key)
                ORDER BY shipped DESC LIMIT 1))
    FROM odd_states)
  WHERE exporter = OLD.exporter AND importer = OLD.importer AND year = substr(OLD.shipped, 1, 4)
    AND OLD.shipped IN (first, last);
  DELETE FROM odd_origins
  WHERE exporter = OLD.exporter AND importer = OLD.importer AND year = substr(OLD.shipped, 1, 4) AND first IS NULL;
  INSERT INTO odd_origins SELECT OLD.exporter, OLD.importer, o.origin, substr(at, 1, 4), min(at), max(at)
  FROM odd_states CROSS JOIN certificates c INDEXED BY certificates_by_state CROSS JOIN odd_origin o ON o.number = c.key
  WHERE state = name AND c.exporter = OLD.exporter AND c.importer = OLD.importer
    AND shipped BETWEEN substr(OLD.shipped, 1, 4) AND substr(OLD.shipped, 1, 4) || '~'
    AND NOT EXISTS (SELECT 1 FROM odd_origins
                    WHERE exporter = OLD.exporter AND importer = OLD.importer AND year = substr(OLD.shipped, 1, 4))
  GROUP BY o.origin;
END;

-- Shipped certificates and carats, by exporter, importer, year and pair of traders.
CREATE VIEW odd_sale AS
SELECT c.exporter, c.importer, substr(c.export_date, 1, 4) AS year, coalesce(c.exporter_trader, '') AS exporter_trader,
       coalesce(c.importer_trader, '') AS importer_trader, 1 AS certificates, capped(c.weight_centicarats) AS centicarats
FROM certificates c WHERE c.shipped IS NOT NULL AND (c.state <> 'replaced') AND c.printed_number IS NULL;
CREATE TABLE odd_sales (exporter TEXT, importer TEXT, year TEXT, exporter_trader TEXT, importer_trader TEXT, certificates INTEGER,
                        centicarats INTEGER,
                        PRIMARY KEY (exporter, importer, year, exporter_trader, importer_trader)) WITHOUT ROWID;

-- Declared and received amounts of the shipments that were received or will never arrive. The `priced_` columns hold
-- the declared amounts of only those shipments that also have a received price. If one of a received shipment's
-- two values is unknown, both are left out, and the `unknown_` columns count the shipment and its received carats.
CREATE VIEW odd_arrival AS
SELECT exporter, importer, quarter, certificates, short, was_declared * declared AS declared_centicarats,
       iif(short, declared - received, 0) AS missing_centicarats, iif(is_priced, declared, 0) AS priced_centicarats,
       iif(is_priced, cents, 0) AS priced_cents, received AS received_centicarats,
       iif(is_priced, received_cents, 0) AS received_cents, received > 0 AND NOT is_priced AS unknown_prices,
       iif(is_priced, 0, received) AS unknown_centicarats
FROM (
  SELECT c.exporter AS exporter, c.importer AS importer, coalesce(c.import_quarter, c.export_quarter) AS quarter,
         c.received IS NOT NULL AS certificates, (c.state = 'confirmed_short') AS short,
         c.shipped IS NOT NULL AND (c.state <> 'replaced') AS was_declared, capped(c.weight_centicarats) AS declared,
         capped(coalesce(c.received_centicarats, 0)) AS received, capped(c.value_cents) AS cents,
         capped(c.received_value_cents) AS received_cents,
         c.received_centicarats > 0 AND c.value_cents IS NOT NULL AND c.received_value_cents IS NOT NULL AS is_priced
  FROM certificates c WHERE c.received IS NOT NULL OR (c.shipped IS NOT NULL AND c.phase IN ('stopped', 'returned'))
);
CREATE TABLE odd_arrivals (exporter TEXT, importer TEXT, quarter TEXT, certificates INTEGER, short INTEGER,
                           declared_centicarats INTEGER, missing_centicarats INTEGER, priced_centicarats INTEGER,
                           priced_cents INTEGER, received_centicarats INTEGER, received_cents INTEGER,
                           unknown_prices INTEGER, unknown_centicarats INTEGER,
                           PRIMARY KEY (exporter, importer, quarter)) WITHOUT ROWID;
