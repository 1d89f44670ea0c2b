-- Running totals for the anomaly indicators. Triggers maintain them, as they do the table `sums`, so that no indicator
-- scans all certificates. The tables are internal. For each table `odd_X`, the view `odd_X_counted` computes the same
-- rows from scratch.
--
-- Recorded certificates count only in `odd_arrivals`. They are a part of their exporter's trade, so they would give a
-- false picture of its habits. A replaced certificate counts only through its replacement.

-- Issued certificates by office and quarter. `carats`, `tens` and `hundreds` count the weights that are multiples of 1,
-- 10 and 100 carats.
CREATE VIEW odd_issue AS
SELECT key AS number, exporter, coalesce(issuing_body, '') AS issuing_body,
       quarter_of(issued) AS quarter, state = 'voided' AS voided,
       weight_centicarats % 100 = 0 AS carats, weight_centicarats % 1000 = 0 AS tens, weight_centicarats % 10000 = 0 AS hundreds
FROM certificates WHERE state <> 'replaced' AND printed_number IS NULL;
CREATE VIEW odd_issues_counted AS
SELECT exporter, issuing_body, quarter, count(*) AS certificates, sum(voided) AS voided, sum(carats) AS carats, sum(tens) AS tens,
       sum(hundreds) AS hundreds
FROM odd_issue GROUP BY exporter, issuing_body, quarter;
CREATE TABLE odd_issues (exporter TEXT, issuing_body TEXT, quarter TEXT, certificates INTEGER, voided INTEGER, carats INTEGER,
                         tens INTEGER, hundreds INTEGER, PRIMARY KEY (exporter, issuing_body, quarter)) WITHOUT ROWID;

-- The first digits of certificate values, counted by exporter and year. The digit 0 counts the unknown values.
CREATE VIEW odd_digit AS
SELECT key AS number, exporter, substr(issued, 1, 4) AS year,
       coalesce(CAST(substr(value_cents, 1, 1) AS INTEGER), 0) AS first_of_cents
FROM certificates WHERE (value_cents > 0) IS NOT 0 AND state <> 'replaced' AND printed_number IS NULL;
CREATE VIEW odd_digits_counted AS
SELECT exporter, year, first_of_cents, count(*) AS certificates FROM odd_digit GROUP BY exporter, year, first_of_cents;
CREATE TABLE odd_digits (exporter TEXT, year TEXT, first_of_cents INTEGER, certificates INTEGER,
                         PRIMARY KEY (exporter, year, first_of_cents)) WITHOUT ROWID;

-- A histogram of prices per carat, in buckets of a tenth of a dollar. The bucket -1 counts the unknown prices.
CREATE VIEW odd_price AS
SELECT key AS number, exporter, coalesce(basis, '') AS basis,
       coalesce(value_cents * 10 / weight_centicarats * 10, -1) AS carat_cents
FROM certificates WHERE weight_centicarats > 0 AND state NOT IN ('voided', 'replaced') AND printed_number IS NULL;
CREATE VIEW odd_prices_counted AS
SELECT exporter, basis, carat_cents, count(*) AS certificates FROM odd_price GROUP BY exporter, basis, carat_cents;
CREATE TABLE odd_prices (exporter TEXT, basis TEXT, carat_cents INTEGER, certificates INTEGER,
                         PRIMARY KEY (exporter, basis, carat_cents)) WITHOUT ROWID;
CREATE INDEX certificates_by_price ON certificates (exporter, basis, value_cents * 10 / weight_centicarats)
  WHERE state NOT IN ('voided', 'replaced');

-- Shipped certificates and carats, by exporter, importer and month.
CREATE VIEW odd_departure AS
SELECT key AS number, exporter, importer, substr(export_date, 1, 7) AS month,
       coalesce(basis, '') AS basis, min(weight_centicarats, 1000000000000) AS centicarats
FROM certificates WHERE shipped IS NOT NULL AND state <> 'replaced' AND printed_number IS NULL;
CREATE VIEW odd_departures_counted AS
SELECT exporter, importer, month, basis, count(*) AS certificates, sum(centicarats) AS centicarats
FROM odd_departure GROUP BY exporter, importer, month, basis;
CREATE TABLE odd_departures (exporter TEXT, importer TEXT, month TEXT, basis TEXT, certificates INTEGER, centicarats INTEGER,
                             PRIMARY KEY (exporter, importer, month, basis)) WITHOUT ROWID;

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
END;

