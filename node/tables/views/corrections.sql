-- What follows from corrections (rules version 5). A row of `corrections` is about a certificate if it has an
-- `after_state`. Only an applied correction is a fact, and it never changes again.
CREATE INDEX corrections_by_record ON corrections (about);
CREATE INDEX corrections_by_end ON corrections (state, ended);
CREATE INDEX corrections_by_deadline ON corrections (until) WHERE until IS NOT NULL;
CREATE INDEX corrections_by_signature ON corrections_signatures (envelope_id);
-- The rules do not limit a certificate's corrections, so no query may read all of them again for each one.
CREATE INDEX corrections_cancelling ON corrections (about, before_importer) WHERE action = 'correct.cancel';
CREATE INDEX supplements_by_correction ON corrected_supplements (key, correction);
CREATE INDEX supplements_ended ON corrected_supplements (key, coalesce(id, entry)) WHERE ends;

CREATE VIEW certificate_corrections AS SELECT * FROM corrections WHERE +state = 'applied' AND after_state IS NOT NULL;

CREATE VIEW redirections AS
SELECT about AS number, ended AS at FROM corrections WHERE +state = 'applied' AND before_importer <> after_importer;

-- The supplements that no longer count on their own, because they or their receipt were removed, or they were merged
-- into it. From rules version 5, the last three events below are only proposals.
CREATE VIEW ended_supplements AS
SELECT log_index, position FROM events e CROSS JOIN event_receipt_supplement d USING (log_index, position)
WHERE EXISTS (SELECT 1 FROM corrected_supplements x INDEXED BY supplements_ended
              WHERE x.key = e.number AND coalesce(x.id, x.entry) IN (d.id, e.log_index || '/' || e.position) AND ends)
   -- An office held the goods of a trader's receipt or, from rules version 5, replaced all its deliveries by a check.
   OR EXISTS (SELECT 1 FROM events u CROSS JOIN certificates c ON c.key = u.number
              WHERE u.number = e.number AND (u.log_index, u.position) > (e.log_index, e.position)
                AND (u.action = 'receipt.hold'
                     OR (u.action = 'receipt.confirm' AND (c.receipt_changed IS NOT NULL OR c.received IS NOT u.at)
                         AND NOT EXISTS (SELECT 1 FROM certificates_history h WHERE h.key = c.key AND h.event = 'receipt.record'))))
   OR EXISTS (SELECT 1 FROM events u
              WHERE u.number = e.number AND u.action IN ('receipt.withdraw', 'cert.amend_record', 'cert.void_record')
                AND (u.log_index, u.position) > (e.log_index, e.position)
                AND NOT EXISTS (SELECT 1 FROM corrections_signatures s WHERE s.envelope_id = u.envelope_id));

-- The corrections of goods under way that the importer has not signed. The importer may be unaware of them.
CREATE VIEW one_sided_corrections AS
SELECT k.*, CASE WHEN after_state = 'voided' THEN 'cancelled' WHEN after_importer <> before_importer THEN 'redirected'
                 WHEN step IS NOT NULL THEN step || ' undone' ELSE 'amended' END AS change
FROM corrections k
WHERE state = 'applied' AND before_shipped IS NOT NULL AND before_state IN ('shipped', 'lost')
  AND NOT EXISTS (SELECT 1 FROM corrections_signatures s JOIN stock_holders h ON h.code = s.party
                  WHERE s.key = k.key AND h.acting = (SELECT acting FROM stock_holders WHERE code = before_importer));

-- The origins that a source has and its re-export lacks. Only a corrected source can have one. Of several lines with the
-- same source, only the first is read. The single row `own` keeps SQLite from listing the re-export's origins again for
-- each origin of the source.
CREATE VIEW odd_lacking_origins_counted AS
SELECT DISTINCT d.key AS number, d.number AS source, o.value AS origin
FROM certificates_sources d CROSS JOIN described_certificates s ON s.key = d.number AND s.corrections > 0
CROSS JOIN json_each(json_array((SELECT origins FROM described_certificates c WHERE c.key = d.key))) own
CROSS JOIN json_each('[' || replace(json_quote(s.origins), '; ', '","') || ']') o
WHERE d.entry = (SELECT min(entry) FROM certificates_sources f WHERE f.number = s.key AND f.key = d.key)
  AND NOT instr(own.value, o.value);
CREATE TABLE odd_lacking_origins (number TEXT, source TEXT, origin TEXT, PRIMARY KEY (number, source, origin)) WITHOUT ROWID;
CREATE INDEX odd_lacking_origins_by_source ON odd_lacking_origins (source);

