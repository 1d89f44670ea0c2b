-- What participants and observers owe the scheme beside certificates and reports: a part of `today`.
CREATE VIEW scheme_duties AS
WITH roll AS (
  SELECT key FROM participants, tables WHERE withdrawn IS NULL AND coalesce(admitted, '') <= clock
), office AS (  -- once the Chair has left the roll, its Vice-Chair presides
  SELECT chair, vice_chair, iif(chair IN roll, chair, iif(vice_chair IN roll, vice_chair, NULL)) AS presides FROM chair
), judges AS (  -- who acts in a participant's case: in the Chair's own its Vice-Chair, and no group's chair in its own
  SELECT concerned, g.chair AS leads,
         iif(presides <> concerned, presides, iif(office.chair = concerned, vice_chair, NULL)) AS decides
  FROM (SELECT key AS concerned FROM participants UNION SELECT key FROM applications)
  JOIN office LEFT JOIN groups g ON g.key = 'WGM' AND g.chair <> concerned
), members AS (
  SELECT key, value AS member FROM reviews_governments UNION ALL SELECT key, value FROM reviews_observers
), papers AS (  -- that nobody issued: who reported them, and from whom they claim to be. Until number 2 the last report counted alone
  SELECT i.key, r.reporter, r.at, coalesce(r.claimed_exporter, p.participant) AS exporter
  FROM tables, incidents i JOIN incidents_reports r ON r.key = i.key
  LEFT JOIN prefixes_holders p ON p.key = substr(i.key, 1, instr(i.key, '-') - 1) AND coalesce(p."from", '') <= clock
                                  AND coalesce(p."to", '9') > clock
  WHERE i.closed IS NULL AND r.closed IS NULL
    AND ((SELECT rules_number FROM network) >= 3 OR r.entry = (SELECT max(entry) FROM incidents_reports n WHERE n.key = i.key))
), asked AS (  -- indications, and whether the participant concerned has answered since it was asked
  SELECT i.*, EXISTS (
    SELECT 1 FROM event_indication_note n JOIN events e USING (log_index, position)
    WHERE n.id = i.id AND party = about AND log_index > (SELECT max(log_index) FROM event_indication_weigh w WHERE w.id = i.id)
  ) AS has_answered
  FROM indications i WHERE state = 'asked'
)
SELECT roll.key AS participant, 'motion' AS duty, id AS about, substr(closes, 1, 10) AS due, opened_by AS partner,
       'motion' AS record,
       given || ' of ' || needed || ' supports' AS remarks
FROM motions m JOIN supports USING (id), tables, roll
WHERE state = 'open' AND closes > clock
  AND roll.key NOT IN (SELECT value FROM motions_supporters s WHERE s.key = m.key
                       UNION ALL SELECT value FROM motions_objectors o WHERE o.key = m.key)
UNION ALL  -- anybody on the roll may where nobody presides, and from number 3 of the rules on, which counts the supports needed
SELECT roll.key, 'motion to close', id, substr(closes, 1, 10), opened_by, 'motion', NULL
FROM motions, tables, office JOIN roll ON supports_needed IS NOT NULL OR roll.key = coalesce(presides, roll.key)
WHERE state = 'open' AND closes <= clock
UNION ALL  -- anybody on the roll may, and who opened it must not forget it
SELECT opened_by, 'decision to carry out', id, NULL, NULL, 'motion', subject FROM decisions_to_carry_out
UNION ALL
SELECT coalesce(g.chair, owner), 'recommendation', id, due_date, made_by, 'recommendation', text
FROM recommendations LEFT JOIN groups g ON g.key = owner
WHERE state IN ('open', 'accepted', 'in_progress')
UNION ALL  -- nobody verifies what it was to do itself
SELECT coalesce(leads, presides), 'recommendation to verify', id, NULL, owner, 'recommendation', text
FROM recommendations LEFT JOIN groups g ON g.key = owner JOIN judges ON concerned = coalesce(g.chair, owner) JOIN office
WHERE state = 'done' AND coalesce(leads, presides) <> concerned
UNION ALL
SELECT participant, 'mission to answer', id, from_date, NULL, 'review', NULL FROM reviews WHERE state = 'called'
UNION ALL
SELECT decides, 'team to name', id, from_date, participant, 'review', NULL
FROM reviews JOIN judges ON concerned = participant WHERE state = 'invited'
UNION ALL
SELECT leader, 'review report', id, date(to_date, report_days || ' days'), participant, 'review', 'on ' || participant
FROM reviews JOIN review_terms USING (kind) WHERE state = 'team_named'
UNION ALL
SELECT member, 'report to sign', id, date(reported, comment_days || ' days'), leader, 'review', NULL
FROM reviews r JOIN review_terms USING (kind) JOIN members m ON m.key = r.key
WHERE state = 'reported' AND member NOT IN (SELECT party FROM reviews_signatures s WHERE s.key = r.key)
UNION ALL  -- an applicant can comment only if it applied with a key
SELECT participant, 'report to comment on', id, date(reported, comment_days || ' days'), leader, 'review', NULL
FROM reviews JOIN review_terms USING (kind) WHERE state = 'reported' AND NOT commented
  AND (participant IN roll OR participant IN (SELECT key FROM applications WHERE admitted IS NULL AND root_key IS NOT NULL))
