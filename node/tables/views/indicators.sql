-- The anomaly indicators, with their thresholds and common harmless causes. The columns `watch`, `ask` and `urgent` are
-- thresholds of increasing severity for an anomaly's absolute value. They are this program's defaults and have no
-- official status. If an indicator never appears in the view `anomalies`, the column `not_here` explains why. On a
-- network with confidential values, the column `computed_by` states who can compute an indicator that needs prices.
-- `applies` is false if the network's rules, or the prices that this file lacks, leave an indicator nothing to find.
-- The overview (anomaly_overview.h) lists the anomalies with the same `group_name` as one item.
CREATE VIEW indicators(indicator, name, unit, watch, ask, urgent, minimum, benign_cause, not_here, computed_by, applies,
                       group_name) AS
SELECT *, CASE WHEN NOT (SELECT is_confidential FROM value_privacy) THEN NULL
               WHEN column1 = 'A02' THEN 'only the exporter and the importer'
               WHEN column1 = 'A03' THEN 'everybody, but dollars only by the reporting participant until its total is proven'
               WHEN column1 IN ('A07', 'A15') THEN 'only the exporter, or an importer for its own imports'
               WHEN column1 = 'A28' THEN 'only the re-exporter, or a partner that both supplied and bought the goods' END,
       CASE WHEN column9 IS NOT NULL THEN 0
            WHEN column1 IN ('A02', 'A07', 'A15', 'A28') THEN
              NOT (SELECT is_confidential FROM value_privacy) OR EXISTS (SELECT 1 FROM odd_prices WHERE carat_cents >= 0)
                OR EXISTS (SELECT 1 FROM odd_arrivals WHERE priced_cents > 0)
            WHEN column1 IN ('A34', 'A35', 'A42') THEN EXISTS (SELECT 1 FROM partial_coverage)
                                                      OR EXISTS (SELECT 1 FROM event_cert_record)
            WHEN column1 BETWEEN 'A36' AND 'A46' THEN (SELECT has_write_offs FROM rules_features)
            ELSE 1 END,
       CASE WHEN column1 IN ('A01', 'A17', 'A33') THEN 'differing_weights' WHEN column1 = 'A15' THEN 'unusual_digits'
            WHEN column1 = 'A20' THEN 'round_trips' END
