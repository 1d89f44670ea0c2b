-- Indexes and trigger-maintained tables that hold the few rows which can be anomalies, so that the indicators need not
-- scan all certificates. anomaly_counters.sql has the running totals.
CREATE INDEX certificates_overdrawn ON certificates (key) WHERE drawn_centicarats > received_centicarats;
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

-- Each office's median number of days from arrival to receipt, by month. The median of the office's latest month is
-- NULL, and is stored only when the office confirms a receipt in a later month. Certificates and receipts that were
-- recorded from paper are excluded, because their times are those of the data entry.
CREATE INDEX certificates_by_wait ON certificates (receiving_body, substr(received, 1, 7))
  WHERE received IS NOT NULL AND arrived IS NOT NULL AND printed_number IS NULL AND receipt_vouched_by IS NOT 'exporter_only';
CREATE VIEW odd_waits_counted AS
SELECT receiving_body, month, iif(month = last, NULL, n) AS certificates,
       iif(month = last, NULL, iif(n % 2, days, (days + next) / 2)) AS days
FROM (
  SELECT *, (SELECT substr(received, 1, 7) FROM certificates c
             WHERE c.receiving_body = w.receiving_body AND received IS NOT NULL AND arrived IS NOT NULL
               AND printed_number IS NULL AND receipt_vouched_by IS NOT 'exporter_only'
             ORDER BY substr(received, 1, 7) DESC LIMIT 1) AS last
  FROM (
    SELECT receiving_body, substr(received, 1, 7) AS month, julianday(received) - julianday(arrived) AS days,
           row_number() OVER ranked AS place, lead(julianday(received) - julianday(arrived)) OVER ranked AS next,
           count(*) OVER (PARTITION BY receiving_body, substr(received, 1, 7)) AS n
    FROM certificates WHERE received IS NOT NULL AND arrived IS NOT NULL AND receiving_body IS NOT NULL
      AND printed_number IS NULL AND receipt_vouched_by IS NOT 'exporter_only'
    WINDOW ranked AS (PARTITION BY receiving_body, substr(received, 1, 7) ORDER BY julianday(received) - julianday(arrived))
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
CREATE TRIGGER odd_waits_with AFTER INSERT ON certificates WHEN NEW.received IS NOT NULL AND NEW.printed_number IS NULL BEGIN
  INSERT INTO odd_wait
  SELECT NEW.receiving_body, substr(NEW.received, 1, 7)
  UNION ALL
  SELECT receiving_body, max(month) FROM odd_waits
  WHERE receiving_body = NEW.receiving_body AND month < substr(NEW.received, 1, 7);
END;
-- Updates the median delays when a receipt changes. A new receipt in the office's latest month is skipped, because that
-- month's median is not stored yet. A withdrawn receipt is never skipped, because it may have been the only one in its
-- month.
CREATE TRIGGER odd_waits_after AFTER UPDATE ON certificates
WHEN OLD.received IS NOT NEW.received AND NEW.printed_number IS NULL AND NOT EXISTS (
  SELECT 1 FROM odd_waits
  WHERE receiving_body = NEW.receiving_body AND month = substr(NEW.received, 1, 7) AND certificates IS NULL)
BEGIN
  INSERT INTO odd_wait
  SELECT NEW.receiving_body, substr(coalesce(NEW.received, OLD.received), 1, 7)
  UNION ALL
  SELECT receiving_body, max(month) FROM odd_waits
  WHERE receiving_body = NEW.receiving_body AND month < substr(coalesce(NEW.received, OLD.received), 1, 7);
END;

-- Shipped re-exports with the cost of their sources, if the ledger has a receipt for every source. The cost is in
-- thousandths of a cent, so that rounding errors in sums stay below a cent. It is NULL if the value of a source is
-- unknown.
CREATE VIEW odd_resales_counted AS
SELECT e.exporter, e.quarter, e.number, e.weight_centicarats AS centicarats, e.value_cents AS cents,
       sum(d.centicarats) AS drawn_centicarats,
       iif(count(s.received_value_cents) = count(*),
           CAST(round(sum(1000.0 * d.centicarats * s.received_value_cents / s.received_centicarats)) AS INTEGER), NULL)
         AS bought_millicents
FROM exports e JOIN draws d ON d.number = e.number LEFT JOIN certificates s ON s.key = d.source
GROUP BY e.number HAVING count(*) = count(s.received) AND min(s.received_centicarats) > 0;
CREATE TABLE odd_resales (exporter TEXT, quarter TEXT, number TEXT, centicarats INTEGER, cents INTEGER, drawn_centicarats INTEGER,
                          bought_millicents INTEGER, PRIMARY KEY (exporter, quarter, number)) WITHOUT ROWID;

-- Finds the re-exports that may return goods to an earlier exporter, so that indicator A20 traces only these few. A
-- re-export qualifies if its importer exported one of its sources, at most four certificates back and 91 days earlier.
CREATE VIEW odd_purchases AS
SELECT d.key AS number, d.number AS source, c.exporter, c.shipped
FROM certificates_sources d JOIN certificates c ON c.key = d.number;
CREATE VIEW odd_returns_counted AS
SELECT c.key AS number FROM certificates c
WHERE c.shipped IS NOT NULL AND EXISTS (
  SELECT 1 FROM odd_purchases p WHERE p.number = c.key AND p.shipped > date(c.shipped, '-92 days') AND (
    p.exporter = c.importer OR EXISTS (
      SELECT 1 FROM odd_purchases q WHERE q.number = p.source AND q.shipped > date(c.shipped, '-92 days') AND (
        q.exporter = c.importer OR EXISTS (
          SELECT 1 FROM odd_purchases r WHERE r.number = q.source AND r.shipped > date(c.shipped, '-92 days') AND (
            r.exporter = c.importer OR EXISTS (
              SELECT 1 FROM odd_purchases s
              WHERE s.number = r.source AND s.shipped > date(c.shipped, '-92 days') AND s.exporter = c.importer)))))));
CREATE TABLE odd_returns (number TEXT PRIMARY KEY) WITHOUT ROWID;

-- Inserting into this view acts as a procedure call. It recomputes one re-export's rows in `odd_resales` and
-- `odd_returns`.
CREATE VIEW odd_resale AS SELECT number FROM odd_resales;
CREATE TRIGGER odd_resale_counts INSTEAD OF INSERT ON odd_resale BEGIN
  DELETE FROM odd_resales WHERE (exporter, quarter, number) = (
    SELECT exporter, substr(day, 1, 4) || 'Q' || ((CAST(substr(day, 6, 2) AS INTEGER) + 2) / 3), key
    FROM (SELECT key, exporter, coalesce(ship_date, shipped) AS day FROM certificates) WHERE key = NEW.number);
  INSERT INTO odd_resales SELECT * FROM odd_resales_counted WHERE number = NEW.number;
  DELETE FROM odd_returns WHERE number = NEW.number;
  INSERT INTO odd_returns SELECT number FROM odd_returns_counted WHERE number = NEW.number;
END;
-- A queue of re-exports whose anomaly rows must be recomputed. The work is delayed because their sources may be written
-- later in the same transaction. Each transaction ends by updating the metadata table `tables`, which fires the trigger
-- that empties the queue.
CREATE VIEW odd_resales_due_counted AS SELECT '' AS number WHERE 0;
CREATE TABLE odd_resales_due (number TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TRIGGER odd_resales_settle AFTER UPDATE ON tables BEGIN
  INSERT INTO odd_resale SELECT number FROM odd_resales_due;
  DELETE FROM odd_resales_due;
END;
CREATE TRIGGER odd_resales_with AFTER INSERT ON certificates WHEN NEW.basis = 'reexport' AND NEW.shipped IS NOT NULL BEGIN
  INSERT INTO odd_resales_due VALUES (NEW.key) ON CONFLICT (number) DO NOTHING;
END;
CREATE TRIGGER odd_resales_after AFTER UPDATE ON certificates
WHEN NEW.basis = 'reexport' AND
     (OLD.shipped, OLD.value_cents, OLD.weight_centicarats, OLD.state IN ('voided', 'expired', 'returned', 'replaced')) IS NOT
     (NEW.shipped, NEW.value_cents, NEW.weight_centicarats, NEW.state IN ('voided', 'expired', 'returned', 'replaced'))
BEGIN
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