UNION ALL
SELECT leader, 'report to publish', id, date(reported, comment_days || ' days'), participant, 'review', NULL
FROM reviews JOIN review_terms USING (kind) WHERE state = 'reported'
UNION ALL
SELECT coalesce(leads, decides), 'indication to weigh', id, date(raised, '14 days'), about, 'indication', NULL
FROM indications JOIN judges ON concerned = about WHERE state = 'raised'
UNION ALL
SELECT coalesce(leads, decides), 'indication to weigh', id, NULL, about, 'indication', NULL
FROM asked JOIN judges ON concerned = about WHERE has_answered
UNION ALL
SELECT about, 'indication to answer', id, NULL, raised_by, 'indication', NULL FROM asked WHERE NOT has_answered
UNION ALL  -- one signature of who leads both counts for both
SELECT decides, 'plan to agree', id, NULL, participant, 'plan', NULL
FROM plans JOIN judges ON concerned = participant WHERE state = 'proposed' AND NOT chair_agrees
UNION ALL
SELECT leads, 'plan to agree', id, NULL, participant, 'plan', NULL
FROM plans JOIN judges ON concerned = participant
WHERE state = 'proposed' AND NOT group_agrees AND (leads <> decides OR chair_agrees)
UNION ALL
SELECT participant, 'plan step', id, due_date, NULL, 'plan', NULL
FROM plans JOIN plans_steps s ON s.key = plans.key WHERE plans.state = 'agreed' AND s.state = 'open'
UNION ALL
SELECT m.value, 'step to verify', id, NULL, participant, 'plan', NULL
FROM plans JOIN plans_steps s ON s.key = plans.key JOIN plans_monitors m ON m.key = plans.key
WHERE plans.state = 'agreed' AND s.state = 'done'
UNION ALL
SELECT coalesce(g.chair, addressee), 'question on statistics', id, date(at, '30 days'), asked_by, 'statistics-query', NULL
FROM statistics_queries q LEFT JOIN groups g ON g.key = q.addressee WHERE answered IS NULL
UNION ALL
SELECT exporter, 'incident to answer', key, date(min(at), '14 days'), reporter, 'incident', NULL
FROM papers p WHERE exporter IN roll AND exporter NOT IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at)
GROUP BY key, exporter
UNION ALL  -- who reported it speaks last
SELECT reporter, 'incident to close', key, NULL, exporter, 'incident', NULL
FROM papers p
WHERE reporter NOT IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at)
  AND (exporter IS NULL OR exporter NOT IN roll
       OR exporter IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at))
GROUP BY key, reporter
UNION ALL
SELECT CASE WHEN imposed_by = 'UNSC' THEN imposed_by WHEN kind = 'self_suspension' THEN target ELSE presides END, 'measure',
       id, substr(until, 1, 10), target, 'measure', 'on ' || target
FROM measures, office WHERE "to" IS NULL AND until IS NOT NULL
UNION ALL
SELECT coalesce(g.chair, presides), 'application to assess', code, date(received, '90 days'), NULL, 'application', NULL
FROM applications JOIN office LEFT JOIN groups g ON g.key = 'PC' WHERE admitted IS NULL AND recommendation IS NULL
UNION ALL
SELECT participant, 'offer to accept', id, until_date, donor, 'need', NULL
FROM tables, (SELECT n.id, n.participant, o.donor, o.until_date FROM needs n JOIN needs_offers o ON o.key = n.key
              WHERE n.state = 'open')
WHERE until_date >= substr(clock, 1, 10)
UNION ALL
SELECT roll.key, 'merger to agree', code, NULL, iif(roll.key = code, "into", code), 'merger', NULL
FROM mergers m, office JOIN roll ON roll.key IN (code, "into", presides)
WHERE done IS NULL AND code IN roll AND "into" IN roll
  AND roll.key NOT IN (SELECT value FROM mergers_agreed a WHERE a.key = m.key)
UNION ALL  -- in a month nobody signs for this office or trader
SELECT party, 'key to renew', public_key, substr("to", 1, 10), NULL, 'key', holder
FROM tables, keys k
WHERE kind IN ('body', 'trader') AND revoked IS NULL AND "to" > clock AND substr("to", 1, 10) <= date(clock, '30 days')
  AND NOT EXISTS (SELECT 1 FROM keys n WHERE n.party = k.party AND n.holder = k.holder AND n.kind = k.kind
                    AND n.revoked IS NULL AND coalesce(n."to", '9') > k."to");