FROM (VALUES
('A01', 'declared and received carats differ, excluding goods in transit', '%', 5, 15, NULL, '',
 'goods that were lost, seized or refused', NULL),
('A02', 'the price per carat changes between export and import', '%', 10, 30, NULL, '',
 'market prices changed during transit', NULL),
('A03', 'a statistical report differs from the ledger', '% of the ledger', 0, 0, NULL, '',
 'certificates were corrected after the report', NULL),
('A04', 'more carats were drawn from a lot or receipt than it contains', 'carats', 0, 0, 0, '',
 'none, because the rules forbid it; look for a software fault', NULL),
('A05', 'exports of own production exceed the reported production', '%', 105, 120, 200, '', 'stock from earlier years',
 NULL),
('A06', 'exports exceed the capacity of the mines', 'ratio', 1.5, 1.5, 5, '', '',
 'the ledger does not record mining capacity'),
('A07', 'the price per carat of a certificate is far from the exporter''s median', 'USD a carat', 0, 0, NULL,
 '7 certificates', 'one large stone', NULL),
('A08', 'the monthly trade between two participants changes suddenly', 'standard deviations', 3, 5, NULL,
 '8 months, 1,000 carats each', 'sales by tender', NULL),
('A09', 'receipts were not confirmed in time', 'certificates', 0, 5, NULL, '', 'the office was closed', NULL),
('A10', 'certificate numbers were skipped', 'numbers', 1, 5, NULL, '',
 'spoilt blank forms, which the exporter should be able to show', NULL),
('A11', 'attempts to reuse a certificate number', 'attempts', NULL, 1, NULL, '', '',
 'each node counts its own refusals; query the table refusals_odd'),
('A12', 'attempts to confirm a receipt twice', 'attempts', 1, 3, NULL, '', '',
 'each node counts its own refusals; query the table refusals_odd'),
('A13', 'a shipment was in transit for a long time', 'days', 20, 45, NULL, '', 'the carrier held the goods', NULL),
('A14', 'unusually many weights are round numbers', '%', 0, 0, NULL, '4 certificates', 'scales that show no decimals',
 NULL),
('A15', 'the first digits of values deviate from Benford''s law', 'mean deviation', 0.015, 0.022, NULL,
 '100 certificates', 'the exporter trades only a few kinds of goods', NULL),
('A16', 'an office takes longer than usual to confirm receipts', 'robust z', 3.5, 3.5, NULL,
 '10 receipts a month, 6 months', 'holidays', NULL),
('A17', 'less weight was received than declared', '%', 0, 5, NULL, '20 receipts, or 500 carats',
 'some parcels arrived later', NULL),
('A18', 'a new origin appears in the trade between two participants', 'carats', 0, NULL, NULL, 'a ledger of two years',
 'a new mine or customer', NULL),
('A19', 'a few traders dominate the trade between two participants', '0 to 1', 0.25, 0.40, NULL, '20 certificates',
 'a producer that sells to one company', NULL),
('A20', 'goods return to their exporter within 90 days', 'carats', 0, NULL, NULL, '',
 'goods that were sent for sorting or exhibition', NULL),
('A21', 'a participant without mines exports its own production', 'carats', 0, 0, 0, '',
 'the participant''s role was recorded wrongly', NULL),
('A22', 'stone sizes do not match the stated mine', '0 to 1', 0.05, 0.10, NULL, '', '',
 'certificates do not record stone sizes'),
('A23', 'a sorting centre exports a large share of unsorted goods', '%', 40, NULL, NULL, '', 'goods in transit', NULL),
('A24', 'a participant reports unusually many incidents in a month', 'chance', 0, 0, NULL, '',
 'one shipment with many certificates', NULL),
('A25', 'a country appears to export on behalf of a neighbour', 'signs', 2, 2, NULL, '', '',
 'the ledger records neither borders nor reference prices'),
('A26', 'trade reports are late or missing', 'days or reports', 0, 0, 2, '', 'the report was filed outside the ledger',
 NULL),
('A27', 'an office voids a large share of its certificates', '%', 5, 10, NULL, '20 certificates', 'a faulty printer',
 NULL),
('A28', 'the price per carat changes between import and re-export by -40% or +60%', '%', 40, NULL, NULL, '',
 'mixed goods that were sorted', NULL),
('A29', 'a need for assistance has received no offer', 'days', 180, 365, NULL, '',
 'assistance was agreed outside the ledger', NULL),
('A30', 'several donors offer assistance for the same need', 'donors', 2, 3, NULL, '', 'the donors share the work',
 NULL),
('A31', 'all offers for a need for assistance have expired', 'offers', 1, 2, NULL, '',
 'the donor is waiting for a response', NULL),
('A32', 'the importing trader did not confirm intact seals', 'certificates', 1, 1, NULL, '', 'customs opened the parcel, or the trader omitted the answer', NULL),
('A33', 'the importing trader reports a weight that differs from the declared or the confirmed one', '%', 0, 5, NULL, '',
 'a typing error, or parcels that arrived later', NULL),
('A34', 'the exporter contests a recorded certificate', 'carats', 0, 0, NULL, '', 'a typing error in the record', NULL),
('A35', 'a certificate number was presented more than once', 'certificates', 2, 2, 2, '', 'a typing error in the number',
 NULL),
('A36', 'a correction changes a weight by a large share', '%', 20, 100, NULL, '', 'a misplaced decimal point', NULL),
('A37', 'an entry was corrected late', 'days', 0, 180, NULL, '', 'an error that a reconciliation found', NULL),
('A38', 'a participant corrects its entries often', '% of its shipments', 10, 25, NULL, '10 corrections',
 'an office that is new to the ledger', NULL),
('A39', 'a correction removes an origin', 'carats', 0, 0, NULL, '', 'a mistyped country code', NULL),
('A40', 'the exporter alone cancelled or redirected a shipment', 'carats', 0, 1000, NULL, '',
 'a cancelled sale, or a mistyped destination', NULL),
('A41', 'a re-export lacks an origin of its sources', 'carats', 0, 0, NULL, '', 'a source was corrected only recently', NULL),
('A42', 'the weight of a recorded certificate was raised after its exporter connected', 'carats', 0, 100, NULL, '',
 'a typing error in the record', NULL),
('A43', 'much of a re-exporter''s stock has been unused for over a year', '% of its stock', 50, 75, NULL, '10,000 carats',
 'polishing that was not written off, or goods that are kept for better prices', NULL),
('A44', 'an import was accepted as an exception to a ban', 'carats', 0, 1000, NULL, '', 'stock that predates the ban', NULL),
('A45', 'a motion added declared stock', 'carats', 0, NULL, NULL, '', 'goods that arrived while a government was connecting',
 NULL),
('A46', 'a large write-off was undone', 'carats', 1000, 10000, NULL, '', 'a write-off that was entered twice, or mistyped',
 NULL),
('A47', 'carats returned to stock, or lost a restricted origin, on one government''s word', 'carats', 0, 1000, NULL,
 '100 carats, or half a record', 'a cancelled sale, a misplaced decimal point, or lawful polishing', NULL));