-- Shipped certificates and carats, by exporter, importer, year and pair of traders.
CREATE VIEW odd_sale AS
SELECT key AS number, exporter, importer, substr(export_date, 1, 4) AS year,
       coalesce(exporter_trader, '') AS exporter_trader, coalesce(importer_trader, '') AS importer_trader,
       min(weight_centicarats, 1000000000000) AS centicarats
FROM certificates WHERE shipped IS NOT NULL AND state <> 'replaced' AND printed_number IS NULL;
CREATE VIEW odd_sales_counted AS
SELECT exporter, importer, year, exporter_trader, importer_trader, count(*) AS certificates, sum(centicarats) AS centicarats
FROM odd_sale GROUP BY exporter, importer, year, exporter_trader, importer_trader;
CREATE TABLE odd_sales (exporter TEXT, importer TEXT, year TEXT, exporter_trader TEXT, importer_trader TEXT, certificates INTEGER,
                        centicarats INTEGER,
                        PRIMARY KEY (exporter, importer, year, exporter_trader, importer_trader)) WITHOUT ROWID;

-- Declared and received amounts of the shipments that were received or will never arrive. The `priced_` columns hold
-- the declared amounts of only those shipments that also have a received price. If one of a received shipment's
-- two values is unknown, both are left out, and the `unknown_` columns count the shipment and its received carats.
CREATE VIEW odd_arrival AS
SELECT key AS number, exporter, importer, coalesce(import_quarter, export_quarter) AS quarter,
       received IS NOT NULL AS certificates, state = 'confirmed_short' AS short,
       iif(shipped IS NULL OR state = 'replaced', 0, min(weight_centicarats, 1000000000000)) AS declared_centicarats,
       iif(state = 'confirmed_short', min(weight_centicarats, 1000000000000) - min(received_centicarats, 1000000000000), 0)
         AS missing_centicarats,
       iif(is_priced, min(weight_centicarats, 1000000000000), 0) AS priced_centicarats,
       iif(is_priced, min(value_cents, 1000000000000), 0) AS priced_cents,
       iif(received_centicarats > 0, min(received_centicarats, 1000000000000), 0) AS received_centicarats,
       iif(is_priced, min(received_value_cents, 1000000000000), 0) AS received_cents,
       iif(received_centicarats > 0 AND NOT is_priced, 1, 0) AS unknown_prices,
       iif(received_centicarats > 0 AND NOT is_priced, min(received_centicarats, 1000000000000), 0) AS unknown_centicarats
FROM (SELECT *, received_centicarats > 0 AND value_cents IS NOT NULL AND received_value_cents IS NOT NULL AS is_priced
      FROM certificates)
WHERE received IS NOT NULL OR (shipped IS NOT NULL AND state NOT IN states_in(unshipped, under_way, unused, replaced));
CREATE VIEW odd_arrivals_counted AS
SELECT exporter, importer, quarter, sum(certificates) AS certificates, sum(short) AS short,
       sum(declared_centicarats) AS declared_centicarats, sum(missing_centicarats) AS missing_centicarats,
       sum(priced_centicarats) AS priced_centicarats, sum(priced_cents) AS priced_cents,
       sum(received_centicarats) AS received_centicarats, sum(received_cents) AS received_cents,
       sum(unknown_prices) AS unknown_prices, sum(unknown_centicarats) AS unknown_centicarats
FROM odd_arrival GROUP BY exporter, importer, quarter;
CREATE TABLE odd_arrivals (exporter TEXT, importer TEXT, quarter TEXT, certificates INTEGER, short INTEGER,
                           declared_centicarats INTEGER, missing_centicarats INTEGER, priced_centicarats INTEGER,
                           priced_cents INTEGER, received_centicarats INTEGER, received_cents INTEGER,
                           unknown_prices INTEGER, unknown_centicarats INTEGER,
                           PRIMARY KEY (exporter, importer, quarter)) WITHOUT ROWID;

