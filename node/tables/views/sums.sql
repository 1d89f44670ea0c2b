-- Running totals over all certificates. Triggers keep them current, so that a query for a year's trade need not scan
-- the certificates.
--
-- The view `counted` lists what each certificate contributes: an export when it is shipped, an import when it is
-- received, its kinds of goods, and its current state unless it was recorded from paper. The periods are those of the
-- views `exports` and `imports`, except that supplements count with their receipt (see `supplement_shifts`).
--
-- Amounts are in centicarats and cents. They are capped at ten billion carats or dollars, because a few hundred
-- certificates with the maximum amount would overflow the sums.
--
-- A confidential value that this file does not have is NULL, and so is every total in `cents` that includes one. SQL's
-- sum() skips NULL, so each view that adds dollars must check for it. The columns `unknown_values` and `known_cents`
-- let the triggers restore a total when its last unknown value is removed.
CREATE VIEW counted AS
SELECT key AS number, NULL AS entry, 'export' AS what, exporter AS participant, importer AS partner,
       export_quarter AS period, '' AS kind,
       min(weight_centicarats, 1000000000000) AS centicarats, min(value_cents, 1000000000000) AS cents
FROM certificates WHERE shipped IS NOT NULL AND state <> 'replaced'
UNION ALL
SELECT key, NULL, 'import', importer, exporter, import_quarter, '',
       min(received_centicarats, 1000000000000), min(received_value_cents, 1000000000000)
FROM certificates WHERE received IS NOT NULL
UNION ALL
SELECT key, NULL, 'issued', exporter, '', substr(issued, 1, 4), state, min(weight_centicarats, 1000000000000),
       min(value_cents, 1000000000000)
FROM certificates WHERE printed_number IS NULL
UNION ALL
SELECT h.key, h.entry, 'goods', c.exporter, c.importer, substr(c.export_date, 1, 4), h.hs,
       min(h.weight_centicarats, 1000000000000), min(h.value_cents, 1000000000000)
FROM certificates_hs h JOIN certificates c ON c.key = h.key WHERE c.shipped IS NOT NULL AND c.state <> 'replaced';

-- Computes the contents of `sums` from scratch.
CREATE VIEW sums_counted AS
SELECT what, participant, partner, period, kind, count(*) AS certificates, sum(centicarats) AS centicarats,
       iif(count(cents) = count(*), sum(cents), NULL) AS cents, count(*) - count(cents) AS unknown_values,
       coalesce(sum(cents), 0) AS known_cents
FROM counted GROUP BY what, participant, partner, period, kind;

CREATE TABLE sums (what TEXT, participant TEXT, partner TEXT, period TEXT, kind TEXT, certificates INTEGER, centicarats INTEGER,
                   cents INTEGER, unknown_values INTEGER, known_cents INTEGER,
                   PRIMARY KEY (what, participant, partner, period, kind)) WITHOUT ROWID;

-- The network's headline figures, in one row. It reads only `sums`, so its cost does not depend on the number of
-- certificates. The `year` is the latest one with an issue or an import, so that January does not start with zeros. A
-- replaced certificate counts only once. The goods in transit are those that await confirmation now, whatever their
-- year of issue. Certificates that were recorded from paper count only as imports. Voided and expired ones add no
-- carats, because their goods can be certified again.
CREATE VIEW latest_totals AS
WITH latest(year) AS MATERIALIZED (
  SELECT substr(coalesce(max(period), (SELECT clock FROM tables)), 1, 4)
  FROM sums WHERE what IN ('issued', 'import') AND certificates > 0
)
SELECT * FROM latest,
  (SELECT coalesce(sum(certificates), 0) AS issued,
          coalesce(sum(centicarats) FILTER (WHERE kind NOT IN states_in(unused)), 0) AS issued_centicarats
   FROM sums WHERE what = 'issued' AND period = (SELECT year FROM latest) AND kind <> 'replaced'),
  (SELECT coalesce(sum(certificates), 0) AS in_transit, coalesce(sum(centicarats), 0) AS in_transit_centicarats
   FROM sums WHERE what = 'issued' AND kind IN states_in(under_way)),
  (SELECT coalesce(sum(certificates), 0) AS imports, coalesce(sum(centicarats), 0) AS imported_centicarats
   FROM sums WHERE what = 'import' AND period > (SELECT year FROM latest));

-- These triggers update the totals by kind of goods when a certificate's HS lines (its breakdown by customs tariff
-- code) change. The triggers for the certificate's other fields are in anomaly_counters.sql.
CREATE VIEW odd_goods AS SELECT key AS number, entry, 1 AS times FROM certificates_hs;
CREATE TRIGGER goods_count INSTEAD OF INSERT ON odd_goods BEGIN
  INSERT INTO sums SELECT what, participant, partner, period, kind, NEW.times, NEW.times * centicarats, NEW.times * cents,
                          NEW.times * (cents IS NULL), NEW.times * coalesce(cents, 0)
  FROM counted WHERE number = NEW.number AND entry = NEW.entry
  ON CONFLICT (what, participant, partner, period, kind) DO UPDATE
  SET certificates = certificates + excluded.certificates, centicarats = centicarats + excluded.centicarats,
      cents = iif(unknown_values + excluded.unknown_values = 0, known_cents + excluded.known_cents, NULL),
      unknown_values = unknown_values + excluded.unknown_values, known_cents = known_cents + excluded.known_cents;
END;
CREATE TRIGGER goods_with AFTER INSERT ON certificates_hs
WHEN (SELECT shipped FROM certificates WHERE key = NEW.key) IS NOT NULL
BEGIN
  INSERT INTO odd_goods VALUES (NEW.key, NEW.entry, 1);
END;
CREATE TRIGGER goods_without BEFORE DELETE ON certificates_hs BEGIN
  INSERT INTO odd_goods VALUES (OLD.key, OLD.entry, -1);
END;
CREATE TRIGGER goods_before BEFORE UPDATE ON certificates_hs BEGIN
  INSERT INTO odd_goods VALUES (OLD.key, OLD.entry, -1);
END;
CREATE TRIGGER goods_after AFTER UPDATE ON certificates_hs BEGIN
  INSERT INTO odd_goods VALUES (NEW.key, NEW.entry, 1);
END;
