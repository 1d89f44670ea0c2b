-- The anomaly indicators, with their thresholds and common harmless causes. The columns `watch`, `ask` and `urgent` are
-- thresholds of increasing severity for an anomaly's absolute value. They are this program's defaults and have no
-- official status. If an indicator never appears in the view `anomalies`, the column `not_here` explains why.
CREATE VIEW indicators(indicator, name, unit, watch, ask, urgent, minimum, benign_cause, not_here) AS VALUES
('A01', 'carats that left and arrived differ, goods under way aside', '%', 5, 15, NULL, '', 'lost, seized and refused goods',
 NULL),
('A02', 'value a carat changes on the way', '%', 10, 30, NULL, '', 'another day''s prices', NULL),
('A03', 'a published report differs from the ledger', '% of the ledger', 0, 0, NULL, '', 'corrections after the report', NULL),
('A04', 'more carats drawn than there were', 'carats', 0, 0, 0, '', 'none: the rules forbid it, so look for a fault', NULL),
('A05', 'more of its own production exported than was mined', '%', 105, 120, 200, '', 'a stock from earlier years', NULL),
('A06', 'exports over what the mines can give', 'ratio', 1.5, 1.5, 5, '', '', 'the ledger knows no capacities'),
('A07', 'the price of a certificate is far from its peers', 'USD a carat', 0, 0, NULL, '7 certificates', 'one large stone', NULL),
('A08', 'a flow grows at once', 'standard deviations', 3, 5, NULL, '8 months, 1,000 carats each', 'sales by tender', NULL),
('A09', 'not confirmed in time', 'certificates', 0, 5, NULL, '', 'an office that was closed', NULL),
('A10', 'numbers that nobody used', 'numbers', 1, 5, NULL, '', 'spoilt blanks: ask for them', NULL),
('A11', 'a number used again', 'attempts', NULL, 1, NULL, '', '', 'what each node refused: see refusals_odd'),
('A12', 'a receipt confirmed again', 'attempts', 1, 3, NULL, '', '', 'what each node refused: see refusals_odd'),
('A13', 'long on the way', 'days', 20, 45, NULL, '', 'goods held by a carrier', NULL),
('A14', 'too many round weights', '%', 0, 0, NULL, '4 certificates', 'scales without decimals', NULL),
('A15', 'first digits of values are not as in nature', 'mean deviation', 0.015, 0.022, NULL, '100 certificates',
 'few kinds of goods', NULL),
('A16', 'an office needs longer than it used to', 'robust z', 3.5, 3.5, NULL, '10 receipts a month, 6 months', 'holidays', NULL),
('A17', 'receipts that are short', '%', 0, 5, NULL, '20 receipts, or 500 carats', 'parcels that came later', NULL),
('A18', 'an origin that is new in a flow', 'carats', 0, NULL, NULL, 'a ledger of two years', 'a new mine or client', NULL),
('A19', 'few traders have all of a flow', '0 to 1', 0.25, 0.40, NULL, '20 certificates', 'a producer that sells to one house',
 NULL),
('A20', 'goods that come back within 90 days', 'carats', 0, NULL, NULL, '', 'goods sent to be sorted or shown', NULL),
('A21', 'production of a participant without mines', 'carats', 0, 0, 0, '', 'a role that was recorded wrongly', NULL),
('A22', 'sizes that are not those of the mine', '0 to 1', 0.05, 0.10, NULL, '', '', 'the ledger knows no sizes'),
('A23', 'unsorted goods from where goods are sorted', '%', 40, NULL, NULL, '', 'goods in transit', NULL),
('A24', 'many incidents at once', 'chance', 0, 0, NULL, '', 'one shipment with many papers', NULL),
('A25', 'neighbours that export in the place of another', 'signs', 2, 2, NULL, '', '',
 'the ledger knows neither neighbours nor usual prices'),
('A26', 'reports that are late or missing', 'days or reports', 0, 0, 4, '', 'reported on paper', NULL),
('A27', 'many certificates voided', '%', 5, 10, NULL, '20 certificates', 'a printer that failed', NULL),
('A28', 'the value a carat changes between legs', '%', 0, NULL, NULL, '', 'mixed goods that were sorted', NULL),
('A29', 'a need that nobody offers help for', 'days', 180, 365, NULL, '', 'help that was agreed elsewhere', NULL),
('A30', 'several donors for one need', 'donors', 2, 3, NULL, '', 'donors that share the work', NULL),
('A31', 'a need whose offers have lapsed', 'offers', 1, 2, NULL, '', 'a donor that waits for an answer', NULL);

-- The anomalies of all indicators. An anomaly is a reason to investigate, and is not proof of wrongdoing. The columns
-- are:
-- - `subject`: a participant, an exporter and importer such as "BW/EC", an office, a certificate or a lot.
-- - `quantity`: the name of what was measured.
-- - `value`: the measurement, as text.
-- - `detail`: the underlying figures in English.
--
-- The columns after `level` repeat those figures for programs. Each is NULL if the indicator has no such figure:
-- - `observed` is the unusual amount or count, and `baseline` is the amount that it was compared with. Both are in
--   carats, dollars, dollars per carat, days or items, depending on the indicator.
-- - `sample_size` is the number of certificates examined.
-- - `missing_carats` is the weight that was declared but not received.
-- - `first_number` and `last_number` are certificate numbers, such as the ends of a gap or of a round trip.
CREATE VIEW anomalies AS
SELECT indicator, subject, period, quantity, value, detail,
       CASE WHEN abs(CAST(value AS REAL)) >= urgent THEN 'urgent' WHEN abs(CAST(value AS REAL)) >= ask THEN 'ask'
            ELSE 'watch' END AS level,
       observed, baseline, sample_size, missing_carats, first_number, last_number
FROM (
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL AS sample_size,
         NULL AS missing_carats, NULL AS first_number, NULL AS last_number
  FROM a01
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a02
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, observed, baseline, NULL, NULL, NULL, NULL FROM a03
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
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a29
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a30
  UNION ALL
  SELECT indicator, subject, period, quantity, value, detail, NULL, NULL, NULL, NULL, NULL, NULL FROM a31
) JOIN indicators USING (indicator);