-- Inserting into one of the three `_tally` views acts as a procedure call. It adds a certificate to a group of running
-- totals if the column `times` is 1, and subtracts it if that column is -1. Only a correction changes a certificate's
-- parties or origins, so most events need only `odd_tally`. Its column `departure` is true if the export totals
-- change too.
CREATE VIEW odd_tally AS SELECT key AS number, 1 AS times, 1 AS departure FROM certificates;
CREATE TRIGGER odd_tally_counts INSTEAD OF INSERT ON odd_tally BEGIN
  INSERT INTO sums
  SELECT what, participant, partner, period, kind, NEW.times, NEW.times * centicarats, NEW.times * cents,
         NEW.times * (cents IS NULL), NEW.times * coalesce(cents, 0)
  FROM counted WHERE number = NEW.number AND (NEW.departure OR what IN ('issued', 'import'))
  ON CONFLICT (what, participant, partner, period, kind) DO UPDATE
  SET certificates = certificates + excluded.certificates, centicarats = centicarats + excluded.centicarats,
      cents = iif(unknown_values + excluded.unknown_values = 0, known_cents + excluded.known_cents, NULL),
      unknown_values = unknown_values + excluded.unknown_values, known_cents = known_cents + excluded.known_cents;
  INSERT INTO odd_arrivals
  SELECT exporter, importer, quarter, NEW.times * certificates, NEW.times * short, NEW.times * declared_centicarats,
         NEW.times * missing_centicarats, NEW.times * priced_centicarats, NEW.times * priced_cents,
         NEW.times * received_centicarats, NEW.times * received_cents, NEW.times * unknown_prices,
         NEW.times * unknown_centicarats
  FROM odd_arrival WHERE number = NEW.number
  ON CONFLICT (exporter, importer, quarter) DO UPDATE
  SET certificates = certificates + excluded.certificates, short = short + excluded.short,
      declared_centicarats = declared_centicarats + excluded.declared_centicarats,
      missing_centicarats = missing_centicarats + excluded.missing_centicarats,
      priced_centicarats = priced_centicarats + excluded.priced_centicarats, priced_cents = priced_cents + excluded.priced_cents,
      received_centicarats = received_centicarats + excluded.received_centicarats,
      received_cents = received_cents + excluded.received_cents, unknown_prices = unknown_prices + excluded.unknown_prices,
      unknown_centicarats = unknown_centicarats + excluded.unknown_centicarats;
END;
CREATE VIEW odd_issue_tally AS SELECT key AS number, 1 AS times FROM certificates;
CREATE TRIGGER odd_issue_counts INSTEAD OF INSERT ON odd_issue_tally BEGIN
  INSERT INTO odd_issues
  SELECT exporter, issuing_body, quarter, NEW.times, NEW.times * voided, NEW.times * carats, NEW.times * tens,
         NEW.times * hundreds
  FROM odd_issue WHERE number = NEW.number
  ON CONFLICT (exporter, issuing_body, quarter) DO UPDATE
  SET certificates = certificates + excluded.certificates, voided = voided + excluded.voided, carats = carats + excluded.carats,
      tens = tens + excluded.tens, hundreds = hundreds + excluded.hundreds;
  INSERT INTO odd_digits
  SELECT exporter, year, first_of_cents, NEW.times FROM odd_digit WHERE number = NEW.number
  ON CONFLICT (exporter, year, first_of_cents) DO UPDATE SET certificates = certificates + excluded.certificates;
  INSERT INTO odd_prices
  SELECT exporter, basis, carat_cents, NEW.times FROM odd_price WHERE number = NEW.number
  ON CONFLICT (exporter, basis, carat_cents) DO UPDATE SET certificates = certificates + excluded.certificates;
END;
CREATE VIEW odd_departure_tally AS SELECT key AS number, 1 AS times FROM certificates;
CREATE TRIGGER odd_departure_counts INSTEAD OF INSERT ON odd_departure_tally BEGIN
  INSERT INTO odd_departures
  SELECT exporter, importer, month, basis, NEW.times, NEW.times * centicarats
  FROM odd_departure WHERE number = NEW.number
  ON CONFLICT (exporter, importer, month, basis) DO UPDATE
  SET certificates = certificates + excluded.certificates, centicarats = centicarats + excluded.centicarats;
  INSERT INTO odd_origins
  SELECT exporter, importer, origin, substr(at, 1, 4), at, at
  FROM odd_origin WHERE number = NEW.number AND NEW.times = 1
  ON CONFLICT (exporter, importer, origin, year) DO UPDATE
  SET first = min(first, excluded.first), last = max(last, excluded.last);
  INSERT INTO odd_sales
  SELECT exporter, importer, year, exporter_trader, importer_trader, NEW.times, NEW.times * centicarats
  FROM odd_sale WHERE number = NEW.number
  ON CONFLICT (exporter, importer, year, exporter_trader, importer_trader) DO UPDATE
  SET certificates = certificates + excluded.certificates, centicarats = centicarats + excluded.centicarats;