-- The anomalies of all indicators. An anomaly is a reason to investigate, and is not proof of wrongdoing. The columns
-- are:
-- - `subject`: a participant, an exporter and importer such as "BW/EC", an office, a certificate or a lot.
-- - `quantity`: the name of what was measured.
-- - `value`: the measurement, as text.
-- - `detail`: the underlying figures in English. A price indicator uses the values that this file has, and ends with
--   the number of certificates that it leaves out because their values are confidential.
--
-- The columns after `level` repeat those figures for programs. Each is NULL if the indicator has no such figure:
-- - `observed` is the unusual amount or count, and `baseline` is the amount that it was compared with. Both are in
--   carats, dollars, dollars per carat, days or items, depending on the indicator.
-- - `sample_size` is the number of certificates examined.
-- - `missing_carats` is the weight that was declared but not received.
-- - `first_number` and `last_number` are certificate numbers, such as the ends of a gap or of a round trip. For an
--   anomaly about one correction or added lot, `first_number` is its id.
--
-- SQLite applies a condition without a subquery inside each indicator. With CROSS JOIN, it also stops at a page's end.
CREATE VIEW anomalies AS
SELECT indicator, subject, period, quantity, value, detail,
       CASE WHEN quantity = 'report_days_late' THEN 'ask'  -- The thresholds of A26 count missing reports.
            WHEN quantity = 'banned_write_off_carats' THEN 'watch'
            WHEN abs(CAST(value AS REAL)) >= urgent THEN 'urgent' WHEN abs(CAST(value AS REAL)) >= ask THEN 'ask'
            ELSE 'watch' END AS level,
       observed, baseline, sample_size, missing_carats, first_number, last_number
FROM (
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL AS sample_size,
         NULL AS missing_carats, NULL AS first_number, NULL AS last_number
  FROM (SELECT * FROM a01 UNION ALL SELECT * FROM a02 UNION ALL SELECT * FROM a03)
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a04
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a05
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, baseline, sample_size, NULL, NULL, NULL FROM a07
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a08
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a09
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, last_number FROM a10
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a13
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, NULL, sample_size, NULL, NULL, NULL FROM a14
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, sample_size, NULL, NULL, NULL FROM a15
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a16
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, NULL, sample_size, missing_carats, NULL, NULL FROM a17
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL FROM a18
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, NULL, sample_size, NULL, NULL, NULL FROM a19
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, last_number FROM a20
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, sample_size, NULL, NULL, NULL FROM a21
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a23
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a24
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a26
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, NULL, sample_size, NULL, NULL, NULL FROM a27
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a28
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL
  FROM (SELECT * FROM a29 UNION ALL SELECT * FROM a30 UNION ALL SELECT * FROM a31 UNION ALL SELECT * FROM a32)
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a33
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a34
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, last_number FROM a35
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, first_number, NULL FROM a36
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL FROM a37
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, NULL, sample_size, NULL, NULL, NULL FROM a38
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL
  FROM (SELECT * FROM a39 UNION ALL SELECT * FROM a40 UNION ALL SELECT * FROM a41)
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a42
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a43
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a44
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL FROM a45
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL FROM a46
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, first_number, NULL FROM a47
) CROSS JOIN indicators USING (indicator);
