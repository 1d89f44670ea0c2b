-- What the explorer finds, and the events that it lists. The conditions on these views are in node/tables/explorer/.

-- Every event satisfies the conditions of these two indexes. They keep SQLite from using them for the joins of other
-- views, where it would read all events of a party.
CREATE INDEX events_by_party ON events (party) WHERE party <> '';
-- The beginning of a key keeps the index small. A query must compare the whole key too.
CREATE INDEX events_by_key ON events (substr(public_key, 1, 8)) WHERE public_key <> '';
CREATE INDEX certificates_by_zone ON certificates (zone, exporter) WHERE zone IS NOT NULL;
CREATE INDEX licences_by_holder ON licences (holder, participant);
CREATE INDEX licences_by_area ON licences (area, participant);
CREATE INDEX notes_by_licence ON trade_notes (licence);
CREATE INDEX grants_by_licence ON event_licence_grant (id);
CREATE INDEX inspections_by_licence ON event_licence_inspect (id);
CREATE INDEX productions_by_note ON event_production_note (id);
CREATE INDEX purchases_by_note ON event_purchase_note (id);
CREATE INDEX purchase_signatures_by_note ON event_purchase_sign (id);
CREATE INDEX purchases_by_source ON event_purchase_note_sources (note);
CREATE INDEX exports_by_source ON event_export_note_sources (note);
CREATE INDEX write_off_events_by_trader ON event_stock_write_off (trader);

-- The table `events`, with the licence and the mining area that each event is about. `mined_in` is the area's
-- participant. An event that does not state them has those that its licence or note has now.
-- With joins in place of the subqueries, SQLite would sort all events of an office to return one page.
CREATE VIEW activity AS
WITH licensed AS (
  SELECT *, CASE action
    WHEN 'licence.grant' THEN (SELECT id FROM event_licence_grant WHERE log_index = e.log_index AND position = e.position)
    WHEN 'licence.inspect' THEN (SELECT id FROM event_licence_inspect WHERE log_index = e.log_index AND position = e.position)
    WHEN 'licence.revoke' THEN (SELECT id FROM event_licence_revoke WHERE log_index = e.log_index AND position = e.position)
    WHEN 'correct.licence' THEN (SELECT id FROM event_correct_licence WHERE log_index = e.log_index AND position = e.position)
    WHEN 'production.note' THEN (SELECT licence FROM event_production_note
                                 WHERE log_index = e.log_index AND position = e.position)
    WHEN 'purchase.note' THEN (SELECT licence FROM event_purchase_note
                               WHERE log_index = e.log_index AND position = e.position)
    WHEN 'purchase.sign' THEN (SELECT n.licence FROM event_purchase_sign t JOIN trade_notes n ON n.key = t.id
                               WHERE log_index = e.log_index AND position = e.position)
    WHEN 'correct.note' THEN (SELECT n.licence FROM event_correct_note t JOIN trade_notes n ON n.key = t.id
                              WHERE log_index = e.log_index AND position = e.position)
    ELSE (SELECT iif(k.action = 'correct.licence', about, before_note_licence) FROM corrections k WHERE key = CASE e.action
      WHEN 'correct.sign' THEN (SELECT id FROM event_correct_sign WHERE log_index = e.log_index AND position = e.position)
      WHEN 'correct.reject' THEN (SELECT id FROM event_correct_reject WHERE log_index = e.log_index AND position = e.position)
    END) END AS licence
  FROM events e
), located AS (
  SELECT *, CASE action
    WHEN 'licence.grant' THEN (SELECT area FROM event_licence_grant WHERE log_index = e.log_index AND position = e.position)
    WHEN 'area.close' THEN (SELECT zone FROM event_area_close WHERE log_index = e.log_index AND position = e.position)
    WHEN 'area.open' THEN (SELECT zone FROM event_area_open WHERE log_index = e.log_index AND position = e.position)
    WHEN 'cert.issue' THEN (SELECT zone FROM event_cert_issue WHERE log_index = e.log_index AND position = e.position)
    ELSE (SELECT area FROM licences WHERE key = licence) END AS area
  FROM licensed e
)
SELECT *, iif(area IS NULL, NULL, coalesce((SELECT participant FROM licences WHERE key = licence), party)) AS mined_in
FROM located;

-- The records whose ids people choose. `kind` is the prefix of the state key.
CREATE VIEW record_ids(kind, id) AS
SELECT 'conviction', key FROM convictions
UNION ALL SELECT 'footprint', key FROM footprints
UNION ALL SELECT 'indication', key FROM indications
UNION ALL SELECT 'licence', key FROM licences
UNION ALL SELECT 'lot', key FROM lots
UNION ALL SELECT 'measure', key FROM measures
UNION ALL SELECT 'meeting', key FROM meetings
UNION ALL SELECT 'motion', key FROM motions
UNION ALL SELECT 'need', key FROM needs
UNION ALL SELECT 'plan', key FROM plans
UNION ALL SELECT 'recommendation', key FROM recommendations
UNION ALL SELECT 'review', key FROM reviews
UNION ALL SELECT 'statistics-query', key FROM statistics_queries
UNION ALL SELECT 'technical', key FROM technical
UNION ALL SELECT 'trade-note', key FROM trade_notes
UNION ALL SELECT 'write-off', key FROM write_offs;

-- The traders, offices and mining areas, with duplicates. A certificate can name one that no other record has, so the
-- recursions skip through the certificates' indexes from one name to the next.
CREATE VIEW named_subjects(kind, participant, id) AS
WITH RECURSIVE sellers(id) AS (
  SELECT '' UNION ALL
  SELECT (SELECT min(exporter_trader) FROM certificates WHERE exporter_trader > id) FROM sellers WHERE id IS NOT NULL
), buyers(id) AS (
  SELECT '' UNION ALL
  SELECT (SELECT min(importer_trader) FROM certificates WHERE importer_trader > id) FROM buyers WHERE id IS NOT NULL
), zones(id) AS (
  SELECT '' UNION ALL SELECT (SELECT min(zone) FROM certificates WHERE zone > id) FROM zones WHERE id IS NOT NULL
)
SELECT iif(kind = 'body', 'office', 'trader'), party, holder FROM keys WHERE kind IN ('body', 'trader')
UNION ALL SELECT 'trader', p.key, id FROM sellers CROSS JOIN participants p
  WHERE EXISTS (SELECT 1 FROM certificates WHERE exporter_trader = id AND exporter = p.key)
UNION ALL SELECT 'trader', p.key, id FROM buyers CROSS JOIN participants p
  WHERE EXISTS (SELECT 1 FROM certificates WHERE importer_trader = id AND importer = p.key)
UNION ALL SELECT 'trader', participant, holder FROM licences
UNION ALL SELECT 'area', p.key, id FROM zones CROSS JOIN participants p
  WHERE EXISTS (SELECT 1 FROM certificates WHERE zone = id AND exporter = p.key)
UNION ALL SELECT 'area', participant, area FROM licences
UNION ALL SELECT 'area', key, zone FROM closed_areas_closures
UNION ALL SELECT 'area', target, value FROM measures_zones JOIN measures USING (key)
UNION ALL SELECT 'area', coalesce(before_exporter, participant), coalesce(before_zone, before_licence_area)
  FROM corrections
UNION ALL SELECT 'trader', coalesce(before_exporter, participant), coalesce(before_exporter_trader, before_licence_holder)
  FROM corrections
UNION ALL SELECT 'trader', before_importer, before_importer_trader FROM corrections;