-- Mixed goods from before rules version 4 name no origin, so only the origins that corrections have added count.
CREATE VIEW reexports_lacking_origins AS
SELECT c.key AS number, exporter, importer, issued, weight_centicarats, allocated, min(source) AS source,
       replace(group_concat(DISTINCT l.origin), ',', '; ') AS origins,
       max((SELECT max(ended) FROM corrections k WHERE about = source AND +k.state = 'applied')) AS since
FROM odd_lacking_origins l CROSS JOIN certificates c ON c.key = l.number
WHERE +state IN states_in(unshipped, under_way, received)
  AND (l.origin = 'unknown' OR l.origin IN (SELECT value FROM added_origins_origins))
GROUP BY l.number;

-- The quarters in which a certificate counted before and after each correction, with its time. A step that is entered
-- again later is an ordinary late entry.
CREATE VIEW odd_corrected_quarter AS
SELECT number, participant, flow, quarter_of(day) AS period, changed
FROM (
  SELECT about AS number, before_exporter AS participant, 'export' AS flow,
         before_export_date AS day, ended AS changed
  FROM certificate_corrections
  UNION ALL
  SELECT about, before_importer, 'import', before_import_date, ended FROM certificate_corrections
  UNION ALL
  SELECT about, before_importer, 'import', received_on(x), ended
  FROM certificate_corrections k CROSS JOIN corrected_supplements x INDEXED BY supplements_by_correction
    ON x.key = about AND x.correction = k.key
  UNION ALL
  SELECT about, after_exporter, 'export', after_export_date, ended FROM certificate_corrections
  UNION ALL
  SELECT about, after_importer, 'import', after_import_date, ended FROM certificate_corrections
)
WHERE day IS NOT NULL;
CREATE VIEW odd_corrected_quarters_counted AS
SELECT participant, flow, period, max(changed) AS changed FROM odd_corrected_quarter GROUP BY participant, flow, period;
CREATE TABLE odd_corrected_quarters (participant TEXT, flow TEXT, period TEXT, changed TEXT,
                                     PRIMARY KEY (participant, flow, period)) WITHOUT ROWID;

-- A queue of corrected certificates. Their corrections and re-exports may be written later in the same transaction.
CREATE VIEW odd_corrections_due_counted AS SELECT '' AS number WHERE 0;
CREATE TABLE odd_corrections_due (number TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TRIGGER odd_corrections_with AFTER INSERT ON certificates WHEN NEW.corrections > 0 OR NEW.replaces IS NOT NULL BEGIN
  INSERT INTO odd_corrections_due VALUES (NEW.key) ON CONFLICT (number) DO NOTHING;
END;
CREATE TRIGGER odd_corrections_after AFTER UPDATE ON certificates
WHEN NEW.state = 'replaced' OR (NEW.corrections > 0 AND (OLD.corrections, OLD.shipped, OLD.received) IS NOT
                                                        (NEW.corrections, NEW.shipped, NEW.received))
BEGIN
  INSERT INTO odd_corrections_due VALUES (NEW.key) ON CONFLICT (number) DO NOTHING;
END;
-- A correction affects only the certificate's own rows and those of its direct re-exports.
CREATE TRIGGER odd_correction_counts AFTER DELETE ON odd_corrections_due BEGIN
  INSERT INTO odd_resales_due SELECT OLD.number UNION ALL SELECT key FROM certificates_sources WHERE number = OLD.number
  ON CONFLICT (number) DO NOTHING;
  DELETE FROM odd_lacking_origins WHERE number = OLD.number OR source = OLD.number;
  INSERT INTO odd_lacking_origins SELECT * FROM odd_lacking_origins_counted WHERE number = OLD.number OR source = OLD.number;
  INSERT INTO odd_corrected_quarters
  SELECT participant, flow, period, changed FROM odd_corrected_quarter WHERE number = OLD.number
  ON CONFLICT (participant, flow, period) DO UPDATE SET changed = max(changed, excluded.changed);
END;
-- Deleting a key from these queues does its work. The first queue adds to the second.
CREATE TRIGGER odd_queues_settle AFTER UPDATE ON tables
WHEN EXISTS (SELECT 1 FROM odd_corrections_due) OR EXISTS (SELECT 1 FROM odd_resales_due)
BEGIN
  DELETE FROM odd_corrections_due;
  DELETE FROM odd_resales_due;
END;
