-- Documents, and the events that cite them by their digest.

-- These tables can have a row for every certificate. The other tables that cite documents are small.
CREATE INDEX notes_by_document ON event_cert_note (digest) WHERE digest IS NOT NULL;
CREATE INDEX recordings_by_document ON event_cert_record (scan_digest) WHERE scan_digest IS NOT NULL;
CREATE INDEX amendments_by_document ON event_cert_amend_record (scan_digest) WHERE scan_digest IS NOT NULL;
CREATE INDEX restatements_by_document ON event_correct_certificate (scan_digest) WHERE scan_digest IS NOT NULL;
CREATE INDEX recorded_receipts_by_document ON event_receipt_record (scan_digest) WHERE scan_digest IS NOT NULL;
CREATE INDEX inspections_by_document ON event_plan_inspect (photos_digest) WHERE photos_digest IS NOT NULL;
CREATE INDEX documents_by_digest ON documents (digest);
CREATE INDEX additions_by_document ON event_document_add (digest);
CREATE INDEX withdrawals_by_document ON event_document_withdraw (digest);

-- One row for each field of an event that the schema marks with `of_document`, and for each signature of a review's
-- report. The record's key is `kind`, a slash and `id`. An @ in `id` stands for the party that signed the event.
CREATE VIEW cited_digests(digest, field, kind, id, log_index, position) AS
SELECT evidence_digest, 'evidence_digest', 'need', id, log_index, position FROM event_assistance_progress
UNION ALL SELECT scan_digest, 'scan_digest', 'certificate', number, log_index, position FROM event_cert_amend_record
UNION ALL SELECT digest, 'digest', 'incident', number, log_index, position FROM event_cert_close_incident
UNION ALL SELECT digest, 'digest', 'certificate', number, log_index, position FROM event_cert_note
UNION ALL SELECT scan_digest, 'scan_digest', 'certificate',
  coalesce((SELECT r.number FROM certificates c CROSS JOIN recording_events r ON r.number = c.key
            WHERE c.printed_number = t.number AND r.log_index = t.log_index AND r.position = t.position), number),
  log_index, position FROM event_cert_record t
UNION ALL SELECT scan_digest, 'scan_digest', 'certificate', number, log_index, position FROM event_correct_certificate
UNION ALL SELECT evidence_digest, 'evidence_digest', 'indication', id, log_index, position FROM event_indication_note
UNION ALL SELECT evidence_digest, 'evidence_digest', 'indication', id, log_index, position FROM event_indication_raise
UNION ALL SELECT agenda_digest, 'agenda_digest', 'meeting', id, log_index, position FROM event_meeting_convene
UNION ALL SELECT agenda_digest, 'agenda_digest', 'meeting', id, log_index, position FROM event_meeting_record
UNION ALL SELECT communique_digest, 'communique_digest', 'meeting', id, log_index, position FROM event_meeting_record
UNION ALL SELECT text_digest, 'text_digest', 'motion', id, log_index, position FROM event_motion_open
UNION ALL SELECT photos_digest, 'photos_digest', 'inspection', number, log_index, position FROM event_plan_inspect
UNION ALL SELECT evidence_digest, 'evidence_digest', 'plan', id, log_index, position FROM event_plan_progress
UNION ALL SELECT scan_digest, 'scan_digest', 'certificate', number, log_index, position FROM event_receipt_record
UNION ALL SELECT evidence_digest, 'evidence_digest', 'recommendation', id, log_index, position
  FROM event_recommendation_progress
UNION ALL SELECT digest, 'digest', 'annual-report', '@-' || year, log_index, position FROM event_report_annual
UNION ALL SELECT s.digest, 'sections', 'annual-report', '@-' || year, s.log_index, s.position
  FROM event_report_annual_sections s JOIN event_report_annual USING (log_index, position)
UNION ALL SELECT digest, 'digest', 'annual-report', participant || '-' || year, log_index, position
  FROM event_report_comment
UNION ALL SELECT digest, 'digest', 'review', id, log_index, position FROM event_review_comment
UNION ALL SELECT digest, 'digest', 'review', id, log_index, position FROM event_review_record
UNION ALL SELECT digest, 'digest', 'review', id, log_index, position FROM event_review_report
UNION ALL SELECT digest, 'digest', 'review', id, log_index, position FROM event_review_sign
UNION ALL SELECT dissent_digest, 'dissent_digest', 'review', id, log_index, position FROM event_review_sign
UNION ALL SELECT laws_digest, 'laws_digest', 'application', code, log_index, position FROM event_roll_apply
UNION ALL SELECT specimen_digest, 'specimen_digest', 'application', code, log_index, position FROM event_roll_apply
UNION ALL SELECT digest, 'digest', 'application', code, log_index, position FROM event_roll_assess
UNION ALL SELECT digest, 'digest', 'specimens', '@', log_index, position FROM event_specimen_publish
UNION ALL SELECT digest, 'digest', 'statistics-query', id, log_index, position FROM event_stats_answer
UNION ALL SELECT digest, 'digest', 'statistics-query', id, log_index, position FROM event_stats_query;

-- `participant` and `year` say whom and which year the record concerns. For a record without such a subject, they are
-- the signing party and the year of the event.
CREATE VIEW citations AS
SELECT c.digest, e.action, c.field, c.kind || '/' || replace(c.id, '@', e.party) AS record,
       coalesce(CASE c.kind WHEN 'review' THEN (SELECT participant FROM reviews WHERE key = c.id)
                            WHEN 'plan' THEN (SELECT participant FROM plans WHERE key = c.id)
                            WHEN 'annual-report' THEN replace(substr(c.id, 1, instr(c.id, '-') - 1), '@', e.party)
                            WHEN 'application' THEN c.id END, e.party) AS participant,
       CAST(substr(coalesce(CASE c.kind WHEN 'review' THEN (SELECT to_date FROM reviews WHERE key = c.id)
                                        WHEN 'meeting' THEN (SELECT from_date FROM meetings WHERE key = c.id)
                                        WHEN 'annual-report' THEN substr(c.id, instr(c.id, '-') + 1) END, e.at), 1, 4)
            AS INTEGER) AS year,
       e.party, e.at, e.public_key, e.envelope_id, c.log_index, c.position
