-- Running totals over all certificates. Triggers keep them current, so that a query for a year's trade need not scan
-- the certificates. writing/running_totals.h generates them from the view `counted`.
--
-- The view `counted` lists what each certificate contributes: an export when it is shipped, an import when it is
-- received, its kinds of goods, and its current state unless it was recorded from paper. The periods are those of the
-- views `exports` and `imports`, except that supplements count with their receipt (see `supplement_shifts`).
--
-- Amounts are in centicarats and cents.
--
-- A confidential value that this file does not have is NULL, and so is every total in `cents` that includes one. SQL's
-- sum() skips NULL, so each view that adds dollars must check for it. The columns `unknown_values` and `known_cents`
-- let the triggers restore a total when its last unknown value is removed.
CREATE VIEW counted AS
SELECT c.key AS number, NULL AS entry, 'export' AS what, c.exporter AS participant, c.importer AS partner,
       c.export_quarter AS period, '' AS kind, capped(c.weight_centicarats) AS centicarats, capped(c.value_cents) AS cents
FROM certificates c WHERE c.shipped IS NOT NULL AND (c.state <> 'replaced')
UNION ALL
SELECT c.key, NULL, 'import' AS what, c.importer AS participant, c.exporter AS partner, c.import_quarter AS period,
       '' AS kind, capped(c.received_centicarats) AS centicarats, capped(c.received_value_cents) AS cents
FROM certificates c WHERE c.received IS NOT NULL
UNION ALL
SELECT c.key, NULL, 'issued' AS what, c.exporter AS participant, '' AS partner, substr(c.issued, 1, 4) AS period,
       c.state AS kind, capped(c.weight_centicarats) AS centicarats, capped(c.value_cents) AS cents
FROM certificates c WHERE c.printed_number IS NULL
UNION ALL
SELECT h.key, h.entry, 'goods' AS what, c.exporter AS participant, c.importer AS partner, substr(c.export_date, 1, 4) AS period,
       h.hs AS kind, capped(h.weight_centicarats) AS centicarats, capped(h.value_cents) AS cents
FROM certificates_hs h, certificates c WHERE c.key = h.key AND c.shipped IS NOT NULL AND (c.state <> 'replaced');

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