END;

CREATE TRIGGER odd_with AFTER INSERT ON certificates BEGIN
  INSERT INTO odd_tally VALUES (NEW.key, 1, NEW.shipped IS NOT NULL);
  INSERT INTO odd_issue_tally VALUES (NEW.key, 1);
END;
CREATE TRIGGER odd_departure_with AFTER INSERT ON certificates WHEN NEW.shipped IS NOT NULL BEGIN
  INSERT INTO odd_departure_tally VALUES (NEW.key, 1);
END;
CREATE TRIGGER odd_before BEFORE UPDATE ON certificates
WHEN (OLD.state, OLD.shipped, OLD.received, OLD.weight_centicarats, OLD.value_cents, OLD.received_centicarats,
      OLD.received_value_cents, OLD.receipt_date, OLD.ship_date, OLD.corrections) IS NOT
     (NEW.state, NEW.shipped, NEW.received, NEW.weight_centicarats, NEW.value_cents, NEW.received_centicarats,
      NEW.received_value_cents, NEW.receipt_date, NEW.ship_date, NEW.corrections)
BEGIN
  INSERT INTO odd_tally VALUES (
    OLD.key, -1, (OLD.state = 'replaced', OLD.shipped, OLD.ship_date, OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
    (NEW.state = 'replaced', NEW.shipped, NEW.ship_date, NEW.weight_centicarats, NEW.value_cents, NEW.corrections));
END;
CREATE TRIGGER odd_issue_before BEFORE UPDATE ON certificates
WHEN (OLD.state IN ('voided', 'replaced'), OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
     (NEW.state IN ('voided', 'replaced'), NEW.weight_centicarats, NEW.value_cents, NEW.corrections)
BEGIN
  INSERT INTO odd_issue_tally VALUES (OLD.key, -1);
END;
CREATE TRIGGER odd_departure_before BEFORE UPDATE ON certificates
WHEN (OLD.state = 'replaced', OLD.shipped, OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
     (NEW.state = 'replaced', NEW.shipped, NEW.weight_centicarats, NEW.value_cents, NEW.corrections)
BEGIN
  INSERT INTO odd_departure_tally VALUES (OLD.key, -1);
END;
CREATE TRIGGER odd_after AFTER UPDATE ON certificates
WHEN (OLD.state, OLD.shipped, OLD.received, OLD.weight_centicarats, OLD.value_cents, OLD.received_centicarats,
      OLD.received_value_cents, OLD.receipt_date, OLD.ship_date, OLD.corrections) IS NOT
     (NEW.state, NEW.shipped, NEW.received, NEW.weight_centicarats, NEW.value_cents, NEW.received_centicarats,
      NEW.received_value_cents, NEW.receipt_date, NEW.ship_date, NEW.corrections)
BEGIN
  INSERT INTO odd_tally VALUES (
    NEW.key, 1, (OLD.state = 'replaced', OLD.shipped, OLD.ship_date, OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
    (NEW.state = 'replaced', NEW.shipped, NEW.ship_date, NEW.weight_centicarats, NEW.value_cents, NEW.corrections));
END;
CREATE TRIGGER odd_issue_after AFTER UPDATE ON certificates
WHEN (OLD.state IN ('voided', 'replaced'), OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
     (NEW.state IN ('voided', 'replaced'), NEW.weight_centicarats, NEW.value_cents, NEW.corrections)
BEGIN
  INSERT INTO odd_issue_tally VALUES (NEW.key, 1);
END;
CREATE TRIGGER odd_departure_after AFTER UPDATE ON certificates
WHEN (OLD.state = 'replaced', OLD.shipped, OLD.weight_centicarats, OLD.value_cents, OLD.corrections) IS NOT
     (NEW.state = 'replaced', NEW.shipped, NEW.weight_centicarats, NEW.value_cents, NEW.corrections)
BEGIN
  INSERT INTO odd_departure_tally VALUES (NEW.key, 1);
END;