FROM cited_digests c CROSS JOIN events e ON e.log_index = c.log_index AND e.position = c.position
WHERE c.digest IS NOT NULL;

-- The documents that were public and are no longer, as the public last saw them. Their records may have changed in
-- private since, so every column comes from the events. Only a block's last change of a document was ever visible.
-- `removed_height` is the height of the block that ended the publication. The cause of a withdrawal is public
-- only if the document still was.
CREATE VIEW former_publications AS
WITH removed AS MATERIALIZED (
  SELECT key, party, digest FROM documents d WHERE (audience <> 'public' OR withdrawn IS NOT NULL)
    AND EXISTS (SELECT 1 FROM event_document_add a WHERE a.digest = d.digest AND a.audience = 'public')
), changes AS (  -- A withdrawal has no audience. An addition after it starts a new record, which `life` numbers.
  SELECT c.*, height, at, row_number() OVER earlier AS step, sum(audience IS NULL) OVER earlier AS life,
         lead(height) OVER earlier IS NOT height AS was_visible,
         audience IS NULL AND lag(audience) OVER earlier = 'public' AS is_public_withdrawal
  FROM (
    SELECT d.*, log_index, position, audience, bytes, type, review, NULL AS cause
    FROM removed d CROSS JOIN event_document_add USING (digest)
    UNION ALL SELECT d.*, log_index, position, NULL, NULL, NULL, NULL, cause
    FROM removed d CROSS JOIN event_document_withdraw USING (digest)
  ) c CROSS JOIN events e USING (log_index, position) WHERE e.party = c.party
  WINDOW earlier AS (PARTITION BY key ORDER BY log_index, position)
), versions AS (
  SELECT *, first_value(at) OVER record AS added,
         substr(max(printf('%010d', step) || review) OVER record, 11) AS last_review
  FROM changes WINDOW record AS (PARTITION BY key, life, audience IS NULL ORDER BY step)
), visible AS (
  SELECT *, lead(at) OVER later AS removed, lead(height) OVER later AS removed_height,
         lead(iif(is_public_withdrawal, 'withdrawn', 'restricted')) OVER later AS removal,
         lead(iif(is_public_withdrawal, cause, NULL)) OVER later AS public_cause
  FROM versions WHERE was_visible WINDOW later AS (PARTITION BY key ORDER BY step)
)
SELECT key, party, digest, bytes, type, added, last_review AS review, removed, removal, public_cause AS cause,
       removed_height, max(step) AS step
FROM visible WHERE audience = 'public' GROUP BY key;

-- The citations that anybody may read: those of public records, those whose own party has published the file, and the
-- submission and signatures of a review's report that a public document names. Another party's document discloses
-- nothing, because that party need not even have the file. After a publication has ended, the citations that were
-- public stay so. A note or an answer to an incident stays hidden, because it could warn a suspect.
CREATE VIEW public_citations AS
WITH former AS MATERIALIZED (SELECT * FROM former_publications)
SELECT * FROM citations c
WHERE record GLOB 'meeting/*' OR record GLOB 'application/*' OR EXISTS (
  SELECT 1 FROM (
    SELECT party, review FROM documents WHERE digest = c.digest AND audience = 'public' AND withdrawn IS NULL
    UNION ALL SELECT party, review FROM former WHERE digest = c.digest
      AND removed_height > (SELECT height FROM events WHERE log_index = c.log_index)
  ) d
  WHERE (d.party = c.party AND c.action NOT IN ('cert.note', 'cert.close_incident'))
    OR (c.record = 'review/' || d.review AND c.field = 'digest' AND (
    c.action = 'review.record' OR c.party IN (
      SELECT leader FROM reviews WHERE key = d.review AND NOT history
      UNION ALL SELECT party FROM reviews_signatures WHERE key = d.review AND dissent IS NULL AND dissent_digest IS NULL))));

-- The documents that are or were public. Each is described by the review whose report it is, or else by its party's
-- latest public citation.
CREATE VIEW library AS
SELECT key, party, digest, bytes, type, added, cited ->> 'action' AS action, cited ->> 'field' AS field,
       cited ->> 'record' AS record, coalesce(cited ->> 'participant', party) AS participant,
       coalesce(cited ->> 'year', CAST(substr(added, 1, 4) AS INTEGER)) AS year, review, removed, removal, cause
FROM (
  SELECT *, (SELECT substr(max(printf('%020d', log_index) || json_object(
                      'action', action, 'field', field, 'record', record, 'participant', participant, 'year', year)), 21)
             FROM citations c
             WHERE c.digest = d.digest
               AND (removed_height IS NULL OR removed_height > (SELECT height FROM events WHERE log_index = c.log_index))
               AND iif(d.review IS NULL, c.party = d.party AND c.action NOT IN ('cert.note', 'cert.close_incident'),
                       c.record = 'review/' || d.review AND c.action IN ('review.report', 'review.record'))) AS cited
  FROM (
    SELECT key, party, digest, bytes, type, added, review, removed, removal, cause, removed_height FROM former_publications
    UNION ALL SELECT key, party, digest, bytes, type, added, review, NULL, NULL, NULL, NULL
    FROM documents WHERE audience = 'public' AND withdrawn IS NULL
  ) d
  LIMIT -1  -- keeps SQLite from evaluating `cited` once for each column
);
