-- What importing traders report about the goods that they received.

-- These two indexes hold only the few certificates with an unusual acknowledgement or an open dispute.
CREATE INDEX certificates_with_discrepancy ON certificates (state, unchecked) WHERE report_findings IS NOT NULL;
CREATE INDEX certificates_in_dispute ON certificates (key) WHERE dispute_at IS NOT NULL AND dispute_closed IS NULL;

-- The findings of facts::judge_report(), at the tolerance that applied when the trader reported. fact_columns.cc
-- describes how they are stored. Weights are in centicarats, and `confirmed` is NULL until an office has confirmed the
-- receipt.
CREATE VIEW importer_reports AS
SELECT key AS number, state, unchecked, exporter, importer, quarter_of(acknowledgement_at) AS quarter,
       acknowledgement_parcels AS reported_parcels, parcels AS declared_parcels,
       acknowledgement_weight_centicarats AS reported, weight_centicarats AS declared,
       iif(received IS NULL OR unchecked, NULL, received_centicarats) AS confirmed,
       report_findings ->> 'seals' AS seals_unconfirmed,
       report_findings -> 'parcels' ->> has_minimum > tolerance AS off_parcels,
       report_findings -> 'declared' ->> has_minimum > tolerance AS off_declared,
       report_findings -> 'confirmed' ->> has_minimum > tolerance AS off_confirmed
FROM (
  SELECT *, (SELECT minimum_tolerance FROM rules_features) IS TRUE AS has_minimum,
         (SELECT value FROM tolerances WHERE since <= julianday(acknowledgement_at) ORDER BY rank DESC) AS tolerance
  FROM certificates INDEXED BY certificates_with_discrepancy WHERE report_findings IS NOT NULL
);

-- A32: the importing trader did not confirm intact seals. The quantity keeps its released name, although a trader who
-- omits the answer has not said that a seal was broken.
CREATE VIEW a32 AS
SELECT 'A32' AS indicator, number AS subject, quarter AS period, 'broken_seals' AS quantity, '1' AS value, '' AS detail
FROM importer_reports WHERE seals_unconfirmed;

-- A33: the importing trader's weight differs from the declared weight or, if it agrees with that, from the weight that
-- the office confirmed.
CREATE VIEW a33 AS
SELECT 'A33' AS indicator, number AS subject, quarter AS period,
       iif(off_declared, 'importer_vs_declared_pct', 'importer_vs_confirmed_pct') AS quantity,
       printf('%.2f', 100.0 * (reported - compared) / compared) AS value,
       printf('importer %.2f declared %.2f', reported / 100.0, declared / 100.0) ||
         iif(confirmed IS NULL, '', printf(' confirmed %.2f', confirmed / 100.0)) AS detail,
       reported / 100.0 AS observed, compared / 100.0 AS baseline
FROM (SELECT *, iif(off_declared, declared, confirmed) AS compared FROM importer_reports WHERE off_declared OR off_confirmed);
