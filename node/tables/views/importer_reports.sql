-- What importing traders report about the goods that they received.

-- These two indexes hold only the few certificates with an unusual acknowledgement or an open dispute.
CREATE INDEX certificates_with_discrepancy ON certificates (state, unchecked)
  WHERE (NOT acknowledgement_seals_intact AND acknowledgement_seals_unreported IS NOT 1)
     OR acknowledgement_weight_centicarats <> weight_centicarats
     OR (received IS NOT NULL AND acknowledgement_weight_centicarats <> received_centicarats)
     OR acknowledgement_parcels <> parcels;
CREATE INDEX certificates_in_dispute ON certificates (key) WHERE dispute_at IS NOT NULL AND dispute_closed IS NULL;

-- The acknowledgements that do not confirm intact seals, or that report another number of parcels, or a weight other
-- than the declared or the confirmed one. Weights are in centicarats, and `confirmed` is NULL until an office has
-- confirmed the receipt. The columns `off_declared` and `off_confirmed` are true if the importer's weight differs by
-- more than the network's tolerance, as in ledger::WeightTolerance. Seals that are marked as unreported are no finding.
--
-- This view only finds the rows for tasks and anomalies. What a report means for the goods is decided in
-- node/facts/concerns/.
CREATE VIEW importer_reports AS
SELECT *, abs(reported - declared) * 10000 > max(declared * tolerance, least * 10000) AS off_declared,
       abs(reported - confirmed) * 10000 > max(confirmed * tolerance, least * 10000) AS off_confirmed,
       reported_parcels NOT IN (declared_parcels, 0) AS off_parcels  -- Under rules version 1, 0 means not stated.
FROM (
  SELECT key AS number, state, unchecked, exporter, importer,
         (NOT acknowledgement_seals_intact AND acknowledgement_seals_unreported IS NOT 1) AS seals_unconfirmed,
         acknowledgement_parcels AS reported_parcels, parcels AS declared_parcels,
         substr(acknowledgement_at, 1, 4) || 'Q' || ((CAST(substr(acknowledgement_at, 6, 2) AS INTEGER) + 2) / 3) AS quarter,
         acknowledgement_weight_centicarats AS reported, weight_centicarats AS declared,
         iif(received IS NULL OR unchecked, NULL, received_centicarats) AS confirmed,
         (SELECT coalesce(tolerance_basis_points, 0) FROM parameters_now) AS tolerance,
         iif((SELECT minimum_tolerance FROM rules_features), 1, 0) AS least
  FROM certificates INDEXED BY certificates_with_discrepancy
  WHERE ((NOT acknowledgement_seals_intact AND acknowledgement_seals_unreported IS NOT 1)
         OR acknowledgement_weight_centicarats <> weight_centicarats
         OR (received IS NOT NULL AND acknowledgement_weight_centicarats <> received_centicarats)
         OR acknowledgement_parcels <> parcels)
    AND state NOT IN ('replaced', 'voided')  -- A replacement certificate has a copy of the acknowledgement.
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
