-- Indexes and trigger-maintained tables that hold the few rows which can be anomalies, so that the indicators need not
-- scan all certificates. anomaly_counters.sql has the running totals.
--
-- A trigger on `certificates` runs for each row, so it must read only a few others. It postpones any larger work by
-- adding a key to a queue, whose name ends with `_due`. Each transaction ends by updating the metadata table `tables`,
-- which fires the triggers that empty the queues.
CREATE INDEX certificates_overdrawn ON certificates (key) WHERE left_centicarats < 0;
CREATE INDEX certificates_slow ON certificates (key)
  WHERE arrived IS NOT NULL AND shipped IS NOT NULL AND CAST(julianday(arrived) - julianday(shipped) AS INTEGER) >= 20
    AND printed_number IS NULL;

-- The certificate numbers whose predecessor in the series was never issued.
CREATE VIEW odd_gaps_counted AS
SELECT c.key AS number FROM certificates c
WHERE c.printed_number IS NULL
  AND NOT EXISTS (SELECT 1 FROM certificates p
                  WHERE p.key = substr(c.key, 1, 3) || printf('%0*d', length(c.key) - 3, CAST(substr(c.key, 4) AS INTEGER) - 1));
CREATE TABLE odd_gaps (number TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TRIGGER odd_gaps_with AFTER INSERT ON certificates WHEN NEW.printed_number IS NULL BEGIN
  INSERT INTO odd_gaps SELECT number FROM odd_gaps_counted WHERE number = NEW.key;
  DELETE FROM odd_gaps WHERE number = substr(NEW.key, 1, 3) || printf('%0*d', length(NEW.key) - 3, CAST(substr(NEW.key, 4) AS INTEGER) + 1);
END;

-- The days from arrival to receipt of each shipment. Certificates and receipts that were recorded from paper are
-- excluded, because their times are those of the data entry.
CREATE INDEX certificates_by_wait ON certificates (receiving_body, substr(received, 1, 7))
  WHERE received IS NOT NULL AND arrived IS NOT NULL AND printed_number IS NULL AND receipt_vouched_by IS NOT 'exporter_only';
CREATE VIEW odd_receipt AS
SELECT key AS number, receiving_body, substr(received, 1, 7) AS month, julianday(received) - julianday(arrived) AS days
FROM certificates
WHERE received IS NOT NULL AND arrived IS NOT NULL AND receiving_body IS NOT NULL AND printed_number IS NULL
  AND receipt_vouched_by IS NOT 'exporter_only';
-- Each office's median of those days, by month. The median of the office's latest month is NULL, and is stored only
-- when the office confirms a receipt in a later month.
CREATE VIEW odd_waits_counted AS
SELECT receiving_body, month, iif(month = last, NULL, n) AS certificates,
       iif(month = last, NULL, iif(n % 2, days, (days + next) / 2)) AS days
FROM (
  SELECT *, (SELECT month FROM odd_receipt r WHERE r.receiving_body = w.receiving_body ORDER BY month DESC LIMIT 1) AS last
  FROM (
    SELECT receiving_body, month, days, row_number() OVER ranked AS place, lead(days) OVER ranked AS next,
           count(*) OVER (PARTITION BY receiving_body, month) AS n
    FROM odd_receipt WINDOW ranked AS (PARTITION BY receiving_body, month ORDER BY days)
  ) w
  WHERE place = (n + 1) / 2
);
CREATE TABLE odd_waits (receiving_body TEXT, month TEXT, certificates INTEGER, days REAL,
                        PRIMARY KEY (receiving_body, month)) WITHOUT ROWID;
-- Each office's usual delay from arrival to receipt: for each month, the median of the twelve preceding monthly
-- medians. The next view adds their median absolute deviation.
CREATE VIEW odd_middle_waits AS
SELECT receiving_body, year_to, iif(n % 2, days, (days + next) / 2) AS middle
FROM (
  SELECT w.receiving_body, w.month AS year_to, p.days, row_number() OVER ranked AS place, lead(p.days) OVER ranked AS next,
         count(*) OVER (PARTITION BY w.receiving_body, w.month) AS n
  FROM odd_waits w JOIN odd_waits p ON p.receiving_body = w.receiving_body AND p.month < w.month AND p.certificates >= 10
                                   AND p.month >= (CAST(w.month AS INTEGER) - 1) || substr(w.month, 5)
  WINDOW ranked AS (PARTITION BY w.receiving_body, w.month ORDER BY p.days)
)
WHERE n >= 6 AND place = (n + 1) / 2;
CREATE VIEW odd_usual_waits_counted AS
SELECT receiving_body, year_to, middle, iif(n % 2, apart, (apart + next) / 2) AS spread
FROM (
  SELECT m.receiving_body, m.year_to, m.middle, abs(p.days - middle) AS apart, row_number() OVER ranked AS place,
         lead(abs(p.days - middle)) OVER ranked AS next, count(*) OVER (PARTITION BY m.receiving_body, m.year_to) AS n
  FROM odd_middle_waits m JOIN odd_waits p ON p.receiving_body = m.receiving_body AND p.month < year_to AND p.certificates >= 10
                                          AND p.month >= (CAST(year_to AS INTEGER) - 1) || substr(year_to, 5)
  WINDOW ranked AS (PARTITION BY m.receiving_body, m.year_to ORDER BY abs(p.days - middle))
)
WHERE place = (n + 1) / 2;
CREATE TABLE odd_usual_waits (receiving_body TEXT, year_to TEXT, middle REAL, spread REAL,
                              PRIMARY KEY (receiving_body, year_to)) WITHOUT ROWID;

-- Inserting into this view acts as a procedure call. It recomputes an office's median delay for one month, and its
-- usual delay for each of the next twelve months, which depends on that median.
CREATE VIEW odd_wait AS SELECT receiving_body, month FROM odd_waits;
CREATE TRIGGER odd_wait_counts INSTEAD OF INSERT ON odd_wait BEGIN
  DELETE FROM odd_waits WHERE receiving_body = NEW.receiving_body AND month = NEW.month;
  INSERT INTO odd_waits SELECT * FROM odd_waits_counted WHERE receiving_body = NEW.receiving_body AND month = NEW.month;
  DELETE FROM odd_usual_waits
  WHERE receiving_body = NEW.receiving_body AND year_to >= NEW.month
    AND year_to <= (CAST(NEW.month AS INTEGER) + 1) || substr(NEW.month, 5);
  INSERT INTO odd_usual_waits SELECT * FROM odd_usual_waits_counted
  WHERE receiving_body = NEW.receiving_body AND year_to >= NEW.month
    AND year_to <= (CAST(NEW.month AS INTEGER) + 1) || substr(NEW.month, 5);
END;
-- A queue of the months whose receipts have changed.
CREATE VIEW odd_waits_due_counted AS SELECT '' AS receiving_body, '' AS month WHERE 0;
CREATE TABLE odd_waits_due (receiving_body TEXT, month TEXT, PRIMARY KEY (receiving_body, month)) WITHOUT ROWID;
-- The rows of `odd_waits` that the queue outdates. A month that remains the office's latest has no median to update, so
-- an ordinary receipt causes no sorting. If the latest month changes, the later of the two months is in the queue, and
-- the earlier one gains or loses its median.
CREATE VIEW odd_outdated_waits AS
WITH due AS MATERIALIZED (
  SELECT receiving_body, month, (SELECT max(month) FROM odd_waits w WHERE w.receiving_body = d.receiving_body) AS old_last,
         (SELECT month FROM odd_receipt r WHERE r.receiving_body = d.receiving_body ORDER BY month DESC LIMIT 1) AS last
  FROM odd_waits_due d
)
SELECT receiving_body, month FROM due WHERE month IS NOT old_last OR month IS NOT last
UNION
SELECT receiving_body, min(old_last, last) FROM due WHERE old_last <> last;
CREATE TRIGGER odd_waits_settle AFTER UPDATE ON tables WHEN EXISTS (SELECT 1 FROM odd_waits_due) BEGIN
  INSERT INTO odd_wait SELECT receiving_body, month FROM odd_outdated_waits;
  DELETE FROM odd_waits_due;
END;
CREATE TRIGGER odd_waits_with AFTER INSERT ON certificates WHEN NEW.received IS NOT NULL BEGIN
  INSERT INTO odd_waits_due SELECT receiving_body, month FROM odd_receipt WHERE number = NEW.key
  ON CONFLICT (receiving_body, month) DO NOTHING;
END;
-- One update can both withdraw a receipt and add another, of a different office or month.
CREATE TRIGGER odd_waits_after AFTER UPDATE ON certificates
WHEN (OLD.received, OLD.receiving_body, OLD.corrections) IS NOT (NEW.received, NEW.receiving_body, NEW.corrections)
BEGIN
  INSERT INTO odd_waits_due
  SELECT OLD.receiving_body, substr(OLD.received, 1, 7) WHERE OLD.received IS NOT NULL AND OLD.receiving_body IS NOT NULL
  UNION ALL
  SELECT receiving_body, month FROM odd_receipt WHERE number = NEW.key
  ON CONFLICT (receiving_body, month) DO NOTHING;
END;

-- Shipped re-exports with the cost of their sources, if the ledger has a receipt for every source. The cost is in
-- thousandths of a cent, so that rounding errors in sums stay below a cent. It is NULL if the value of a source is
-- unknown. Allocated sources are other stones, so their price says nothing. The price of mixed production includes
-- stones that were never bought.
CREATE VIEW odd_resales_counted AS
SELECT e.exporter, e.quarter, e.number, e.weight_centicarats AS centicarats, e.value_cents AS cents,
       sum(d.centicarats) AS drawn_centicarats,
       iif(count(s.received_value_cents) = count(*),
           CAST(round(sum(1000.0 * d.centicarats * s.received_value_cents / s.received_centicarats)) AS INTEGER), NULL)
         AS bought_millicents
FROM exports e JOIN draws d ON d.number = e.number LEFT JOIN certificates s ON s.key = d.source
WHERE d.allocated IS NOT 1 AND e.basis = 'reexport'
GROUP BY e.number HAVING count(*) = count(s.received) AND min(s.received_centicarats) > 0;
CREATE TABLE odd_resales (exporter TEXT, quarter TEXT, number TEXT, centicarats INTEGER, cents INTEGER, drawn_centicarats INTEGER,
                          bought_millicents INTEGER, PRIMARY KEY (exporter, quarter, number)) WITHOUT ROWID;

-- The re-exports that may return goods to their `home`, so that indicator A20 traces only these. A re-export qualifies if
-- one of its sources is at most 91 days older, and either came from there or has tracked sources itself. The writer looks
-- no further back, so its work does not depend on the goods' history.
CREATE VIEW odd_returns_counted AS
SELECT number, importer AS home, quarter, at FROM exports e
WHERE EXISTS (SELECT 1 FROM draws d CROSS JOIN certificates s ON s.key = d.source
              WHERE d.number = e.number AND d.allocated IS NOT 1 AND e.at <= date(s.shipped, '+91 days')
                AND (s.exporter = e.importer OR ((s.basis = 'reexport' OR s.mined_centicarats > 0) AND s.allocated IS NOT 1)));
CREATE TABLE odd_returns (number TEXT PRIMARY KEY, home TEXT, quarter TEXT, at TEXT) WITHOUT ROWID;

-- A queue of re-exports whose rows in `odd_resales` and `odd_returns` must be recomputed. The work is delayed because
-- their sources may be written later in the same transaction.
CREATE VIEW odd_resales_due_counted AS SELECT '' AS number WHERE 0;
CREATE TABLE odd_resales_due (number TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TRIGGER odd_resale_counts AFTER DELETE ON odd_resales_due BEGIN
  DELETE FROM odd_resales
  WHERE (exporter, quarter, number) = (SELECT exporter, export_quarter, key FROM certificates WHERE key = OLD.number);
  INSERT INTO odd_resales SELECT * FROM odd_resales_counted WHERE number = OLD.number;
  DELETE FROM odd_returns WHERE number = OLD.number;
  INSERT INTO odd_returns SELECT * FROM odd_returns_counted WHERE number = OLD.number;
END;
CREATE TRIGGER odd_resales_with AFTER INSERT ON certificates
WHEN (NEW.basis = 'reexport' OR NEW.mined_centicarats > 0) AND NEW.shipped IS NOT NULL BEGIN
  INSERT INTO odd_resales_due VALUES (NEW.key) ON CONFLICT (number) DO NOTHING;
END;
CREATE TRIGGER odd_resales_after AFTER UPDATE ON certificates
WHEN (NEW.basis = 'reexport' OR NEW.mined_centicarats > 0) AND
     (OLD.shipped, OLD.ship_date, OLD.value_cents, OLD.weight_centicarats,
      OLD.state IN states_in(unused, returned, replaced)) IS NOT
     (NEW.shipped, NEW.ship_date, NEW.value_cents, NEW.weight_centicarats,
      NEW.state IN states_in(unused, returned, replaced))
BEGIN
  DELETE FROM odd_resales WHERE exporter = OLD.exporter AND number = OLD.key AND quarter = OLD.export_quarter;
  INSERT INTO odd_resales_due VALUES (NEW.key) ON CONFLICT (number) DO NOTHING;
END;
-- A supplement can change the average price of a receipt, so recompute the re-exports that already drew from it.
CREATE TRIGGER odd_resales_of AFTER UPDATE ON certificates
WHEN NEW.drawn_centicarats > 0 AND (OLD.received_centicarats, OLD.received_value_cents) IS NOT
                                   (NEW.received_centicarats, NEW.received_value_cents)
BEGIN
  INSERT INTO odd_resales_due SELECT key FROM certificates_sources WHERE number = NEW.key
  ON CONFLICT (number) DO NOTHING;
END;
